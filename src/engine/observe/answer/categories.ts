import type { AnswerFact } from '../../../words/facts.ts';

/** The kinds of clauses that are weighed alike, besides their roles and topics in model/answers/traits.ts. */
const CATEGORIES = {
  /** Pods have arrived where they were wanted. */
  progress: ['pods-added', 'pods-placed', 'rollout-done'],
  /** A later step does not take it back. */
  'for-good': ['pods-lost', 'rollout-done'],
  /** Its numbers cannot be added up with those of another app. */
  'of-one-app': ['rollout-done', 'pods-removed'],
  /** It says that a node is back, and what that has spared its pods. */
  'back-in-time': ['eviction-averted', 'absence-unnoticed'],
  /** It says what is missing without a deleted object. */
  'effect-of-deletion': ['isolation-left', 'needed-at-start', 'permission-changed'],
} satisfies Record<string, readonly AnswerFact['say'][]>;

export const isIn = (category: keyof typeof CATEGORIES, { say }: AnswerFact): boolean =>
  CATEGORIES[category].some((one) => one === say);
