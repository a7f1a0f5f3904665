/** The ways by which an app can be reached from outside the cluster. */

import type { SimulatedCluster } from '../../engine/cluster.ts';
import type { Service } from '../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../model/api/object.ts';
import type { AppMap } from '../../model/apps/app-map.ts';
import { hostPortsOf } from '../../model/apps/host-ports.ts';
import { databaseIn } from '../../model/apps/workload-data.ts';
import type { Exposure } from '../../model/drill/exposure.ts';
import { rulesOf as routeRulesOf, routesIn } from '../../model/network/route-rules.ts';
import { keyIn } from '../../model/objects/keys.ts';
import { podTemplateOf } from '../../model/objects/references.ts';
import { objectAt } from './workloads.ts';

type Published = Pick<
  Exposure,
  'published' | 'externalIps' | 'publishedWorkloads' | 'withPrivateDatabase' | 'routedWorkloads' | 'hostPorts'
>;

export function publishedOf(
  cluster: SimulatedCluster,
  app: readonly KubernetesObject[],
  { behind }: AppMap,
): Published {
  const serviceAt = (key: string): Service | undefined => objectAt<Service>(cluster, key);
  const served = [...behind].filter(([, workloads]) => workloads.length > 0).map(([service]) => service);
  const byType = served.flatMap((service): Exposure['published'] => {
    const how = serviceAt(service)?.spec.type;
    return how === 'NodePort' || how === 'LoadBalancer' ? [{ service, how }] : [];
  });
  const externalIps = served.filter((service) => serviceAt(service)?.spec.externalIPs?.length);
  const byRoute = routesIn(cluster).flatMap((route) =>
    routeRulesOf(route).map(({ service }) => ({ service, how: 'route', kind: route.kind }) as const),
  );
  const direct = [...byType.map(({ service }) => service), ...externalIps];
  const routed = byRoute.map(({ service }) => service);
  const workloadsAt = (services: readonly string[]): string[] => [
    ...new Set(services.flatMap((service) => behind.get(service)?.map(keyIn) ?? [])),
  ];
  const hasPrivateDatabase = (workload: KubernetesObject): boolean => {
    const services = [...direct, ...routed]
      .filter((service) => behind.get(service)?.includes(workload))
      .flatMap((service) => serviceAt(service) ?? []);
    return services.length > 0 && !hostPortsOf(workload) && leadPastDatabase(services, workload);
  };
  return {
    published: [...byRoute, ...byType],
    externalIps,
    publishedWorkloads: workloadsAt(direct),
    withPrivateDatabase: app.filter(hasPrivateDatabase).map(keyIn),
    routedWorkloads: workloadsAt(routed),
    hostPorts: app.flatMap((workload) => {
      const ports = hostPortsOf(workload);
      return ports ? { workload: keyIn(workload), ports } : [];
    }),
  };
}

function leadPastDatabase(services: readonly Service[], workload: KubernetesObject): boolean {
  const database = databaseIn(workload);
  const others = (podTemplateOf(workload)?.spec?.containers ?? [])
    .flatMap((one) => (one === database ? [] : (one.ports ?? [])))
    .flatMap(({ name, containerPort }) => [name, containerPort]);
  const ports = services.flatMap(({ spec }) => spec.ports ?? []);
  return database !== undefined && ports.every(({ port, targetPort = port }) => others.includes(targetPort));
}
