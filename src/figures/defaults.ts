/** What a figure does for the map or the picture of an idea unless its author says otherwise, so that the picture has life in it. */

import type { SimulatedCluster } from '../engine/cluster.ts';
import { appNameOf, ownObjects } from '../engine/observe/plain-names.ts';
import type { Ingress, Pod, Service } from '../model/api/generated/types.ts';
import { knownOf } from '../model/apps/app-map.ts';
import { dataServerAt, isDataRole, softwareOfImage } from '../model/apps/known-images.ts';
import { isPlayable } from '../model/figures/controls.ts';
import type { Figure } from '../model/figures/figure.ts';
import { keyIn } from '../model/objects/keys.ts';
import { selectsLabels } from '../model/objects/relations.ts';
import type { IdeaName } from '../model/view-addresses.ts';
import type { UsersSpec } from '../model/views/users.ts';

type Flows = (cluster: SimulatedCluster, services: readonly Service[]) => Partial<UsersSpec>[];

interface Defaults {
  readonly users?: Flows;
  /** A command, or `manifest` if it is the manifests that are applied after Play. */
  readonly run?: string;
  /** Its first frame says too little to stand in a page. */
  readonly still?: 'end';
  readonly choices?: Figure['choices'];
  /** The picture is a chart of so much of the past. */
  readonly pastMs?: number;
  /** Its idea may pause for so long, and still go on. */
  readonly pauseMs?: number;
  /** It draws the requests of one flow, however many there are. */
  readonly followsOneFlow?: true;
}

const nameOf = ({ metadata }: Service): string => `${metadata.name}.${metadata.namespace}`;

/** One running pod of each app that the Service does not select. */
function callersOf(cluster: SimulatedCluster, service: Service): string[] {
  const isBehind = ({ metadata }: Pod): boolean =>
    metadata.namespace === service.metadata.namespace && selectsLabels(service, metadata.labels);
  const pods = ownObjects<Pod>(cluster, 'Pod').filter((pod) => pod.status?.phase === 'Running' && !isBehind(pod));
  return [...new Set(pods.map((pod) => `${appNameOf(pod)}.${pod.metadata.namespace}`))];
}

const steady =
  (perSecond: number): Flows =>
  (_, services) =>
    services.slice(0, 1).map(({ metadata }) => ({ to: `Service/${metadata.namespace}/${metadata.name}`, perSecond }));

const fromPod: Flows = (cluster, services) => {
  const [service] = services;
  const [from] = service ? callersOf(cluster, service) : [];
  return service && from ? [{ from, to: nameOf(service), perSecond: 2 }] : steady(2)(cluster, services);
};

const fromAll: Flows = (cluster, services) =>
  services
    .flatMap((service) => callersOf(cluster, service).map((from) => ({ from, to: nameOf(service), perSecond: 1 })))
    .slice(0, 12);

const throughEachEntrance: Flows = (cluster, services) =>
  steady(0.7)(cluster, services).flatMap((flow) => [
    { ...flow, from: callersOf(cluster, services[0] as Service)[0] ?? '$entry' },
    { ...flow, via: cluster.list('Node').at(-1)?.metadata.name, patienceMs: 1_000 },
    ...(cluster.options.profile === 'cloud' ? [{ ...flow, via: 'cloud' }] : []),
  ]);

const throughProxy: Flows = (cluster) => {
  const [rule] = ownObjects<Ingress>(cluster, 'Ingress')[0]?.spec?.rules ?? [];
  const path = rule?.http?.paths[0]?.path ?? '';
  // A wildcard is no address.
  if (rule?.host?.startsWith('*'))
    return [{ to: `http://$entry${path}`, host: rule.host.replace('*', 'www'), perSecond: 2 }];
  if (rule) return [{ to: `${rule.host ?? 'http://$entry'}${path}`, perSecond: 2 }];
  const [route] = ownObjects(cluster, 'HTTPRoute') as { spec?: { hostnames?: string[] } }[];
  return ownObjects(cluster, 'Gateway')
    .slice(0, 1)
    .map(({ metadata: { namespace, name } }) => ({
      to: `Gateway/${namespace}/${name}`,
      perSecond: 4,
      ...(route?.spec?.hostnames && { host: route.spec.hostnames[0] }),
    }));
};

/** Through an Ingress or a Gateway, or else to a Service that no app calls. Nobody sends web requests to a database. */
const toFrontDoor: Flows = (cluster, services) => {
  const pods = ownObjects<Pod>(cluster, 'Pod');
  const [ingress] = ownObjects<Ingress>(cluster, 'Ingress');
  const classes = cluster.list('IngressClass').map(({ metadata }) => metadata.name);
  const isServed = ingress === undefined || classes.includes(ingress.spec?.ingressClassName ?? '');
  const proxied = isServed ? throughProxy(cluster, services) : [];
  if (proxied.length > 0) return proxied.map((flow) => ({ ...flow, perSecond: 4 }));
  const isForWeb = (service: Service): boolean => {
    const { clusterIP, selector, ports: [port] = [] } = service.spec;
    const behind = pods.filter(({ metadata }) => selectsLabels(service, metadata.labels));
    const holdsData =
      dataServerAt({ port: port?.port }) !== undefined ||
      behind.some(({ spec }) => isDataRole(softwareOfImage(spec.containers[0]?.image)?.role));
    return selector !== undefined && clusterIP !== 'None' && port?.protocol === 'TCP' && !holdsData;
  };
  const { calls } = knownOf(cluster, pods);
  const rank = (service: Service): number => {
    if (service.spec.type !== 'ClusterIP') return 0;
    return calls.some((call) => call.service === keyIn(service)) ? 2 : 1;
  };
  const doors = services.filter(isForWeb).sort((one, other) => rank(one) - rank(other));
  return steady(4)(cluster, doors);
};

