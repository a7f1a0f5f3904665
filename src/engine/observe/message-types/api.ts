import type { OwnerReference } from '../../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../../model/api/object.ts';
import type { Change, MessageFact, Speaker } from '../../../words/facts.ts';
import type { ApiRequest, ApiResponse, WatchEvent, WatchEvents } from '../../api/client/messages.ts';
import { lastResultOf, mapped } from '../../api/share.ts';
import { componentOf, type Message } from '../../kernel/types.ts';
import { actorOf, BALANCER, speakerOf } from '../narrate/speakers.ts';
import { splitPath } from '../path.ts';
import { always, type Find, keyOf, type MessageTypes, MOST_NAMED, nameOf } from './type.ts';

/** Between the API server and its clients. */
export const API: MessageTypes = {
  apiRequest: {
    traffic: 'request',
    label({ body, from }) {
      const key = objectOfRequest(body);
      const actor = componentOf(from).endsWith('controller-manager') ? actorOf(body.user) : undefined;
      return { label: requestLabel(body), ...(key && { objects: [key] }), ...(actor && { actor }) };
    },
    means: requested,
    light({ type, requestId, reply, method, path, user, query, body }) {
      const watch = query?.watch ? { watch: query.watch } : undefined;
      const told = method === 'POST' ? nameOf(body) : undefined;
      return { type, requestId, reply, light: true, method, path, user, query: watch, body: told };
    },
    carries: ({ method }) => method !== 'GET',
  },
  apiResponse: {
    traffic: 'response',
    label(message, find) {
      const { status, body: answer } = message.body;
      const reason = status >= 400 ? ` ${(answer as { reason?: string } | undefined)?.reason ?? ''}` : '';
      const object = answer as Partial<KubernetesObject> | undefined;
      const objects = object?.metadata?.name && object.kind ? [keyOf(object as KubernetesObject)] : undefined;
      const failed = status >= 400 && !(status === 404 && isRead(message, find));
      return { label: `${status}${reason}`, failed, ...(objects && { objects }) };
    },
    means: ({ body }, who, whom) => answered(body, who, whom),
    light({ type, requestId, reply, status, body }) {
      const { kind, reason, message } = (body ?? {}) as { kind?: string; reason?: string; message?: string };
      const told = status < 400 ? nameOf(body) : { kind, reason, message };
      return { type, requestId, reply, light: true, status, body: told };
    },
  },
  watchEvents: {
    traffic: 'watch',
    label({ body: { events } }) {
      const seen = events.filter(({ type }) => type in CHANGES);
      const [first] = seen;
      if (first === undefined) return events[0]?.type ?? 'WATCH';
      const more = seen.length > 1 ? ` +${seen.length - 1}` : '';
      const label = `${first.type} ${first.object.kind.toLowerCase()}/${first.object.metadata.name}${more}`;
      return { label, objects: seen.slice(0, MOST_NAMED).map(({ object }) => keyOf(object)) };
    },
    means: ({ body }, who, whom) => heard(body, who, whom),
    light({ type, requestId, reply, watchId, events }) {
      return { type, requestId, reply, light: true, watchId, events: lightEvents(events) };
    },
    carries: always,
  },
  watchClosed: { means: (_, who, whom) => ({ say: 'watch-closed', who, whom }) },
  stopWatch: { means: (_, who, whom) => ({ say: 'watch-stopped', who, whom }) },
};

/** All watches that get a change share its list of events. */
const lightEvents = lastResultOf<readonly WatchEvent[], void, readonly object[]>((events) =>
  mapped(events.slice(0, MOST_NAMED), ({ type, object }) => ({ type, object: nameOf(object) })),
);

function requestLabel({ method, path, query }: ApiRequest): string {
  const parts = splitPath(path);
  if (parts === undefined) return `${method} ${path}`;
  const verb = query?.watch === 'true' ? 'WATCH' : method === 'GET' && parts.name === '' ? 'LIST' : method;
  const name = parts.name && `/${parts.name}`;
  const sub = parts.subresource && `/${parts.subresource}`;
  return `${verb} ${parts.resource}${name}${sub}`;
}

