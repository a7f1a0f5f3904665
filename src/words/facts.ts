/**
 * What can be said: by key, the values that its sentence needs. The engine says facts; the messages in src/languages make
 * sentences of them. Values are names, numbers, and what Kubernetes itself has written.
 */

import type { EtcdFacts, NewsFacts, WriteFacts } from './caption-facts.ts';
import type { CauseFacts } from './cause-facts.ts';
import type { FaultFacts } from './fault-facts.ts';
import type { AppFacts, HealthFacts } from './health-facts.ts';
import type { MessageFacts } from './message-facts.ts';
import type { MilestoneFacts } from './milestone-facts.ts';
import type { OwnFacts } from './process-facts.ts';
import type { RuleFacts, UsersFacts } from './traffic-facts.ts';
import type { WorkloadFacts } from './workload-facts.ts';

export type {
  AnswerFact,
  AnswerFacts,
  ClauseWords,
  Lacking,
  Obstacle,
  PodEnd,
  RequestCause,
  Sayable,
  Weight,
} from './answer-facts.ts';
export type * from './caption-facts.ts';
export type * from './cause-facts.ts';
export type * from './fault-facts.ts';
export type * from './health-facts.ts';
export type * from './message-facts.ts';
export type * from './milestone-facts.ts';
export type * from './process-facts.ts';
export type * from './traffic-facts.ts';

/** One of the facts of a map, with its key: `{ say: 'pod-placed', pod, node }`. */
export type OneOf<Facts> = { readonly [Key in keyof Facts]: { readonly say: Key } & Readonly<Facts[Key]> }[keyof Facts];

/**
 * Who acts or is spoken to: a process with its machine (`kubelet@kind-worker`), one of which it does not matter where it
 * runs (`scheduler`), or a controller (`replicaset-controller`).
 */
export type Speaker = string;

/** All that is said in one sentence or two. */
export interface Facts
  extends WriteFacts,
    MilestoneFacts,
    WorkloadFacts,
    NewsFacts,
    EtcdFacts,
    MessageFacts,
    OwnFacts,
    FaultFacts,
    HealthFacts,
    AppFacts,
    UsersFacts,
    RuleFacts {}

export type Fact = OneOf<Facts>;

/** What a diagnosis says. Its own sentences are loaded with it, by src/words/findings.ts. */
export type FindingFact = Fact | OneOf<CauseFacts>;
