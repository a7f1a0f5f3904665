/** The parts and arrows that a README leaves out: other objects, their relations, and requests that were seen. */
import type { RoleBinding } from '../../../model/api/generated/types.ts';
import { controllerOf, isControlledBy, type KubernetesObject } from '../../../model/api/object.ts';
import { callId } from '../../../model/apps/calls.ts';
import { doubtsOf } from '../../../model/apps/doubts.ts';
import { operatedAt } from '../../../model/apps/operated.ts';
import { isGateway } from '../../../model/network/gateways.ts';
import { keyIn, keyOf } from '../../../model/objects/keys.ts';
import { isBuiltIn } from '../../../model/objects/references.ts';
import { saysOf } from '../../kit/cards/users.ts';
import { includes, isFar } from '../../kit/staging.ts';
import type { GraphBuilder } from '../reading/builder.ts';
import type { Part } from '../reading/parts.ts';
import { isFromPod, policyAgainst, senderOf } from './calls.ts';
import type { AppsContext } from './context.ts';
import { type OpenNamespace, ROUTING_KINDS } from './namespaces.ts';
import { WORDS } from './text.ts';

function addObject(graph: GraphBuilder, object: KubernetesObject): Part {
  const { name, namespace } = object.metadata;
  return graph.add({ id: keyIn(object), type: 'custom', name, kind: object.kind, namespace, rows: [] });
}

/** Those that select no workload have cards of their own. */
export function addServices(graph: GraphBuilder, { services }: OpenNamespace): void {
  const { store, map, customs } = graph;
  for (const one of services)
    if (!map.behind.get(keyIn(one))?.length && !operatedAt(store, keyIn(one), customs)) addObject(graph, one);
}

export function addObjects(
  { store, focus }: AppsContext,
  graph: GraphBuilder,
  { name: namespace, others }: OpenNamespace,
): void {
  const routes = ROUTING_KINDS.flatMap((kind) => store.list(kind, namespace));
  const drawn = new Set([...graph.parts.values()].flatMap((part) => part.merged ?? []));
  for (const object of [...routes, ...others]) {
    if (drawn.has(keyIn(object))) continue;
    const part = addObject(graph, object);
    if (isGateway(object)) graph.join(graph.users(), [part], 'entrance');
  }
  if ([...graph.parts.values()].some((part) => part.namespace === namespace)) return;
  const kind = includes(focus, 'context') ? WORDS.empty : WORDS.emptyStop;
  graph.add({ id: `empty/${namespace}`, type: 'absent', name: '', kind, namespace, rows: [] });
}

/** From a custom resource to its children, and from an identity through its bindings to Roles. */
export function addRelations(graph: GraphBuilder, objects: readonly KubernetesObject[]): void {
  const relate = (from: string, to: string): void => {
    if (graph.parts.has(from) && graph.parts.has(to)) graph.join(graph.part(from), [graph.part(to)], 'relation');
  };
  for (const parent of objects.filter((one) => !isBuiltIn(one)))
    for (const child of [...graph.map.workloads, ...objects])
      if (controllerOf(child) && isControlledBy(child, parent)) relate(keyIn(parent), keyIn(child));
  for (const binding of objects.filter(({ kind }) => kind === 'RoleBinding')) {
    const { metadata, subjects = [], roleRef } = binding as RoleBinding;
    for (const { kind, name, namespace = metadata.namespace } of subjects)
      relate(keyOf(kind, namespace, name), keyIn(binding));
    relate(keyIn(binding), keyOf(roleRef.kind, metadata.namespace, roleRef.name));
  }
}

/** A call that a README only mentions in words gets an arrow while it is blocked. */
export function addObservedCalls(context: AppsContext, graph: GraphBuilder): void {
  for (const users of context.state.users) {
    const from = graph.parts.get(senderOf(context, users) ?? '');
    if (from && users.service) graph.call(from, users.service, 'call');
  }
  if (context.state.keysOfKind('NetworkPolicy').length === 0) return;
  const { doubtful } = doubtsOf(graph.map);
  for (const { from, service, port } of graph.map.calls)
    for (const to of graph.map.behind.get(service)?.map(keyIn) ?? []) {
      const isMentioned = !graph.arrows.has(`${from}>${to}`) && !doubtful.has(callId(from, service));
      if (isMentioned && policyAgainst(context, { from, to, service }, port))
        graph.call(graph.part(from), service, 'call');
    }
}

export const showsUsers = ({ focus, shows, users }: AppsContext): boolean =>
  !isFar(focus) && shows('users') && (includes(focus, 'context') || users !== undefined);

/** Users may call a Service that is not published. A dashed arrow shows the one that their button offers. */
export function addUsers({ state, users, wayIn, service }: AppsContext, graph: GraphBuilder): void {
  if (!users && !wayIn && !service) return;
  const part = graph.users();
  const others = state.users.filter((one) => one !== users && one.isAsking && !one.route && !isFromPod(one));
  for (const key of [wayIn, ...others.map((one) => one.service)])
    if (key?.startsWith('Service/') && graph.parts.get(key)?.type !== 'entrance') graph.call(part, key, 'entrance');
  if (service && !users && ![...graph.arrows.values()].some(({ from }) => from === part))
    graph.call(part, service, 'entrance', { doubt: saysOf(undefined, service) });
}
