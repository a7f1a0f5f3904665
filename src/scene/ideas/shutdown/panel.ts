/** The end of one pod on a timeline: its requests above its app, and the routing to it below. */
import type { Shutdown } from '../../../model/pictures/workloads.ts';
import { BAD, BAD_SURFACE, GOOD, INK, ON_APP, OUTLINE, SOFT, SURFACE, TRACK, WARN } from '../../colours.ts';
import { bottom, point, type Rect, rect, right } from '../../geometry.ts';
import type { Colour } from '../../scene.ts';
import { scaleOf, span } from '../kit/charts.ts';
import { pipeColour, SERVICE, SERVICE_SURFACE, WARN_SURFACE, washed } from '../kit/colours.ts';
import { arrow, type BoxPaint, box, type Drawing, disc, line } from '../kit/marks.ts';
import { cross } from '../kit/shapes.ts';
import type { Sheet } from '../kit/sheet.ts';
import { TEXT as KIT } from '../kit/text.ts';
import { BODY, text } from '../kit/type.ts';
import { TEXT } from './text.ts';

export interface Panel {
  /** The first panel also explains what both have in common. */
  readonly index: number;
  readonly area: Rect;
  /** How much time after the deletion it shows. */
  readonly lengthMs: number;
  readonly colour: Colour;
  readonly hasService: boolean;
}

/** The share of the width that shows the time before the deletion. */
const BEFORE = 0.3;
const BEAD_PITCH = 25;
/** A request that takes longer is drawn with its length. */
const SLOW_MS = 200;

export const seconds = (ms: number): string => TEXT.seconds(Math.round(ms / 100) / 10);

export const lostOf = ({ requests, deletedAt }: Shutdown): number =>
  requests.filter(({ isLost, endedAt }) => isLost && endedAt >= deletedAt).length;

