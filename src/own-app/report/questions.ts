/** What was neither played, nor read from a field, nor given by the user. A result that depends on it is never a pass. */

import type { DrillReport } from '../../model/drill/protocol.ts';
import { type DrillRow, lostIn } from '../../model/drill/rows.ts';
import type { DrillCall, FailureKind, Survey } from '../../model/drill/survey.ts';
import { groupsOf } from './groups.ts';
import type { Namer } from './names.ts';
import { code, keysOf, listOf, TEXT } from './words.ts';

/** What a threshold can be set on. */
export type Measure = (typeof ALL_MEASURES)[number];
const ALL_MEASURES = ['requests', 'downtime', 'progress', 'data'] as const;

export interface Question {
  readonly id: keyof typeof TEXT.questions.ask;
  /** The keys of the workloads or Services, or the paths of sources. */
  readonly about: readonly string[];
  readonly question: string;
  /** The flag or annotation that answers it. */
  readonly answer: string;
  /** The measures that could be worse than the drill has found. */
  readonly affects: readonly Measure[];
}

export function questionsOf(
  { survey, rows }: Pick<DrillReport, 'survey' | 'rows'>,
  say: Namer,
  mostNames = 1,
): Question[] {
  const { workloads, standings, calls, possibleCalls, storage, unchosen = [], unconfirmed = [] } = survey;
  const ask = (
    id: Question['id'],
    keys: readonly string[],
    affects: readonly Measure[],
    names?: readonly string[],
  ): Question[] => {
    if (keys.length === 0) return [];
    const about = names ? { names: listOf(names, mostNames), count: names.length } : say.about(keys, mostNames);
    const question = TEXT.questions.ask[id](about);
    return [{ id, about: [...new Set(keys)], question, answer: TEXT.questions.answer[id], affects }];
  };
  const hasUsers = survey.entrances.some(({ isUsed }) => isUsed);
  const needed = calls.filter(({ from }) => !survey.unreached.includes(from));
  const targetsOf = (off: DrillCall['off']): string[] => needed.flatMap((call) => (call.off === off ? call.to : []));
  const askAboutCalls = <Call extends Pick<DrillCall, 'to'>>(
    id: Question['id'],
    some: readonly Call[],
    nameOf: (call: Call) => string,
  ): Question[] =>
    ask(
      id,
      some.map(({ to }) => to),
      ['requests'],
      some.map(nameOf),
    );
  const assumed = groupsOf(unconfirmed, ({ question }) => question).flatMap((same) => {
    const [{ question }] = same;
    const names = [...new Set(same.map(({ name }) => name))];
    return ask(question, names, question === 'writes' ? ['data'] : ALL_MEASURES, names.map(code));
  });
  const portless = needed.filter(({ strayPort, off }) => strayPort && !off);
  const down = keysOf(rows.flatMap((row) => row.down));
  const replacesPods = rows.some(({ failure }) => failure.kind !== 'api-server');
  // A readiness probe makes the time to start harmless, as long as another pod is up.
  const timed = [...down, ...(replacesPods ? survey.unprobed : [])].filter((key) => standings[key]?.hasUnknownImage);
  const isTimedForUsers = timed.some((key) => !survey.unreached.includes(key));
  const missed = keysOf(rows.flatMap((row) => (row.lost === 0 ? row.down : []))).filter(
    (key) => !survey.unreached.includes(key),
  );
  const outvoted = keysOf(rows.flatMap(({ minorities }) => minorities));
  const held = survey.kinds.includes('rollout') ? workloads.filter((key) => standings[key]?.rolloutHold) : [];
  const played = (kind: FailureKind): DrillRow[] => rows.filter(({ failure }) => failure.kind === kind);
  const stranded = keysOf(storage.filter(({ place }) => /^(localVolume|hostPath)/.test(place))).filter(
    (key) => standings[key]?.role !== 'stateless',
  );
  const doubled = played('rollout')
    .map(({ failure }) => failure.target)
    .filter((key) => survey.sharingVolumes.includes(key) && standings[key]?.role === 'stateful');
  // SIGTERM races with the removal of the endpoint, so without a preStop hook a run that loses nothing was only lucky.
  const wasLucky = [played('drain'), played('rollout')].some((all) => all.length > 0 && lostIn(all) === 0);
  const abrupt = workloads.filter(
    (key) => !survey.unreached.includes(key) && !standings[key]?.hasPreStop && standings[key]?.hasUnknownImage,
  );
  return [
    ...ask('sources', unchosen, ALL_MEASURES, unchosen.map(code)),
    ...assumed,
    ...ask('custom', survey.unknownResources ?? [], ALL_MEASURES),
    ...ask('entrance', hasUsers || survey.failing.length > 0 ? [] : workloads, ['requests']),
    ...ask('unserved', survey.unserved, ['requests']),
    ...askAboutCalls('possible', possibleCalls, (call) => `${say.call(call)} (${code(call.source)})`),
    ...askAboutCalls('port', portless, (call) => `${say.call(call)} (${code(call.strayPort ?? '')})`),
    ...askAboutCalls('code', survey.addressesInCode, ({ to, source }) => `${say.name(to)} (${code(source)})`),
    ...ask('callers', hasUsers ? survey.uncalled : [], ['requests']),
    ...ask(
      'role',
      workloads.filter((key) => !standings[key]?.role),
      ['data'],
    ),
    ...ask('volume', keysOf(storage.filter(({ place }) => place === 'unclear')), ['data']),
    ...ask('memory', replacesPods ? keysOf(storage.filter(({ place }) => place === 'cache')) : [], ['data']),
    ...ask('missing', targetsOf('missing'), ['requests']),
    ...ask('start', survey.isStartGiven ? [] : timed, isTimedForUsers ? ['requests', 'downtime'] : ['downtime']),
    ...ask('stop', wasLucky ? abrupt : [], ['requests']),
    ...ask('disk', played('node').length + played('zone').length > 0 ? stranded : [], ['data']),
    ...ask('budgets', survey.mayLackBudgets && played('drain').length > 0 ? workloads : [], ['progress']),
    ...ask('members', targetsOf('members'), ['requests']),
    ...ask('majority', outvoted, ['requests', 'downtime']),
    ...ask('rate', missed, ['requests']),
    ...ask('operator', ofOperators(survey, rows), ALL_MEASURES),
    ...ask('labels', unselectedIn(rows), ['requests']),
    ...ask('doubled', doubled, ['data']),
    ...ask('held', held, ALL_MEASURES),
    // These calls are followed, so the answer can only lower the cost.
    ...ask(
      'shared',
      needed.flatMap(({ from, isDoubtful, off }) => (isDoubtful && !off ? from : [])),
      [],
    ),
  ];
}

/** The workloads whose new pods lack a label of their Service. In a real cluster, something may see to that. */
export const unselectedIn = (rows: readonly DrillRow[]): string[] =>
  keysOf(rows.flatMap(({ causes }) => causes.filter(({ why }) => why === 'unselected')));

/** The pods that went down, and stayed down only because their operator does not run here. */
export const ofOperators = ({ standings }: Survey, rows: readonly DrillRow[]): string[] =>
  keysOf(rows.flatMap(({ down }) => down)).filter((key) => standings[key]?.lacksController);
