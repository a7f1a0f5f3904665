/** Which cards of two parts are joined, and whether requests go that way. */

import type { Pod, ReplicaSet, RoleBinding } from '../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../model/api/object.ts';
import { keyIn, keyOf } from '../../model/objects/keys.ts';
import { WORKLOAD_KINDS } from '../../model/objects/kinds.ts';
import { podTemplateOf, referencesOf } from '../../model/objects/references.ts';
import { selectsLabels } from '../../model/objects/relations.ts';
import { calledService, endpointsOf, mainUsers } from '../../model/traffic/requests.ts';
import type { UsersView } from '../../model/views/users.ts';
import { SYSTEM_COLOUR } from '../kit/colours.ts';
import type { Colour } from '../kit/scene.ts';
import { callBetween, usersAmong } from './calls.ts';
import type { Card, FigureContext } from './context.ts';
import { isComponent, kindNamed } from './objects.ts';
import { UNPLACED } from './pods.ts';
import { refusalOf } from './refusals.ts';
import { shareOf } from './shares.ts';
import type { WORDS } from './text.ts';
import { servicesOf, weightNote, weightsOf } from './weights.ts';

export interface Link {
  readonly from: Card;
  readonly to: Card;
  /** Requests take a `pipe` now, and do not take a `thin` line. Any other relation is an `arrow`. */
  readonly shape: 'pipe' | 'thin' | 'arrow';
  /** Of the app that the requests are for. */
  readonly colour: Colour;
  /** Requests that take it fail at its end. */
  readonly isFailing: boolean;
  /** All of them do. */
  readonly isDead: boolean;
  /** It comes from the users, or from something that passes their requests on. */
  readonly carries: boolean;
  /** Its requests begin at `from`, which is an app. */
  readonly isCall?: boolean;
  /** Its arrow points at `from`, which `to` owns or selects. */
  readonly isBackward?: boolean;
  /** What its arrow says, read in the arrow's direction. */
  readonly relation?: keyof typeof WORDS.relations;
  /** Its place among the weighted backends of a route. */
  readonly turn?: number;
  /** Of the requests, where they are divided between several cards. */
  readonly share?: number;
  readonly isSampled?: boolean;
}

export const linksBetween = (context: FigureContext, sources: readonly Card[], targets: readonly Card[]): Link[] =>
  sources.flatMap((from) => targets.flatMap((to) => linkOf(context, from, to) ?? []));

/** Two single cards that are joined in other frames keep a thin line while one of them is missing. */
export function idleLink([from, ...sources]: readonly Card[], [to, ...targets]: readonly Card[]): Link[] {
  if (!from || !to || sources.length + targets.length > 0 || (from.objects[0] && to.objects[0])) return [];
  // The pods of one workload have nothing to do with another that does not exist yet.
  const isMissingWorkload = ({ id, objects }: Card): boolean =>
    objects.length === 0 && WORKLOAD_KINDS.includes(kindNamed(id.split('/')[0] ?? '') ?? '');
  if ([from, to].some(isMissingWorkload) && [from, to].some((card) => podsIn(card).length > 0)) return [];
  return [{ from, to, colour: SYSTEM_COLOUR, shape: 'thin', carries: false, isFailing: false, isDead: false }];
}

/** `links` are all that lead to one tier. */
export function withShares(context: FigureContext, links: Link[]): Link[] {
  if (links.filter(({ carries }) => carries).length < 2 || links.some(({ isCall }) => isCall)) return links;
  return links.map((link) => {
    const { from, to } = link;
    // The share of an empty backend ends at its Service, so the shares of the pods would not add up.
    if (
      weightNote(context, (key) => key === from.id) &&
      !endpointsOf(context.sheet.state, from.id).some(({ isReady }) => isReady)
    )
      return link;
    const pods = podsBehind(context, to).map(keyIn);
    const service = to.objects[0]?.kind === 'Service' ? to.id : emptyBackend(context, from, to);
    return pods.length > 0 || service ? { ...link, ...shareOf(context, pods, service) } : link;
  });
}

/** The key of the Service that `to` stands for, if it has no endpoints and a route still gives it a share. */
function emptyBackend({ sheet: { state, apps } }: FigureContext, from: Card, to: Card): string | undefined {
  if (!state.users.some(({ isAsking, route }) => isAsking && route === from.id)) return undefined;
  return from.objects
    .flatMap(weightsOf)
    .find(
      ([key, weight]) =>
        weight > 0 &&
        (key === to.id || (to.app && apps.of(key) === to.app)) &&
        !endpointsOf(state, key).some(({ isReady }) => isReady),
    )?.[0];
}

function podsBehind({ sheet: { state } }: FigureContext, card: Card): Pod[] {
  if (card.objects[0]?.kind !== 'Service') return podsIn(card);
  return endpointsOf(state, card.id).flatMap(({ pod = '' }) => state.object<Pod>(pod) ?? []);
}

