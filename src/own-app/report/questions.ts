/** What was neither played, nor read from a field, nor given by the user. A result that depends on it is never a pass. */

import { withoutMark } from '../../model/apps/doubts.ts';
import type { Unconfirmed } from '../../model/apps/evidence.ts';
import type { DrillReport } from '../../model/drill/protocol.ts';
import { type DrillRow, lostIn } from '../../model/drill/rows.ts';
import type { DrillCall, FailureKind, Survey } from '../../model/drill/survey.ts';
import { splitKey } from '../../model/objects/keys.ts';
import { quoted as asShellWord } from '../../model/text/shell-word.ts';
import { type Fact, factOf, linesOf } from './evidence.ts';
import { groupsOf } from './groups.ts';
import type { Namer } from './names.ts';
import { code, keysOf, listOf, TEXT } from './words.ts';

/** What a threshold can be set on. */
export type Measure = (typeof ALL_MEASURES)[number];
const ALL_MEASURES = ['requests', 'downtime', 'progress', 'data'] as const;

export interface Question {
  readonly id: keyof typeof TEXT.questions.ask;
  /** The keys of the workloads or Services, the paths of sources, or the names that `--confirm` takes. */
  readonly about: readonly string[];
  /** What was found and where, in sentences. */
  readonly found: readonly string[];
  readonly question: string;
  /** The flag or annotation that answers it. */
  readonly answer: string;
  /** The measures that could be worse than the drill has found. */
  readonly affects: readonly Measure[];
}

type Report = Pick<DrillReport, 'survey' | 'rows' | 'exposure'>;

/** A question before it is put into words. `names` take the place of those of `about`. */
interface Open extends Pick<Question, 'id' | 'about' | 'affects'> {
  readonly facts: readonly Fact[];
  readonly names?: readonly string[];
}

const FOUND = TEXT.questions.found;

export function questionsOf(report: Report, say: Namer, mostNames = 1): Question[] {
  const { survey } = report;
  const all = [...aboutInput(survey), ...aboutCalls(report, say), ...aboutRuns(report), ...aboutDoubts(survey, say)];
  return all
    .filter(({ about }) => about.length > 0)
    .map(({ id, affects, facts, names, ...open }) => {
      const about = [...new Set(open.about)];
      const values = names ? { names: listOf(names, mostNames), count: names.length } : say.about(about, mostNames);
      const lines = linesOf(facts, survey, say, mostNames);
      const most = mostNames + 2;
      const found =
        lines.length > most + 1 ? [...lines.slice(0, most), TEXT.questions.more(lines.length - most)] : lines;
      // The flag confirms no more than the reader is shown.
      const shown = found === lines ? about : about.slice(0, most);
      const answer = TEXT.questions.answer[id](code(`--confirm ${asShellWord(shown.join())}`));
      return { id, about, found, question: TEXT.questions.ask[id](values), answer, affects };
    });
}

/** The same fact holds for each of these objects. */
const ofEach = (id: Open['id'], about: readonly string[], affects: readonly Measure[], text: string): Open => ({
  id,
  about,
  affects,
  facts: about.map((object) => ({ object, text })),
});

function aboutInput({ unchosen = [], unconfirmed = [], unknownResources = [] }: Survey): Open[] {
  const assumed = groupsOf(unconfirmed, ({ question }) => question).map((same): Open => {
    const [{ question: id }] = same;
    const about = [...new Set(same.map(({ name }: Unconfirmed) => name))];
    const facts = same.map(({ found }) => factOf(found));
    return { id, about, names: about, facts, affects: MEASURES_OF_ASSUMPTIONS[id] ?? ALL_MEASURES };
  });
  const facts = unchosen.map((file) => ({ file, text: FOUND.sources }));
  return [
    { id: 'sources', about: unchosen, names: unchosen.map(code), facts, affects: ALL_MEASURES },
    ...assumed,
    ofEach('custom', unknownResources, ALL_MEASURES, FOUND.custom),
  ];
}

