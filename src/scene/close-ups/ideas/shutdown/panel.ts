import type { Shutdown } from '../../../../model/pictures/workloads.ts';
import type { App } from '../../../kit/apps.ts';
import { BAD, BRAND, INK, inkOf, ON_APP, OUTLINE, SOFT, WARN } from '../../../kit/colours.ts';
import { point } from '../../../kit/geometry.ts';
import type { Colour } from '../../../kit/scene.ts';
import { scaleOf, span } from '../../../kit/sheet/charts.ts';
import { faded, TRAY, WARN_SURFACE } from '../../../kit/sheet/colours.ts';
import { GLYPHS } from '../../../kit/sheet/glyphs.ts';
import { around, arrow, box, type Drawing, disc, glyph, line } from '../../../kit/sheet/marks.ts';
import { appTile, tile } from '../../../kit/sheet/pods.ts';
import { cross } from '../../../kit/sheet/shapes.ts';
import type { Sheet } from '../../../kit/sheet/sheet.ts';
import { TEXT as KIT } from '../../../kit/sheet/text.ts';
import { BODY, text } from '../../../kit/sheet/type.ts';
import { isActive } from '../../../kit/sheet/workloads.ts';
import { TEXT } from './text.ts';

/** The share of the width that shows the time before the deletion. */
const BEFORE = 0.3;
const LANE = 56;
/** More requests than this are not drawn one by one, except the lost ones. */
const MOST_DRAWN = 70;

export const seconds = (ms: number): string => TEXT.seconds(Math.round(ms / 100) / 10);

export const lostOf = ({ requests, deletedAt }: Shutdown): number =>
  requests.filter(({ isLost, endedAt }) => isLost && endedAt >= deletedAt).length;

export interface Timeline {
  readonly left: number;
  readonly end: number;
  readonly routingY: number;
  readonly appY: number;
  /** The place of a time, in milliseconds after the deletion. */
  xOf(ms: number): number;
}

/** `lengthMs` is how much time after the deletion it shows. */
export function timelineOf(sheet: Sheet, lengthMs: number): Timeline {
  const [left, end] = sheet.by([170, 950], [6, 474]) as [number, number];
  const xOf = scaleOf((-lengthMs * BEFORE) / (1 - BEFORE), lengthMs, left, end);
  return { left, end, xOf, routingY: sheet.by(146, 168), appY: sheet.by(336, 372) };
}

/** Without a shutdown it shows a pod that still runs, with its latest `requests`. */
export function addPanel(
  sheet: Sheet,
  timeline: Timeline,
  app: App,
  isRouted: boolean,
  shutdown?: Shutdown,
  requests = shutdown?.requests ?? [],
): void {
  const { left, end, routingY, appY } = timeline;
  const began = shutdown?.deletedAt ?? sheet.state.now;
  const xOf = (at = sheet.state.now): number => timeline.xOf(at - began);
  const zero = xOf(began);
  const top = routingY - 66;
  addActors(sheet, timeline, app, isRouted, shutdown?.exitedAt !== undefined);
  sheet.add('time', [
    arrow([point(end - 44, top), point(end, top)], SOFT, 2.5),
    text(point(end - 52, top), KIT.time, { width: 80, align: 'end', colour: SOFT }),
  ]);
  sheet.add('deletion', [
    line([point(zero, top + 16), point(zero, appY + LANE / 2)], { stroke: INK, strokeWidth: 3, isDashed: !shutdown }),
    text(point(zero, top), shutdown ? TEXT.deleted : TEXT.now, { width: 240, size: BODY, isBold: true }),
  ]);
  const running = span(left, zero, appY, LANE, { fill: app.colour, stroke: inkOf(app.colour) }, TEXT.runs, {
    colour: ON_APP,
  });
  sheet.lines('app', [shutdown && appBars(shutdown, xOf, timeline, app.colour), running]);
  if (!isRouted) return;
  const { reroutedAt } = shutdown?.endpoint ?? {};
  const rerouted = shutdown ? xOf(reroutedAt) : zero;
  sheet.lines('routing', [
    span(left, zero, routingY, LANE, { fill: TRAY, stroke: SOFT }, sheet.by(TEXT.routed, TEXT.routedShort)),
    rerouted > zero + 4 &&
      span(
        zero,
        rerouted,
        routingY,
        LANE,
        { fill: WARN_SURFACE, stroke: WARN },
        sheet.by(TEXT.stillRouted, TEXT.stillRoutedShort),
      ),
    reroutedAt !== undefined && wordsFrom(rerouted + 12, end, routingY, TEXT.lags(seconds(reroutedAt - began)), SOFT),
  ]);
  const visible = requests.filter(({ sentAt }) => xOf(sentAt) > left + 8 && xOf(sentAt) < end);
  const stride = Math.ceil(visible.length / MOST_DRAWN);
  const from = routingY + LANE / 2 + 3;
  const to = appY - LANE / 2 - 11;
  const drawn = visible.filter(({ isLost }, i) => isLost || i % stride === 0);
  const radius = Math.max(4, Math.min(11, (xOf(drawn.at(-1)?.sentAt) - left) / (drawn.length || 1) / 2));
  sheet.lines(
    'requests',
    drawn.map(({ sentAt, isLost }, i) => {
      const x = xOf(sentAt);
      // Neighbouring crosses take turns at two heights.
      const raised = i % 2 === 1 && radius > 6 ? 2 * radius + 2 : 0;
      return [
        line([point(x, from), point(x, to)], { stroke: isLost ? BAD : OUTLINE }),
        isLost ? cross(point(x, to - 2 - raised), radius + 1) : disc(point(x, to), radius * 0.75, { fill: BRAND }),
      ];
    }),
  );
  const others = wordsFrom(rerouted + 96, end, from + 34, TEXT.others, SOFT);
  if (reroutedAt !== undefined && app.pods.some(isActive) && others)
    sheet.add('others', [
      arrow([point(rerouted + 14, from), point(rerouted + 14, from + 34), point(rerouted + 40, from + 34)], BRAND, 3),
      tile(point(rerouted + 66, from + 34), 44, appTile(app)),
      others,
    ]);
  if (shutdown && requests.some(({ sentAt, isLost, endedAt }) => isLost && sentAt < began - 100 && endedAt >= began))
    sheet.add('cut-off', wordsFrom(rerouted + 16, end, to - 16, TEXT.cutOff, BAD));
}

