/**
 * A step gets an immer draft of its state, which costs a few microseconds. A component may set `inPlace` instead if
 * drafts would add more than 2 % to `pods-1000`, or to a large cluster's boot. `npm run bench -- drafts` adds up the
 * fastest of seven times for each step, so these are lower bounds:
 * - kubelet 48 %, etcd 29 %, API server 18 %, scheduler 14 %, kube-controller-manager 10 %, containerd 8 %, kube-proxy
 *   5 %, and the load balancer 4 % (`drafts-ha`).
 * - The machine and kindnet together add 6 % to the boot of 200 workers.
 * - CoreDNS counts every look-up, which adds 3 % to `experiments-boutique`.
 * - The CNI plugin is an exception: it takes part in every pod's start, and its state is little more than one table.
 *
 * A `Table` is never drafted, because a draft copies a whole collection for each change (60 ms for 150,000 rows). So a
 * failed step can leave changes behind even on a draft, and the page always recovers by replaying from a checkpoint.
 */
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
