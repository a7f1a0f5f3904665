/** What is wrong or missing before any failure. With any of it, no threshold can be said to hold. */

import { DECLARED_ROLES } from '../../model/apps/app-roles.ts';
import type { Survey } from '../../model/drill/survey.ts';
import { anyOf } from '../../words/lists.ts';
import type { Namer } from './names.ts';
import { code, listOf, quoted, TEXT, when } from './words.ts';

const CALL_FAILURES: Readonly<Record<string, string>> = {
  policy: 'policy',
  'nobody-listens': 'closed',
  'no-name': 'name',
  ...Object.fromEntries(['rejected', 'nobody-there'].map((cause) => [cause, 'pods'])),
  ...Object.fromEntries(['workers', 'cpu-limit', 'node-cpu', 'too-late'].map((cause) => [cause, 'slow'])),
};

const WORDS = TEXT.warning;

export function warningsOf(survey: Survey, say: Namer): string[] {
  const { undeployed = [], madeUp = [], unready, standings, workloads, operated, activeFaults } = survey;
  const standIns = workloads.filter((key) => standings[key]?.isStandIn);
  return [
    ...[...undeployed, ...madeUp].map(quoted),
    ...unready.map(({ workload, ready, wanted, status, message }) => {
      const reason = [status, message?.trim().replace(/\.$/, '')].filter(Boolean).join(': ');
      const values = { name: say.name(workload), why: reason ? ` (${quoted(reason)}).` : '.' };
      return ready < wanted ? WORDS.unready({ ...values, ready, wanted }) : WORDS.furtherPod(values);
    }),
    ...when(standIns.length, () => WORDS.standIns(say.about(standIns))),
    ...when(operated.length, () => `${WORDS.operated(listOf(operated, 2))} ${WORDS.ignoreOperated}`),
    ...when(activeFaults, () => WORDS.faults(activeFaults)),
    ...workloads.flatMap((key) => {
      const value = standings[key]?.unknownRole;
      return value === undefined
        ? []
        : WORDS.role({ name: say.name(key), value: quoted(value), roles: anyOf(DECLARED_ROLES.map(code)) });
    }),
    ...ofRequests(survey, say),
  ];
}

function ofRequests({ calls, failing, denied, overloaded }: Survey, say: Namer): string[] {
  const broken = calls
    .filter(({ off }) => off === 'failing')
    .map((call) => WORDS.failedCall({ call: say.call(call), why: CALL_FAILURES[call.failure ?? ''] ?? '' }));
  return [
    ...overloaded.map(({ workload, cpuLimit }) =>
      [
        WORDS.overloaded(say.name(workload)),
        ...when(cpuLimit, () => WORDS.throttled(code(`${cpuLimit}m`))),
        WORDS.assumedLoad,
      ].join(' '),
    ),
    ...when(failing.length, () => WORDS.entrance(say.names(failing))),
    ...when(broken.length, () => WORDS.calls({ names: listOf(broken, 2), count: broken.length })),
    ...when(denied.length, () => WORDS.denied(say.names(denied))),
  ];
}
