/** A CronJob: one lane for each time of its schedule. */
import type { CronJob } from '../../../../model/api/generated/types.ts';
import type { JobRun } from '../../../../model/pictures/workloads.ts';
import type { App } from '../../../kit/apps.ts';
import { BAD, BRAND, INK, LINE, mix, SOFT, WARN } from '../../../kit/colours.ts';
import { bottom, point, rect, right } from '../../../kit/geometry.ts';
import type { Colour } from '../../../kit/scene.ts';
import { doing, patch } from '../../../kit/sheet/acts.ts';
import { scaleOf, span } from '../../../kit/sheet/charts.ts';
import { TRAY } from '../../../kit/sheet/colours.ts';
import { segments } from '../../../kit/sheet/controls.ts';
import { GLYPHS } from '../../../kit/sheet/glyphs.ts';
import { line } from '../../../kit/sheet/marks.ts';
import { badge } from '../../../kit/sheet/shapes.ts';
import type { Sheet } from '../../../kit/sheet/sheet.ts';
import { BODY, text } from '../../../kit/sheet/type.ts';
import { roomAround } from '../../../kit/staging.ts';
import { addNow, attemptBar, pause, pauseWords, remark, type Timeline } from './lane.ts';
import { TEXT } from './text.ts';

const POLICIES = ['Allow', 'Forbid', 'Replace'] as const;
const LATE_MS = 3_000;

export function addSchedule(sheet: Sheet, app: App, all: readonly JobRun[]): void {
  const runs = all.slice(-4);
  const { now } = sheet.state;
  const area = sheet.by(rect(150, 88, 790, 340), rect(36, 104, 424, 356));
  const first = runs[0]?.dueAt ?? now;
  const last = runs.at(-1)?.dueAt ?? now;
  const period = Math.max(60_000, last - (runs.at(-2)?.dueAt ?? last));
  const from = Math.min(first, now);
  const xOf = scaleOf(from, Math.max(last, from + 3 * period, now) + period / 2, area.x, right(area));
  const timeline: Timeline = { area, now, colour: app.colour, xOf };
  if (!sheet.isNarrow)
    sheet.add('clock', text(point(area.x - 44, area.y - 16), TEXT.clock, { width: 100, align: 'end', colour: SOFT }));
  const yOf = (lane: number): number => area.y + 32 + (lane * area.height) / 4;
  if (!roomAround(sheet.focus).isCompact)
    sheet.backdrop(
      'tracks',
      [0, 1, 2, 3].map((i) => span(area.x - 12, right(area), yOf(i), 62, { radius: 14, fill: TRAY })),
    );
  let freeFrom = Number.NEGATIVE_INFINITY;
  for (const [i, run] of runs.entries()) {
    const x = xOf(run.dueAt);
    const y = yOf(i);
    sheet.backdrop(`due/${i}`, line([point(x, area.y), point(x, bottom(area))], { stroke: LINE, strokeWidth: 2 }));
    if (x >= freeFrom)
      sheet.add(`clock/${i}`, text(point(x, area.y - 16), run.clock, { width: 70, size: BODY, isBold: true }));
    freeFrom = Math.max(freeFrom, x + 72);
    const name = run.key ? TEXT.jobOf(run.clock) : run.state === 'planned' ? TEXT.next : run.clock;
    if (!sheet.isNarrow)
      sheet.add(
        `lane/${i}`,
        text(point(area.x - 24, y), name, {
          width: 124,
          align: 'end',
          colour: run.key ? BRAND : SOFT,
          isBold: run.key !== undefined,
        }),
      );
    const wasBusy = all.some(
      ({ createdAt = Infinity, endedAt = Infinity }) => createdAt < run.dueAt && endedAt > run.dueAt,
    );
    const { concurrencyPolicy, startingDeadlineSeconds: deadline } = (app.object as CronJob).spec;
    const blocked = deadline !== undefined && deadline < 60 ? TEXT.tooLate(TEXT.pause(deadline)) : TEXT.runs.blocked;
    addRun(sheet, timeline, run, y, `run/${i}`, wasBusy && concurrencyPolicy === 'Forbid' ? blocked : undefined);
  }
  addNow(sheet, timeline);
}

