/** Takes an engine to exact moments of its run. Lessons, the first visit and exports all move their cluster with it. */
import type { Call } from '../model/channel/calls.ts';
import type { ClusterSource } from '../model/channel/source.ts';
import { SetbackError } from '../model/steps/setback.ts';

/** `noCluster` makes the error for an engine that has stopped, or has not been given a cluster. */
export const callsTo =
  (source: Pick<ClusterSource, 'query'>, noCluster = (): Error => new Error('There is no cluster.')): Call =>
  async (service, name, given) => {
    const reply = await source.query({ ask: 'call', service, name, given });
    if (reply === null) throw noCluster();
    if ('setback' in reply) throw new SetbackError(reply.setback);
    return reply.result as never;
  };

/** A page's session, or an export's replay. */
interface MirroredEngine {
  readonly source: Pick<ClusterSource, 'query' | 'seek'>;
  readonly mirror: { readonly now: number; readonly branch: number };
}

/** Each move resolves when the mirror shows its result. */
export class Stepper {
  readonly call: Call;
  readonly engine: MirroredEngine;

  constructor(engine: MirroredEngine, noCluster?: () => Error) {
    this.engine = engine;
    this.call = callsTo(engine.source, noCluster);
  }

  /** Lets time pass up to then, also beyond the newest moment of the run. It never goes back. */
  async passTo(at: number): Promise<void> {
    await this.call('run', 'pass', at);
    // In the past, the first call ends where the run does.
    if (this.engine.mirror.now < at) await this.call('run', 'pass', at);
  }

  /** Jumps to any moment, earlier or later. */
  goTo(at: number): Promise<void> {
    if (this.engine.mirror.now !== at) this.engine.source.seek(at);
    return this.passTo(at);
  }

  goToNewest(): Promise<void> {
    this.engine.source.seek(Number.MAX_VALUE);
    return this.passTo(0);
  }
}
