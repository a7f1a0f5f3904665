/** What each kind of clause is for in an answer, and what it is about. */
import type { AnswerFact } from '../../words/facts.ts';

/**
 * Of two clauses with the same weight, the one whose role comes first here is the headline.
 * A `loss` cannot be undone. A `trouble` or an `outage` is something that stays wrong. A `surprise` goes against what a beginner expects, and an
 * `event` does not. An `aside` only adds to another clause.
 */
export const ROLES = ['refusal', 'loss', 'trouble', 'surprise', 'reason', 'event', 'outage', 'aside', 'users'] as const;
export type Role = (typeof ROLES)[number];

export type Topic =
  | 'steps'
  | 'control-plane'
  | 'nodes'
  | 'pods'
  | 'rollouts'
  | 'jobs'
  | 'objects'
  | 'traffic'
  | 'cause';

const TRAITS: Readonly<Record<AnswerFact['say'], readonly [Role, Topic]>> = {
  'step-refused': ['refusal', 'steps'],
  'step-hangs': ['aside', 'steps'],
  'eviction-refused': ['refusal', 'pods'],
  'nothing-changes': ['event', 'steps'],
  'too-large': ['refusal', 'steps'],
  'only-stored': ['event', 'steps'],
  repaired: ['aside', 'steps'],
  'problem-arises': ['aside', 'steps'],

  'api-down': ['outage', 'control-plane'],
  'api-back': ['event', 'control-plane'],
  'data-lost': ['loss', 'control-plane'],
  'cluster-replaced': ['event', 'control-plane'],
  'control-missing': ['outage', 'control-plane'],
  'control-unsteady': ['trouble', 'control-plane'],
  'component-restarted': ['event', 'control-plane'],
  'leader-changed': ['event', 'control-plane'],
  'quorum-kept': ['surprise', 'control-plane'],
  'others-carry-on': ['event', 'control-plane'],

  'node-not-ready': ['event', 'nodes'],
  'node-seems-ready': ['trouble', 'nodes'],
  'node-ready': ['event', 'nodes'],
  'node-closed': ['event', 'nodes'],
  'node-not-registered': ['trouble', 'nodes'],
  'no-pod-moves': ['surprise', 'nodes'],
  'eviction-averted': ['surprise', 'pods'],
  'absence-unnoticed': ['surprise', 'nodes'],
  'daemons-stay': ['aside', 'nodes'],

  'pods-replaced': ['event', 'pods'],
  'pods-added': ['event', 'pods'],
  'pods-removed': ['event', 'pods'],
  'pods-lost': ['loss', 'pods'],
  'pods-released': ['surprise', 'pods'],
  'pods-adopted': ['surprise', 'pods'],
  'pods-placed': ['event', 'pods'],
  'pods-cleared': ['aside', 'pods'],
  'pods-recover': ['event', 'pods'],
  'containers-restarted': ['event', 'nodes'],
  'rollout-done': ['event', 'rollouts'],
  'rollout-delayed': ['surprise', 'rollouts'],
  'rollout-partial': ['surprise', 'rollouts'],
  'image-cached': ['surprise', 'nodes'],
  'scratch-lost': ['aside', 'objects'],
  'rollout-undone': ['event', 'rollouts'],
  'rollout-withheld': ['surprise', 'rollouts'],
  'replicas-set': ['event', 'objects'],
  'autoscaler-idle': ['surprise', 'objects'],
  'budget-bypassed': ['surprise', 'objects'],
  'replacement-fails': ['surprise', 'objects'],
  'defaults-apply': ['surprise', 'objects'],
  'job-over': ['surprise', 'jobs'],
  'jobs-started': ['event', 'jobs'],
  'jobs-replaced': ['event', 'jobs'],

  'pods-pending': ['trouble', 'pods'],
  'pods-failing': ['trouble', 'pods'],
  'pods-unready': ['trouble', 'pods'],
  'pods-terminating': ['trouble', 'pods'],
  'pods-missing': ['trouble', 'pods'],
  'pods-stranded': ['trouble', 'pods'],
  'rollout-stalls': ['trouble', 'rollouts'],
  'rollout-held': ['trouble', 'rollouts'],
  'deadline-exceeded': ['aside', 'objects'],
  'containers-run-on': ['surprise', 'nodes'],
  'containers-down': ['trouble', 'nodes'],

  'object-recreated': ['surprise', 'objects'],
  'object-reverted': ['surprise', 'objects'],
  'object-stays-gone': ['event', 'objects'],
  'object-lingers': ['trouble', 'objects'],
  'dependents-deleted': ['event', 'objects'],
  'dependents-orphaned': ['surprise', 'objects'],
  'claims-kept': ['surprise', 'objects'],
  'volume-bound': ['event', 'objects'],
  'volume-ended': ['loss', 'objects'],
  'claim-waits': ['surprise', 'objects'],
  'environment-kept': ['surprise', 'objects'],
  'files-updated': ['event', 'objects'],
  'files-kept': ['surprise', 'objects'],
  'needed-at-start': ['surprise', 'objects'],
  'pods-isolated': ['surprise', 'traffic'],
  'policy-adds': ['surprise', 'traffic'],
  'isolation-left': ['surprise', 'traffic'],
  'permission-changed': ['event', 'objects'],

  'endpoints-changed': ['event', 'traffic'],
  'services-ready': ['event', 'traffic'],
  'endpoints-unmanaged': ['surprise', 'traffic'],
  'endpoints-stale': ['trouble', 'traffic'],
  'rules-stale': ['trouble', 'traffic'],
  'rules-kept': ['outage', 'traffic'],
  'address-given': ['event', 'traffic'],
  'address-changed': ['surprise', 'traffic'],
  'names-fail': ['trouble', 'traffic'],

  'no-request-fails': ['users', 'traffic'],
  'requests-failed': ['users', 'traffic'],
  'requests-keep-failing': ['users', 'traffic'],
  'requests-served-again': ['users', 'traffic'],

  reason: ['reason', 'cause'],
};

export const roleOf = ({ say }: AnswerFact): Role => TRAITS[say][0];

export const topicOf = ({ say }: AnswerFact): Topic => TRAITS[say][1];
