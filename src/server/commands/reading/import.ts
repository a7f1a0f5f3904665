/** Imports a repository into a replay, for the commands. */

import { addPart } from '../../../engine/kernel/parts.ts';
import { PictureError } from '../../../headless/picture-error.ts';
import { workloadsIn } from '../../../model/apps/app-map.ts';
import { DECLARED_ROLES, ROLE, unknownRoleOf } from '../../../model/apps/app-roles.ts';
import { topicOf } from '../../../model/dump/copy.ts';
import { lastAnswerTo } from '../../../model/import/answers.ts';
import {
  enlarged,
  type ImportChoice,
  type ImportPlan,
  type ImportResult,
  isOfDump,
  type Omission,
  type Repository,
} from '../../../model/import/protocol.ts';
import { keyIn } from '../../../model/objects/keys.ts';
import { storeOf } from '../../../model/objects/object-store.ts';
import type { ClusterOptions } from '../../../model/state/options.ts';
import importPart from '../../../own-app/import/index.ts';
import { isDumpChosen } from '../../../own-app/import/plan.ts';
import { COPY_TEXT, differenceOf, noteOf, summaryOf } from '../../../own-app/wording/copy-text.ts';
import { type Gaps, gapsOf } from '../../../own-app/wording/gaps.ts';
import {
  assumedOf,
  assumptionOf,
  condensed,
  expectedOf,
  nameOf,
  reasonOf,
  restOf,
  shortageOf,
  someOf,
  TEXT,
  unreadyOf,
  whyNothing,
} from '../../../own-app/wording/text.ts';
import type { Replay } from '../../../replay/replay.ts';
import { allOf } from '../../../words/lists.ts';
import { badFilesOf } from './bad-files.ts';

export interface WantedImport {
  readonly repository: Repository;
  readonly choice: ImportChoice;
  /** For the copy of a real cluster. */
  readonly seed?: number;
  /** The paths as they were given, for the files that had to get another name in the repository. */
  readonly renamed?: ReadonlyMap<string, string>;
  /** A path of the repository, as the user would write it. */
  shown(path: string): string;
  /** The rest is deployed, although a file that was named is not even YAML or JSON. */
  readonly ignoresErrors?: boolean;
}

export interface Imported {
  readonly plan: ImportPlan;
  readonly result: ImportResult;
  /** What was chosen, assumed and left out, and what is not ready. */
  readonly notes: readonly string[];
}

interface Importing {
  /** The cluster for an app. A dump brings its own. */
  readonly cluster: ClusterOptions;
  /** The same in a cloud, if the file of answers may ask for that. */
  readonly inCloud?: ClusterOptions;
  /** The app gets no time to start. */
  readonly isBrief?: boolean;
  /** The cluster is made anew with larger nodes if the app does not fit. */
  readonly mayEnlarge?: boolean;
  /** Throws to refuse a plan before anything is deployed. */
  readonly check?: (plan: ImportPlan) => void;
}

