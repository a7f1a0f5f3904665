import type { Job } from '../../../../model/api/generated/types.ts';
import { splitKey } from '../../../../model/objects/keys.ts';
import type { JobRun } from '../../../../model/pictures/workloads.ts';
import { glyphFor } from '../../../kit/app-glyphs.ts';
import { BAD, BRAND, GOOD, mix, OUTLINE, SOFT, SURFACE, WARN } from '../../../kit/colours.ts';
import { bottom, centre, clamp, inset, type Point, point, rect, right } from '../../../kit/geometry.ts';
import type { Colour } from '../../../kit/scene.ts';
import { scaleOf } from '../../../kit/sheet/charts.ts';
import { TRAY } from '../../../kit/sheet/colours.ts';
import { GLYPHS } from '../../../kit/sheet/glyphs.ts';
import { around, arrow, boundsOf, box, type Drawing, disc, line, shifted } from '../../../kit/sheet/marks.ts';
import { tile } from '../../../kit/sheet/pods.ts';
import { badge, tick } from '../../../kit/sheet/shapes.ts';
import type { Sheet } from '../../../kit/sheet/sheet.ts';
import { BODY, captioned, named, TITLE, text } from '../../../kit/sheet/type.ts';
import { roomAround } from '../../../kit/staging.ts';
import { addNow, attemptBar, pause, pauseWords, remark, type Timeline } from './lane.ts';
import { TEXT } from './text.ts';

const MOST_LANES = 7;
const TILES = { waiting: 'pending', running: 'ready', succeeded: 'done', failed: 'failing', stopped: 'gone' } as const;

