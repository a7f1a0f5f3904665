import type { MessageView } from '../../../model/cluster.ts';
import { colour } from '../../kit/colours.ts';
import { isCut } from '../../session/fault-sides.ts';
import type { Mirror } from '../../session/mirror.ts';
import { virtualNow } from '../../session/playback.ts';
import { preferences } from '../../session/preferences.ts';
import type { Session } from '../../session/session.ts';
import type { Composition } from '../composition.ts';
import { distanceTo, type Point, pointAt, type Rect } from '../geometry.ts';
import type { Layout } from '../layout/types.ts';
import { isRequestSeen, paintRequests } from '../requests/requests.ts';
import { type Routes, routesOf } from '../routes.ts';
import { type Told, tellingStore } from '../telling.ts';
import { Afterglow } from './afterglow.ts';
import { isEcho, paintEchoes } from './echoes.ts';
import { Flights } from './flights.ts';
import { labelOf } from './label.ts';
import { drawDotted, drawWay } from './lines.ts';
import { type Scene, toScreen } from './screen.ts';
import { drawLabel, drawShape, shapeOf } from './shapes.ts';
import { hueOfMessage, isBack, type Way, waysOf } from './ways.ts';

interface Hit {
  readonly id: number;
  /** One point for a dot; a line for what has been on its way. */
  readonly points: readonly Point[];
}

const RADIUS = 5;
/** More of a beat's messages at a time would hide what they travel on. */
const MOST_DOTS = 12;
/** Dots get smaller when there are many. */
const MANY = 120;

/** Draws what is under way: of a beat only what is told, else everything. Reads the mirror; knows nothing of React. */
export class Painter {
  private readonly session: Session;
  readonly #canvas: HTMLCanvasElement;
  readonly #routes: Routes;
  readonly #afterglow: Afterglow;
  readonly #flights: Flights;
  readonly #layout: Layout;
  /** How the beat is drawn that is told. */
  #composition: Composition | undefined;
  /** Where a sentence stands. */
  #words: Rect | undefined;
  #hits: Hit[] = [];
  #hovered: number | undefined;
  /** What the canvas shows, while nothing on it moves. */
  #still: readonly unknown[] | undefined;

  constructor(session: Session, canvas: HTMLCanvasElement, layout: Layout) {
    this.session = session;
    this.#canvas = canvas;
    this.#routes = routesOf(layout);
    this.#afterglow = new Afterglow(this.#routes);
    this.#flights = new Flights(session, layout, this.#routes);
    this.#layout = layout;
  }