/** Throws a `PictureError` if there is nothing to deploy. */
export async function importInto(
  replay: Replay,
  wanted: WantedImport,
  { cluster, inCloud, isBrief = false, mayEnlarge = false, check }: Importing,
): Promise<Imported> {
  addPart('import', importPart);
  const { repository, choice, shown } = wanted;
  // The copy of a real cluster replaces this one, which therefore need not boot.
  await replay.create(isDumpChosen(repository, choice) ? { ...cluster, ready: false } : cluster);
  let plan = await replay.call('import', 'planImport', { repository, choice });
  const mistakes = plan.omissions.filter(({ why }) => why === 'answer');
  if (mistakes.length > 0) refuse(mistakes.map((one) => lineOf(one, shown)));
  if (inCloud && !isOfDump(plan) && lastAnswerTo(plan.answers, 'cloud') === 'true')
    return importInto(replay, wanted, { cluster: inCloud, isBrief, mayEnlarge, check });
  plan = { ...plan, omissions: plan.omissions.map((one) => withGivenNames(one, wanted)) };
  if (isOfDump(plan) && (choice.sources?.length ?? 0) > 1)
    throw new PictureError('The dump of a cluster has to be the only --source.');
  const unknown = choice.sources?.find((path) => !plan.chosen.sources.includes(path));
  if (unknown !== undefined)
    throw new PictureError(
      `--source cannot be ${unknown}. There are: ${plan.sources.map(({ path }) => path).join(', ') || 'none'}.`,
    );
  const taken = plan.sources.filter(({ path }) => plan.chosen.sources.includes(path));
  const components = taken.flatMap((source) => source.components ?? []);
  const stray = choice.components?.find((path) => !components.includes(path));
  if (stray !== undefined)
    throw new PictureError(`--component cannot be ${stray}. There are: ${components.join(', ') || 'none'}.`);
  if ((choice.values ?? choice.set) && !taken.some(({ kind }) => kind === 'chart'))
    throw new PictureError('--values and --set are only for a chart. Name its folder, or choose it with --source.');
  if (choice.release !== undefined && choice.release !== plan.chosen.release)
    throw new PictureError(
      plan.chosen.release
        ? `--release cannot be "${choice.release}". ${TEXT.badRelease}`
        : '--release is only for a single chart. Name its folder, or choose it with --source.',
    );
  const bad = badFilesOf(plan, repository, wanted.ignoresErrors);
  if (bad.length > 0) throw new PictureError(bad.map((one) => ({ what: lineOf(one, shown) })));
  if (plan.steps.length === 0) {
    const lines = plan.omissions.map((one) => lineOf(one, shown));
    const last = plan.sources.length === 0 ? `${shown('.')}: ${TEXT.nothing}` : whyNothing(plan);
    refuse([...lines, last, ...othersOf(plan, allOf)]);
  }
  check?.(plan);
  if (plan.copy) await replay.create({ ...plan.copy.options, seed: wanted.seed, version: cluster.version });
  const { shortage } = plan;
  const enlarges = shortage && mayEnlarge && !(shortage.apart && cluster.workers !== undefined);
  if (enlarges) await replay.create(enlarged(cluster, shortage));
  // The added workers need the assumed labels too.
  if (enlarges && shortage.apart) plan = await replay.call('import', 'planImport', { repository, choice });
  const result = await replay.call('import', 'runImport', { plan, isBrief });
  if (result.wrongAnswers.length > 0)
    // What was not deployed cannot be named.
    refuse([
      ...(gapsIn(plan, result, shown).undeployed ?? []),
      ...result.wrongAnswers.map((one) => lineOf(one, shown)),
    ]);
  refuseUnknownRoles(replay);
  const workers = shortage?.apart ? `--workers ${shortage.apart.workers} ` : '';
  const size = `${workers}--cpu ${shortage?.enough.cpu} --memory ${shortage?.enough.memory}Gi`;
  const remedy = enlarges
    ? `Assumed: ${workers ? 'more' : 'larger'} nodes, as with ${size}.`
    : `For ${workers ? 'enough nodes' : 'nodes that are large enough'}, add ${size}.`;
  const fit = shortage ? [`${shortageOf(shortage)} ${remedy}`] : [];
  return { plan, result, notes: [...fit, ...notesOf(plan, result, shown)] };
}

function refuse(lines: readonly string[]): never {
  throw new PictureError(lines.map((what) => ({ what })));
}

function refuseUnknownRoles({ state }: Replay): void {
  for (const workload of workloadsIn(storeOf(state))) {
    const value = unknownRoleOf(workload);
    if (value !== undefined)
      throw new PictureError(
        `The annotation ${ROLE} of ${keyIn(workload)} is "${value}", which is not a role. Choose from: ${DECLARED_ROLES.join(', ')}.`,
      );
  }
}

function withGivenNames(omission: Omission, { renamed = new Map() }: WantedImport): Omission {
  return { ...omission, detail: omission.detail?.replace(/[\w.-]+/g, (word) => renamed.get(word) ?? word) };
}

/** The sources that were not taken. Paths may have decided that, so another edition of the same workloads counts too. */
export const leftOutOf = ({ sources, chosen }: ImportPlan): string[] =>
  sources
    .flatMap(({ kind, path, workloads, isIncluded }) =>
      (workloads > 0 || kind !== 'manifests') && !isIncluded ? path : [],
    )
    .filter((path) => path !== '-' && !chosen.sources.includes(path));

function othersOf(plan: ImportPlan, listOf: typeof someOf): string[] {
  const others = leftOutOf(plan);
  return others.length > 0 ? [`Left out: ${listOf(others)}. Choose with --source, which can be repeated.`] : [];
}

