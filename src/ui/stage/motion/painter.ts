/** Paints the messages that are on their way. It reads the session, and knows nothing of React. */

import { prefersReducedMotion } from '../../../client/client.ts';
import type { MessageView } from '../../../model/cluster.ts';
import type { Hop } from '../../../model/protocol/story.ts';
import { bottom, distanceTo, type Path, type Point, pointAt, right } from '../../../scene/kit/geometry.ts';
import { hopAt, type Label, labelMarks, labelOf, shareOfHop, showsHops } from '../../../scene/kit/hops.ts';
import { flyingAt, hueOfMessage, MOST_DOTS, messageMarks, pathsIn, shareOf } from '../../../scene/kit/motion.ts';
import type { Scene } from '../../../scene/kit/scene.ts';
import { hasFactWords, messageLabel } from '../../../words/first-words.ts';
import { colour } from '../../kit/colours.ts';
import { answerStore } from '../../session/narration/answer.ts';
import { virtualNow } from '../../session/playback.ts';
import { preferences } from '../../session/preferences.ts';
import type { Session } from '../../session/session.ts';
import { MotionCanvas, type Screen } from './canvas.ts';
import { drawLabel, drawLine, drawMarks } from './shapes.ts';
import { LingeringWords, requestIn, UNREAD_MS, uncovered } from './words.ts';

/** Something to paint: a message as a dot at a share of its path, or the whole path lit up. */
interface Stroke {
  readonly message: MessageView;
  readonly path: Path;
  readonly share?: number;
  readonly opacity?: number;
}

const GRID = 64;
const REACH = 10;
/** A flight that takes less real time than this cannot be seen, so its wire glows instead. */
const UNSEEN_MS = 150;
const GLOW_MS = 500;
/** A glow fades in so many steps, so that busy wires need no new picture at each frame. */
const GLOW_STEPS = 5;

/** A hop of a real program's request, shown slowly. It is no message of the run. */
const isEcho = ({ id }: MessageView): boolean => id < 0;
const hueOfStroke = ({ message }: Stroke): string => colour(hueOfMessage(message));
const textOf = (message: MessageView): string =>
  message.fact === undefined || isEcho(message) || !hasFactWords() ? message.label : messageLabel(message.fact);

export class Painter {
  hovered: number | undefined;
  readonly #session: Session;
  readonly #canvas: MotionCanvas;
  readonly #glows = new Map<string, { readonly message: MessageView; readonly since: number }>();
  #pathBetween: (from: string, to: string) => Path | undefined = () => undefined;
  #scene: Scene | undefined;
  #labels = new WeakMap<Hop, ReturnType<typeof labelOf>>();
  readonly #lingering = new LingeringWords();
  #font: string | undefined;
  #strokes: readonly Stroke[] = [];
  #lastHeard: MessageView | undefined;
  #isBlank = true;

  constructor(session: Session, canvas: HTMLCanvasElement) {
    this.#session = session;
    this.#canvas = new MotionCanvas(canvas, GRID);
    this.#lastHeard = session.mirror.messages.at(-1);
  }

  show(scene: Scene): void {
    this.#scene = scene;
    this.#labels = new WeakMap();
    this.#pathBetween = pathsIn(scene);
  }

