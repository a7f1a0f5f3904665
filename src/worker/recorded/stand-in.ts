import type { FrameMessage, FromWorker, ToWorker } from '../protocol.ts';
import { actText, isRecorded, loadRecording, type Recording } from './recording.ts';

/** While the recorded step is played, and until the engine has come to the end of the same step. */
interface Handover {
  readonly actId: number;
  /** What the page has asked for since the act. It belongs after the step. */
  readonly unsent: ToWorker[];
  readonly frames: FrameMessage[];
  isPlayed: boolean;
  isStoryWhole: boolean;
}

/**
 * Stands between a page and its engine, and answers from the build's recording until the engine has been loaded. The
 * engine still gets the same commands, and takes over when it is in the same state.
 */
export class StandIn {
  readonly #toEngine: (message: ToWorker) => void;
  readonly #toPage: (message: FromWorker) => void;
  readonly #showsAfter: Promise<unknown> | undefined;
  /** Resolves to whether the cluster that was asked for last is shown from the recording. */
  isShowing = Promise.resolve(false);
  #recording: Recording | undefined;
  #hasEngineSpoken = false;
  #clustersRequested = 0;
  /** Whether the page has asked for nothing but what the recording began with. */
  #isAsRecorded = true;
  #handover: Handover | undefined;

  constructor(
    toEngine: (message: ToWorker) => void,
    toPage: (message: FromWorker) => void,
    showsAfter?: Promise<unknown>,
  ) {
    this.#showsAfter = showsAfter;
    this.#toEngine = toEngine;
    this.#toPage = toPage;
  }

  /** Takes a message from the page. */
  post(message: ToWorker): void {
    if (this.#handover !== undefined && message.type !== 'visible') this.#handover.unsent.push(message);
    else if (!this.#beginStep(message)) {
      if (message.type === 'create') this.isShowing = this.#showFirstFrame(message);
      this.#isAsRecorded &&= this.#keepsToRecording(message);
      this.#toEngine(message);
    }
  }

  /** Takes a message from the engine. */
  hear(message: FromWorker): void {
    this.#hasEngineSpoken = true;
    const handover = this.#handover;
    if (handover === undefined) this.#toPage(message);
    else if (message.type === 'frame') handover.frames.push(message);
    else if (message.type === 'story') handover.isStoryWhole = message.isWhole;
    else if (message.type !== 'answer' || message.id !== handover.actId) this.#toPage(message);
    if (message.type === 'stopped') this.#endHandover();
    else this.#handOverIfDue();
  }

  #keepsToRecording(message: ToWorker): boolean {
    if (message.type === 'create') return this.#clustersRequested === 1 && message.playing && message.speed === 'story';
    if (message.type === 'tell') return message.telling === 'gist';
    if (message.type === 'inspect') return true;
    return message.type === 'visible' || (message.type === 'query' && message.query.ask !== 'lesson');
  }

  async #showFirstFrame({ options, playing, speed, pods }: Extract<ToWorker, { type: 'create' }>): Promise<boolean> {
    const turn = ++this.#clustersRequested;
    if (this.#hasEngineSpoken || pods || !isRecorded(options)) return false;
    await this.#showsAfter;
    const recording = await loadRecording();
    if (recording === undefined || this.#hasEngineSpoken || this.#clustersRequested !== turn) return false;
    this.#recording = recording;
    const { first } = recording;
    this.#toPage({ ...first, epoch: 0, playback: { playing, speed, rate: 0 }, place: { ...first.place, run: 0 } });
    return true;
  }

  /** If the message is the recorded act, plays its first step and returns true. */
  #beginStep(message: ToWorker): boolean {
    const recording = this.#recording;
    if (recording === undefined || this.#hasEngineSpoken || !this.#isAsRecorded || message.type !== 'query')
      return false;
    const { id, query } = message;
    if (query.ask !== 'lesson' || query.call !== 'act' || actText(query.with.stopData) !== recording.act) return false;
    const handover: Handover = { actId: id, unsent: [], frames: [], isPlayed: false, isStoryWhole: false };
    this.#handover = handover;
    // The reader will have seen the motion by the time the engine gets this.
    this.#toEngine({ ...message, query: { ...query, with: { ...query.with, isStill: true } } });
    const left = [...recording.step];
    const began = performance.now();
    const playOn = (): void => {
      if (this.#handover !== handover) return;
      const [, next] = left.shift() ?? [];
      if (next !== undefined) this.#toPage(next.type === 'answer' ? { ...next, id } : next);
      handover.isPlayed = left.length === 0;
      if (handover.isPlayed) this.#handOverIfDue();
      else if (query.with.isStill) playOn();
      else setTimeout(playOn, began + (left[0]?.[0] ?? 0) - performance.now());
    };
    setTimeout(playOn);
    return true;
  }

  #handOverIfDue(): void {
    const handover = this.#handover;
    const last = handover?.frames.at(-1);
    const told = last?.playback.told;
    if (!handover?.isPlayed || !handover.isStoryWhole || last === undefined || told?.beat !== 0 || !told.isShown)
      return;
    this.#toPage(wholeState(handover.frames, last));
    this.#endHandover();
  }

  #endHandover(): void {
    const unsent = this.#handover?.unsent ?? [];
    this.#handover = undefined;
    for (const message of unsent) this.#toEngine(message);
  }
}

/** One full frame for all that the engine has sent. What happened on the way is known from the recording. */
function wholeState(messages: readonly FrameMessage[], last: FrameMessage): FrameMessage {
  const frames = messages.map(({ frame }) => frame);
  const objects = [...new Map(frames.flatMap((frame) => frame.objects))];
  const machines = [...new Map(frames.flatMap((frame) => frame.machines.map((one) => [one.name, one]))).values()];
  const components = frames.flatMap((frame) => frame.components);
  const health = frames.findLast((frame) => frame.health !== undefined)?.health;
  const nothingNew = { happened: [], captions: [], marks: [] };
  return {
    ...last,
    frame: { ...last.frame, full: true, gone: undefined, objects, machines, components, health, ...nothingNew },
  };
}
