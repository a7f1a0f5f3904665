import { createDraft, current, finishDraft, isDraft, isDraftable } from 'immer';
import type { Effect, Process } from './types.ts';

/** Steps run one at a time, so one flag serves every cluster. */
let isDraftOpen = false;

/** Runs a step on an immer draft of the process's state. If the step throws, the draft is dropped. */
export function stepOnDraft(process: Process, step: (state: unknown) => Effect[]): Effect[] {
  const draft = createDraft(process.state as object);
  isDraftOpen = true;
  try {
    const effects = withoutDrafts(step(draft));
    process.state = finishDraft(draft);
    return effects;
  } finally {
    isDraftOpen = false;
  }
}

/**
 * A draft cannot be read after its step. Whatever outlives the step outside the state (an effect, a table's row) passes
 * through here, and gets the current value of each draft in its place.
 */
export const withoutDrafts = <T>(value: T): T => (isDraftOpen ? (replaceDrafts(value) as T) : value);

function replaceDrafts(value: unknown): unknown {
  if (typeof value !== 'object' || value === null) return value;
  if (isDraft(value)) return current(value);
  // API objects are large and immutable, so they are not searched: never build one from parts of a draft.
  if ('metadata' in value || Object.isFrozen(value) || !isDraftable(value)) return value;
  const fields = value as Record<string, unknown>;
  for (const name in fields) {
    const field = fields[name];
    const replaced = replaceDrafts(field);
    if (replaced !== field && typeof field === 'object') fields[name] = replaced;
  }
  return value;
}