/** Without a shutdown it shows a pod that still runs, with its latest `requests`. */
export function addPanel(
  sheet: Sheet,
  panel: Panel,
  title: string,
  shutdown?: Shutdown,
  requests: Shutdown['requests'] = [],
): void {
  const { index, area, lengthMs, colour, hasService } = panel;
  const id = `panel/${index}`;
  const [left, end] = [area.x + sheet.by(160, 12), right(area) - 14];
  const zero = left + (end - left) * BEFORE;
  const began = shutdown?.deletedAt ?? sheet.state.now;
  const place = scaleOf(began - (lengthMs * BEFORE) / (1 - BEFORE), began + lengthMs, left, end);
  const xOf = (at = sheet.state.now): number => place(at);
  const [requestsY, appY, routingY] = sheet.by([100, 150, 196], [130, 178, 222]).map((y) => area.y + y) as [
    number,
    number,
    number,
  ];
  const lost = shutdown ? lostOf(shutdown) : 0;
  const isOver =
    shutdown?.exitedAt !== undefined && (shutdown.endpoint === undefined || shutdown.endpoint.reroutedAt !== undefined);
  const killed = shutdown?.wasKilled && lost === 0 && TEXT.killed(seconds((shutdown.exitedAt ?? 0) - began));
  const verdict = killed ? killed : lost > 0 || (isOver && shutdown.requests.length > 0) ? TEXT.lost(lost) : '';
  const tone = lost > 0 || shutdown?.wasKilled ? BAD : verdict ? GOOD : OUTLINE;
  const label = (y: number, words: string): Drawing =>
    !sheet.isNarrow && text(point(left - 10, y), words, { width: 146, align: 'end', colour: SOFT });
  const isRouted = shutdown === undefined ? hasService : shutdown.endpoint !== undefined;
  sheet.backdrop(`${id}/card`, box(area, { radius: 20, fill: SURFACE, stroke: tone, strokeWidth: 2.5 }));
  sheet.add(`${id}/title`, [
    text(point(area.x + 16, area.y + 26), title, { width: sheet.by(600, 440), size: 23, isBold: true, align: 'start' }),
    text(sheet.by(point(end, area.y + 26), point(area.x + 16, area.y + 54)), verdict, {
      ...{ width: 310, size: sheet.by(25, BODY), isBold: true, colour: tone, align: sheet.by('end', 'start') },
    }),
  ]);
  sheet.add(`${id}/lanes`, [
    isRouted && label(requestsY, TEXT.requests),
    label(appY, TEXT.app),
    isRouted && label(routingY, TEXT.routing),
  ]);
  const timeY = requestsY - sheet.by(38, 76);
  if (index === 0)
    sheet.add(`${id}/time`, [
      arrow([point(end - 44, timeY), point(end, timeY)], SOFT, 2.5),
      text(point(end - 52, timeY), KIT.time, { width: 80, align: 'end', colour: SOFT }),
    ]);
  sheet.add(
    `${id}/deletion`,
    [
      line([point(zero, requestsY - 46), point(zero, bottom(area) - 8)], {
        stroke: INK,
        strokeWidth: 3,
        isDashed: !shutdown,
      }),
      text(point(zero - 8, requestsY - 38), shutdown ? TEXT.deleted : TEXT.now, {
        width: zero - area.x - 14,
        align: 'end',
        isBold: true,
      }),
    ],
    { layer: 'control' },
  );
  const ready = { fill: SERVICE_SURFACE, stroke: SERVICE };
  const running = span(left, zero, appY, 42, { fill: colour, stroke: ON_APP }, sheet.by(TEXT.runs, TEXT.appRuns), {
    colour: ON_APP,
  });
  if (shutdown === undefined) {
    const pipe = [
      span(left, zero, requestsY, 44, { fill: pipeColour(colour) }),
      requestMarks({ requests }, xOf, left, requestsY, colour),
    ];
    sheet.add(`${id}/app`, [running, isRouted && [span(left, zero, routingY, 30, ready, TEXT.routed), pipe]]);
    return;
  }
  sheet.add(`${id}/app`, [appBars(shutdown, xOf, zero, end, appY, colour), running], { label: shutdown.key });
  const { endpoint } = shutdown;
  if (endpoint === undefined) return;
  const rerouted = xOf(endpoint.reroutedAt);
  sheet.add(`${id}/routing`, [
    span(left, zero, routingY, 30, ready, TEXT.routed),
    rerouted > zero + 4 && span(zero, rerouted, routingY, 30, { fill: WARN_SURFACE, stroke: WARN }, TEXT.stillRouted),
    endpoint.reroutedAt !== undefined && wordsFrom(rerouted + 10, end, routingY, TEXT.notRouted, SOFT),
  ]);
  const exit = shutdown.exitedAt === undefined ? end : xOf(shutdown.exitedAt);
  sheet.add(`${id}/requests`, [
    span(left, rerouted, requestsY, 44, { fill: pipeColour(colour) }),
    rerouted > exit + 2 && span(exit, rerouted, requestsY, 44, { fill: BAD_SURFACE, stroke: BAD }),
    requestMarks(shutdown, xOf, left, requestsY, colour),
  ]);
  if (endpoint.reroutedAt === undefined || index > 0) return;
  const delay = endpoint.reroutedAt - began;
  const style = {
    width: end - zero - sheet.by(130, 10),
    align: 'start',
    colour: rerouted > exit + 2 ? BAD : SOFT,
    isBold: true,
  } as const;
  sheet.add(
    `${id}/delay`,
    text(point(zero + 10, requestsY - 38), delay < 100 ? TEXT.reroutedAtOnce : TEXT.lags(seconds(delay)), style),
  );
}

type Place = (at?: number) => number;

