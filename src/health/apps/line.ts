import type { Failure } from '../../model/cluster.ts';
import type { AppFacts, OneOf } from '../../words/facts.ts';

export type AppFact = OneOf<AppFacts>;

/** Something that is not as it was asked for. */
export interface AppLine {
  /** The object that it is about, and the one that says more: the pod that waits, the node that is silent. */
  readonly of: string;
  readonly to: string;
  /** `blocked`: a NetworkPolicy stops a pod's test requests, which may be just what it is for. */
  readonly state: 'blocked' | 'starts' | 'waits' | 'fails';
  /** For the top bar: a few words. */
  readonly brief: AppFact;
  readonly why: AppFact;
  /** Of requests that get no answer: what has stopped the newest one. */
  readonly failure?: Failure;
}
