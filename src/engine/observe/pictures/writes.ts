import type { KubernetesObject } from '../../../model/api/object.ts';
import type { Kernel } from '../../kernel/kernel.ts';
import type { Message } from '../../kernel/types.ts';
import { isLight } from '../light-body.ts';

/** One committed change of an object. */
export interface Write<T> {
  readonly at: number;
  /** The object after the write. A removed one is as it was last. */
  readonly object: T;
  readonly before: T | undefined;
  readonly isRemoval: boolean;
}

/** How far the recent past reaches, in time and in messages of the log. */
const RECENT_MS = 20 * 60_000;
const MOST_MESSAGES = 30_000;

/**
 * Newest first, and all with their whole bodies. The log shrinks its older messages, sooner when memory is short, and the
 * recent past ends at the first of them: skipping it would leave gaps between the few that stay whole.
 */
export function* recentMessages({ log, now }: Kernel): Generator<Message> {
  let left = MOST_MESSAGES;
  for (const message of log.backwards()) {
    if (message.sentAt < now - RECENT_MS || left-- === 0 || isLight(message.body)) return;
    if (message.sentAt <= now) yield message;
  }
}

/** The recent writes of the objects whose keys in etcd begin with `prefix`, such as `/registry/pods/default/web-`, oldest first. */
export function recentWrites<T extends KubernetesObject>(kernel: Kernel, prefix: string): Write<T>[] {
  const writes = new Map<string, Write<T> & { readonly revision: number }>();
  for (const { body, sentAt } of recentMessages(kernel)) {
    if (body.type !== 'watchResponse') continue;
    // Each API server hears of a write. The earliest counts, and it is found last.
    for (const { type, kv, prev } of body.events ?? []) {
      if (!kv.key.startsWith(prefix)) continue;
      const object = kv.value as T;
      const before = prev?.value as T | undefined;
      const write = { at: sentAt, revision: kv.modRevision, object, before, isRemoval: type === 'delete' };
      writes.set(`${kv.modRevision} ${kv.key}`, write);
    }
  }
  return [...writes.values()].sort((one, other) => one.revision - other.revision);
}