const podsIn = ({ objects }: Card): Pod[] => objects.filter((object): object is Pod => object.kind === 'Pod');

const passesOn = (object?: KubernetesObject): boolean =>
  /^(Service|Ingress|Gateway|HTTPRoute)$/.test(object?.kind ?? '');

/** Whether the requests of these users pass a card, or end there. */
function reaches(context: FigureContext, users: UsersView, card: Card): boolean {
  const { state, apps } = context.sheet;
  const service = calledService(users);
  const [object] = card.objects;
  if (passesOn(object) && object?.kind !== 'Service') return users.service === undefined;
  if (
    card.id === service ||
    (card.app !== undefined && card.app === apps.of(service) && object?.kind !== 'Pod' && object)
  )
    return true;
  const listed = endpointsOf(state, service);
  return podsBehind(context, card)
    .map(keyIn)
    .some(
      (key) =>
        (object?.kind === 'Pod' && listed.some(({ pod }) => pod === key)) ||
        ((users.service === undefined || (object?.kind === 'Pod' && context.failing[key])) &&
          users.endpoints.some(({ pod }) => pod === key)),
    );
}

function linkOf(context: FigureContext, from: Card, to: Card): Link | undefined {
  const { sheet, failing } = context;
  const { state, apps } = sheet;
  if (to.id === UNPLACED && (from.id === 'users' || passesOn(from.objects[0]))) return undefined;
  const call = callBetween(context, from, to);
  const colour = from.app?.colour ?? SYSTEM_COLOUR;
  if (call)
    return {
      ...call,
      from,
      to,
      colour: (from.app ?? apps.of(from.id))?.colour ?? colour,
      shape: 'pipe',
      carries: true,
      isCall: true,
    };
  const turn = from.objects
    .slice(0, 1)
    .flatMap(weightsOf)
    .findIndex(([key]) => key === to.id || (to.app && apps.of(key) === to.app));
  if (emptyBackend(context, from, to))
    return { from, to, colour, turn, shape: 'pipe', carries: true, isFailing: true, isDead: true };
  // The pods that an app lacks stay joined to its workload and its Service.
  const lacksNone =
    from.objects[0]?.kind === 'ReplicaSet' && !(from.objects[0] as ReplicaSet).status?.conditions?.length;
  if (to.app && to.objects.length === 0 && apps.of(from.id) === to.app && !lacksNone)
    return { from, to, colour, shape: from.app ? 'arrow' : 'thin', carries: false, isFailing: false, isDead: false };
  const users = mainUsers(
    from.id === 'users'
      ? usersAmong(state.users, context.parts).filter((one) => reaches(context, one, to))
      : state.users,
  );
  const [source] = from.objects;
  const service = from.id === 'users' ? users?.service : source?.kind === 'Service' ? keyIn(source) : undefined;
  const services = service ? [service] : source && passesOn(source) && podsIn(to)[0] ? servicesOf(source) : [];
  const endpoints = services.flatMap((key) => endpointsOf(state, key));
  const pods = podsIn(to);
  const isRelated =
    from.id === 'users'
      ? users !== undefined
      : worksWith(from, to) ||
        worksWith(to, from) ||
        from.objects.some((one) => to.objects.some((other) => areRelated(context, one, other)));
  if (!isRelated) return undefined;
  const carries =
    from.id === 'users' || (passesOn(source) && to.objects.some((one) => passesOn(one) || podTemplateOf(one)));
  const isFailing =
    carries &&
    (pods.length > 0 ? pods.some((pod) => failing[keyIn(pod)]) : from.id === 'users' && context.isClosed === true);
  const answers = (pod: Pod): boolean =>
    !failing[keyIn(pod)] &&
    state.machine(pod.spec.nodeName ?? '')?.powered !== false &&
    endpoints.some((one) => one.isReady && one.pod === keyIn(pod));
  const isServed =
    (pods.length === 0 && (source?.kind !== 'Service' || to.app === undefined)) ||
    services.length === 0 ||
    endpoints.some(
      ({ pod, isReady }) =>
        isReady && (pods.length > 0 ? pods : (to.app?.pods ?? [])).some((one) => keyIn(one) === pod),
    );
  const onward = to.objects
    .filter(passesOn)
    .flatMap(servicesOf)
    .flatMap((key) => endpointsOf(state, key));
  // A pipe has an app's colour only if all that it carries is for that app.
  const behind = pods.length > 0 ? pods.map(keyIn) : [...endpoints, ...onward].flatMap(({ pod }) => pod ?? []);
  const [app = apps.of(to.id), other] = new Set(behind.flatMap((key) => apps.of(key) ?? []));
  const isBackward = !carries && to.objects.some((one) => from.objects.some((other) => governs(context, one, other)));
  return {
    from,
    to,
    isFailing,
    colour: (other === undefined && app?.colour) || SYSTEM_COLOUR,
    shape: !isServed && !isFailing ? 'thin' : carries && users !== undefined ? 'pipe' : 'arrow',
    carries,
    isBackward,
    relation: isBackward ? relationOf(context, to, from) : relationOf(context, from, to),
    turn: source && turn,
    isDead: isFailing && !pods.some(answers),
  };
}

