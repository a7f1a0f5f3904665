/** A Job retries until it succeeds or runs out of tries, and a CronJob creates Jobs on a schedule. */
import type { CronJob, Job } from '../../../model/api/generated/types.ts';
import type { JobRun } from '../../../model/pictures/workloads.ts';
import type { App } from '../../apps.ts';
import { point, right } from '../../geometry.ts';
import { doing } from '../kit/acts.ts';
import { button, note } from '../kit/controls.ts';
import { GLYPHS } from '../kit/glyphs.ts';
import type { Picture, Sheet } from '../kit/sheet.ts';
import { appSubject } from '../kit/subjects.ts';
import { TITLE, text } from '../kit/type.ts';
import { crash, isActive } from '../kit/workloads.ts';
import { EXAMPLES } from './examples.ts';
import { addJob } from './job.ts';
import { addPolicy, addSchedule } from './schedule.ts';
import { TEXT } from './text.ts';

export const picture: Picture = { draw, speed: 5, examples: EXAMPLES };

/** On the scale of a schedule with longer gaps, a run would be too small to see. */
const LONGEST_GAP_MS = 10 * 60_000;

function draw(sheet: Sheet): void {
  const app = appSubject(sheet, TEXT.lack, ({ object: { kind } }) => (kind === 'CronJob' ? 2 : kind === 'Job'));
  if (app === undefined) return;
  const key = sheet.subject?.startsWith('Job/') ? sheet.subject : app.key;
  const runs = sheet.ask('jobRuns', { key }) ?? [];
  const latest = runs.findLast((run) => run.key !== undefined);
  const isRare = (runs.at(-1)?.dueAt ?? 0) - (runs.at(-2)?.dueAt ?? Infinity) > LONGEST_GAP_MS;
  const isJob = key.startsWith('Job/') || (isRare && latest !== undefined);
  sheet.add(
    'headline',
    text(point(sheet.width / 2, sheet.by(24, 34)), isJob ? TEXT.jobHead : TEXT.cronHead(scheduleOf(app)), {
      ...{ width: sheet.width - 16, size: TITLE, isBold: true, lines: sheet.by(1, 2), isName: true },
    }),
  );
  sheet.say(TEXT.jobHead);
  if (!isJob) {
    addSchedule(sheet, app, runs);
    addPolicy(sheet, app);
    sheet.say(TEXT.say.cron, restOf(app, runs));
  } else if (latest !== undefined) addJob(sheet, sheet.state.object<Job>(latest.key ?? ''), latest, app.colour);
  addCrash(sheet, app);
}

function scheduleOf({ object }: App): string {
  const { schedule } = (object as CronJob).spec;
  const [whole, minutes = '1'] = /^\*(?:\/(\d+))? \* \* \* \*$/.exec(schedule) ?? [];
  return whole === undefined ? TEXT.onSchedule(schedule) : TEXT.every(Number(minutes));
}

function restOf({ object }: App, runs: readonly JobRun[]): string {
  const { suspend, startingDeadlineSeconds: deadline, concurrencyPolicy = 'Allow' } = (object as CronJob).spec;
  if (suspend) return TEXT.say.suspended;
  if (
    deadline !== undefined &&
    concurrencyPolicy === 'Forbid' &&
    runs.slice(-4).some(({ state }) => state === 'skipped')
  )
    return TEXT.say.deadline(TEXT.pause(deadline));
  const hasFailed = runs.slice(-3).some(({ attempts }) => attempts.some(({ state }) => state === 'failed'));
  return hasFailed ? TEXT.say.retries : TEXT.say.policies[concurrencyPolicy];
}

function addCrash(sheet: Sheet, { pods }: App): void {
  const pod = pods.findLast((one) => isActive(one) && one.status?.containerStatuses?.[0]?.state?.running);
  if (pod === undefined) return;
  const at = sheet.by(point(956, 510), point(4, 630));
  const options = { glyph: GLYPHS.zap, align: sheet.by('end', 'start'), width: 270 } as const;
  const area = button(sheet, 'crash', at, TEXT.crash, doing(crash(pod), 'crash'), options);
  const target = sheet.by(point(890, area.y + 6), point(right(area), at.y));
  note(sheet, 'crash', target, TEXT.tryIt, { side: sheet.by('above', 'right'), width: 180 });
}
