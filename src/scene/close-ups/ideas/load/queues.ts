/** A pipe to each pod, in which its requests and its probe wait, and beside the pod what it runs out of. */

import { keyIn } from '../../../../model/objects/keys.ts';
import type { LateProbe, PodLoad } from '../../../../model/pictures/load.ts';
import type { App } from '../../../kit/apps.ts';
import { BAD, GOOD, INK, mix, ON_APP, SOFT, SURFACE } from '../../../kit/colours.ts';
import { centre, clamp, type Point, point, type Rect, rect, right } from '../../../kit/geometry.ts';
import { bar } from '../../../kit/sheet/charts.ts';
import type { Crowd } from '../../../kit/sheet/crowd.ts';
import { heart } from '../../../kit/sheet/hearts.ts';
import { SLOW_MS } from '../../../kit/sheet/load-chart.ts';
import { curve, type Drawing, disc, shifted } from '../../../kit/sheet/marks.ts';
import { addPod, appTile, tile } from '../../../kit/sheet/pods.ts';
import { cross, pill, pipe, thinLine } from '../../../kit/sheet/shapes.ts';
import type { Sheet } from '../../../kit/sheet/sheet.ts';
import { text } from '../../../kit/sheet/type.ts';
import { GAUGES, type Gauge, type Row, type Trouble } from './rows.ts';
import { TEXT } from './text.ts';

const BEAD = 9;
/** In a full pipe the beads move so close together. */
const TIGHTEST = 15;
/** Fewer requests than this are no queue yet. */
export const QUEUE = 6;
/** So many pods say the same trouble in words. */
const MOST_TOLD = 3;
const BAD_TROUBLES: readonly Trouble[] = ['killed', 'outOfMemory', 'evicted', 'crashed', 'down', 'missing', 'pending'];

