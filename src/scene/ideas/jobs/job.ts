/** One Job: a lane for each attempt. */
import type { Job } from '../../../model/api/generated/types.ts';
import type { JobRun } from '../../../model/pictures/workloads.ts';
import { BAD, GOOD, INK, OUTLINE, SOFT } from '../../colours.ts';
import { bottom, point, rect, right } from '../../geometry.ts';
import type { Colour } from '../../scene.ts';
import { scaleOf } from '../kit/charts.ts';
import { arrow } from '../kit/marks.ts';
import type { Sheet } from '../kit/sheet.ts';
import { BODY, TITLE, text } from '../kit/type.ts';
import { addNow, attemptBar, pause, pauseWords, remark, type Timeline } from './lane.ts';
import { TEXT } from './text.ts';

const MOST_LANES = 6;

export function addJob(sheet: Sheet, job: Job | undefined, run: JobRun, colour: Colour): void {
  const { attempts, state, endedAt } = run;
  const now = endedAt ?? sheet.state.now;
  const pods = [...new Set(attempts.map(({ pod }) => pod))];
  const shown = attempts.slice(-MOST_LANES);
  const { completions = 1, backoffLimit = 6, parallelism = 1 } = job?.spec ?? {};
  const expected = Math.max(completions, Math.min(backoffLimit + 1, 4));
  const lanes = Math.min(MOST_LANES, Math.max(shown.length, state === 'active' ? expected : 1));
  const area = sheet.by(rect(110, 66, 820, 366), rect(86, 84, 374, 400));
  const from = shown[0]?.from ?? run.dueAt;
  // The scale changes seldom, so that the bars are seen to grow.
  const length =
    endedAt === undefined ? 60_000 * 2 ** Math.ceil(Math.log2(Math.max(1, (now - from) / 60_000))) : now - from;
  const timeline: Timeline = {
    area,
    now,
    colour,
    xOf: scaleOf(from, from + Math.max(1_000, length), area.x, right(area) - 10),
  };
  const pitch = area.height / lanes;
  const height = Math.min(72, pitch - 16);
  for (const [i, attempt] of shown.entries()) {
    const { pod, to, state: own } = attempt;
    const y = area.y + (i + 0.5) * pitch;
    const name = TEXT.pod(pods.indexOf(pod) + 1);
    sheet.add(
      `lane/${i}`,
      text(point(area.x - 14, y), name, { width: area.x - 16, size: BODY, align: 'end', isBold: true, isName: true }),
    );
    sheet.add(`attempt/${i}`, attemptBar(timeline, attempt, y, height, TEXT.attempts[own]), {
      label: `${name}: ${TEXT.attempts[own]}`,
      selects: { type: 'object', key: pod },
    });
    const until = shown[i + 1]?.from ?? (state === 'active' ? now : undefined);
    if (parallelism > 1 || own !== 'failed' || to === undefined || until === undefined) continue;
    sheet.lines(`pause/${i}`, pause(timeline, to, until, y));
    const x = timeline.xOf(to) + 20;
    if (until - to >= 3_000 && x < sheet.width - 150)
      sheet.add(
        `waited/${i}`,
        remark(sheet, timeline, x, y - 17, (shown[i + 1] ? TEXT.waits : TEXT.stillWaits)(pauseWords(until - to))),
      );
  }
  sheet.lines('time', arrow([point(area.x, bottom(area)), point(right(area) + 12, bottom(area))], OUTLINE, 2.5));
  if (state === 'active') addNow(sheet, timeline);
  else
    sheet.add(
      'took',
      text(point(right(area), bottom(area) + 20), pauseWords(now - run.dueAt), {
        width: 200,
        align: 'end',
        colour: SOFT,
      }),
    );
  addVerdict(sheet, job, run);
}

function addVerdict(sheet: Sheet, job: Job | undefined, { state, reason, attempts }: JobRun): void {
  const { completions = 1, parallelism = 1, backoffLimit = 6, template } = job?.spec ?? {};
  const done = job?.status?.succeeded ?? 0;
  const hasFailed = attempts.some((one) => one.state === 'failed');
  const isInPlace = template?.spec?.restartPolicy === 'OnFailure';
  const progress = TEXT.progress(done, completions, parallelism);
  const [meaning, term] =
    reason === 'BackoffLimitExceeded'
      ? [TEXT.gaveUp, `backoffLimit: ${backoffLimit}`]
      : state === 'failed' || state === 'deleted'
        ? [TEXT.runs[state], reason ?? '']
        : hasFailed && parallelism === 1
          ? [isInPlace ? TEXT.samePod : TEXT.newPod, `restartPolicy: ${template?.spec?.restartPolicy}`]
          : [progress, `completions: ${completions}, parallelism: ${parallelism}`];
  const colour = state === 'failed' ? BAD : state === 'complete' ? GOOD : INK;
  const style = { width: sheet.by(470, 468), align: 'start' } as const;
  const at = sheet.by(point(10, 492), point(6, 540));
  sheet.add('verdict', [
    text(at, meaning, { ...style, size: TITLE, isBold: true, colour }),
    text(point(at.x, at.y + 29), term, { ...style, isMono: true, isName: true, colour: SOFT }),
  ]);
  if (state === 'failed')
    sheet.say(TEXT.say.failed, reason === 'BackoffLimitExceeded' ? TEXT.say.limit(backoffLimit) : reason);
  else sheet.say(TEXT.say.job(done, completions), isInPlace ? TEXT.say.samePod : TEXT.say.newPod);
}
