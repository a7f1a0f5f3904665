/** Paints the messages and requests that are on their way. It reads the session, and knows nothing of React. */
import { componentOf } from '../../../model/address.ts';
import type { MessageView } from '../../../model/cluster.ts';
import { isCut } from '../../../model/links.ts';
import { BAD, hueOf } from '../../../scene/colours.ts';
import { centre, distanceTo, type Path, type Point, pathOf, pointAt } from '../../../scene/geometry.ts';
import type { Scene } from '../../../scene/scene.ts';
import { router, talkerOf } from '../../../scene/wires.ts';
import { messageLabel } from '../../../words/index.ts';
import { prefersReducedMotion } from '../../../worker/client.ts';
import { colour } from '../../kit/colours.ts';
import { virtualNow } from '../../session/playback.ts';
import { preferences } from '../../session/preferences.ts';
import type { Session } from '../../session/session.ts';
import { Beads } from './beads.ts';
import { drawLabel, drawLine, drawShape, shapeOf } from './shapes.ts';

interface Screen {
  readonly transform: readonly [x: number, y: number, zoom: number];
  readonly width: number;
  readonly height: number;
}

/** Something to paint: a message as a dot at a share of its path, or the whole path lit up. */
interface Stroke {
  readonly message: MessageView;
  readonly path: Path;
  readonly share?: number;
  readonly opacity?: number;
}

const REACH = 10;
/** With more dots than this in one step, the thick wires say enough. */
const MOST_DOTS = 60;
/** A flight that takes less real time than this cannot be seen, so its wire glows instead. */
const UNSEEN_MS = 150;
const GLOW_MS = 500;

/** A hop of a real program's request, shown slowly. It is no message of the run. */
const isEcho = ({ id }: MessageView): boolean => id < 0;
const hueOfMessage = (message: MessageView): string =>
  colour(message.failed ? BAD : hueOf(componentOf(talkerOf(message))));

export class Painter {
  hovered: number | undefined;
  readonly #session: Session;
  readonly #canvas: HTMLCanvasElement;
  readonly #beads = new Beads();
  readonly #glows = new Map<string, { readonly message: MessageView; readonly since: number }>();
  #pathBetween: (from: string, to: string) => Path | undefined = () => undefined;
  #strokes: readonly Stroke[] = [];
  #lastHeard: MessageView | undefined;
  #isBlank = true;

  constructor(session: Session, canvas: HTMLCanvasElement) {
    this.#session = session;
    this.#canvas = canvas;
    this.#lastHeard = session.mirror.messages.at(-1);
  }

  show(scene: Scene): void {
    this.#pathBetween = pathsIn(scene);
    this.#beads.show(scene);
  }

