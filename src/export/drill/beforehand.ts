/** What is broken without any failure, and so has to be fixed first. */

import type { DrillReport } from '../../model/drill.ts';
import { crowdedOut } from '../../model/drill-survey.ts';
import { splitKey } from '../../model/keys.ts';
import { blockersOf, largerSize, sizeOf } from './capacity.ts';
import type { Finding } from './findings.ts';
import { blockedLeadOf } from './network.ts';
import type { Sentences } from './sentences.ts';
import { code, listOf, TEXT } from './words.ts';

const WORDS = TEXT.beforehand;
const MOST_NAMED = 3;
const UNPLAYED = { victims: [], rows: [], measure: '' };

export const findingsBeforehand = (report: DrillReport, say: Sentences): Finding[] =>
  [ofSize(report, say) ?? [], ofPolicies(report, say) ?? [], ofUnset(report, say) ?? []].flat();

function ofSize({ survey }: DrillReport, say: Sentences): Finding | undefined {
  const [workloads, size] = [crowdedOut(survey), largerSize(survey)];
  if (workloads.length === 0) return undefined;
  return {
    ...UNPLAYED,
    weakness: 'size',
    workloads,
    title: WORDS.makeRoom(say.names(workloads, MOST_NAMED)),
    cost: WORDS.pending,
    why: blockersOf(survey, workloads, say),
    result: size ? TEXT.fit.enough({ nodes: survey.fit.nodes, size: sizeOf(size) }) : TEXT.findings.advice.room,
  };
}

function ofPolicies({ exposure: { blocked } }: DrillReport, say: Sentences): Finding | undefined {
  if (blocked.length === 0) return undefined;
  const count = blocked.length;
  const calls = listOf(
    blocked.map(({ from, to }) => `${say.name(from)} → ${say.name(to)}`),
    MOST_NAMED,
  );
  const remedies = (['policy', 'dns'] as const).flatMap((cause) => {
    const keys = blocked.flatMap(({ because, policy, also = policy }) => (because === cause ? [policy, also] : []));
    const names = [...new Set(keys)].map((key) => code(splitKey(key).name));
    return names.length > 0 ? WORDS.addRule({ cause, names: listOf(names), count: names.length }) : [];
  });
  return {
    ...UNPLAYED,
    weakness: 'policy',
    workloads: [...new Set(blocked.map(({ from }) => from))],
    title: WORDS.allow({ calls, count }),
    headline: blockedLeadOf(blocked, say),
    cost: WORDS.blocked(count),
    why: [WORDS.bothEnds],
    result: remedies.join(' '),
  };
}

function ofUnset({ survey }: DrillReport, say: Sentences): Finding | undefined {
  const unset = survey.absent.filter(({ why }) => why === 'unset');
  if (unset.length === 0) return undefined;
  const workloads = [...new Set(unset.map(({ from }) => from))];
  const servers = [...new Set(unset.map(({ name }) => code(name)))];
  return {
    ...UNPLAYED,
    weakness: 'absent',
    workloads,
    title: WORDS.provide(listOf(servers)),
    cost: WORDS.unset(say.names(workloads, MOST_NAMED)),
    why: [],
    result: WORDS.setHost(servers.length),
  };
}
