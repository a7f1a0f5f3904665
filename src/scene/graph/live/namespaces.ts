/** Which namespaces are frames and which are folded to their names, and what stands in a frame. */

import { gatewayServedBy } from '../../../model/api/gateway.ts';
import type { Service } from '../../../model/api/generated/types.ts';
import { isControlledBy, type KubernetesObject } from '../../../model/api/object.ts';
import { isAddOn } from '../../../model/apps/add-ons.ts';
import { isOperated } from '../../../model/apps/operated.ts';
import { isCustomRoute } from '../../../model/network/route-rules.ts';
import { runsIngressNginx } from '../../../model/network/routes.ts';
import { isSystemNamespace, keyIn, keyOf, splitKey } from '../../../model/objects/keys.ts';
import { WORKLOAD_KINDS } from '../../../model/objects/kinds.ts';
import { referencesOf } from '../../../model/objects/references.ts';
import { objectsOf } from '../../../model/state/cluster-state.ts';
import type { App } from '../../kit/apps.ts';
import { customResourcesIn, EXTRA, isMonitoring, isUnattended } from '../../kit/custom-resources.ts';
import { includes } from '../../kit/staging.ts';
import { type AppsContext, isWanted } from './context.ts';
import { guardsOf, isDrawnAsParent, isGiven } from './notes.ts';
import { selectsApp } from './selectors.ts';

export interface Namespace {
  readonly name: string;
  readonly apps: readonly App[];
  readonly services: readonly Service[];
}

export interface OpenNamespace extends Namespace {
  /** What has a card besides its workloads, Services and routes. */
  readonly others: readonly KubernetesObject[];
  /** How many objects belong to no workload, and whether they are drawn. */
  readonly loose: number;
  readonly showsLoose: boolean;
}

/** With more workloads than this, further namespaces are folded. */
const MOST_WORKLOADS = 40;
const MOST_FRAMES = 12;
export const ROUTING_KINDS = ['Ingress', 'Gateway', 'HTTPRoute'];
/** So many objects that belong to no workload are drawn unasked, and so many at most. */
const FEW_LOOSE = 3;
const MOST_LOOSE = 100;
const MOST_PARENTS = 12;
const MOST_CHILDREN = 24;

/** A namespace that has only the proxy of a Gateway belongs to whoever made that Gateway. */
const isOfAddOn = ({ apps }: Namespace): boolean =>
  apps.every(({ object }) => isAddOn(object)) && apps.some(({ object }) => gatewayServedBy(object) === undefined);

/** These are folded as soon as there are apps to look at. Requests are seen to pass the ingress controller. */
const isFoldedAddOn = (namespace: Namespace): boolean =>
  isOfAddOn(namespace) && !namespace.apps.some(({ object }) => runsIngressNginx(object));

/** Whether a custom resource that nothing acts on gets a card. */
const isPart = ({ isLarge }: AppsContext, object: KubernetesObject): boolean =>
  !isMonitoring(object) && !(isLarge && EXTRA.test(object.kind));

export function namespacesOf(context: AppsContext): { open: OpenNamespace[]; folded: Namespace[] } {
  const { focus, entrance, selected, apps } = context;
  const wanted = [selected, entrance].map((key) => key && namespaceOf(key));
  const isBare = !apps.all.some(isOwn);
  const all = allNamespaces(context);
  const hasApps = all.some((one) => one.apps.some(isOwn) && !isFoldedAddOn(one));
  const selectedApp = apps.of(selected);
  const unattended = customResourcesIn(context.state).filter((one) => isUnattended(context.state, one));
  const parts = unattended.filter((one) => isPart(context, one));
  const withCustom = new Set(parts.map(({ metadata }) => metadata.namespace));
  const open: OpenNamespace[] = [];
  const folded: Namespace[] = [];
  let workloads = 0;
  let frames = 0;
  for (const whole of all) {
    const choice = focus.choices?.[`namespace/${whole.name}`];
    const own = isSystemNamespace(whole.name) ? installedIn(whole) : whole;
    const hasRoutes = ROUTING_KINDS.some((kind) => context.store.list(kind, whole.name).length > 0);
    const isEmpty = own.apps.length + own.services.length === 0 && !hasRoutes && !withCustom.has(whole.name);
    const fits = workloads === 0 || (workloads + own.apps.length <= MOST_WORKLOADS && frames < MOST_FRAMES);
    const isForCluster = context.isLarge ? isOfAddOn(whole) : isFoldedAddOn(whole);
    const isAside = isForCluster || (!includes(focus, 'context') && isSystemNamespace(whole.name));
    const hasRoom = fits && !(hasApps && isAside);
    const opensUnasked = isEmpty ? isBare && whole.name === 'default' : hasRoom;
    if (opensUnasked) [workloads, frames] = [workloads + own.apps.length, frames + 1];
    const isOpen = choice === undefined ? opensUnasked || wanted.includes(whole.name) : choice === 'open';
    const showsAll = choice === 'open' || isEmpty || (selectedApp !== undefined && !isOwn(selectedApp));
    if (isOpen) open.push(opened(context, showsAll ? whole : own));
    else folded.push(whole);
  }
  return { open, folded };
}