  /** Draws one frame; true when the next one will look different. */
  paint(scene: Scene): boolean {
    const { told } = tellingStore(this.session).getState();
    const messages = told === undefined ? shownMessages(this.session.mirror) : [];
    const now = virtualNow(this.session.playback.getState(), scene.wallMs);
    const before = this.#still;
    this.#still = messages.length > 0 ? undefined : this.#stillPicture(scene, told, now);
    // An idle cluster, or a beat that waits, costs no painting.
    if (before !== undefined && this.#still?.every((part, i) => part === before[i])) return false;
    const context = this.#prepare(scene);
    if (context === null) return false;
    this.#hits = [];
    context.save();
    this.#keepOffWords(context, scene);
    const moves =
      told === undefined
        ? this.#paintTraffic(
            context,
            scene,
            messages.filter((one) => !isEcho(one)),
            now,
          )
        : this.#paintTold(context, scene, told, now);
    const asks = paintRequests(this.session, context, scene, this.#layout, now);
    paintEchoes(this.session.mirror, context, scene, this.#routes, now);
    const fades = this.#afterglow.paint(context, scene);
    const flies = this.#flights.paint(context, scene);
    context.restore();
    this.#paintMarked(context, scene);
    return moves || asks || fades || flies;
  }

  compose(composition: Composition | undefined, words: Rect | undefined): void {
    this.#composition = composition;
    this.#words = words;
  }

  fly(wallMs: number): void {
    this.#flights.add(this.session.mirror.bound, wallMs);
  }

  glow(arrived: readonly MessageView[], wallMs: number): void {
    if (tellingStore(this.session).getState().told === undefined)
      this.#afterglow.add(arrived, this.session.playback.getState().rate, wallMs);
  }

  /** The message whose dot or way is nearest to a point of the screen, within reach. */
  hit(at: Point, reach: number): number | undefined {
    let found: number | undefined;
    let nearest = reach;
    for (const { id, points } of this.#hits) {
      const distance = distanceTo(points, at);
      if (distance > nearest) continue;
      nearest = distance;
      found = id;
    }
    return found;
  }

  /** True when another message than before is under the pointer. */
  hover(id: number | undefined): boolean {
    const isNew = id !== this.#hovered;
    this.#hovered = id;
    return isNew;
  }

  /** All that the picture depends on; undefined while something in it moves. */
  #stillPicture(
    { transform, width, height }: Scene,
    told: Told | undefined,
    now: number,
  ): readonly unknown[] | undefined {
    if (!this.#flights.isEmpty || !this.#afterglow.isDark || isRequestSeen(this.session)) return undefined;
    if (told === undefined) return [told];
    const begun = told.beat.messages.filter(({ sentAt }) => sentAt <= now);
    if (begun.some(({ dueAt }) => now < dueAt) || this.session.mirror.inFlight.some(isEcho)) return undefined;
    const looks = [
      ...transform,
      width,
      height,
      colour('var(--canvas)'),
      this.#hovered,
      this.session.view.getState().selection,
    ];
    return [told, this.#composition, this.#words, begun.length, ...looks];
  }

  #prepare({ width, height }: Scene): CanvasRenderingContext2D | null {
    const ratio = Math.min(window.devicePixelRatio || 1, 2);
    const [w, h] = [Math.round(width * ratio), Math.round(height * ratio)];
    if (this.#canvas.width !== w || this.#canvas.height !== h) {
      this.#canvas.width = w;
      this.#canvas.height = h;
    }
    const context = this.#canvas.getContext('2d');
    if (context === null) return null;
    context.setTransform(ratio, 0, 0, ratio, 0, 0);
    context.clearRect(0, 0, width, height);
    return context;
  }

  /** A line that has to pass where the sentence stands goes on behind it, unseen. */
  #keepOffWords(context: CanvasRenderingContext2D, { transform, width, height }: Scene): void {
    if (this.#words === undefined) return;
    const { x, y } = toScreen(this.#words, transform);
    const zoom = transform[2];
    context.beginPath();
    context.rect(0, 0, width, height);
    const [wide, high] = [this.#words.width * zoom, this.#words.height * zoom];
    context.rect(x - 10 * zoom, y - 4 * zoom, wide + 20 * zoom, high + 8 * zoom);
    context.clip('evenodd');
  }

  /** Solid as far as something has come, with what is moving at its end; dotted where it goes next. */
  #paintTold(context: CanvasRenderingContext2D, scene: Scene, told: Told, now: number): boolean {
    const { travelled = [], next = [] } = this.#composition ?? {};
    const isMoving = ({ sentAt, dueAt }: MessageView): boolean => sentAt <= now && now < dueAt;
    let isComing = false;
    for (const way of travelled) {
      const { path, messages } = way;
      const reached = scene.isStill ? 1 : shareOf(this.session.mirror, messages[0]!, now);
      if (reached < 1) isComing = true;
      if (reached <= 0) continue;
      drawWay(context, scene, path, reached, hueOfWay(way, told));
      this.#hits.push({ id: messages[0]!.id, points: path.points.map((point) => toScreen(point, scene.transform)) });
    }
    const moving = scene.isStill
      ? []
      : travelled.flatMap((way) => way.messages.filter(isMoving).map((message) => [message, way] as const));
    // With more, what is lit up says enough.
    for (const [message, way] of moving.length > MOST_DOTS ? [] : moving) {
      const share = shareOf(this.session.mirror, message, now);
      this.#paintDot(context, scene, message, pointAt(way.path, isBack(way, message) ? 1 - share : share), RADIUS);
    }
    if (told.isShown) for (const { path, hue } of next) drawDotted(context, scene, path, colour(hue));
    return (isComing || moving.length > 0) && this.session.playback.getState().rate > 0;
  }

  #paintTraffic(
    context: CanvasRenderingContext2D,
    scene: Scene,
    messages: readonly MessageView[],
    now: number,
  ): boolean {
    if (scene.isStill) {
      for (const { path, hue, messages: there } of waysOf(messages, this.#routes)) {
        drawWay(context, scene, path, 1, colour(hue));
        this.#hits.push({ id: there[0]!.id, points: path.points.map((point) => toScreen(point, scene.transform)) });
      }
      return false;
    }
    this.#paintDots(context, scene, messages, now);
    return this.session.playback.getState().playing && messages.length > 0;
  }

  #paintDots(context: CanvasRenderingContext2D, scene: Scene, messages: readonly MessageView[], now: number): void {
    const radius = RADIUS * (messages.length > MANY ? 0.7 : 1);
    for (const message of messages) {
      const path = this.#routes.between(message.from, message.to);
      if (path !== undefined)
        this.#paintDot(context, scene, message, pointAt(path, shareOf(this.session.mirror, message, now)), radius);
    }
  }

  #paintDot(
    context: CanvasRenderingContext2D,
    { transform }: Scene,
    message: MessageView,
    place: Point,
    radius: number,
  ): void {
    const at = toScreen(place, transform);
    drawShape(context, shapeOf(message), at, radius * transform[2], colour(hueOfMessage(message)), message.periodic);
    this.#hits.push({ id: message.id, points: [at] });
  }

  /** The message under the pointer and the selected one say what they are. */
  #paintMarked(context: CanvasRenderingContext2D, { width }: Scene): void {
    const { selection } = this.session.view.getState();
    const selected = selection?.type === 'message' ? selection.id : undefined;
    for (const { id, points } of this.#hits) {
      if (id !== selected && id !== this.#hovered) continue;
      const message =
        this.session.mirror.message(id) ??
        tellingStore(this.session)
          .getState()
          .told?.beat.messages.find((one) => one.id === id);
      if (message === undefined) continue;
      const at =
        points.length === 1
          ? points[0]!
          : points.reduce((sum, { x, y }) => ({ x: sum.x + x / points.length, y: sum.y + y / points.length }), {
              x: 0,
              y: 0,
            });
      drawLabel(context, labelOf(message), at, width, colour(hueOfMessage(message)));
    }
  }
}

/** What went wrong is red, and what is only passed by is fainter than what acts. */
function hueOfWay({ hue, messages }: Way, { beat }: Told): string {
  if (messages.some(({ failed }) => failed)) return colour('var(--bad)');
  const isActing = messages.some(({ from, to }) => beat.actors.includes(from) || beat.actors.includes(to));
  return colour(isActing ? hue : `color-mix(in srgb, ${hue} 60%, var(--canvas))`);
}

function shownMessages(mirror: Mirror): readonly MessageView[] {
  return preferences.getState().showPeriodic ? mirror.inFlight : mirror.inFlight.filter(({ periodic }) => !periodic);
}

/** How much of its way a message has behind it. */
function shareOf(mirror: Mirror, { from, to, sentAt, dueAt }: MessageView, now: number): number {
  const share = dueAt > sentAt ? (now - sentAt) / (dueAt - sentAt) : now >= dueAt ? 1 : 0;
  // What does not get through comes no further than the cut.
  const most = mirror.faults.some((fault) => isCut(fault, from, to)) ? 0.5 : 1;
  return Math.min(most, Math.max(0, share));
}