/** `area` begins where the pipes part. Returns the place below the last pod. */
export function addQueues(sheet: Sheet, app: App, crowd: Crowd, rows: readonly Row[], gauge: Gauge, area: Rect): Point {
  const pitch = Math.min(sheet.by(112, 84), area.height / Math.max(1, rows.length));
  const size = Math.min(sheet.by(72, 56), pitch - 7);
  const start = area.x + sheet.by(84, 34);
  const gauges = right(area) - sheet.by(164, 86);
  const x = gauges - 14 - size / 2;
  const front = x - size / 2 - BEAD - 5;
  const yOf = (i: number): number => centre(area).y + (i - (rows.length - 1) / 2) * pitch;
  const wayTo = (y: number, end: number): Point[] => [
    ...sheet.by(curve(point(area.x, centre(area).y), point(start, y)), [
      point(area.x + 8, area.y - 20),
      point(area.x + 8, y),
    ]),
    point(end, y),
  ];
  const probed = rows.findIndex(({ load }) => load && isHeldUp(load));
  const lengths = rows.map(({ load }, i) => (i === probed ? 0 : (load?.queued ?? 0)));
  // The label stays with one of the long queues, instead of jumping to the longest.
  const counted = lengths.findIndex((one) => one >= Math.max(QUEUE, 0.7 * Math.max(...lengths)));
  const failing = rows.findIndex(({ isFailing, trouble }, i) => isFailing && !trouble && i !== probed);
  const why = TEXT.failure(crowd.groups.find(({ failure }) => failure)?.failure?.because.replaceAll('-', '') ?? '');
  const colour = app.colour;
  const ways = rows.map((_, i) => wayTo(yOf(i), x));
  sheet.lines('pipes', [
    rows.map(({ getsRequests }, i) => !getsRequests && thinLine(ways[i] ?? [])),
    rows.map(({ getsRequests }, i) => getsRequests && pipe(ways[i] ?? [], colour)),
  ]);
  const tails = rows.map((row, i) => {
    const { pod, load, trouble, restarts } = row;
    const y = yOf(i);
    const queued = load?.queued ?? 0;
    const apart = clamp((front - start) / Math.max(1, queued - 1), TIGHTEST, 2 * BEAD + 1);
    const shown = Math.min(queued, Math.floor((front - start) / apart + 1.01));
    const tail = front - Math.max(0, shown - 1) * apart;
    const beads = Array.from({ length: shown }, (_, j) =>
      disc(point(tail + j * apart, y), BEAD, { fill: colour, stroke: ON_APP, strokeWidth: 2 }),
    );
    const above = { width: front - start + 16, align: 'end', isBold: true } as const;
    const caption = point(front + BEAD, y - Math.min(30, pitch / 2));
    const isTold = rows.slice(0, i).filter((one) => one.trouble === trouble).length < MOST_TOLD;
    const tone =
      trouble && BAD_TROUBLES.includes(trouble)
        ? 'bad'
        : trouble === 'ignored' || trouble === 'unready'
          ? 'warn'
          : 'plain';
    const hasRoom = pitch >= 56;
    sheet.add(
      `queue/${i}`,
      [
        beads,
        row.isFailing && !trouble && cross(point(tail - 6, y), 15),
        hasRoom &&
          i === failing &&
          !sheet.isNarrow &&
          text(point(start - 14, caption.y), why, { width: 200, align: 'start', isBold: true, colour: BAD }),
        load?.probe && isHeldUp(load) && probeIn(sheet, load, load.probe, tail, point(front, y)),
        hasRoom &&
          i === probed &&
          load?.probe &&
          text(caption, TEXT.probe(load.probe.type, load.probe.failures, sheet.isNarrow), {
            ...above,
            colour: load.probe.failures > 0 ? BAD : GOOD,
          }),
        hasRoom && i === counted && text(caption, TEXT.queued(queued), { ...above, colour: INK }),
        trouble &&
          isTold &&
          !(hasRoom && (i === probed || i === counted)) &&
          pill(point(front, y), TEXT.troubles[trouble], { ...above, tone }),
      ],
      { label: trouble ? TEXT.troubles[trouble] : TEXT.queued(queued) },
    );
    if (pod)
      addPod(sheet, pod, point(x, y), size, {
        tile: trouble === 'down' ? { state: 'failing' } : {},
        hasOwnRestartMark: true,
      });
    else sheet.add(`missing/${i}`, tile(point(x, y), size, appTile(app, 'pending')));
    const hasCount = restarts > 0 && pitch >= 46;
    const meter = rect(gauges, y - (hasCount ? 20 : 9), right(area) - gauges, 18);
    const share = load ? GAUGES[gauge](load) : 0;
    sheet.add(
      `gauge/${i}`,
      [
        pod && bar(meter, share, share > 0.9 && (gauge !== 'cpu' || queued >= QUEUE) ? BAD : mix(colour, 60, INK)),
        hasCount &&
          text(point(gauges, y + 13), TEXT.restarts(restarts, sheet.isNarrow), {
            width: meter.width,
            align: 'start',
            colour: BAD,
            isName: true,
          }),
      ],
      { label: pod && `${TEXT.gauges[gauge]}: ${Math.round(100 * share)}%` },
    );
    return tail;
  });
  // Requests that fail before they reach any pod.
  if (crowd.latest.unanswered > 0 && !rows.some(({ isFailing, trouble }) => isFailing && !trouble) && gauge !== 'seats')
    sheet.add('failing', cross(sheet.by(point(area.x + 14, centre(area).y), point(area.x + 8, area.y - 6)), 15), {
      label: why,
    });
  const isUnlimited = gauge === 'cpu' && rows.some(({ load }) => load?.cpuLimit === 0);
  const heading = point(right(area), yOf(0) - Math.max(34, size / 2 + 16));
  if (rows.some(({ pod }) => pod))
    sheet.add(
      'gauge',
      text(heading, isUnlimited ? TEXT.oneCore : TEXT.gauges[gauge], {
        width: sheet.by(230, 164),
        align: 'end',
        colour: SOFT,
      }),
    );
  for (const { name } of crowd.groups.slice(0, 2))
    for (const request of sheet.ask('requests', { users: name, most: 10 }) ?? []) {
      const i = rows.findIndex(({ pod, getsRequests }) => getsRequests && pod && keyIn(pod) === request.pod);
      if (i >= 0) sheet.bead(request, wayTo(yOf(i), tails[i] ?? x), colour);
    }
  return point(x, yOf(rows.length - 1) + size / 2 + 16);
}

const isHeldUp = ({ probe, waitMs, queued }: PodLoad): boolean =>
  probe !== undefined && queued >= QUEUE && waitMs > SLOW_MS / 3;

/** The probe has joined the queue at its end, and moves up with the requests around it. */
function probeIn(
  { state }: Sheet,
  { waitMs }: PodLoad,
  { sentAt, isOpen }: LateProbe,
  tail: number,
  front: Point,
): Drawing {
  const at = shifted(front, (tail - front.x) * clamp(1 - (state.now - sentAt) / waitMs, 0.08, 1));
  return [disc(at, 17, { fill: SURFACE, stroke: isOpen ? GOOD : BAD }), heart(at, isOpen, 0.72)];
}
