/** `kube-orrery drill`. */

import { checkOptions } from '../../engine/setup/options.ts';
import type { Replay } from '../../export/replay.ts';
import { entranceNamed } from '../../headless/corrections.ts';
import { gapsIn, headlinesOf, importInto, leftOutOf, notesOf } from '../../headless/import.ts';
import { PictureError } from '../../headless/picture-error.ts';
import { inReplay } from '../../headless/pictures.ts';
import { type DrillReport, IN_CLOUD, USUAL_RATE } from '../../model/drill/protocol.ts';
import { FAILURE_KINDS, type FailureKind } from '../../model/drill/survey.ts';
import type { ImportResult } from '../../model/import/protocol.ts';
import { splitKey } from '../../model/objects/keys.ts';
import type { ClusterOptions } from '../../model/runs/options.ts';
import { zoneNames } from '../../model/runs/sizes.ts';
import { WorkLimitError } from '../../model/work.ts';
import { asMarkdown, asText } from '../../own-app/report/formats.ts';
import { asJson } from '../../own-app/report/json.ts';
import { DrillRefusal, refuseTooManyPods } from '../../own-app/report/limits.ts';
import { Namer } from '../../own-app/report/names.ts';
import { type DrillOrder, drill } from '../../own-app/report/run.ts';
import type { Thresholds } from '../../own-app/report/thresholds.ts';
import { checkOf } from '../../own-app/report/thresholds.ts';
import { listOf, plain } from '../../own-app/report/words.ts';
import { assumedBy, stillUnconfirmed } from '../../own-app/shared/unconfirmed.ts';
import { reportOf } from './files.ts';
import { type LimitArguments, Progress, whyTooLarge } from './progress.ts';
import { type ImportArguments, importOf } from './repository.ts';

export interface DrillArguments extends ImportArguments, LimitArguments, Thresholds {
  readonly details?: boolean;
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

export async function run(given: DrillArguments): Promise<number> {
  try {
    const options = clusterOf(given);
    const kinds = kindsOf(given);
    const wanted = importOf({ ...given, entrance: undefined });
    const progress = new Progress({ 'max-work': given['max-work'] ?? WORK_PER_RUN });
    return await inReplay(async (replay) => {
      const { plan, result } = await progress.run('Deploying the app', () =>
        importInto(replay, wanted, { cluster: options, check: ({ podExcess }) => refuseTooManyPods(podExcess) }),
      );
      const seconds = given['start-seconds'];
      // A threshold keeps its meaning when the app gains calls.
      const perSecond =
        given.rate ?? ((given['max-lost'] ?? given['max-outage']) === undefined ? undefined : USUAL_RATE);
      const drilled = await reportOfDrill(replay, progress, {
        kinds,
        perSecond,
        hasNoBudgets: given['no-budgets'],
        skipsRemedies: given['no-remedies'],
        entrances: given.entrance?.map((name) => entranceNamed(replay, name)),
        startMs: seconds === undefined ? undefined : Math.round(seconds * 1000),
      });
      // The report says itself what is not ready.
      const notes = notesOf(plan, { ...result, unready: [] }, wanted.shown);
      const mainNotes = [...headlinesOf(plan, result, wanted.shown), ...assumedOf(result)];
      const gaps = gapsIn(plan, result, wanted.shown);
      const unchosen = given.source
        ? []
        : [...new Set([...(plan.rest ?? []).map(({ path }) => path), ...leftOutOf(plan)])];
      const assumed = given.assume === 'all' ? [] : assumedBy(plan, result);
      const unconfirmed = stillUnconfirmed(drilled.survey, assumed, given.confirm ?? []);
      const report = { ...drilled, survey: { ...drilled.survey, ...gaps, unchosen, unconfirmed } };
      process.stdout.write(FORMATS[given.format ?? 'text'](report, { notes, mainNotes, hasDetails: given.details }));
      const { exitCode, reasons } = checkOf(report, given);
      for (const reason of reasons) console.error(reason);
      return exitCode;
    });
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

function assumedOf({ assumed }: ImportResult): string[] {
  const names = assumed.map(({ key }) => splitKey(key).name);
  if (names.length === 0) return [];
  return [
    `Scripts or probes of ${listOf(names, 2)} fail in the model and are skipped. They may fail in your cluster too.`,
  ];
}

function clusterOf(given: DrillArguments): ClusterOptions {
  const { seed = 1, 'kubernetes-version': version, workers = 3, cpu, memory, zones, cloud } = given;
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
async function reportOfDrill(replay: Replay, progress: Progress, order: DrillOrder): Promise<DrillReport> {
  const steps = drill(replay, order);
  for (let job = 'Checking the app'; ; ) {
    const { value } = await progress.run(job, () => steps.next(), progress.quietAllowanceFor(job));
    if (order.kinds?.includes('zone') && value.survey.zones < 2)
      throw new PictureError('--only zone needs a cluster with several zones, such as --zones 2 makes.');
    if (value.next === undefined) return value;
    const name = plain(new Namer(value.survey).failure(value.next.failure));
    job = `${value.next.isRetry ? 'Trying changes, run ' : ''}${value.next.done + 1} of ${value.next.all}: ${name}`;
  }
}