function relationOf(context: FigureContext, from: Card, to: Card): Link['relation'] {
  if (to.id === 'etcd') return 'writes';
  if (to.id === 'apiserver' && isComponent(from.id)) return 'watches';
  const [one] = from.objects;
  const [other] = to.objects;
  if (to.id === 'apiserver' && one?.kind === 'ReplicaSet' && (one as ReplicaSet).status?.conditions?.length)
    return refusalOf(context.sheet.apps.of(from.id)) && 'refused';
  // An arrow to a node means the pods on it, and a label would seem to be about the node.
  if (!one || !other || [...from.objects, ...to.objects].some(({ kind }) => kind === 'Node')) return undefined;
  if (other.metadata.ownerReferences?.some(({ uid }) => uid === one.metadata.uid)) return 'owns';
  if (owns(context, one, other)) return 'manages';
  if (/^(ResourceQuota|LimitRange)$/.test(one.kind)) return 'limits';
  if (governs(context, one, other)) return other.kind === 'Pod' ? 'selects' : undefined;
  if (one.kind === 'HorizontalPodAutoscaler') return 'scales';
  if (passesOn(one) && other.kind === 'Service') return 'routes';
  if (one.kind.endsWith('RoleBinding') && other.kind.endsWith('Role')) return 'grants';
  if (binds(other, one)) return 'named';
  if ([one, other].every(({ kind }) => kind.startsWith('PersistentVolume'))) return 'bound';
  const USED = /^(ConfigMap|Secret|PersistentVolumeClaim|ServiceAccount|\w+Class)$/;
  const uses = (user: KubernetesObject, { kind }: KubernetesObject): boolean =>
    USED.test(kind) && !user.kind.endsWith('Binding') && referencesOf(user).some((named) => named.kind === kind);
  return uses(one, other) ? 'uses' : uses(other, one) ? 'usedBy' : undefined;
}

/** Whether the first is a component that deals with the other. */
function worksWith({ id }: Card, other: Card): boolean {
  if (id === 'apiserver') return isComponent(other.id) || other.app !== undefined || other.objects.length > 0;
  if (id === 'scheduler') return other.app !== undefined || podsIn(other).length > 0;
  return id === 'controller-manager' && other.app !== undefined && other.app.object.kind !== 'Pod';
}

const governs = (context: FigureContext, from: KubernetesObject, to: KubernetesObject): boolean =>
  owns(context, from, to) ||
  (from.metadata.namespace === to.metadata.namespace &&
    podTemplateOf(to) !== undefined &&
    (/^(ResourceQuota|LimitRange)$/.test(from.kind) || selectsLabels(from, podTemplateOf(to)?.metadata?.labels)));

const binds = (binding: KubernetesObject, { kind, metadata }: KubernetesObject): boolean =>
  /^(Cluster)?RoleBinding$/.test(binding.kind) &&
  ((binding as RoleBinding).subjects ?? []).some(
    (one) =>
      one.kind === kind &&
      one.name === metadata.name &&
      (one.namespace ?? binding.metadata.namespace) === metadata.namespace,
  );

function areRelated(context: FigureContext, one: KubernetesObject, other: KubernetesObject): boolean {
  const hasNamespaces = /\bnamespaces\b|\b(ns|namespace)\/.* (ns|namespace)\//.test(context.parts.join(' '));
  const leadsTo = (from: KubernetesObject, to: KubernetesObject): boolean =>
    governs(context, from, to) ||
    binds(from, to) ||
    (hasNamespaces && from.kind === 'Namespace' && from.metadata.name === to.metadata.namespace) ||
    referencesOf(from).some(({ kind, namespace, name }) => {
      const key = keyOf(kind, namespace, name);
      // A route leads on to the pods behind its Services, which the figure may leave out.
      const service = kind === 'Service' && to.kind === 'Pod' && passesOn(from) && context.sheet.state.object(key);
      if (service) return leadsTo(service, to);
      return key === keyIn(to) || (!passesOn(to) && context.sheet.apps.of(keyIn(to))?.key === key);
    });
  return leadsTo(one, other) || leadsTo(other, one);
}

/** Directly, or through a ReplicaSet or a Job. */
function owns({ sheet }: FigureContext, owner: KubernetesObject, object: KubernetesObject): boolean {
  if (object.metadata.ownerReferences?.some(({ uid }) => uid === owner.metadata.uid)) return true;
  return object.kind === 'Pod' && object !== owner && sheet.apps.of(keyIn(object))?.object === owner;
}