const RESTART = 'kubectl rollout restart deployment,statefulset,daemonset';
const DELETE = 'kubectl delete pod $pod';

export const DEFAULTS: Readonly<Partial<Record<IdeaName, Defaults>>> = {
  cluster: { run: 'manifest', still: 'end' },
  pod: { run: 'manifest' },
  replicas: { run: DELETE },
  owners: { run: DELETE },
  rollout: { users: steady(5), run: RESTART },
  shutdown: { users: steady(15), run: RESTART, still: 'end', choices: { pod: 'worst' } },
  probes: { users: steady(6), pastMs: 50_000 },
  jobs: { run: 'manifest', still: 'end', pauseMs: 70_000 },
  autoscaling: { users: steady(5), pastMs: 100_000, pauseMs: 330_000 },
  load: { users: steady(10), pastMs: 60_000 },
  limits: { pastMs: 65_000 },
  request: { users: fromPod, followsOneFlow: true },
  namespaces: { users: fromPod, followsOneFlow: true },
  rules: { users: steady(4), followsOneFlow: true },
  entrances: { users: throughEachEntrance },
  routes: { users: throughProxy, followsOneFlow: true },
  reach: { users: fromAll },
  placement: { run: 'manifest', still: 'end' },
  drain: { run: 'kubectl drain $node --ignore-daemonsets --delete-emptydir-data' },
  config: { pauseMs: 100_000 },
};

/** The time in which enough requests are sent for their shares to settle. */
const samplingMs = ({ users }: Figure): number =>
  Math.min(40_000, Math.max(2_000, Math.round(400_000 / (users?.[0]?.perSecond ?? 5))));

export function defaultsOf(figure: Figure): Defaults {
  const { view, show, layers, install } = figure;
  if (view !== undefined) return DEFAULTS[/^idea\/(\w+)/.exec(view)?.[1] as IdeaName] ?? {};
  const hasAutoscaler = layers
    ? install.includes('metrics-server')
    : show.some((part) => /^(hpa|horizontalpod)/.test(part));
  if (figure.users?.length && hasAutoscaler) return { ...DEFAULTS.autoscaling, users: undefined };
  if (layers) return layers.includes('traffic') && show.includes('users') ? { users: toFrontDoor } : {};
  return /users.* (zones|services|httproute|(\w+\/)\S+ \2)/.test(show.join(' ')) ? { pastMs: samplingMs(figure) } : {};
}

/** A figure in which nothing is run and nothing can be pressed gets the action that suits its picture. */
export function withUsualRun(figure: Figure): Figure {
  const { run } = defaultsOf(figure);
  const { manifest, prepare, namespace, buttons, task, until, users } = figure;
  const hasAction = Boolean(figure.run ?? buttons[0] ?? task ?? until) || isPlayable(figure);
  if (run === undefined || hasAction || manifest.length + prepare.length === 0) return figure;
  if (run !== 'manifest')
    return { ...figure, run: [namespace === 'default' || run.includes('$node') ? run : `${run} -n ${namespace}`] };
  const isNeededFirst = prepare.length > 0 || users?.length || figure.switches.some((one) => one.start && one.prepare);
  return isNeededFirst ? figure : { ...figure, manifest: [], run: manifest.map((apply) => ({ apply })) };
}

/** What is chosen in a figure's picture unless its author chooses. */
export function usualChoices(figure: Figure): Figure['choices'] {
  const { view = '', users = [] } = figure;
  const { hasEgressRules, roleResources } = figure.contents;
  // The walls are drawn around one target, which says little about a policy for the caller.
  const isOfEgress = hasEgressRules && users.some(({ from }) => from);
  if (view === 'idea/reach' && (isOfEgress || new Set(users.map(({ to }) => to)).size > 1)) return { mode: 'flows' };
  if (view === 'idea/placement' && figure.cluster.zones) return { nodes: 'zones' };
  if (!/^idea\/access(?!\/Namespace)/.test(view)) return defaultsOf(figure).choices;
  // The requests that the picture follows are about pods, and its table is about anything.
  return roleResources.length > 0 && roleResources.every((one) => one === 'pods') ? {} : { mode: 'one' };
}

/** The users that suit a figure's picture, in its cluster as it is before the first frame. */
export function usualUsers(figure: Figure, cluster: SimulatedCluster): Partial<UsersSpec>[] {
  const flows =
    figure.view?.startsWith('idea/cluster') && figure.show.includes('users') ? steady(6) : defaultsOf(figure).users;
  const all = ownObjects<Service>(cluster, 'Service').filter(({ spec }) => spec.ports?.length);
  const subject = figure.view?.split('/').slice(3).at(-1);
  const named = all.filter(({ metadata }) =>
    figure.layers ? metadata.namespace === figure.namespace : metadata.name === subject,
  );
  return flows?.(cluster, named.length > 0 ? named : all) ?? [];
}