export function addJob(sheet: Sheet, job: Job | undefined, run: JobRun, colour: Colour): void {
  const { attempts, state, endedAt } = run;
  const now = endedAt ?? sheet.state.now;
  const pods = [...new Set(attempts.map(({ pod }) => pod))];

  const { completions = 1, completionMode } = job?.spec ?? {};
  // The pods of an indexed Job have their part's number in their names, and each part has a lane.
  const hasParts = completionMode === 'Indexed' && completions <= MOST_LANES;
  const partOf = (pod: string): number => Math.min(completions - 1, Number(/-(\d+)-\w+$/.exec(pod)?.[1] ?? 0));
  const shown = attempts.slice(hasParts ? -2 * MOST_LANES : -MOST_LANES);
  const lanes = Math.min(MOST_LANES, Math.max(hasParts ? 0 : shown.length, completions, 4));
  const hasTiles = !hasParts && !sheet.isNarrow && !roomAround(sheet.focus).isCompact;
  const indent = hasTiles ? 60 : 0;
  const area = sheet.by(rect(110 + indent, 178, 820 - indent, 256), rect(90, 232, 362, 262));
  const from = shown[0]?.from ?? run.dueAt;
  // The scale changes seldom, so that the bars are seen to grow.
  const least = roomAround(sheet.focus).isShared ? 55_000 : 110_000;
  const length = least * 2 ** Math.ceil(Math.log2(Math.max(1, (now - from) / least)));
  const timeline: Timeline = {
    area,
    now,
    colour,
    xOf: scaleOf(from, from + Math.max(1_000, length), area.x, right(area) - 10),
  };
  const pitch = area.height / lanes;
  const height = Math.min(48, pitch - 6);
  const yOf = (lane: number): number => area.y + (lane + 0.5) * pitch;
  const names = hasParts
    ? Array.from({ length: completions }, (_, i) => TEXT.part(i + 1))
    : shown.map(({ pod }) => TEXT.pod(pods.indexOf(pod) + 1));
  for (const [i, name] of names.entries()) {
    const style = { width: area.x - 24 - indent, size: BODY, align: 'end', isBold: true, isName: true } as const;
    sheet.add(`lane/${i}`, text(point(area.x - 14, yOf(i)), name, style));
    if (hasParts && state === 'active' && !shown.some(({ pod }) => partOf(pod) === i))
      sheet.add(`unstarted/${i}`, remark(sheet, timeline, timeline.xOf(now) + 12, yOf(i), TEXT.toDo));
  }
  for (const [i, attempt] of shown.entries()) {
    const { pod, to, state: own } = attempt;
    const y = yOf(hasParts ? partOf(pod) : i);
    const name = TEXT.pod(pods.indexOf(pod) + 1);
    if (hasTiles)
      sheet.add(
        `tile/${i}`,
        tile(point(50, y), height, { state: TILES[own], colour, glyph: glyphFor(`${splitKey(pod).name} job`) }),
      );
    sheet.add(`attempt/${i}`, attemptBar(timeline, attempt, y, height, hasParts ? name : TEXT.attempts[own]), {
      label: `${name}: ${TEXT.attempts[own]}`,
      selects: { type: 'object', key: pod },
    });
    if (
      own === 'running' &&
      timeline.xOf(now) - timeline.xOf(attempt.from) < 104 &&
      timeline.xOf(now) < right(area) - 110
    )
      sheet.add(`working/${i}`, remark(sheet, timeline, timeline.xOf(now) + 12, y, TEXT.attempts.running));
    const next = shown
      .slice(i + 1)
      .find((one) => (hasParts ? partOf(one.pod) === partOf(pod) : one.from >= (to ?? now)));
    const until = next?.from ?? (state === 'active' ? now : undefined);
    if (own !== 'failed' || to === undefined || until === undefined) continue;
    sheet.lines(`pause/${i}`, pause(timeline, to, until, y));
    if (hasParts && next !== undefined) continue;
    const x = timeline.xOf(to) + 20;
    if (until - to >= 3_000 && timeline.xOf(until) < sheet.width - 240)
      sheet.add(
        `waited/${i}`,
        remark(
          sheet,
          timeline,
          Math.max(x, timeline.xOf(until) + 8),
          y,
          (next ? TEXT.waits : TEXT.stillWaits)(pauseWords(until - to)),
        ),
      );
  }
  sheet.lines('time', arrow([point(area.x, bottom(area)), point(right(area) + 12, bottom(area))], OUTLINE, 2.5));
  addCounts(sheet, job, run);
  const tracks = Array.from({ length: lanes }, (_, i) => rect(area.x, yOf(i) - height / 2, area.width, height));
  const isExpecting = hasTiles && (state === 'active' || attempts.length === 0);
  // A place is kept for each pod that the Job still has to start.
  const due = isExpecting ? completions - attempts.filter((one) => !/failed|stopped/.test(one.state)).length : 0;
  for (let i = shown.length; i < Math.min(lanes, shown.length + due); i++)
    sheet.add(`due/${i}`, box(around(point(50, yOf(i)), height), { radius: 12, stroke: OUTLINE, isDashed: true }));
  if ((attempts.length > 0 || hasTiles) && !roomAround(sheet.focus).isCompact)
    sheet.backdrop(
      'tracks',
      tracks.map((track) => box(track, { radius: 10, fill: TRAY })),
    );
  if (attempts.length === 0) {
    if (!hasParts)
      sheet.add(
        'no-pod',
        text(hasTiles ? point(centre(area).x, yOf(0)) : centre(area), TEXT.noPod, {
          width: area.width,
          size: TITLE,
          colour: SOFT,
        }),
      );
  } else if (state === 'active') addNow(sheet, timeline);
  else {
    const x = timeline.xOf(now);
    const earlier = sheet.choice(`took/${run.key}`);
    const words = earlier && !sheet.isNarrow ? TEXT.tookAgain(tookWords(run), earlier) : TEXT.took(tookWords(run));
    const style = { width: area.width, isBold: true };
    const half = boundsOf(text(area, words, style)).width / 2;
    sheet.lines('end', line([point(x, area.y), point(x, bottom(area) + 5)], { stroke: SOFT, isDashed: true }));
    sheet.add('took', text(point(clamp(x, half + 20, right(area) - half), bottom(area) + 18), words, style));
  }
}

/** How long a run that has ended took, and how many failures it had to make up for. */
export const tookWords = ({ attempts, endedAt = 0, failedPods = 0 }: JobRun): string =>
  TEXT.withFailures(
    pauseWords(endedAt - (attempts[0]?.from ?? 0)),
    Math.max(failedPods, attempts.filter(({ state }) => state === 'failed').length),
  );

const MOST_SLOTS = 7;

