/** A cluster in an engine of its own, which moves only when it is told to. Exports use one, so the reader's stays as it is. */

import type { Call } from '../model/channel/calls.ts';
import type { FromWorker, ToWorker } from '../model/channel/messages.ts';
import type { Query, QueryAnswers } from '../model/channel/query.ts';
import type { Act, Outcome } from '../model/protocol/act.ts';
import type { LoadReport, Run } from '../model/runs/run.ts';
import type { ClusterOptions } from '../model/state/options.ts';
import { isFleet, nodeOfView, viewFor } from '../model/view-addresses.ts';
import { askedScene } from '../scene/kit/answered.ts';
import type { Focus } from '../scene/kit/focus.ts';
import type { Size } from '../scene/kit/geometry.ts';
import type { Scene } from '../scene/kit/scene.ts';
import { loadView } from '../scene/views.ts';
import { Mirror } from './mirror/mirror.ts';
import { Stepper } from './stepper.ts';
import { TEXT } from './text.ts';

/** Starts an engine: in a worker for a page, and in the same thread for Node. */
export type OpenEngine = (listeners: {
  hear(message: FromWorker): void;
  fallback(): void;
  missing(reason: string): void;
}) => { post(message: ToWorker): void; close(): void };

/** A run has no id of its own, and only one is loaded at a time. */
const LOADING = 0;

export class Replay {
  readonly state = new Mirror();
  readonly stepper = new Stepper(
    {
      mirror: this.state,
      source: { query: (query) => this.query(query), seek: (at) => this.#engine.post({ type: 'seek', at }) },
    },
    () => new Error(TEXT.noFrames),
  );
  readonly call: Call = this.stepper.call;
  readonly #engine: ReturnType<OpenEngine>;
  readonly #pending = new Map<number, { resolve(answer: never): void; reject(error: unknown): void }>();
  #nextId = LOADING + 1;
  #failure: unknown;

  /** When the signal aborts, the engine ends and whatever waits for it rejects. */
  constructor(open: OpenEngine, signal?: AbortSignal) {
    const missing = (reason: string): void => this.close(new Error(TEXT.noEngine(reason)));
    this.#engine = open({ hear: (message) => this.#hear(message), fallback: () => {}, missing });
    // A hidden engine lets no time pass by itself, and does not look ahead.
    this.#engine.post({ type: 'visible', visible: false });
    signal?.addEventListener('abort', () => this.close(signal.reason));
  }

  close(reason: unknown = new Error('The replay is closed.')): void {
    this.#failure ??= reason;
    this.#engine.close();
    for (const { reject } of this.#pending.values()) reject(this.#failure);
    this.#pending.clear();
  }

  async create(options: ClusterOptions): Promise<void> {
    this.#engine.post({ type: 'create', options, playing: false, speed: 1 });
    await this.pass(0);
  }

  async load(run: Run): Promise<LoadReport> {
    const report = await this.#request<LoadReport & { error?: string }>({ type: 'load', run }, LOADING);
    if (report.error !== undefined) throw new Error(report.error);
    return report;
  }

  /** The outcome comes only once enough time has passed. */
  input(input: Act): Promise<Outcome> {
    const id = this.#nextId++;
    return this.#request({ type: 'input', id, input }, id);
  }

  query<Q extends Query>(query: Q): Promise<QueryAnswers[Q['ask']]> {
    const id = this.#nextId++;
    return this.#request({ type: 'query', id, query }, id);
  }

  pass(to: number): Promise<void> {
    return this.stepper.passTo(to);
  }

  /** Goes to any time. Only going back needs a jump. */
  seek(at: number): Promise<void> {
    return at < this.state.now ? this.stepper.goTo(at) : this.pass(at);
  }

  async scene(view: string, focus: Focus, size: Size): Promise<Scene> {
    const node = nodeOfView(view, this.state);
    if (node !== undefined && isFleet(this.state)) {
      this.#engine.post({ type: 'inspect', nodes: [node] });
      await this.pass(this.state.now);
    }
    return askedScene((query) => this.query(query), await loadView(viewFor(view, this.state)), this.state, focus, size);
  }

  #request<Answer>(message: ToWorker, id: number): Promise<Answer> {
    return new Promise((resolve, reject) => {
      if (this.#failure !== undefined) return reject(this.#failure);
      this.#pending.set(id, { resolve, reject });
      this.#engine.post(message);
    });
  }

  #hear(message: FromWorker): void {
    const settle = (id: number, answer: unknown): void => {
      this.#pending.get(id)?.resolve(answer as never);
      this.#pending.delete(id);
    };
    if (message.type === 'frame') this.state.apply(message.frame, message.epoch, message.place, message.record);
    else if (message.type === 'answer') settle(message.id, message.answer);
    else if (message.type === 'inputDone') settle(message.id, message);
    else if (message.type === 'loaded') settle(LOADING, message);
    else if (message.type === 'stopped') this.close(new Error(TEXT.noEngine(message.message)));
    else if (message.type === 'scriptMissing') this.close(new Error(TEXT.noScript));
  }
}
