import type { FrameMessage, FromWorker, ToWorker } from '../model/channel/messages.ts';
import { loadRecording, recordingOf } from '../worker/recorded/recording.ts';

/** Stands between a page and its engine, and shows the build's recording of the first frame until the engine has spoken. */
export class StandIn {
  readonly #toEngine: (message: ToWorker) => void;
  readonly #toPage: (message: FromWorker) => void;
  readonly #showsAfter: Promise<unknown> | undefined;
  /** Resolves to whether the cluster that was asked for last is shown from the recording. */
  isShowing = Promise.resolve(false);
  #hasEngineSpoken = false;
  #clustersRequested = 0;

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
    if (message.type === 'create') this.isShowing = this.#showFirstFrame(message);
    this.#toEngine(message);
  }

  /** Takes a message from the engine. */
  hear(message: FromWorker): void {
    this.#hasEngineSpoken = true;
    this.#toPage(message);
  }

  async #showFirstFrame(order: Extract<ToWorker, { type: 'create' }>): Promise<boolean> {
    const { playing, speed, pods } = order;
    const script = recordingOf(order);
    const turn = ++this.#clustersRequested;
    if (this.#hasEngineSpoken || pods || script === undefined) return false;
    await this.#showsAfter;
    const first = await loadRecording<FrameMessage>(script);
    if (first === undefined || this.#hasEngineSpoken || this.#clustersRequested !== turn) return false;
    this.#toPage({ ...first, epoch: 0, playback: { playing, speed, rate: 0 }, place: { ...first.place, run: 0 } });
    return true;
  }
}