/** In the form that editors and CI systems link to the line. */
export const lineOf = (omission: Omission, shown: WantedImport['shown']): string =>
  `${omission.path ? `${shown(omission.path)}${omission.line ? `:${omission.line}` : ''}: ` : ''}${reasonOf(omission)}`;

export const gapsIn = (plan: ImportPlan, { refused }: ImportResult, shown: WantedImport['shown']): Gaps =>
  gapsOf(plan, (one) => lineOf(one, shown), refused);

/** A command names so many of the differences between a copy and its dump. */
const MOST_DIFFERENCES = 10;

/** Which sources were taken and which left out. For a dump, also what was wrong in it, and what it lacks. */
export function headlinesOf(
  plan: ImportPlan,
  { differences = [] }: ImportResult,
  shown = (path: string): string => path,
  listOf = someOf,
): string[] {
  const taken = plan.sources
    .filter(({ path }) => path !== '-' && plan.chosen.sources.includes(path))
    .map(({ kind, path, isDeclared }) => TEXT.sourceOf[isDeclared ? 'declared' : kind](shown(path)));
  const choice = [
    ...(taken.length > 0 ? [`${plan.copy ? 'Opened' : 'Deployed'} ${listOf(taken)}.`] : []),
    ...(plan.answersFile ? [TEXT.answered(shown(plan.answersFile))] : []),
    ...othersOf(plan, listOf),
  ];
  if (plan.copy === undefined) return choice;
  const more = differences.length - MOST_DIFFERENCES;
  return [
    ...choice,
    summaryOf(plan.copy),
    ...plan.copy.notes.filter((one) => topicOf(one) !== 'replaced').map(noteOf),
    ...differences.slice(0, MOST_DIFFERENCES).map(differenceOf),
    ...(more > 0 ? [`The copy differs from the dump in ${more} more.`] : []),
  ];
}

export function notesOf(plan: ImportPlan, result: ImportResult, shown = (path: string): string => path): string[] {
  const { chosen, needs, omissions, rest, declaredBy } = plan;

  const hooks = omissions.filter(({ why }) => why === 'test-hook');
  const grouped = hooks.length > 1 ? hooks : [];
  const variables = Object.entries(chosen.variables).map((pair) => pair.join('='));
  return [
    ...headlinesOf(plan, result, shown, allOf),
    ...(plan.copy
      ? [COPY_TEXT.programs, ...plan.copy.notes.filter((one) => topicOf(one) === 'replaced').map(noteOf)]
      : []),
    ...(declaredBy && !chosen.sources.includes(declaredBy) ? [TEXT.declaredBy(shown(declaredBy))] : []),
    ...(chosen.values.length > 0 ? [`Values, which -f sets: ${someOf(chosen.values.map(shown))}.`] : []),
    ...(variables.length > 0 ? [`Variables, which --var sets: ${variables.join(', ')}.`] : []),
    ...(rest ? [restOf(rest)] : []),
    ...(plan.expected.length > 0 ? [expectedOf(plan.expected)] : []),
    ...(plan.operated.length > 0 ? [TEXT.operated(someOf(plan.operated))] : []),
    ...plan.swaps.map((one) => TEXT.swapped({ ...one, path: shown(one.path) })),
    // Of scripts, only those are named that have failed.
    ...needs
      .filter(({ kind }) => kind !== 'scripts')
      .map((need) =>
        need.isAssumed
          ? `Assumed: ${TEXT.needs[need.kind]}. ${assumptionOf(need)}`
          : `Missing: ${TEXT.needs[need.kind]} (${someOf(need.names)}). To assume that, add --assume all.`,
      ),

    ...(hooks.length > 1 ? [`Left out as Helm's test hooks: ${someOf(hooks.map(({ detail = '' }) => detail))}.`] : []),
    ...[...condensed(omissions), ...result.refused]
      .filter((one) => !grouped.includes(one))
      .map((one) => lineOf(one, shown)),
    ...result.assumed.map((one) => `Assumed: ${nameOf(one)} is healthy. ${assumedOf(one)}`),
    ...result.unready.map((one) => `${nameOf(one)} is not ready. ${unreadyOf(one)}`),
  ];
}