function addRun(sheet: Sheet, timeline: Timeline, run: JobRun, y: number, id: string, whyBlocked?: string): void {
  const { xOf, now } = timeline;
  const { key, dueAt, createdAt = now, state, attempts } = run;
  const x = xOf(dueAt);
  const isLate = state === 'held' || (key !== undefined && createdAt - dueAt > LATE_MS);
  const bars = attempts.slice(-12).map((attempt, i, all) => {
    const next = all[i + 1]?.from ?? (state === 'active' ? now : undefined);
    const waits = attempt.state === 'failed' && next !== undefined && pause(timeline, attempt.to ?? now, next, y);
    return [waits, attemptBar(timeline, attempt, y, 50, TEXT.podIs(TEXT.attempts[attempt.state]))];
  });
  // The Job is a frame around the tries of its pods.
  if (key !== undefined)
    sheet.lines(
      `frame/${id}`,
      span(xOf(createdAt) - 6, xOf(run.endedAt ?? now) + 6, y, 62, {
        fill: mix(BRAND, 10),
        stroke: BRAND,
        radius: 14,
      }),
    );
  sheet.add(
    id,
    [
      isLate && pause(timeline, dueAt, createdAt, y),
      (key === undefined || isLate) &&
        badge(point(x, y), state === 'skipped' ? GLYPHS.ban : GLYPHS.clock, state === 'planned' ? SOFT : WARN),
      bars.toReversed(),
    ],
    key === undefined ? {} : { label: TEXT.jobOf(run.clock), selects: { type: 'object', key } },
  );
  const last = attempts.at(-1);
  // A bar that has just begun is too short for its word.
  if (last?.state === 'running' && xOf(now) - xOf(last.from) < 104 && xOf(now) < sheet.width - 110)
    sheet.add(`working/${id}`, remark(sheet, timeline, xOf(now) + 10, y, TEXT.attempts.running, INK));
  const [words, colour, at] = state === 'skipped' && whyBlocked ? [whyBlocked, WARN] : (remarkOn(run, isLate) ?? []);
  if (words !== undefined)
    sheet.add(`remark/${id}`, remark(sheet, timeline, xOf(at ?? dueAt) - 12, y + 42, words, colour));
}

function remarkOn(
  { state, attempts, endedAt }: JobRun,
  isLate: boolean,
): readonly [string, Colour, number?] | undefined {
  if (state === 'skipped' || state === 'held') return [TEXT.runs[state], WARN];
  if (state === 'failed' || state === 'deleted') return [TEXT.runs[state], state === 'failed' ? BAD : WARN, endedAt];
  const place = attempts.findLastIndex((one) => one.state === 'failed');
  const failed = attempts[place];
  const next = attempts[place + 1];
  if (failed?.to !== undefined)
    return [next ? TEXT.retried(pauseWords(next.from - failed.to)) : TEXT.willRetry, SOFT, failed.to];
  return isLate ? [TEXT.runs.late, WARN] : undefined;
}

export function addPolicy(sheet: Sheet, { key, object }: App): void {
  const { concurrencyPolicy = 'Allow' } = (object as CronJob).spec;
  const area = sheet.by(rect(278, 486, 412, 48), rect(4, 548, 472, 48));
  const [first, second] = sheet.by([point(268, 497), point(268, 522)], [point(6, 528), point(474, 528)]);
  sheet.add('policy-name', [
    text(first, TEXT.overlap, { width: sheet.by(244, 256), isBold: true, align: sheet.by('end', 'start') }),
    text(second, sheet.by(`concurrencyPolicy: ${concurrencyPolicy}`, concurrencyPolicy), {
      width: sheet.by(266, 210),
      isName: true,
      colour: SOFT,
      align: 'end',
    }),
  ]);
  const all = POLICIES.map((id) => ({
    id,
    caption: TEXT.policies[id],
    isChosen: id === concurrencyPolicy,
    action: doing(patch(key, { spec: { concurrencyPolicy: id } })),
  }));
  segments(sheet, 'policy', area, all);
}