const MEASURES_OF_ASSUMPTIONS: Partial<Record<Unconfirmed['question'], readonly Measure[]>> = {
  writes: ['data'],
  address: ['requests'],
  isolated: ['requests'],
};

const settingOf = ({ source }: Pick<DrillCall, 'source'>): string => code(withoutMark(source));

function aboutCalls({ survey, exposure }: Report, say: Namer): Open[] {
  const { workloads, standings, calls, possibleCalls, addressesInCode, unreached } = survey;
  const ofCalls = (id: Open['id'], some: readonly DrillCall[], textOf: (call: DrillCall) => string): Open => ({
    id,
    about: some.map(({ to }) => to),
    affects: ['requests'],
    facts: some.map((call) => ({ object: call.from, text: textOf(call) })),
    ...(id !== 'missing' && id !== 'members' && { names: some.map((call) => say.call(call)) }),
  });
  const valuesOf = (call: DrillCall): { setting: string; name: string } => ({
    setting: settingOf(call),
    name: say.name(call.to),
  });
  const hasUsers = survey.entrances.some(({ isUsed }) => isUsed);
  const needed = calls.filter(({ from }) => !unreached.includes(from));
  // No request shows that the call of a worker is broken, but the app does not work without it.
  const made = calls.filter(({ from }) => needed.some((one) => one.from === from) || !standings[from]?.isSideTool);
  const policyAgainst = ({ from, to }: DrillCall): string | undefined =>
    exposure.blocked.find((one) => one.from === from && one.to === to)?.policy;
  const blocked = made.filter((call) => call.off !== 'failing' && call.off !== 'reader' && policyAgainst(call));
  const withoutEntrance = hasUsers || survey.failing.length > 0 ? [] : workloads;
  return [
    { id: 'entrance', about: withoutEntrance, affects: ['requests'], facts: [{ text: FOUND.entrance }] },
    ofEach('unserved', survey.unserved, ['requests'], FOUND.unserved),
    ofCalls('possible', possibleCalls, (call) => FOUND.possible(valuesOf(call))),
    ofCalls(
      'port',
      needed.filter(({ strayPort, off }) => strayPort && !off),
      (call) => FOUND.port({ ...valuesOf(call), other: code(call.strayPort ?? '') }),
    ),
    {
      id: 'code',
      about: addressesInCode.map(({ to }) => to),
      affects: ['requests'],
      facts: addressesInCode.map(({ to, source }) => ({ file: source, text: FOUND.code(say.name(to)) })),
    },
    ofCalls(
      'missing',
      made.filter(({ off }) => off === 'missing'),
      (call) => FOUND.missing({ ...valuesOf(call), namespace: code(splitKey(call.to).namespace) }),
    ),
    ofCalls('blocked', blocked, (call) =>
      FOUND.blocked({ ...valuesOf(call), policy: code(splitKey(policyAgainst(call) ?? '').name) }),
    ),
    ofEach('callers', hasUsers ? survey.uncalled : [], ['requests'], FOUND.callers),
    ofCalls(
      'members',
      needed.filter(({ off }) => off === 'members'),
      (call) => FOUND.members(valuesOf(call)),
    ),
  ];
}