/** The Job's frame, with a slot for each success that it needs and for each retry that it allows. */
function addCounts(sheet: Sheet, job: Job | undefined, run: JobRun): void {
  const { state, reason, attempts, key = '' } = run;
  const { completions = 1, backoffLimit = 6, template } = job?.spec ?? {};
  const isInPlace = template?.spec?.restartPolicy === 'OnFailure';
  const done = job?.status?.succeeded ?? 0;
  const failed = isInPlace ? attempts.filter((one) => one.state === 'failed').length : (job?.status?.failed ?? 0);
  const frame = sheet.by(rect(6, 48, 948, 420), rect(4, 44, 472, 484));
  const colour = state === 'failed' ? BAD : state === 'complete' ? GOOD : BRAND;
  const decision = decisionOf(job, run);
  const doing = decision === TEXT.newPod && !sheet.isNarrow ? `${decision} (restartPolicy: Never)` : decision;
  const title = shifted(frame, 18, 28);
  sheet.backdrop(
    'job',
    [
      box(frame, { radius: 20, fill: SURFACE, stroke: colour, strokeWidth: 3 }),
      box(inset({ ...frame, height: sheet.by(122, 182) }, 3), { radius: 17, fill: mix(colour, 8, SURFACE) }),
      named(title, 'Job', splitKey(key).name, {
        width: sheet.by(300, 436),
        size: TITLE,
        align: 'start',
        kindColour: colour,
      }),
      text(sheet.by(shifted(title, 912), shifted(title, 0, 30)), doing, {
        width: sheet.by(600, 440),
        size: sheet.by(TITLE, BODY),
        isBold: true,
        colour,
        align: sheet.by('end', 'start'),
      }),
    ],
    { label: doing, selects: { type: 'object', key } },
  );
  const retry = (at: Point, radius: number): Drawing => badge(at, GLYPHS.refreshCw, WARN, radius);
  const counts = [
    [
      (job?.spec?.completionMode === 'Indexed' ? TEXT.needsParts : TEXT.needs)(completions),
      'completions',
      done,
      completions,
      tick,
      GOOD,
    ],
    [TEXT.allows(backoffLimit), 'backoffLimit', Math.min(failed, backoffLimit), backoffLimit, retry, WARN],
  ] as const;
  for (const [i, [meaning, term, count, slots, sign, stroke]] of counts.entries()) {
    const at = sheet.by(shifted(title, i * 470, 58), shifted(title, 0, 74 + i * 50));
    const drawn = Math.max(slots, count);
    const pitch = Math.min(40, 200 / drawn);
    const placeOf = (n: number) => shifted(at, 252 + n * pitch);
    const marks =
      drawn > MOST_SLOTS
        ? text(placeOf(0), TEXT.soFar(count), { width: 190, align: 'start', size: BODY, isBold: true, colour: stroke })
        : Array.from({ length: drawn }, (_, n) =>
            n < count ? sign(placeOf(n), pitch * 0.45) : disc(placeOf(n), pitch * 0.4, { stroke, isDashed: true }),
          );
    sheet.add(`count/${i}`, [captioned(at, meaning, term, { width: 228, align: 'start' }), marks], {
      label: `${meaning}: ${TEXT.soFar(count)}`,
    });
  }
  if (state === 'failed')
    sheet.say(TEXT.say.failed, reason === 'BackoffLimitExceeded' ? TEXT.say.limit(backoffLimit) : reason);
  else sheet.say(TEXT.say.job(done, completions), isInPlace ? TEXT.say.samePod : TEXT.say.newPod);
}

function decisionOf(job: Job | undefined, { state, reason, attempts }: JobRun): string {
  const { suspend, template } = job?.spec ?? {};
  if (reason === 'BackoffLimitExceeded') return TEXT.gaveUp;
  if (state === 'failed' || state === 'deleted') return TEXT.runs[state];
  if (state === 'complete') return TEXT.complete;
  if (suspend) return attempts.length === 0 ? TEXT.notStarted : TEXT.suspended;
  const lastFailure = attempts.findLast((one) => one.state === 'failed')?.to;
  if (lastFailure === undefined || attempts.some(({ from }) => from >= lastFailure)) return TEXT.remaining;
  return template?.spec?.restartPolicy === 'OnFailure' ? TEXT.samePod : TEXT.newPod;
}
