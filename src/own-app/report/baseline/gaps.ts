/** Why a drill cannot say that nothing is worse than in its baseline. */

import { callId } from '../../../model/apps/calls.ts';
import type { DrillReport } from '../../../model/drill/protocol.ts';
import { neverStarted, type Survey } from '../../../model/drill/survey.ts';
import { splitKey } from '../../../model/objects/keys.ts';
import type { Namer } from '../names.ts';
import type { Setup } from '../outline.ts';
import { type Question, questionsOf } from '../questions.ts';
import { code, listOf, quoted, when } from '../words.ts';
import { wasOpenUnasked } from './released.ts';
import { type SavedReport, usedEntrancesOf, without, workloadsOf } from './saved-report.ts';

/** The conditions in which a drill differs from its baseline so much that their costs say nothing about the app. */
export function conditionsApart(before: SavedReport, survey: Survey, setup: Setup): string[] {
  const { capacity, assumptions, failures } = before;
  const apart = (flag: string, was: unknown, is: unknown): string[] =>
    was === undefined || is === undefined || was === is ? [] : [`${flag} is ${was} in the baseline, and ${is} here.`];
  const onOrOff = (isOn: boolean | undefined): string | undefined =>
    ({ true: 'on', false: 'off' })[`${isOn}` as 'true'];
  const played = [...new Set(failures.map(({ kind }) => kind))];
  const unplayed = without([...new Set(survey.failures.map(({ kind }) => kind))], before.setup?.kinds ?? played);
  // The nodes of a dump are a part of what is compared.
  const ofCluster = [
    ...apart('--workers', before.setup?.workers ?? capacity.nodes, before.setup ? setup.workers : survey.fit.nodes),
    ...apart('--cpu', capacity.nodeSize?.cpus, survey.fit.nodeSize?.cpus),
    ...apart('--memory (in Gi)', capacity.nodeSize?.gibs, survey.fit.nodeSize?.gibs),
    ...apart('--zones', before.setup?.zones, setup.zones),
    ...apart('--cloud', onOrOff(before.setup?.isCloud), onOrOff(setup.isCloud)),
  ];
  return [
    ...(survey.isCopy ? [] : ofCluster),
    ...apart('--start-seconds', assumptions.startMs / 1000, survey.startMs / 1000),
    ...when(unplayed.length, () => `The baseline has only the failures of --only ${played.join()}.`),
  ];
}

/** These ask how exact the numbers are, and some come and go with the seed. The others may hide a broken app. */
const OF_PRECISION: readonly Question['id'][] = [
  'role',
  'start',
  'stop',
  'rate',
  'majority',
  'disk',
  'budgets',
  'shared',
];

/** A question that the baseline had too is no result of the change. */
export function gapsSince(before: SavedReport, report: DrillReport, say: Namer): string[] {
  const { survey, rows } = report;
  const { undeployed = [], madeUp = [] } = survey;
  const questions = questionsOf(report, say, Infinity);
  const isNew = ({ id, about }: Question): boolean => about.some((subject) => !wasOpen(before, id, subject));
  const used = survey.entrances.flatMap(({ service, isUsed }) => (isUsed ? service : []));
  const isPresent = (key: string): boolean => key in survey.ports;
  const unused = without(usedEntrancesOf(before), [...used, ...survey.failing]).filter(isPresent);
  return [
    ...undeployed.map(quoted),
    ...(madeUp.length > (before.undeployed?.length ?? 0) ? madeUp.map(quoted) : []),
    ...neverStarted(survey).map((key) => `${say.name(key)} does not start, so nothing about it was measured.`),
    ...when(rows.length === 0, () => 'No failure was played.'),
    ...when(unused.length, () => `The baseline has sent requests to ${say.names(unused)}, and this drill has not.`),
    ...addressesGoneSince(before, survey, say),
    ...pathsChangedSince(before, survey, say),
    ...passagesCutSince(before, report, questions, say),
    ...questions
      .filter((one) => !OF_PRECISION.includes(one.id) && isNew(one))
      .map(({ found, question, answer }) => `${found.join(' ')} ${question} ${answer}`),
  ];
}