  hearFrame(wallMs: number): void {
    const { mirror, story } = this.#session;
    const { messages } = mirror;
    const known = messages.findLastIndex(({ id }) => id === this.#lastHeard?.id);
    this.#lastHeard = messages.at(-1);
    if (story.getState().told !== undefined || this.#isBlur) return;
    for (const message of messages.slice(Math.max(known + 1, messages.length - MOST_DOTS))) {
      if (this.#glowsFor(message))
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

  /** False while the canvas is empty and stays so: an idle cluster, or a step that waits for its reader. */
  needsPainting(wallMs: number): boolean {
    return !this.#isBlank || !this.#collect(wallMs).isBlank;
  }

  #collect(wallMs: number): {
    readonly labelled: Stroke[];
    readonly words: Label[];
    readonly isBlank: boolean;
  } {
    const playback = this.#session.playback.getState();
    const now = virtualNow(playback, wallMs);
    const lingering = this.#lingeringHops(wallMs);
    const wires = lingering.flatMap(({ messages }) => messages.flatMap((one) => this.#stroke(one, { opacity: 0.5 })));
    this.#strokes = [...this.#glowing(wallMs), ...wires, ...this.#flying(now)];
    const labelled = this.#labelled();
    // The pointer asks for more than the word on the message says.
    const words = labelled.length > 0 ? [] : this.#words(lingering, now);
    return { labelled, words, isBlank: this.#strokes.length + labelled.length === 0 };
  }

  /** Paints one frame. True when the next one will look different. */
  paint(screen: Screen, wallMs: number): boolean {
    const playback = this.#session.playback.getState();
    const { labelled, words, isBlank } = this.#collect(wallMs);
    if (isBlank && this.#isBlank) return false;
    this.#isBlank = isBlank;
    const lines = this.#strokes.flatMap((stroke) =>
      stroke.share === undefined
        ? { points: stroke.path.points, hue: hueOfStroke(stroke), opacity: stroke.opacity }
        : [],
    );
    const dots = this.#strokes.flatMap(({ message, path, share }) =>
      share === undefined ? [] : { message, at: pointAt(path, share) },
    );
    const marks = dots.flatMap(({ message, at }) => messageMarks(message, at, this.#strokes.length));
    const labels = labelled.map((stroke) => ({
      text: textOf(stroke.message),
      at: pointAt(stroke.path, stroke.share ?? 0.5),
      hue: hueOfStroke(stroke),
    }));
    const viewWidth = (screen.width - screen.transform[0]) / screen.transform[2];
    const points = [
      ...lines.flatMap((line) => line.points),
      ...dots.map(({ at }) => at),
      ...words.flatMap(({ area }) => [area, { x: right(area), y: bottom(area) }]),
      ...labels.flatMap(({ at }) => [0, viewWidth].map((x) => ({ x, y: at.y }))),
    ];
    this.#canvas.paint([lines, marks, labels, words.map(({ area }) => area)], points, screen, (context) => {
      for (const line of lines) drawLine(context, line.points, line.hue, line.opacity ?? 1);
      drawMarks(context, marks);
      this.#font ??= getComputedStyle(document.body).fontFamily;
      drawMarks(context, words.flatMap(labelMarks), this.#font);
      for (const { text, at, hue } of labels) drawLabel(context, text, at, viewWidth, hue);
    });
    const fades = this.#strokes.some(({ opacity }) => opacity !== undefined);
    return fades || (playback.rate > 0 && this.#strokes.length > 0);
  }

  /** With thousands of pods at real time or faster, every wire is busy all the time, and dots would only flicker. */
  get #isBlur(): boolean {
    const { mirror, playback } = this.#session;
    return mirror.isCrowded && playback.getState().rate >= 1;
  }

  #glowsFor({ dueAt, sentAt, periodic }: MessageView): boolean {
    const { rate, playing } = this.#session.playback.getState();
    return playing && !periodic && dueAt - sentAt < UNSEEN_MS * rate;
  }

  #stroke(message: MessageView, how: Pick<Stroke, 'share' | 'opacity'>): Stroke[] {
    const path = this.#pathBetween(message.from, message.to);
    return path === undefined ? [] : [{ message, path, ...how }];
  }

  /** During a step only its own messages are drawn, and otherwise all that are in flight. */
  #flying(now: number): Stroke[] {
    const { mirror, story } = this.#session;
    const { told, beat } = story.getState();
    const own = prefersReducedMotion() || this.#showsHops ? [] : flyingAt(beat?.messages ?? [], now);
    const hop = this.#hop;
    const ofHop = hop?.messages.flatMap((message) =>
      this.#stroke(message, prefersReducedMotion() ? {} : { share: shareOfHop(hop, now) }),
    );
    const { showPeriodic } = preferences.getState();
    const others = mirror.inFlight.filter(
      (one) =>
        isEcho(one) || (told === undefined && !this.#isBlur && (showPeriodic || !one.periodic) && !this.#glowsFor(one)),
    );
    const timed = [...own, ...others].flatMap((message) =>
      this.#stroke(message, prefersReducedMotion() ? {} : { share: shareOf(message, now, mirror.faults) }),
    );
    return [...(ofHop ?? []), ...timed];
  }

  get #showsHops(): boolean {
    return this.#scene !== undefined && showsHops(this.#scene);
  }

  /** Without motion, what the step's actor has sent stays on its wire for as long as the step's sentence. */
  get #hop(): Hop | undefined {
    const { story, playback } = this.#session;
    const { told, beat } = story.getState();
    if (!this.#showsHops || beat === undefined) return undefined;
    // The clock that runs on between frames could pass over a hop, which takes only a moment of virtual time.
    if (!prefersReducedMotion()) return told?.isShown ? undefined : hopAt(beat.hops, playback.getState().frameNow);
    return answerStore(this.#session).getState().isSaid ? undefined : requestIn(beat);
  }

  /** Whether the step moves too fast for a label to travel with each of its messages. */
  get #isQuick(): boolean {
    const { story, playback } = this.#session;
    const { told } = story.getState();
    const hop = this.#hop;
    if (!this.#showsHops || prefersReducedMotion() || told?.isShown !== false) return false;
    const isBrief = hop !== undefined && hop.to - hop.from < UNREAD_MS * playback.getState().rate;
    return isBrief || told.burstFrom !== undefined;
  }

  #lingeringHops(wallMs: number): Hop[] {
    const { story, playback } = this.#session;
    const { told, beat } = story.getState();
    const request = beat && this.#isQuick ? requestIn(beat) : undefined;
    if (told && request && request.from <= playback.getState().frameNow)
      this.#lingering.add(request, told.story, wallMs);
    return this.#lingering.hopsAt(told?.story, wallMs);
  }

  #words(lingering: readonly Hop[], now: number): Label[] {
    const hop = this.#isQuick ? undefined : this.#hop;
    const travelling = hop && this.#labelOf(hop, prefersReducedMotion() ? 0.5 : shareOfHop(hop, now));
    const standing = lingering.flatMap((one) => (one === hop ? [] : this.#labelOf(one, 0.5)));
    return uncovered([...standing, ...(travelling ?? [])]);
  }

  #labelOf(hop: Hop, share: number): Label[] {
    if (this.#scene && !this.#labels.has(hop)) this.#labels.set(hop, labelOf(hop, this.#scene, this.#pathBetween));
    const label = this.#labels.get(hop)?.(share);
    return label ? [label] : [];
  }

  #glowing(wallMs: number): Stroke[] {
    for (const [id, { since }] of this.#glows) if (wallMs - since >= GLOW_MS) this.#glows.delete(id);
    // All wires take their steps at the same moments.
    const stepOf = (ms: number): number => Math.floor((ms * GLOW_STEPS) / GLOW_MS);
    return [...this.#glows.values()].flatMap(({ message, since }) =>
      this.#stroke(message, { opacity: 0.8 * Math.min(1, 1 - (stepOf(wallMs) - stepOf(since) - 1) / GLOW_STEPS) }),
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
}
