/** `kube-orrery drill`. */
import { checkOptions } from '../../engine/setup/options.ts';
import { asJson, asMarkdown, asText } from '../../export/drill/formats.ts';
import { type DrillOrder, drill } from '../../export/drill/run.ts';
import { Sentences } from '../../export/drill/sentences.ts';
import { plain } from '../../export/drill/words.ts';
import type { Replay } from '../../export/replay.ts';
import { entranceNamed } from '../../headless/corrections.ts';
import { gapsOf, importInto, notesOf } from '../../headless/import.ts';
import { PictureError } from '../../headless/picture-error.ts';
import { inReplay } from '../../headless/pictures.ts';
import { type DrillReport, IN_CLOUD, USUAL_RATE } from '../../model/drill.ts';
import { outageOf } from '../../model/drill-rows.ts';
import { FAILURE_KINDS, type FailureKind } from '../../model/drill-survey.ts';
import { isUnbuilt } from '../../model/import.ts';
import type { ClusterOptions } from '../../model/options.ts';
import { zoneNames } from '../../model/sizes.ts';
import { WorkLimitError } from '../../model/work.ts';
import { reportOf } from './files.ts';
import { type LimitArguments, Progress, whyTooLarge } from './progress.ts';
import { type ImportArguments, importOf } from './repository.ts';

export interface DrillArguments extends ImportArguments, LimitArguments {
  readonly format?: keyof typeof FORMATS;
  readonly workers?: number;
  readonly cpu?: string;
  readonly memory?: string;
  readonly zones?: number;
  readonly cloud?: boolean;
  readonly seed?: number;
  readonly only?: string;
  readonly rate?: number;
  readonly 'start-seconds'?: number;
  readonly 'no-remedies'?: boolean;
  readonly 'max-lost'?: number;
  readonly 'max-outage'?: number;
  readonly 'max-down'?: number;
  readonly 'fail-if-stuck'?: boolean;
  readonly 'fail-if-data-lost'?: boolean;
}

const FORMATS = { text: asText, markdown: asMarkdown, json: asJson };
/** In millions of units. Seven minutes of requests through a dozen workloads take about a third of it. */
const WORK_PER_RUN = 150;

export async function run(given: DrillArguments): Promise<number> {
  try {
    const [options, kinds, wanted] = [clusterOf(given), kindsOf(given), importOf({ ...given, entrance: undefined })];
    const progress = new Progress({ 'max-work': given['max-work'] ?? WORK_PER_RUN });
    return await inReplay(async (replay) => {
      const { plan, result } = await progress.run('Deploying the app', async () => {
        await replay.create(options);
        return importInto(replay, wanted);
      });
      const seconds = given['start-seconds'];
      // A threshold keeps its meaning when the app gains calls.
      const perSecond =
        given.rate ?? ((given['max-lost'] ?? given['max-outage']) === undefined ? undefined : USUAL_RATE);
      const drilled = await reportOfDrill(replay, progress, {
        ...{ kinds, perSecond, skipsRemedies: given['no-remedies'] },
        entrances: given.entrance?.map((name) => entranceNamed(replay, name)),
        startMs: seconds === undefined ? undefined : Math.round(seconds * 1000),
      });
      // The report says itself what is not ready.
      const notes = notesOf(plan, { ...result, unready: [] }, wanted.shown);
      const undeployed = gapsOf(plan, result, wanted.shown);
      const report = { ...drilled, survey: { ...drilled.survey, undeployed } };
      process.stdout.write(FORMATS[given.format ?? 'text'](report, notes));
      return exitCodeOf(
        report,
        result.refused.length > 0 || (plan.copy && undeployed.length > 0) || plan.omissions.some(isUnbuilt),
        given,
      );
    });
  } catch (error) {
    const known = error instanceof WorkLimitError ? new PictureError(whyTooLarge(error)) : error;
    // An uncaught error would exit with 1, which means a passed threshold.
    if (!(known instanceof PictureError)) console.error('The drill has failed, which is a bug in Orrery:', error);
    else
      for (const { file, ...finding } of known.places)
        console.error(file === undefined ? finding.what : reportOf(given.files[file] ?? '', finding));
    return 2;
  }
}

function clusterOf({ seed = 1, workers = 3, cpu, memory, zones, cloud }: DrillArguments): ClusterOptions {
  const options = {
    ...{ seed, workers, shortcuts: true },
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

function kindsOf({ only, zones = 0 }: DrillArguments): FailureKind[] | undefined {
  const kinds = only?.split(',').map((kind) => kind.trim() as FailureKind);
  const wrong = kinds?.find((kind) => !FAILURE_KINDS.includes(kind));
  if (wrong !== undefined) throw new PictureError(`--only takes ${FAILURE_KINDS.join(', ')}, and not "${wrong}".`);
  if (kinds?.includes('zone') && zones < 2) throw new PictureError('--only zone needs --zones with 2 or more.');
  return kinds;
}

/** Each run is a job of its own, with the whole work limit. */
async function reportOfDrill(replay: Replay, progress: Progress, order: DrillOrder): Promise<DrillReport> {
  const steps = drill(replay, order);
  for (let job = 'Checking the app'; ; ) {
    const { value } = await progress.run(job, () => steps.next(), progress.quietAllowanceFor(job));
    if (value.next === undefined) return value;
    const name = plain(new Sentences(value).failure(value.next.failure));
    job = `${value.next.isRetry ? 'Trying changes, run ' : ''}${value.next.done + 1} of ${value.next.all}: ${name}`;
  }
}

function exitCodeOf(report: DrillReport, hasRefusals: boolean, given: DrillArguments): number {
  const { 'max-lost': mostLost, 'max-outage': mostSeconds, 'fail-if-stuck': mindsStuck } = given;
  const say = new Sentences(report);
  if (report.survey.obstacle) return 2;
  const { 'fail-if-data-lost': mindsData, 'max-down': mostDown } = given;
  if ((mostLost ?? mostSeconds ?? mostDown ?? mindsStuck ?? mindsData) === undefined) return 0;
  if ((mostLost ?? mostSeconds) !== undefined && !report.survey.entrances.some(({ isUsed }) => isUsed)) {
    console.error('No requests were sent, so they cannot be held to a threshold. Name a Service with --entrance.');
    return 2;
  }
  const complaints = report.rows.flatMap((row) => {
    const name = plain(say.failure(row.failure));
    const { seconds } = outageOf(row);
    if (mindsData && row.dataLost.length > 0) return `${name}: data is lost, and --fail-if-data-lost is set.`;
    if (row.lost > (mostLost ?? Infinity)) return `${name}: lost requests: ${row.lost}, and --max-lost is ${mostLost}.`;
    if (seconds > (mostSeconds ?? Infinity))
      return `${name}: the outage lasts ${seconds} s, and --max-outage is ${mostSeconds}.`;
    const down = row.down.find((one) => one.seconds > (mostDown ?? Infinity));
    if (down)
      return `${name}: ${plain(say.name(down.workload))} is down for ${down.seconds} s, and --max-down is ${mostDown}.`;
    return mindsStuck && row.unfinished ? `${name}: it gets stuck, and --fail-if-stuck is set.` : [];
  });
  for (const complaint of complaints) console.error(complaint);
  if (complaints.length > 0) return 1;
  if (!hasRefusals && say.warnings.length === 0) return 0;
  console.error('The app is not healthy before the failures, so it cannot be held to a threshold.');
  return 2;
}
