import type { Node, Service } from '../../../model/api/generated/types.ts';
import { view } from '../../components/cloud/view.ts';
import type { SimulatedCluster } from '../../index.ts';
import { cloudOf } from '../../packets/cloud-network.ts';

/** Where the cloud, if there is one, does not have just what the cluster needs of it, as sentences. */
export function* wrongInCloud(cluster: SimulatedCluster): Generator<string> {
  const state = cloudOf(cluster.kernel);
  if (state === undefined) return;
  const { instances, routes, balancers } = view(state);
  const nodes = cluster.list('Node') as Node[];
  yield* unequal(
    'machines',
    instances.map(({ name }) => name).filter((name) => !name.includes('etcd')),
    nodes.map(({ metadata }) => metadata.name),
  );
  yield* unequal(
    'routes',
    routes.map(({ name, machine }) => `${name} ${machine}`),
    nodes.map(({ spec, metadata }) => `${spec.podCIDR} ${metadata.name}`),
  );
  for (const { spec, metadata } of nodes) {
    if (spec.providerID === undefined) yield `Node ${metadata.name} has no providerID`;
    for (const { key } of spec.taints ?? [])
      if (/cloudprovider|network-unavailable/.test(key)) yield `Node ${metadata.name} has the taint ${key}`;
  }
  const services = cluster.list('Service') as Service[];
  const wanted = services.filter(({ spec, metadata }) => spec?.type === 'LoadBalancer' || metadata.finalizers?.length);
  yield* unequal(
    'load balancers',
    balancers.map(({ service, address, ports }) => `${service} ${address}:${ports.map(({ port }) => port)}`),
    wanted.map(
      ({ metadata, spec, status }) =>
        `${metadata.namespace}/${metadata.name} ${status?.loadBalancer?.ingress?.[0]?.ip}:${spec?.ports?.map(({ port }) => port)}`,
    ),
  );
  for (const { metadata } of services) if (metadata.deletionTimestamp) yield `Service ${metadata.name} is Terminating`;
  const workers = nodes.map(({ metadata }) => `${metadata.name} healthy`).filter((name) => name.includes('worker'));
  for (const { backends } of balancers)
    yield* unequal(
      'backends',
      backends.map(({ machine, health }) => `${machine} ${health}`),
      workers,
    );
}

function* unequal(what: string, has: string[], wanted: string[]): Generator<string> {
  if (has.sort().join() !== wanted.sort().join()) yield `the cloud has the ${what} [${has}], not [${wanted}]`;
}