/** `Kind/namespace/name` of what a request is about; for a POST, of the object in its body. */
function objectOfRequest(request: ApiRequest): string | undefined {
  const parts = splitPath(request.path);
  if (parts === undefined) return undefined;
  const body = request.body as { kind?: string; metadata?: { name?: string } } | undefined;
  const name = parts.name !== '' ? parts.name : body?.metadata?.name;
  if (name === undefined) return undefined;
  return `${parts.kind}/${parts.kind === 'Namespace' ? '' : parts.namespace}/${name}`;
}

/** From a request by way of etcd to its answer. */
const MAX_HOPS = 6;

/** Whoever reads an object that is not there learns just that: kubectl and kubelets do so before they create. */
function isRead(answer: Message, find: Find): boolean {
  const { requestId } = answer.body;
  let message = find(answer.cause);
  for (let hops = 0; message !== undefined && hops < MAX_HOPS; hops++) {
    if (message.body.type === 'apiRequest' && message.body.requestId === requestId)
      return message.body.method === 'GET';
    message = find(message.cause);
  }
  return false;
}

const VERBS = { GET: 'read', POST: 'create', PUT: 'replace', PATCH: 'change', DELETE: 'delete' } as const;

function requested(message: Message<ApiRequest>): MessageFact {
  const request = asRequested(message);
  return componentOf(message.from) === BALANCER ? { say: 'request-passed-on', request } : request;
}

/** As a client sent it, who may send anything. */
interface Sent {
  readonly metadata?: { readonly name?: string; readonly ownerReferences?: unknown };
  readonly target?: { readonly name?: string };
}

function controllerIn(references: unknown): string | undefined {
  const all = Array.isArray(references) ? (references as readonly (OwnerReference | null)[]) : [];
  return all.find((reference) => reference?.controller)?.name;
}

function asRequested({ body, from }: Message<ApiRequest>): MessageFact {
  const { method, path, query, user, agent, body: sent } = body;
  const { metadata, target } = (sent ?? {}) as Sent;
  // A load balancer passes on what a person asks for.
  const who = agent === 'kubectl' || agent === 'helm' ? agent : speakerOf(user, from);
  const parts = splitPath(path);
  if (parts === undefined) return { say: 'path-wanted', who, path };
  const { kind, resource, subresource } = parts;
  if (method === 'POST' && subresource === 'binding')
    return { say: 'binding-wanted', who, pod: parts.name, node: target?.name };
  const name = parts.name || metadata?.name;
  const verb = query?.watch === 'true' ? 'watch' : method === 'GET' && !name ? 'list' : VERBS[method];
  const owner = verb === 'create' ? controllerIn(metadata?.ownerReferences) : undefined;
  return { say: 'object-wanted', who, verb, kind, resource, name, subresource, ...(owner && { owner }) };
}

function answered(body: ApiResponse, who: Speaker, whom: Speaker): MessageFact {
  const { status, body: answer } = body;
  if (who === BALANCER) return { say: 'answer-passed-on', whom, status };
  return { say: 'answered', who, whom, status, message: (answer as { message?: string } | undefined)?.message };
}

const CHANGES: Readonly<Record<string, Change>> = { ADDED: 'new', MODIFIED: 'changed', DELETED: 'gone' };

function heard(body: WatchEvents, who: Speaker, whom: Speaker): MessageFact {
  const events = body.events.filter(({ type }) => type in CHANGES);
  const [first] = events;
  if (first === undefined) return { say: 'watch-continues', who, whom };
  const { kind, metadata } = first.object;
  const change = CHANGES[first.type] as Change;
  return { say: 'change-told', who, whom, kind, name: metadata.name, change, more: events.length - 1 };
}