/** The pause, the time from SIGTERM to the exit, and what follows. */
function appBars(
  { signalledAt, exitedAt, hasPreStop, wasKilled }: Shutdown,
  xOf: Place,
  zero: number,
  end: number,
  y: number,
  colour: Colour,
): Drawing {
  const [signal, exit] = [hasPreStop ? xOf(signalledAt ?? exitedAt) : zero, xOf(exitedAt)];
  const ink = { colour: ON_APP };
  const isOver = exitedAt !== undefined;
  const alive = { fill: colour, stroke: ON_APP };
  // An app that exits within a moment of its signal gets no bar of its own for that.
  const isPrompt = exit - signal < 30;
  const until = Math.min(end, xOf());
  return [
    isOver && span(exit, xOf(), y, 42, { fill: wasKilled ? BAD_SURFACE : TRACK }),
    isOver && wasKilled && wordsFrom(exit + 22, until, y, 'SIGKILL', BAD),
    isOver &&
      !wasKilled &&
      ((signalledAt !== undefined && wordsFrom(exit + 10, until, y, TEXT.signalled, SOFT)) ||
        wordsFrom(exit + 10, until, y, TEXT.stopped, SOFT)),
    hasPreStop
      ? span(zero, isPrompt ? exit : signal, y, 42, alive, TEXT.keepsServing, ink)
      : isPrompt && span(zero - 8, exit, y, 42, alive),
    !isPrompt &&
      span(
        signal,
        exit,
        y,
        42,
        { fill: washed(colour), stroke: WARN },
        wasKilled ? TEXT.ignores : TEXT.toldToStop,
        ink,
      ),
    wasKilled && cross(point(exit, y), 14),
  ];
}

/** They are left out where they do not fit. */
function wordsFrom(from: number, to: number, y: number, words: string, colour: Colour): Drawing {
  const marks = text(point(from, y), words, { width: to - from, align: 'start', colour, isBold: true });
  return marks.every(({ whole }) => whole === undefined) && marks;
}

/** A cross for every lost request, where it was sent, and a bead for each other that has room. Slow ones have a length. */
function requestMarks(
  { requests, deletedAt = 0, exitedAt = Infinity }: Pick<Shutdown, 'requests'> & Partial<Shutdown>,
  xOf: Place,
  left: number,
  y: number,
  colour: Colour,
): Drawing {
  const isSlow = requests.some(({ sentAt, endedAt, isLost }) => !isLost && endedAt - sentAt > SLOW_MS);
  const taken: (readonly [number, number, number])[] = [];
  const bar = (from: number, to: number, level: number, paint: BoxPaint): Drawing =>
    to > from + 4 && box(rect(from, level - 5, to - from, 10), { ...paint, strokeWidth: 1.5 });
  // Crosses take the rows in turn, so that close ones can still be counted.
  const rows = isSlow ? [-1, 0, 1] : [-0.75, 0.75];
  const lost = requests
    .filter(({ isLost, endedAt }) => isLost && endedAt >= deletedAt)
    .toSorted((one, other) => one.sentAt - other.sentAt)
    .map(({ sentAt, endedAt }, i) => {
      const [from, row] = [Math.max(left + 12, xOf(sentAt)), rows[i % rows.length] as number];
      const to = isSlow ? Math.max(from, xOf(Math.min(endedAt, exitedAt))) : from;
      taken.push([row, from - 8, to]);
      return { from, to, level: y + row * 15 };
    });
  const paint = { fill: colour, stroke: ON_APP };
  const answered = requests.map(({ sentAt, endedAt, isLost }) => {
    const [from, gap] = [xOf(sentAt), isSlow ? 8 : BEAD_PITCH];
    const to = isSlow ? xOf(endedAt) : from;
    const row = (isSlow ? rows : [0]).find((one) =>
      taken.every(([own, a, b]) => own !== one || from > b + gap || to < a - gap),
    );
    if (isLost || row === undefined || from < left + 12) return false;
    taken.push([row, from, to]);
    return bar(from, to, y + row * 15, paint) || disc(point(from, y + row * 15), 8, paint);
  });
  return [
    answered,
    lost.map(({ from, to, level }) => bar(from, to, level, { fill: BAD_SURFACE, stroke: BAD })),
    lost.map(({ from, level }) => cross(point(from, level), isSlow ? 9 : 10)),
  ];
}
