/** `kube-orrery drill`. */

import { checkOptions } from '../../engine/setup/options.ts';
import { PictureError } from '../../headless/picture-error.ts';
import { inReplay } from '../../headless/pictures.ts';
import { type DrillReport, IN_CLOUD, USUAL_RATE } from '../../model/drill/protocol.ts';
import { FAILURE_KINDS, type FailureKind } from '../../model/drill/survey.ts';
import { answersTo, lastAnswerTo } from '../../model/import/answers.ts';
import type { ImportPlan, Trouble } from '../../model/import/protocol.ts';
import { splitKey } from '../../model/objects/keys.ts';
import { zoneNames } from '../../model/runs/sizes.ts';
import type { ClusterOptions } from '../../model/state/options.ts';
import { WorkLimitError } from '../../model/work.ts';
import { compare, type Replayer } from '../../own-app/report/baseline/compare.ts';
import { conditionsApart } from '../../own-app/report/baseline/gaps.ts';
import { asBaseline, type SavedReport } from '../../own-app/report/baseline/saved-report.ts';
import { asMarkdown, asText } from '../../own-app/report/formats.ts';
import { asJson } from '../../own-app/report/json.ts';
import { DrillRefusal, refuseTooManyPods } from '../../own-app/report/limits.ts';
import { Namer } from '../../own-app/report/names.ts';
import type { ReportOptions, Setup } from '../../own-app/report/outline.ts';
import { type DrillOrder, drill } from '../../own-app/report/run.ts';
import { checkOf, type Thresholds } from '../../own-app/report/thresholds.ts';
import { plain } from '../../own-app/report/words.ts';
import { answeredSettings } from '../../own-app/shared/answered-settings.ts';
import { assumedBy, staleAnswers, stillUnconfirmed } from '../../own-app/shared/unconfirmed.ts';
import type { Replay } from '../../replay/replay.ts';
import { jsonAt, reportOf } from './files.ts';
import { type LimitArguments, Progress, whyTooLarge } from './progress.ts';
import { gapsIn, headlinesOf, importInto, leftOutOf, notesOf, type WantedImport } from './reading/import.ts';
import { type ImportArguments, importOf } from './repository.ts';

export interface DrillArguments extends ImportArguments, LimitArguments, Thresholds {
  readonly details?: boolean;
  readonly baseline?: string;
  readonly format?: keyof typeof FORMATS;
  readonly 'kubernetes-version'?: ClusterOptions['version'];
  readonly workers?: number;
  readonly cpu?: string;
  readonly memory?: string;
  readonly zones?: number;
  readonly cloud?: boolean;
  readonly seed?: number;
  readonly only?: string;
  readonly rate?: number;
  readonly 'start-seconds'?: number;
  readonly confirm?: readonly string[];
  readonly 'no-budgets'?: boolean;
  readonly 'no-remedies'?: boolean;
}

const FORMATS = { text: asText, markdown: asMarkdown, json: asJson };
/** In millions of units. Seven minutes of requests through a dozen workloads take about a third of it. */
const WORK_PER_RUN = 150;

const USUAL_WORKERS = 3;
/** Reports are far smaller. */
const MOST_BASELINE_BYTES = 32 * 2 ** 20;

export async function run(given: DrillArguments): Promise<number> {
  try {
    const order = { kinds: kindsOf(given), skipsRemedies: given['no-remedies'] };
    const baseline = given.baseline === undefined ? undefined : baselineAt(given.baseline);
    const job = {
      given,
      baseline,
      wanted: importOf(given),
      progress: new Progress({ 'max-work': given['max-work'] ?? WORK_PER_RUN }),
    };
    const { seed = 1 } = given;
    const { report, mistakes, ...about } = await drilled(job, seed, order);
    const replayer: Replayer = async (other, some) =>
      (await drilled(job, other, { ...some, skipsRemedies: true })).report;
    const comparison = baseline && (await compare(baseline, report, seed, replayer));
    const check = checkOf(report, given, mistakes, comparison);
    process.stdout.write(FORMATS[given.format ?? 'text'](report, { ...about, check, hasDetails: given.details }));
    for (const reason of check?.reasons ?? []) console.error(reason);
    return check?.exitCode ?? 0;
  } catch (error) {
    const known = error instanceof WorkLimitError ? new PictureError(whyTooLarge(error)) : error;
    // An uncaught error would exit with 1, which means an exceeded threshold.
    if (known instanceof DrillRefusal) console.error(known.message);
    else if (!(known instanceof PictureError)) console.error('The drill has failed, which is a bug in Orrery:', error);
    else
      for (const { file, ...finding } of known.places)
        console.error(file === undefined ? finding.what : reportOf(given.files[file] ?? '', finding));
    return 2;
  }
}

function baselineAt(path: string): SavedReport {
  const read = jsonAt(path, MOST_BASELINE_BYTES);
  if ('what' in read) throw new PictureError(reportOf(path, read));
  const baseline = asBaseline(read.value);
  if (typeof baseline === 'string') throw new PictureError(reportOf(path, { what: baseline }));
  return baseline;
}

interface Job {
  readonly given: DrillArguments;
  readonly wanted: WantedImport;
  readonly progress: Progress;
  readonly baseline?: SavedReport;
}