const wasOpen = (before: SavedReport, id: Question['id'], subject: string): boolean =>
  before.questions?.some((one) => one.id === id && one.about.includes(subject)) || wasOpenUnasked(before, id, subject);

/** A caller whose port or address no file shows may still use the old one. */
function addressesGoneSince(
  before: SavedReport,
  { ports, calls, uncalled, workloads, behind }: Survey,
  say: Namer,
): string[] {
  const moved = (before.ports ?? []).flatMap(({ service, ports: earlier }) => {
    const gone = without(earlier, ports[service]?.length ? ports[service] : earlier);
    const callers = calls.filter(({ to, lacksPort }) => to === service && lacksPort).map(({ from }) => from);
    const isUncalled = behind[service]?.some((key) => uncalled.includes(key));
    if (gone.length === 0 || (callers.length === 0 && !isUncalled)) return [];
    const unknown = callers.length > 0 ? `which port ${say.names(callers)} uses` : 'who calls it';
    return `The Service ${say.name(service)} no longer has port ${listOf(gone.map(String))}, and no file shows ${unknown}. Say so with ${code('--call FROM=TO:PORT')}.`;
  });
  const known = new Set(before.assumptions.calls.map(({ from, to }) => callId(from, to)));
  const hasNewCall = (caller: string): boolean =>
    calls.some(({ from, to }) => from === caller && !known.has(callId(from, to)));
  // A Service that goes together with its workload was removed, and not renamed.
  const isRemoval = without(workloadsOf(before), workloads).length > without(workloads, workloadsOf(before)).length;
  const renamed = before.assumptions.calls
    .filter(
      ({ from, to, off }) => !off && !(to in ports) && workloads.includes(from) && !isRemoval && !hasNewCall(from),
    )
    .filter(({ from, to }) => !calls.some((one) => one.from === from && one.to === to))
    .map(
      ({ from, to }) =>
        `${say.name(from)} used to call the Service ${code(splitKey(to).name)}, which is gone, and no file shows whom it calls instead. Say so with ${code('--call FROM=TO')}.`,
    );
  return [...moved, ...renamed];
}

/** A pod whose probe asks for a path that its program lacks never gets ready, or is restarted again and again. */
const pathsChangedSince = ({ safeguards = [] }: SavedReport, { standings }: Survey, say: Namer): string[] =>
  safeguards.flatMap(({ workload, probedPaths }) => {
    const added = without(standings[workload]?.probedPaths ?? [], probedPaths);
    return when(
      probedPaths.length > 0 && added.length > 0,
      () =>
        `A probe of ${say.name(workload)} now asks for ${listOf(added.map(code))}, and Orrery does not know whether its image serves that. If it does, make a new baseline.`,
    );
  });

/** While it is an open question who calls whom, any connection that a policy has begun to forbid may be a call. */
function passagesCutSince(
  before: SavedReport,
  { survey, exposure }: DrillReport,
  questions: readonly Question[],
  say: Namer,
): string[] {
  const isolated =
    survey.unconfirmed?.flatMap(({ question, found }) => (question === 'isolated' && found.object) || []) ?? [];
  const uncalled = questions.find(({ id }) => id === 'callers')?.about ?? [];
  const earlier = workloadsOf(before).filter((key) => survey.workloads.includes(key));
  return exposure.allowed.flatMap(({ workload, callers }) => {
    if (!earlier.includes(workload)) return [];
    const admitted = before.network.allowed.find((one) => one.workload === workload)?.callers ?? earlier;
    const cut = without(admitted, [workload, ...callers]).filter(
      (key) => earlier.includes(key) && (isolated.includes(key) || uncalled.includes(workload)),
    );
    return when(
      cut.length,
      () =>
        `A NetworkPolicy now keeps ${say.names(cut)} from ${say.name(workload)}, and it is an open question whether that cuts a call.`,
    );
  });
}
