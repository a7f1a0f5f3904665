import { type LineListeners, openLine } from './line.ts';
import type { FromWorker, HistoryView, Input, Query, QueryAnswers, ToWorker, VisitPiece } from './protocol.ts';
import { isRecorded, recordedFrame } from './recorded.ts';

type Create = Extract<ToWorker, { type: 'create' }>;
type InputDone = Extract<FromWorker, { type: 'inputDone' }>;
export type Frames = Extract<FromWorker, { type: 'frame' }>;
export type OtherFrame = Extract<FromWorker, { type: 'otherFrame' }>;
export type Compared = Extract<FromWorker, { type: 'compared' }>;
export type Loading = Extract<FromWorker, { type: 'loading' | 'loaded' }>;
export type StoryNews = Extract<FromWorker, { type: 'story' }>;
export type Crashed = Extract<FromWorker, { type: 'crashed' }>;
export type Stopped = Extract<FromWorker, { type: 'stopped' }>;

export interface EngineListeners extends Omit<LineListeners, 'hear'> {
  frame(message: Frames): void;
  /** A component has failed; the cluster goes on. */
  crashed(message: Crashed): void;
  /** The engine failed an assertion and stopped. */
  stopped(message: Stopped): void;
  /** Beats that were found by looking ahead. */
  story(message: StoryNews): void;
  history(view: HistoryView): void;
  loading(message: Loading): void;
  /** Of the other cluster of a comparison. */
  otherFrame(message: OtherFrame): void;
  compared(message: Compared): void;
  /** For a real program that talks to the cluster. */
  visited?(piece: VisitPiece): void;
}

/** The page's end of the line to the engine. */
export interface Engine {
  send(message: Exclude<ToWorker, { type: 'input' } | { type: 'query' }>): void;
  /** Resolves when the act has an outcome; never rejects for what Kubernetes or the user got wrong. */
  input(input: Input, still?: boolean): Promise<InputDone>;
  query<Q extends Query>(query: Q): Promise<QueryAnswers[Q['ask']]>;
  close(): void;
}

/**
 * Starts the engine in a worker; where that is not possible, in this thread, and says so through `fallback`.
 * `?engine=page` in the address asks for this thread at once.
 */
export function startEngine(listeners: EngineListeners, inPage = false): Engine {
  const pending = new Map<number, (message: never) => void>();
  let next = 1;
  /** Whether the engine has said anything, here or in a worker. */
  let isThere = false;
  /** How many clusters were asked for. */
  let asked = 0;

  /** The default cluster as the build recorded it, until the engine says the same. */
  const foresee = async ({ options, playing, speed }: Create): Promise<void> => {
    const turn = ++asked;
    if (isThere || !isRecorded(options)) return;
    const recorded = await recordedFrame();
    // Without it the engine will say it later.
    if (recorded === undefined || isThere || asked !== turn) return;
    const playback = { playing, speed, rate: 0 };
    listeners.frame({ ...recorded, epoch: 0, playback, place: { ...recorded.place, run: 0 } });
  };

  const receive = (message: FromWorker): void => {
    isThere = true;
    switch (message.type) {
      case 'frame':
        listeners.frame(message);
        break;
      case 'story':
        listeners.story(message);
        break;
      case 'history':
        listeners.history(message.history);
        break;
      case 'otherFrame':
        listeners.otherFrame(message);
        break;
      case 'compared':
        listeners.compared(message);
        break;
      case 'loading':
      case 'loaded':
        listeners.loading(message);
        break;
      case 'visited':
        listeners.visited?.(message);
        break;
      case 'crashed':
        listeners.crashed(message);
        break;
      case 'stopped':
        listeners.stopped(message);
        break;
      case 'inputDone':
        pending.get(message.id)?.(message as never);
        pending.delete(message.id);
        break;
      case 'answer':
        pending.get(message.id)?.(message.answer as never);
        pending.delete(message.id);
        break;
    }
  };

  const line = openLine({ ...listeners, hear: receive }, inPage);
  const send = (message: ToWorker): void => {
    if (message.type === 'create') void foresee(message);
    line.post(message);
  };

  return {
    send,
    input: (input, still) =>
      new Promise((resolve) => {
        const id = next++;
        pending.set(id, resolve as (message: never) => void);
        send({ type: 'input', id, input, still });
      }),
    query: (query) =>
      new Promise((resolve) => {
        const id = next++;
        pending.set(id, resolve as (message: never) => void);
        send({ type: 'query', id, query });
      }),
    close: () => line.close(),
  };
}
