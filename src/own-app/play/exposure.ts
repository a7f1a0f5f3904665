/** Who may talk to an app's workloads, and what their service accounts may do. The pictures ask the same functions. */

import type { SimulatedCluster } from '../../engine/cluster.ts';
import type { Pod, Service } from '../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../model/api/object.ts';
import { portsOf } from '../../model/api/service-pods.ts';
import { appMapOf } from '../../model/apps/app-map.ts';
import { hostPortsOf } from '../../model/apps/host-ports.ts';
import { otherPoliciesIn } from '../../model/apps/other-policies.ts';
import { outsidersOf } from '../../model/apps/outsiders.ts';
import { privilegesOf } from '../../model/apps/privileges.ts';
import { databaseIn } from '../../model/apps/workload-data.ts';
import { accountsOf, ownWorkloadsIn } from '../../model/drill/app-accounts.ts';
import type { Account, Exposure, WideAccount, WideGrant } from '../../model/drill/exposure.ts';
import { idlePoliciesIn, passes, policiesOf, rulesOf, rulingOn } from '../../model/network/network-policies.ts';
import { rulesOf as routeRulesOf, routesIn } from '../../model/network/route-rules.ts';
import { keyIn, splitKey } from '../../model/objects/keys.ts';
import { podTemplateOf } from '../../model/objects/references.ts';
import { selectsLabels } from '../../model/objects/relations.ts';
import type { Access, Identity, Permit, Rights, Verb } from '../../model/pictures/access.ts';
import { INTERNET, type Reach } from '../../model/pictures/reach.ts';
import { blocksIn, tryChartPolicies } from './policy-blocks.ts';
import { appOf, objectAt, podsByWorkload } from './workloads.ts';

/** A pod without labels in a namespace that no policy has in mind. */
const STRANGER = { metadata: { namespace: 'kube-node-lease', labels: {} }, spec: { containers: [] } };

const EVERYONE = { kind: 'Group', name: 'system:authenticated' } as const;

