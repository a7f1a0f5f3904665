import type { Cause } from '../../model/drill-rows.ts';
import type { Survey } from '../../model/drill-survey.ts';
import { isFragile } from '../../model/workload-data.ts';
import { groupsOf } from './groups.ts';
import { isStranded } from './outcomes.ts';
import { fateOf, type Sentences } from './sentences.ts';
import { SHARED, type Sighting } from './sightings.ts';
import { placesOf, sharingOf, signsOf } from './storage.ts';
import { code, keysOf, listOf, TEXT, when } from './words.ts';

const WORDS = TEXT.findings;
export const MOST_IN_TITLE = 3;

export const awaitTheirNodes = (seen: readonly Sighting[], keys: readonly string[]): boolean =>
  keys.every((key) => seen.some(({ row }) => row?.failure.kind === 'node' && isStranded(row, key)));

/** What in the manifests is to blame. */
export function causesOf(
  survey: Survey,
  seen: readonly [Sighting, ...Sighting[]],
  keys: string[],
  say: Sentences,
): string[] {
  const [{ weakness }] = seen;
  const about = (some: readonly string[]) => ({ names: say.names(some, MOST_IN_TITLE), count: some.length });
  const causes = seen.flatMap(({ cause }) => cause ?? []);
  switch (weakness) {
    case 'data':
    case 'cache':
    case 'memory':
    case 'files':
      return [
        ...placesOf(
          keys.flatMap((key) => survey.storage.find(({ workload }) => workload === key) ?? []),
          say,
        ).map((place) => `${place}.`),
        ...signsOf(survey, keys, say),
      ];
    case 'database':
    case 'stateful':
      return [
        TEXT.briefly['only-replica'](keys.length),
        ...signsOf(
          survey,
          keys.filter((key) => !isFragile(survey.storage.find(({ workload }) => workload === key))),
          say,
        ),
      ];
    case 'budget':
      return budgetsIn(causes, say);
    case 'majority':
      return [
        ...keys.map((key) =>
          WORDS.votes({ name: say.name(key), sign: code(survey.standings[key]?.quorum?.sign ?? '') }),
        ),
        ...budgetsIn(causes, say),
      ];
    case 'published':
    case 'localPolicy':
    case 'overload':
      return groupsOf(causes, ({ detail }) => `${detail}`).map((group) =>
        TEXT.why[group[0].why as 'published']({ ...about(keysOf(group)), detail: code(group[0].detail ?? '') }),
      );
    case 'sharedClaim':
    case 'sharedPath':
      return sharingOf(
        survey.shared.filter(({ kind }) => SHARED[kind] === weakness),
        say,
      ).map((one) => `${one}.`);
    case 'election':
    case 'deliberate': {
      const settingsOf = (key: string): string => listOf(survey.standings[key]?.singletonSigns.map(code) ?? []);
      const signs = groupsOf(keys.filter(settingsOf), settingsOf).map((group) =>
        WORDS.signs({ ...about(group), signs: settingsOf(group[0]) }),
      );
      const limitOf = (key: string): string => survey.standings[key]?.chartLimit?.replace(/\.$/, '') ?? '';
      const limits = groupsOf(keys.filter(limitOf), limitOf).map((group) =>
        WORDS.chartLimit({ name: say.names(group), message: limitOf(group[0]) }),
      );
      return [[...limits, ...signs].join(' ') || TEXT.briefly['only-replica'](keys.length)];
    }
    case 'sharing':
      return [TEXT.verdict.sharing(about(keys))];
    case 'graceful': {
      const unprobed = keys.filter((key) => survey.unprobed.includes(key));
      const early = keysOf(causes.filter(({ why }) => why === 'stops-early'));
      const late = keysOf(causes.filter(({ why, workload }) => why === 'starts-late' && !unprobed.includes(workload)));
      return [
        ...when(early.length, () => TEXT.why['stops-early'](about(early))),
        ...when(unprobed.length, () => TEXT.why['no-probe'](about(unprobed))),
        ...when(late.length, () => TEXT.why['starts-late'](about(late))),
      ];
    }
    case 'doubled':
      return [TEXT.why.doubled(about(keys))];
    case 'together':
      return [WORDS.together(keys.length)];
    case 'recreate':
    case 'surge':
      return groupsOf(causes, ({ why }) => why).map((group) =>
        TEXT.why[group[0].why as 'recreate'](about(keysOf(group))),
      );
    case 'standIn':
      return [WORDS.standIn(keys.length)];
    case 'room':
    case 'pinned':
    case 'tolerant':
    case 'webhook':
    case 'tied':
    case 'stuck':
      return [...new Set(seen.flatMap(({ cause, row }) => (cause && row && fateOf(cause, row.failure.kind)) || []))];
    default:
      return [TEXT.briefly['only-replica'](keys.length)];
  }
}

const budgetsIn = (causes: readonly Cause[], say: Sentences): string[] =>
  groupsOf(
    causes.filter(({ why }) => why === 'budget'),
    ({ workload, secondBudget }) => secondBudget ?? workload,
  )
    .slice(0, MOST_IN_TITLE + 1)
    .map(([{ workload: key, replicas: count, detail = '', rule, secondBudget, isSpent }, ...more]) => {
      const [name, workload] = [code(detail), say.name(key)];
      if (secondBudget && more.some((one) => one.workload !== key))
        return WORDS.wideBudget({ name: code(secondBudget), names: say.names([key, ...keysOf(more)]) });
      if (secondBudget) return WORDS.twoBudgets({ name, other: code(secondBudget), workload });
      if (rule === undefined) return TEXT.why.budget({ names: workload, detail: name });
      return isSpent
        ? WORDS.spentBudget({ name, rule: code(rule) })
        : WORDS.budgetRule({ name, rule: code(rule), workload, count });
    });
