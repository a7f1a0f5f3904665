import type { EndpointSlice, Pod, Service } from '../../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../../model/api/object.ts';
import { matchesAll } from '../../../model/api/selectors.ts';
import type { SimulatedCluster, UsersSpec, UsersView } from '../../index.ts';
import type { RandomAction } from './acts.ts';
import type { Dice } from './dice.ts';
import { neverReady, remove } from './workload.ts';

/** While everything breaks, somebody asks: from outside or a machine, over new connections or one that is kept. */
export function randomUsers(dice: Dice, machines: readonly string[], isCloud: boolean): RandomAction[] {
  const name = dice.pick(['web', 'api', 'db']);
  const service = serviceOf(name, isCloud ? 'LoadBalancer' : 'NodePort');
  const users: UsersSpec = {
    to: `Service/default/${name}`,
    from: isCloud ? 'outside' : dice.pick(machines),
    perSecond: dice.int(1, 5),
    keepAlive: dice.chance(0.5),
  };
  return [
    { do: 'submit', objects: [service] },
    { do: 'ask', users },
  ];
}

function serviceOf(name: string, type: string, port = 80): KubernetesObject {
  const spec = { type, selector: { app: name }, ports: [{ port, targetPort: 80 }] };
  return { apiVersion: 'v1', kind: 'Service', metadata: { name, namespace: 'default' }, spec } as KubernetesObject;
}

/** A load balancer is asked for, gets another port, or is not needed any more. */
export function randomBalancing(dice: Dice): RandomAction {
  const name = dice.pick(['web', 'api', 'db']);
  if (dice.chance(0.3)) return remove(`/api/v1/namespaces/default/services/${name}`, 'Background');
  return { do: 'submit', objects: [serviceOf(name, 'LoadBalancer', dice.pick([80, 8080]))] };
}

/** For each pod behind a Service so many requests are sent when all is well. */
const FOR_EACH = 40;
const PER_SECOND = 200;
/** What lies further from an even share than this many standard deviations is no chance. */
const MOST_OFF = 5;
/** The last answer is there by then. */
const LAST_MS = 6_000;

interface Asked {
  readonly name: string;
  readonly pods: number;
}

/** Asks every Service that has ready pods: all requests have to be answered, by each pod alike. Gives what is wrong. */
export function unanswered(cluster: SimulatedCluster, perform: (act: RandomAction) => void): string | undefined {
  const [machine] = cluster.list('Node');
  if (machine === undefined) return undefined;
  const asked: Asked[] = [];
  perform({ do: 'stopAsking' });
  for (const object of cluster.list('Service')) {
    const { metadata } = object;
    const name = `${metadata.namespace}/${metadata.name}`;
    const pods =
      metadata.namespace === 'kube-system' || metadata.name === 'kubernetes'
        ? 0
        : podsBehind(cluster, object as Service);
    if (pods === 0) continue;
    asked.push({ name, pods });
    const users = {
      name,
      to: `Service/${name}`,
      from: (object as Service).spec?.type === 'LoadBalancer' ? 'outside' : machine.metadata.name,
      times: pods * FOR_EACH,
      perSecond: PER_SECOND,
    };
    perform({ do: 'ask', users });
  }
  if (asked.length === 0) return undefined;
  perform({ do: 'wait', ms: (Math.max(...asked.map(({ pods }) => pods)) * FOR_EACH * 1_000) / PER_SECOND + LAST_MS });
  for (const { name, pods } of asked) {
    const view = cluster.users().find((users) => users.name === name) as UsersView;
    const { answered, sent } = view.total;
    if (answered !== sent) return `Service ${name} answers ${answered} of ${sent} requests`;
    const off = MOST_OFF * Math.sqrt(FOR_EACH * (1 - 1 / pods));
    const uneven = view.endpoints.find((endpoint) => Math.abs(endpoint.answered - FOR_EACH) > off);
    if (uneven !== undefined)
      return `${uneven.address} answers ${uneven.answered} of ${sent} requests to ${name}, as one of ${pods}`;
  }
  return undefined;
}

/** How many ready pods a Service has; none counts when one of them only seems to run. */
function podsBehind(cluster: SimulatedCluster, { metadata, spec }: Service): number {
  const pods = (cluster.list('Pod', metadata.namespace) as Pod[]).filter((pod) =>
    matchesAll(spec?.selector ?? {}, pod.metadata.labels),
  );
  if (pods.some((pod) => neverReady(pod.spec.containers[0]?.image))) return 0;
  const slices = (cluster.list('EndpointSlice', metadata.namespace) as EndpointSlice[]).filter(
    (slice) => slice.metadata.labels?.['kubernetes.io/service-name'] === metadata.name,
  );
  return slices.flatMap(({ endpoints }) => endpoints ?? []).filter(({ conditions }) => conditions?.ready).length;
}
