import type { FromWorker, ToWorker } from '../model/channel/messages.ts';
import type { ClusterSource, SourceEvent } from '../model/channel/source.ts';
import type { RecordedVisit } from '../model/runs/first-visit.ts';
import { loadRecording, RECORDED_VISIT_SCRIPT } from '../worker/recorded/recording.ts';
import { expectedByEarlyEngine } from './early-engine.ts';
import { type EngineConnection, openLine } from './engine-connection.ts';
import { holdingInputs } from './held-inputs.ts';
import { StandIn } from './stand-in.ts';

/** For an export, which runs an engine of its own. */
export { openLine };

export const loadVisitRecording = (): Promise<RecordedVisit | undefined> => loadRecording(RECORDED_VISIT_SCRIPT);

export interface WorkerSourceOptions {
  /** Run the engine in this thread, without a worker. */
  readonly inPage?: boolean;
  /** Until this resolves the connection is left to other scripts: commands wait, unless an engine has started early. */
  readonly startsAfter?: Promise<unknown>;
  /** What the engine reports waits for this. */
  readonly after?: Promise<unknown>;
}

/** A starting engine would slow down the recorded first picture on a computer with two cores. The fonts load meanwhile. */
const FIRST_PICTURE_MS = 300;

const CHANGING: ReadonlySet<ToWorker['type']> = new Set(['input', 'undo', 'renameBranch', 'deleteBranch']);

let reducedMotion: MediaQueryList | undefined;

/** Whether the reader's system asks to leave out motion. */
export function prefersReducedMotion(): boolean {
  reducedMotion ??= globalThis.matchMedia?.('(prefers-reduced-motion: reduce)');
  return reducedMotion?.matches ?? false;
}

/**
 * A source whose engine runs in a worker or, where none can start, in this thread. The engine is loaded when it is
 * first needed, so a page that waits for a class or rejects a lesson does not pay for it.
 */
export function createWorkerSource({ inPage = false, startsAfter, after }: WorkerSourceOptions = {}): ClusterSource {
  const listeners = new Set<(event: SourceEvent) => void>();
  const pending = new Map<number, (answer: never) => void>();
  /** Settings that were made before the engine was needed. */
  const settings: ToWorker[] = [];
  let line: EngineConnection | undefined;
  let nextId = 1;
  let isConnected = false;
  let isSendingInputs = false;
  let held: ToWorker[] | undefined = startsAfter && expectedByEarlyEngine() === undefined ? [] : undefined;

  const emit = (event: SourceEvent): void => {
    for (const listener of listeners) listener(event);
  };

  const hear = (message: FromWorker): void => {
    if (message.type === 'inputDone' || message.type === 'answer') {
      pending.get(message.id)?.((message.type === 'answer' ? message.answer : message) as never);
      pending.delete(message.id);
    } else if (message.type !== 'alive') emit(message);
  };

  const hearEngine = (message: FromWorker): void =>
    after === undefined ? standIn.hear(message) : void after.then(() => standIn.hear(message));

  const toEngine = (message: ToWorker): void => {
    if (held !== undefined) return void held.push(message);
    const fallback = (reason: string): void => emit({ type: 'fallback', reason });
    const missing = (reason: string): void => emit({ type: 'missing', reason });
    line ??= openLine({ hear: hearEngine, fallback, missing, died: () => emit({ type: 'died' }) }, inPage);
    line.post(message);
  };

  const mayShow = startsAfter?.then(() => new Promise((resolve) => setTimeout(resolve)));
  const standIn: StandIn = new StandIn(toEngine, hear, mayShow);

  const startEngine = (): void => {
    const messages = held ?? [];
    held = undefined;
    for (const message of messages) toEngine(message);
  };
  void mayShow?.then(async () => setTimeout(startEngine, (await standIn.isShowing) ? FIRST_PICTURE_MS : 0));

  const { send, holdUntil } = holdingInputs((message) => {
    isConnected = true;
    if (message.type === 'create' || message.type === 'load') emit({ type: 'replacing' });
    for (const one of [message, ...settings.splice(0)]) standIn.post(one);
    if (CHANGING.has(message.type)) emit({ type: 'changed' });
  });

  const configure = (message: ToWorker): void => {
    if (isConnected) send(message);
    else settings.push(message);
  };

  const request = <Answer>(message: (id: number) => ToWorker): Promise<Answer> =>
    new Promise((resolve) => {
      pending.set(nextId, resolve);
      send(message(nextId++));
    });

  return {
    subscribe(listener) {
      listeners.add(listener);
      return () => listeners.delete(listener);
    },
    isConnected: () => isConnected,
    create: (options, start) => send({ type: 'create', options, ...start }),
    cancel: () => send({ type: 'cancel' }),
    inspect: (nodes) => configure({ type: 'inspect', nodes }),
    holdInputs: holdUntil,
    load: (run, resumePoint) => send({ type: 'load', run, ...(resumePoint && { resumePoint }) }),
    input(input, joins) {
      const isAlongside = isSendingInputs;
      isSendingInputs = true;
      queueMicrotask(() => {
        isSendingInputs = false;
      });
      return request((id) => ({ type: 'input', id, input, joins, isAlongside, still: prefersReducedMotion() }));
    },
    undo: () => send({ type: 'undo' }),
    freePlay: (isOn, isBrisk) => configure({ type: 'freePlay', isOn, isBrisk }),
    answers: (isOn) => configure({ type: 'answers', isOn }),
    forecast: (order) => configure({ type: 'forecast', ...order }),
    forward: (by) => send({ type: 'forward', by }),
    query: (query) => request((id) => ({ type: 'query', id, query })),
    play: () => send({ type: 'play' }),
    pause: () => send({ type: 'pause' }),
    answerCommand: (terminal) => send({ type: 'answerCommand', terminal }),
    speed: (speed) => send({ type: 'speed', speed }),
    step: (component) => send({ type: 'step', component }),
    runUntilIdle: () => send({ type: 'runUntilIdle' }),
    tell: (telling) => configure({ type: 'tell', telling }),
    oneByOne: (isOn) => configure({ type: 'oneByOne', isOn }),
    beat: (to, still) => send({ type: 'beat', to, still }),
    visible: (visible) => configure({ type: 'visible', visible }),
    seek: (at, branch) => send({ type: 'seek', at, branch }),
    detour: (order) => configure({ type: 'detour', order }),
    renameBranch: (branch, name) => send({ type: 'renameBranch', branch, name }),
    deleteBranch: (branch) => send({ type: 'deleteBranch', branch }),
    compare: (what) => send({ type: 'compare', what }),
    follow: (lead, run) => send({ type: 'follow', lead, run }),
    visit: (visit) => send({ type: 'visit', visit }),
    retryScript: () => send({ type: 'retryScript' }),
    close() {
      listeners.clear();
      line?.close();
    },
  };
}