function aboutRuns({ survey, rows }: Report): Open[] {
  const { workloads, standings, storage, unreached } = survey;
  const down = keysOf(rows.flatMap((row) => row.down));
  const replacesPods = rows.some(({ failure }) => failure.kind !== 'api-server');
  // A readiness probe makes the time to start harmless, as long as another pod is up.
  const timed = [...down, ...(replacesPods ? survey.unprobed : [])].filter((key) => standings[key]?.hasUnknownImage);
  const ofStart: Measure[] = timed.some((key) => !unreached.includes(key)) ? ['requests', 'downtime'] : ['downtime'];
  const missed = keysOf(rows.flatMap((row) => (row.lost === 0 ? row.down : []))).filter(
    (key) => !unreached.includes(key),
  );
  const outvoted = keysOf(rows.flatMap(({ minorities }) => minorities));
  const held = survey.kinds.includes('rollout') ? workloads.filter((key) => standings[key]?.rolloutHold) : [];
  const played = (kind: FailureKind): DrillRow[] => rows.filter(({ failure }) => failure.kind === kind);
  const keptIn = (places: RegExp): string[] => keysOf(storage.filter(({ place }) => places.test(place)));
  const losesNodes = played('node').length + played('zone').length > 0;
  const stranded = keptIn(/^(localVolume|hostPath)/).filter((key) => standings[key]?.role !== 'stateless');
  const doubled = played('rollout')
    .map(({ failure }) => failure.target)
    .filter((key) => survey.sharingVolumes.includes(key) && standings[key]?.role === 'stateful');
  // SIGTERM races with the removal of the endpoint, so without a preStop hook a run that loses nothing was only lucky.
  const wasLucky = [played('drain'), played('rollout')].some((all) => all.length > 0 && lostIn(all) === 0);
  const abrupt = workloads.filter(
    (key) => !unreached.includes(key) && !standings[key]?.hasPreStop && standings[key]?.hasUnknownImage,
  );
  const withoutRole = workloads.filter((key) => !standings[key]?.role);
  const withoutBudgets = survey.mayLackBudgets && played('drain').length > 0 ? workloads : [];
  const holds = held.map((object) => ({ object, text: FOUND.held(code(standings[object]?.rolloutHold ?? '')) }));
  return [
    ofEach('role', withoutRole, ['data'], FOUND.role),
    ofEach('volume', keptIn(/^unclear$/), ['data'], FOUND.volume),
    ofEach('memory', replacesPods ? keptIn(/^cache$/) : [], ['data'], FOUND.memory),
    ofEach('start', survey.isStartGiven ? [] : timed, ofStart, FOUND.start(survey.startMs / 1000)),
    ofEach('stop', wasLucky ? abrupt : [], ['requests'], FOUND.stop),
    ofEach('disk', losesNodes ? stranded : [], ['data'], FOUND.disk),
    { id: 'budgets', about: withoutBudgets, affects: ['progress'], facts: [{ text: FOUND.budgets }] },
    ofEach('majority', outvoted, ['requests', 'downtime'], FOUND.majority),
    ofEach('rate', missed, ['requests'], FOUND.rate),
    ofEach('operator', ofOperators(survey, rows), ALL_MEASURES, FOUND.operator),
    ofEach('labels', unselectedIn(rows), ['requests'], FOUND.labels),
    ofEach('doubled', doubled, ['data'], FOUND.doubled),
    { id: 'held', about: held, affects: ALL_MEASURES, facts: holds },
  ];
}

/** These calls are followed, so the answer can only lower the cost. */
function aboutDoubts({ calls, unreached }: Survey, say: Namer): Open[] {
  const followed = calls.filter(({ from, isDoubtful, off }) => isDoubtful && !off && !unreached.includes(from));
  const facts = followed.map((call) => ({
    object: call.from,
    text: FOUND.shared[call.doubt ?? 'shared']({ setting: settingOf(call), name: say.name(call.to) }),
  }));
  const names = followed.map((call) => say.call(call));
  return [{ id: 'shared', about: followed.map(({ from }) => from), names, facts, affects: [] }];
}

/** The workloads whose new pods lack a label of their Service. In a real cluster, something may see to that. */
export const unselectedIn = (rows: readonly DrillRow[]): string[] =>
  keysOf(rows.flatMap(({ causes }) => causes.filter(({ why }) => why === 'unselected')));

/** The pods that went down, and stayed down only because their operator does not run here. */
export const ofOperators = ({ standings }: Survey, rows: readonly DrillRow[]): string[] =>
  keysOf(rows.flatMap(({ down }) => down)).filter((key) => standings[key]?.lacksController);
