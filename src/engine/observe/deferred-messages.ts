/** The messages that would have carried the deferred Events, for chains of causes and traces. They take no time. */

import { eventOf, type Occurrence } from '../api/client/event-objects.ts';
import { pathOfEvents } from '../api/client/events.ts';
import { etcdOf } from '../components/apiserver/etcd-requests.ts';
import { keyOfEvent } from '../components/apiserver/shortcuts/deferred-events.ts';
import type { ApiServerProcess } from '../components/apiserver/state.ts';
import { serverBehind } from '../components/load-balancer/state.ts';
import type { Kernel } from '../kernel/kernel.ts';
import { lastAtOrBefore } from '../kernel/message-log.ts';
import type { Address, Body, Deferred, Message } from '../kernel/types.ts';

export function messagesOfDeferred(kernel: Kernel, { id, at, by, cause, value, from, to }: Deferred): Message[] {
  if (from === undefined || to === undefined) return [];
  const server = serverBehind(kernel, from, to);
  const state = kernel.state<ApiServerProcess>(server)?.server;
  const etcd = state ? etcdOf(state) : server.replace('apiserver', 'etcd');
  const event = eventOf(value as Occurrence);
  const kv = { key: keyOfEvent(event), value: event };
  // The version that the Event has until it is stored.
  const revision = Number((value as Occurrence).about.resourceVersion ?? 1);
  const path = pathOfEvents((value as Occurrence).about);
  const messages: Message[] = [];
  const send = (from: Address, to: Address, body: object, because = messages.at(-1)?.id ?? cause): number => {
    const sent = { from, to, sentAt: at, dueAt: at, cause: because, periodic: false };
    messages.push({ id: id + messages.length, ...sent, body: { requestId: id, ...body } as Body });
    return id + messages.length - 1;
  };
  const hops = server === to ? [[from, to] as const] : [[from, to] as const, [to, server] as const];
  for (const [a, b] of hops) send(a, b, { type: 'apiRequest', user: by, agent: by, method: 'POST', path, body: event });
  const txn = send(server, etcd, { type: 'txn', compare: [], success: [{ op: 'put', ...kv }], failure: [] });
  send(etcd, server, { type: 'watchResponse', reply: true, revision, events: [{ type: 'put', kv, cause: txn }] });
  send(etcd, server, { type: 'txnResponse', reply: true, succeeded: true, revision, current: [] }, txn);
  for (const [a, b] of hops.reverse()) send(b, a, { type: 'apiResponse', reply: true, status: 201, body: event });
  return messages;
}

/** A message that the log has kept, or one of a deferred Event. */
export function findMessage(kernel: Kernel, id: number): Message | undefined {
  const logged = kernel.message(id);
  if (logged !== undefined) return logged;
  const all = kernel.backlog?.inOrder() ?? [];
  const deferred = all[lastAtOrBefore(all, id, (one) => one.id)];
  return deferred && messagesOfDeferred(kernel, deferred).find((message) => message.id === id);
}

/** Like `MessageLog.from`, with those of the deferred Events in between. */
export function* messagesFrom(kernel: Kernel, id: number): Generator<Message> {
  const all = kernel.backlog?.inOrder() ?? [];
  let next = lastAtOrBefore(all, id, (one) => one.id) + 1;
  function* deferredBefore(end: number): Generator<Message> {
    while ((all[next]?.id ?? end) < end) yield* messagesOfDeferred(kernel, all[next++] as Deferred);
  }
  for (const message of kernel.log.from(id)) {
    yield* deferredBefore(message.id);
    yield message;
  }
  yield* deferredBefore(kernel.nextMessageId);
}