interface Drilled extends Pick<ReportOptions, 'notes' | 'mainNotes' | 'setup'> {
  readonly report: DrillReport;
  /** In the file of answers. */
  readonly mistakes: readonly string[];
}

/** Deploys the app in a cluster with that seed, and drills it. */
const drilled = (job: Job, seed: number, order: DrillOrder): Promise<Drilled> =>
  inReplay(async (replay) => {
    const { given, wanted, progress, baseline } = job;
    const cluster = clusterOf({ ...given, seed });
    const inCloud = given.cloud ? undefined : clusterOf({ ...given, seed, cloud: true });
    const check = ({ podExcess }: ImportPlan): void => refuseTooManyPods(podExcess);
    const { plan, result } = await progress.run('Deploying the app', () =>
      importInto(replay, { ...wanted, seed }, { cluster, inCloud, check }),
    );
    const setup: Setup = {
      seed,
      workers: given.workers ?? USUAL_WORKERS,
      zones: given.zones ?? 0,
      isCloud: lastAnswerTo(plan.answers, 'cloud') === 'true',
      kinds: order.kinds ?? FAILURE_KINDS,
    };
    // A threshold keeps its meaning when the app gains calls.
    const hasThreshold = (given['max-lost'] ?? given['max-outage']) !== undefined;
    const perSecond = hasThreshold ? USUAL_RATE : baseline?.assumptions.perSecond;
    const played = await reportOfDrill(replay, job, setup, { perSecond, ...answeredSettings(plan, result), ...order });

    const { assumed, origins } = assumedBy(plan, result, wanted.shown);
    const confirmed = answersTo(plan.answers, 'confirm');
    const asked = assumed.filter(({ question }) => given.assume !== 'all' || question === 'address');
    const unconfirmed = stillUnconfirmed(
      played.survey,
      asked,
      confirmed.map(({ value }) => value),
    );
    const unchosen =
      answersTo(plan.answers, 'source').length > 0
        ? []
        : [...new Set([...(plan.rest ?? []).map(({ path }) => path), ...leftOutOf(plan)])];
    const survey = { ...played.survey, ...gapsIn(plan, result, wanted.shown), unchosen, unconfirmed, origins };
    return {
      report: { ...played, survey },
      setup,
      // The report says itself what is not ready.
      notes: notesOf(plan, { ...result, unready: [] }, wanted.shown),
      mainNotes: [...headlinesOf(plan, result, wanted.shown), ...result.assumed.map(skippedScriptsOf)],
      mistakes: staleAnswers(played.survey, assumed, confirmed, wanted.shown),
    };
  });

const skippedScriptsOf = ({ key, why }: Trouble): string =>
  `${splitKey(key).name} fails in the model with “${why.replace(/\.$/, '')}”, so its scripts and probes are skipped. It may fail in your cluster too.`;

function clusterOf(given: DrillArguments): ClusterOptions {
  const { seed = 1, 'kubernetes-version': version, workers = USUAL_WORKERS, cpu, memory, zones, cloud } = given;
  const options = {
    seed,
    ...(version && { version }),
    workers,
    shortcuts: true,
    ...(cloud && IN_CLOUD),
    ...((cpu ?? memory) !== undefined && { nodeResources: { ...(cpu && { cpu }), ...(memory && { memory }) } }),
    ...(zones !== undefined && { zones: zoneNames(zones) }),
  };
  try {
    checkOptions(options);
  } catch (error) {
    throw new PictureError(`This cluster cannot be made: ${(error as Error).message.replace('nodeResources.', '--')}.`);
  }
  if (memory !== undefined && /^[\d.]+m?$/.test(memory))
    throw new PictureError(`--memory needs a unit, such as ${Number.parseFloat(memory)}Gi.`);
  if (zones !== undefined && zones > workers) throw new PictureError(`${zones} zones need at least ${zones} workers.`);
  return options;
}

function kindsOf({ only }: DrillArguments): FailureKind[] | undefined {
  const kinds = only?.split(',').map((kind) => kind.trim() as FailureKind);
  const wrong = kinds?.find((kind) => !FAILURE_KINDS.includes(kind));
  if (wrong !== undefined) throw new PictureError(`--only takes ${FAILURE_KINDS.join(', ')}, and not "${wrong}".`);

  return kinds;
}

/** Each run is a job of its own, with the whole work limit. */
async function reportOfDrill(
  replay: Replay,
  { progress, baseline }: Job,
  setup: Setup,
  order: DrillOrder,
): Promise<DrillReport> {
  const steps = drill(replay, order);
  for (let job = 'Checking the app'; ; ) {
    const { value } = await progress.run(job, () => steps.next(), progress.quietAllowanceFor(job));
    if (order.kinds?.includes('zone') && value.survey.zones < 2)
      throw new PictureError('--only zone needs a cluster with several zones, such as --zones 2 makes.');
    const apart = baseline && !value.survey.obstacle ? conditionsApart(baseline, value.survey, setup) : [];
    if (apart.length > 0)
      throw new PictureError(`${apart.join(' ')} Drill with the options of the baseline, or make a new baseline.`);
    if (value.next === undefined) return value;
    const name = plain(new Namer(value.survey).failure(value.next.failure));
    job = `${value.next.isRetry ? 'Trying changes, run ' : ''}${value.next.done + 1} of ${value.next.all}: ${name}`;
  }
}