  hearFrame(wallMs: number): void {
    const { mirror, story, playback } = this.#session;
    this.#beads.hear(mirror);
    const { messages } = mirror;
    const known = messages.findLastIndex(({ id }) => id === this.#lastHeard?.id);
    this.#lastHeard = messages.at(-1);
    const { rate, playing } = playback.getState();
    if (story.getState().told !== undefined || !playing) return;
    for (const message of messages.slice(Math.max(known + 1, messages.length - MOST_DOTS))) {
      const isUnseen = message.dueAt - message.sentAt < UNSEEN_MS * rate;
      if (isUnseen && !message.periodic)
        this.#glows.set([message.from, message.to].sort().join(), { message, since: wallMs });
    }
  }

  /** The message whose dot or wire is nearest to a point of the scene, within reach. */
  messageAt(at: Point): number | undefined {
    const told = this.#session.story.getState().beat?.messages ?? [];
    const wires = told.slice(0, MOST_DOTS).flatMap((message) => this.#stroke(message, {}));
    const distance = ({ path, share }: Stroke): number =>
      distanceTo(share === undefined ? path.points : [pointAt(path, share)], at);
    return [...this.#strokes.filter(({ opacity }) => opacity === undefined), ...wires].find(
      (one) => distance(one) < REACH,
    )?.message.id;
  }

  /** Paints one frame. True when the next one will look different. */
  paint(screen: Screen, wallMs: number): boolean {
    const playback = this.#session.playback.getState();
    const now = virtualNow(playback, wallMs);
    this.#strokes = [...this.#glowing(wallMs), ...this.#flying(now)];
    const beads = prefersReducedMotion() ? [] : this.#beads.at(now, playback.rate);
    const labelled = this.#labelled();
    const isBlank = this.#strokes.length + beads.length + labelled.length === 0;
    // An idle cluster, or a step that waits for its reader, costs no painting.
    if (isBlank && this.#isBlank) return false;
    this.#isBlank = isBlank;
    const context = this.#prepare(screen);
    if (context === null) return false;
    for (const { message, path, share, opacity = 1 } of this.#strokes) {
      if (share === undefined) drawLine(context, path.points, hueOfMessage(message), opacity);
      else
        drawShape(
          context,
          shapeOf(message),
          pointAt(path, share),
          this.#strokes.length > 40 ? 3.5 : 5,
          hueOfMessage(message),
          message.periodic,
        );
    }
    this.#beads.paint(context, beads);
    for (const { message, path, share = 0.5 } of labelled) {
      const text = message.fact === undefined || isEcho(message) ? message.label : messageLabel(message.fact);
      drawLabel(
        context,
        text,
        pointAt(path, share),
        (screen.width - screen.transform[0]) / screen.transform[2],
        hueOfMessage(message),
      );
    }
    return this.#glows.size > 0 || (playback.rate > 0 && this.#strokes.length + beads.length > 0);
  }

  #stroke(message: MessageView, how: Pick<Stroke, 'share' | 'opacity'>): Stroke[] {
    const path = this.#pathBetween(message.from, message.to);
    return path === undefined ? [] : [{ message, path, ...how }];
  }

  /** During a step only its own messages are drawn, and otherwise all that are in flight. */
  #flying(now: number): Stroke[] {
    const { mirror, story } = this.#session;
    const { told, beat } = story.getState();
    const own = beat?.messages.filter(({ sentAt, dueAt }) => sentAt <= now && now < dueAt) ?? [];
    const { showPeriodic } = preferences.getState();
    const others = mirror.inFlight.filter(
      (one) => isEcho(one) || (told === undefined && (showPeriodic || !one.periodic)),
    );
    return [...(own.length > MOST_DOTS || prefersReducedMotion() ? [] : own), ...others].flatMap((message) => {
      const { from, to, sentAt, dueAt } = message;
      // What does not get through comes no further than the cut.
      const most = mirror.faults.some((fault) => isCut(fault, from, to)) ? 0.5 : 1;
      return this.#stroke(
        message,
        prefersReducedMotion() ? {} : { share: Math.min(most, (now - sentAt) / (dueAt - sentAt || 1)) },
      );
    });
  }

  #glowing(wallMs: number): Stroke[] {
    for (const [id, { since }] of this.#glows) if (wallMs - since >= GLOW_MS) this.#glows.delete(id);
    return [...this.#glows.values()].flatMap(({ message, since }) =>
      this.#stroke(message, { opacity: 0.8 * Math.min(1, 1 - (wallMs - since) / GLOW_MS) }),
    );
  }

  /** The message under the pointer, the selected one and a real program's newest request say what they are. */
  #labelled(): Stroke[] {
    const { view, story } = this.#session;
    const { selection } = view.getState();
    const echo = this.#strokes.findLast(({ message }) => isEcho(message))?.message.id;
    const ids = new Set([this.hovered, selection?.type === 'message' ? selection.id : undefined, echo]);
    return [...ids].flatMap((id) => {
      const told = story.getState().beat?.messages.find((message) => message.id === id);
      return this.#strokes.find(({ message }) => message.id === id) ?? (told ? this.#stroke(told, {}) : []);
    });
  }

  #prepare({ width, height, transform: [x, y, zoom] }: Screen): CanvasRenderingContext2D | null {
    const ratio = Math.min(window.devicePixelRatio || 1, 2);
    const size = { width: Math.round(width * ratio), height: Math.round(height * ratio) };
    if (this.#canvas.width !== size.width || this.#canvas.height !== size.height) Object.assign(this.#canvas, size);
    const context = this.#canvas.getContext('2d');
    context?.resetTransform();
    context?.clearRect(0, 0, size.width, size.height);
    context?.setTransform(ratio * zoom, 0, 0, ratio * zoom, ratio * x, ratio * y);
    return context;
  }
}

/** The path of a message: its wire, or for members of etcd a hop from one to the other. */
function pathsIn({ wires, boxes }: Scene): (from: string, to: string) => Path | undefined {
  let route: ReturnType<typeof router> | undefined;
  const found = new Map<string, Path | undefined>();
  const find = (from: string, to: string): Path | undefined => {
    route ??= router(wires);
    const { wire, isBack } = route(from, to) ?? {};
    if (wire !== undefined) return pathOf(isBack ? wire.points.toReversed() : wire.points);
    const ends = [from, to].flatMap((address) => boxes.find(({ id }) => id === address) ?? []);
    const arePeers = from !== to && componentOf(from) === componentOf(to) && ends.length === 2;
    return arePeers ? pathOf(ends.map((box) => ({ x: centre(box).x, y: box.y }))) : undefined;
  };
  return (from, to) => {
    const id = `${from} ${to}`;
    if (!found.has(id)) found.set(id, find(from, to));
    return found.get(id);
  };
}