export function exposureOf(cluster: SimulatedCluster): Exposure {
  const app = appOf(cluster);
  const groups = podsByWorkload(cluster);
  const withPod = (one: (typeof app)[number]): { workload: string; pod: Pod } => {
    const { metadata, spec } = groups.get(keyIn(one))?.[0] ?? podTemplateOf(one) ?? {};
    const pod = { kind: 'Pod', metadata: { ...metadata, namespace: one.metadata.namespace }, spec } as Pod;
    return { workload: keyIn(one), pod };
  };
  const pods = app.map(withPod);
  const isSelected = (pod: Pod): boolean => !pod.spec.hostNetwork && policiesOf(cluster, 'Ingress', pod).length > 0;
  const running = pods.filter(({ pod }) => pod.metadata.uid !== undefined);
  const guarded = running.filter(({ pod }) => isSelected(pod));
  const keysOf = (all: typeof pods): string[] => all.map(({ pod }) => keyIn(pod));
  const outsiders = outsidersOf(
    cluster,
    running.map(({ pod }) => pod),
  );
  const about = { outsiders, from: keysOf(running), to: [...keysOf(guarded), INTERNET] };
  const reach = cluster.forPicture({ name: 'reach', about }) as Reach;
  const outward = running.flatMap(({ workload, pod }) => {
    const passage = reach[keyIn(pod)]?.[INTERNET];
    return passage?.egress.allowedBy ? { workload, ...passage } : [];
  });
  const own = ownWorkloadsIn(cluster);
  const jobs = own.filter((one) => one.kind.endsWith('Job'));
  // Such a hook has run before the chart's policies exist.
  const later = jobs.filter(({ metadata }) => !metadata.annotations?.['helm.sh/hook']?.includes('pre-install'));
  const rightsOf = (who: Identity) => cluster.forPicture({ name: 'rights', about: { who } }) as Rights | null;
  const serviceAccounts = accountsOf(cluster, own, rightsOf) ?? [];
  const privileges = Object.fromEntries(
    [...new Set([...app, ...jobs, ...own.filter(({ kind }) => kind === 'Pod')])]
      .map(withPod)
      .map(({ workload, pod }) => [workload, privilegesOf(pod)] as const)
      .filter(([, all]) => all.length > 0),
  );
  const map = appMapOf(cluster, [...app, ...later]);
  const { calls, behind } = map;
  const byType = [...behind].flatMap(([service, workloads]): Exposure['published'] => {
    const how = objectAt<Service>(cluster, service)?.spec.type;
    return workloads.length > 0 && (how === 'NodePort' || how === 'LoadBalancer') ? [{ service, how }] : [];
  });
  const byAddress = [...behind].flatMap(([service, workloads]) =>
    workloads.length > 0 && objectAt<Service>(cluster, service)?.spec.externalIPs?.length ? { service } : [],
  );
  const unprotected = pods.flatMap(({ workload, pod }) => (isSelected(pod) ? [] : workload));
  const routed = routesIn(cluster).flatMap((route) =>
    routeRulesOf(route).map(({ service }) => ({ service, how: 'route', kind: route.kind }) as const),
  );
  const workloadsAt = (ways: readonly { readonly service: string }[]): string[] => [
    ...new Set(ways.flatMap(({ service }) => behind.get(service)?.map(keyIn) ?? [])),
  ];
  return {
    ...(cluster.options.copy !== undefined && { notInDump: kindsMissingFrom(cluster.options.copy) }),
    published: [...routed, ...byType],
    externalIps: byAddress.map(({ service }) => service),
    publishedWorkloads: workloadsAt([...byType, ...byAddress]),
    withPrivateDatabase: app.flatMap((one) => {
      const services = [...byType, ...byAddress, ...routed].flatMap(({ service }) =>
        behind.get(service)?.includes(one) ? (objectAt<Service>(cluster, service) ?? []) : [],
      );
      return services.length > 0 && !hostPortsOf(one) && leadPastDatabase(services, one) ? keyIn(one) : [];
    }),
    routedWorkloads: workloadsAt(routed),
    hostPorts: app.flatMap((one) => {
      const ports = hostPortsOf(one);
      return ports ? { workload: keyIn(one), ports } : [];
    }),
    unprotected,
    admitting: pods.flatMap(({ workload, pod }) => {
      const ports = isSelected(pod) ? portsOpenToAll(cluster, pod) : [];
      return ports.length > 0 ? { workload, ports } : [];
    }),
    ...blocksIn(cluster, calls),
    chartPolicies: tryChartPolicies(cluster, map, unprotected),
    allowed: guarded.map(({ workload, pod: to }) => ({
      workload,
      callers: running.flatMap(({ workload: caller, pod }) =>
        caller !== workload && reach[keyIn(pod)]?.[keyIn(to)]?.open.length ? caller : [],
      ),
    })),
    unconfined: pods.flatMap(({ workload, pod }) =>
      pod.spec.hostNetwork || policiesOf(cluster, 'Egress', pod).length === 0 ? workload : [],
    ),
    reachingInternet: outward.flatMap(({ workload, open }) => (open.includes(443) ? workload : [])),
    internetPorts: outward.flatMap(({ workload, open, closed }) =>
      closed.length > 0 ? { workload, ports: open } : [],
    ),
    outsiders: outsiders.map(({ key, name }) => ({
      name,
      workloads: guarded.flatMap(({ workload, pod }) => (reach[key]?.[keyIn(pod)]?.open.length ? workload : [])),
    })),
    onHostNetwork: pods.flatMap(({ workload, pod }) => (pod.spec.hostNetwork ? workload : [])),
    idlePolicies: [...new Set(app.map(({ metadata }) => metadata.namespace ?? ''))].flatMap((namespace) =>
      idlePoliciesIn(cluster, namespace).map(keyIn),
    ),
    otherPolicies: otherPoliciesIn(cluster),
    accounts: wideAccountsOf(cluster, serviceAccounts),
    serviceAccounts,
    rolesOfEveryone: rightsOf(EVERYONE)?.roles ?? [],
    privileged: Object.keys(privileges),
    privileges,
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

function portsOpenToAll(cluster: SimulatedCluster, pod: Pod): number[] {
  const declared = pod.spec.containers.flatMap(({ ports = [] }) =>
    ports.map(({ containerPort: port, protocol }) => ({ port, protocol })),
  );
  const named = policiesOf(cluster, 'Ingress', pod).flatMap((policy) =>
    rulesOf(policy, 'Ingress').flatMap(({ ports }) => ports),
  );
  const served = (cluster.list('Service', pod.metadata.namespace) as Service[]).flatMap((service) =>
    selectsLabels(service, pod.metadata.labels) ? portsOf(service, pod) : [],
  );
  const open = [...declared, ...served, ...named].flatMap(({ port, protocol = 'TCP' }) => {
    if (typeof port !== 'number') return [];
    const isIn = ({ cidr, except }: { cidr: string; except?: readonly string[] }) => cidr === '0.0.0.0/0' && !except;
    const connection = { port, protocol: protocol.toLowerCase(), other: () => STRANGER, isIn };
    return passes(rulingOn(cluster, 'Ingress', pod, connection)) ? port : [];
  });
  return [...new Set(open)].sort((a, b) => a - b);
}

const WIDTHS: readonly WideGrant['what'][] = ['everything', 'secrets', 'groups', 'resources'];

/** The widest come first. */
function wideAccountsOf(cluster: SimulatedCluster, accounts: readonly Account[]): WideAccount[] {
  const rankOf = ({ grants: [first] }: WideAccount): number =>
    2 * WIDTHS.indexOf(first?.what ?? 'resources') + Number(first?.namespace !== undefined);
  return accounts
    .filter(({ workloads }) => workloads.length > 0)
    .map(({ account, workloads }) => ({ account, workloads, grants: wideGrantsOf(cluster, account) }))
    .filter(({ grants }) => grants.length > 0)
    .sort((a, b) => rankOf(a) - rankOf(b));
}

function wideGrantsOf(cluster: SimulatedCluster, account: string): WideGrant[] {
  const { name, namespace: home } = splitKey(account);
  const who = { kind: 'ServiceAccount', name, namespace: home } as const;
  const accessIn = (namespace: string) =>
    cluster.forPicture({ name: 'access', about: { who, namespace } }) as Access | null;
  const bound = accessIn('')?.roles.map(({ binding }) => splitKey(binding).namespace) ?? [];
  const grants = new Map<string, WideGrant>();
  // Without a namespace, only ClusterRoleBindings count.
  for (const namespace of new Set(['', ...bound])) {
    const permitted = (accessIn(namespace)?.rows ?? []).flatMap(({ resource, permits }) =>
      (Object.entries(permits) as [Verb, Permit][]).flatMap(([verb, { binding, role, isByName }]) =>
        isByName || splitKey(binding).namespace !== namespace ? [] : { ...resource, verb, role },
      ),
    );
    const onAll = permitted.filter(({ group, name }) => group === '*' && name === '*').map(({ verb }) => verb);
    for (const { group, name, verb, role } of permitted) {
      const isSecrets = name === 'secrets' && (group === '' || group === '*');
      const what = name === '*' ? (group === '*' ? 'everything' : 'groups') : isSecrets ? 'secrets' : 'resources';
      if ((what !== 'everything' && onAll.includes(verb)) || (what === 'resources' && namespace !== '')) continue;
      const isWrite = !/get|list|watch/.test(verb);
      // What may be changed is told apart from what may only be read.
      const id = `${namespace} ${what} ${what === 'resources' || what === 'groups' ? isWrite : ''}`;
      const { verbs = [], names = [], roles = [] } = grants.get(id) ?? {};
      grants.set(id, {
        what,
        ...(namespace !== '' && { namespace }),
        verbs: [...new Set([...verbs, verb])],
        names: [...new Set([...names, what === 'groups' ? group || 'core' : name])],
        roles: [...new Set([...roles, role])],
      });
    }
  }
  return [...grants.values()].sort((a, b) => WIDTHS.indexOf(a.what) - WIDTHS.indexOf(b.what));
}

/** `copy` is compact JSON, and may be too large to parse again. A ClusterRoleBinding counts as a RoleBinding. */
const kindsMissingFrom = (copy: string): string[] =>
  ['NetworkPolicy', 'RoleBinding'].filter((kind) => !new RegExp(`"kind":"(Cluster)?${kind}"`).test(copy));