function namespaceOf(key: string): string {
  const { kind, namespace, name } = splitKey(key);
  return kind === 'Namespace' ? name : namespace;
}

/** The namespace of the entrance comes first, and the others follow in the order of their first workloads. */
function allNamespaces({ state, apps, entrance }: AppsContext): Namespace[] {
  const all = new Map<string, { name: string; apps: App[]; services: Service[] }>();
  const named = (name = ''): { apps: App[]; services: Service[] } => {
    const found = all.get(name) ?? { name, apps: [], services: [] };
    all.set(name, found);
    return found;
  };
  if (entrance !== undefined) named(namespaceOf(entrance));
  for (const app of apps.all) named(app.object.metadata.namespace).apps.push(app);
  for (const service of objectsOf<Service>(state, state.keysOfKind('Service')))
    if (keyIn(service) !== 'Service/default/kubernetes') named(service.metadata.namespace).services.push(service);
  for (const key of state.keysOfKind('Namespace')) named(namespaceOf(key));
  return [...all.values()];
}

/** In a namespace of the cluster itself, what people have applied carries kubectl's annotation. So does an add-on that an import has assumed. */
const isApplied = ({ metadata }: KubernetesObject): boolean =>
  metadata.annotations?.['kubectl.kubernetes.io/last-applied-configuration'] !== undefined &&
  metadata.annotations['kube-orrery/assumed'] === undefined;

const isOwn = ({ isSystem, object }: App): boolean => !isSystem || isApplied(object);

function installedIn({ name, apps, services }: Namespace): Namespace {
  const own = apps.filter(isOwn);
  return { name, apps: own, services: services.filter((service) => own.some((app) => selectsApp(service, app))) };
}

function opened(context: AppsContext, namespace: Namespace): OpenNamespace {
  const { focus } = context;
  const { name, apps } = namespace;
  const all = looseIn(context, namespace);
  // The first few custom resources that have children, or that nothing acts on, are drawn however many other objects there are.
  const parents = all.filter((object) => isDrawnAsParent(context.state, object)).slice(0, MOST_PARENTS);
  const children = all.filter((object) => parents.some((parent) => isControlledBy(object, parent)));
  const unattended = all
    .filter((object) => isUnattended(context.state, object) && isPart(context, object))
    .slice(0, MOST_PARENTS);
  const family = new Set([
    ...all.filter(isCustomRoute),
    ...parents,
    ...children.slice(0, MOST_CHILDREN),
    ...all.filter(isOperated),
    ...unattended,
  ]);
  const loose = all.filter((object) => !family.has(object));
  const choice = focus.choices?.[`objects/${name}`];
  // A ServiceAccount's tile names its roles already, and Helm's record of a release is no part of the app.
  const areRoutine =
    includes(focus, 'context') &&
    loose.some((one) => one.kind.startsWith('Role') || one.metadata.labels?.owner === 'helm' || isMonitoring(one));
  const isFew = Math.max(loose.length, apps.length) <= FEW_LOOSE && !areRoutine && !context.isLarge;
  const showsLoose = choice === undefined ? isFew : choice === 'yes';
  const shown = loose.filter((object, i) => (showsLoose && i < MOST_LOOSE) || isWanted(context, keyIn(object)));
  return {
    ...namespace,
    others: [...family, ...shown],
    loose: loose.length,
    showsLoose,
  };
}

const DRAWN_OR_INTERNAL = [
  ...WORKLOAD_KINDS,
  ...ROUTING_KINDS,
  ...'Pod Service Event Endpoints EndpointSlice Lease ControllerRevision'.split(' '),
];

/** The objects that no workload uses and that guard none. Custom resources are among them. */
function looseIn(context: AppsContext, { name, apps }: Namespace): KubernetesObject[] {
  const { state, store } = context;
  const all = state.kinds().flatMap((kind) => (DRAWN_OR_INTERNAL.includes(kind) ? [] : store.list(kind, name)));
  const candidates = all.filter((object) => !isGiven(keyIn(object)) && (!isSystemNamespace(name) || isApplied(object)));
  if (candidates.length === 0) return [];
  const used = new Set<string>();
  for (const app of apps) {
    for (const { kind, name: called } of [app.object, ...app.sample].flatMap(referencesOf))
      used.add(keyOf(kind, name, called));
    for (const { key } of guardsOf(context, app)) used.add(key);
  }
  return candidates.filter((object) => !used.has(keyIn(object)));
}
