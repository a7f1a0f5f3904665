/** A Job retries until it succeeds or runs out of tries, and a CronJob creates Jobs on a schedule. */
import type { CronJob, Job } from '../../../../model/api/generated/types.ts';
import type { JobRun } from '../../../../model/pictures/workloads.ts';
import type { App } from '../../../kit/apps.ts';
import { point } from '../../../kit/geometry.ts';
import { addQuestion } from '../../../kit/sheet/question.ts';
import type { Picture, Sheet } from '../../../kit/sheet/sheet.ts';
import { appSubject } from '../../../kit/sheet/subjects.ts';
import { TITLE, text } from '../../../kit/sheet/type.ts';
import { addCrash, addJobControls } from './controls.ts';
import { EXAMPLES } from './examples.ts';
import { addJob } from './job.ts';
import { addPolicy, addSchedule } from './schedule.ts';
import { TEXT } from './text.ts';
import { addWaitingPeople } from './waiting.ts';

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
  if (isJob) addQuestion(sheet, TEXT.question);
  else {
    const style = { width: sheet.width - 16, size: TITLE, isBold: true, lines: sheet.by(1, 2), isName: true };
    sheet.add('headline', text(point(sheet.width / 2, sheet.by(24, 34)), TEXT.cronHead(scheduleOf(app)), style));
  }
  sheet.say(TEXT.jobHead);
  if (!isJob) {
    addSchedule(sheet, app, runs);
    addPolicy(sheet, app);
    sheet.say(TEXT.say.cron, restOf(app, runs));
  } else if (latest !== undefined) addJob(sheet, sheet.state.object<Job>(latest.key ?? ''), latest, app.colour);
  if (app.object.kind === 'Job') addJobControls(sheet, app.object as Job, latest);
  addCrash(sheet, app, isJob);
  if (app.object.kind === 'Job') addWaitingPeople(sheet, app.object as Job);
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