function addActors(sheet: Sheet, { routingY, appY }: Timeline, app: App, isRouted: boolean, isGone: boolean): void {
  if (sheet.isNarrow) {
    const style = { width: 136, align: 'start', colour: SOFT, isName: true } as const;
    sheet.add('actors', [
      isRouted && text(point(6, routingY - 42), TEXT.routingShort, style),
      text(point(6, appY + 42), TEXT.appShort, style),
    ]);
    return;
  }
  const style = { width: 100, lines: 3, isBold: true, align: 'start' } as const;
  sheet.add('actors', [
    isRouted && [
      box(around(point(32, routingY), 52), { radius: 26, fill: TRAY, stroke: SOFT }),
      glyph(point(32, routingY), GLYPHS.arrowRight, 28, SOFT),
      text(point(66, routingY), TEXT.routing, style),
      text(point(160, (routingY + appY) / 2), TEXT.requests, { width: 150, align: 'end', colour: BRAND, isBold: true }),
    ],
    tile(point(32, appY), 52, appTile(app, isGone ? 'gone' : 'ready')),
    text(point(66, appY), TEXT.app, style),
  ]);
}

/** The pause, the time from SIGTERM to the exit, and what follows. */
function appBars(
  { signalledAt, exitedAt, hasPreStop, wasKilled }: Shutdown,
  xOf: (at?: number) => number,
  { end, appY: y, xOf: after }: Timeline,
  colour: Colour,
): Drawing {
  const zero = after(0);
  const signal = hasPreStop ? xOf(signalledAt ?? exitedAt) : zero;
  const exit = xOf(exitedAt);
  const ink = { colour: ON_APP };
  const alive = { fill: colour, stroke: inkOf(colour) };
  // An app that exits within a moment of its signal gets no bar of its own for that.
  const isPrompt = exit - signal < 30;
  const ending = wasKilled ? 'SIGKILL' : signalledAt === undefined ? TEXT.stopped : TEXT.signalled;
  return [
    exitedAt !== undefined &&
      (wordsFrom(exit + 20, end, y, ending, wasKilled ? BAD : SOFT) ||
        wordsFrom(exit + 20, end, y, TEXT.stopped, SOFT)),
    hasPreStop
      ? span(zero, isPrompt ? exit : signal, y, LANE, alive, TEXT.keepsServing, ink)
      : isPrompt && span(zero - 20, exit, y, LANE, alive),
    !isPrompt &&
      span(
        signal,
        exit,
        y,
        LANE,
        { fill: faded(colour), stroke: WARN },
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
