/** What NetworkPolicies block in an app: those that it has, and those that its chart can turn on. */

import type { SimulatedCluster } from '../../engine/cluster.ts';
import type { Pod, Service } from '../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../model/api/object.ts';
import { portsOf } from '../../model/api/service-pods.ts';
import type { AppMap } from '../../model/apps/app-map.ts';
import { blockOfLookups, blockTo } from '../../model/apps/blocked-calls.ts';
import { brokenCalls } from '../../model/apps/broken-calls.ts';
import type { Exposure, PolicyTrial } from '../../model/drill/exposure.ts';
import { policiesOf, rulesOf, takes } from '../../model/network/network-policies.ts';
import { keyIn } from '../../model/objects/keys.ts';
import { podTemplateOf } from '../../model/objects/references.ts';
import { CHART_POLICIES, chartValuesOf } from '../shared/chart-values.ts';
import { Copy } from './copy.ts';
import { CLUSTER_DNS } from './traffic.ts';
import { appOf, objectAt } from './workloads.ts';

export function blocksIn(
  cluster: SimulatedCluster,
  calls: AppMap['calls'],
): Pick<Exposure, 'blocked' | 'closedEntrances'> {
  const blocked = calls.flatMap(({ from, service: to, port }) => {
    const caller = objectAt(cluster, from);
    const service = objectAt<Service>(cluster, to);
    const block = caller && service && blockTo(cluster, caller, service, port);
    return block ? { from, to, ...block } : [];
  });
  const withoutDns = appOf(cluster).flatMap((one): Exposure['blocked'] => {
    const policy = blockOfLookups(cluster, one)?.policy;
    const isNew = policy !== undefined && !blocked.some(({ from }) => from === keyIn(one));
    return isNew ? [{ from: keyIn(one), to: CLUSTER_DNS, because: 'policy', policy, isLookup: true }] : [];
  });
  return {
    blocked: [...blocked, ...withoutDns],
    closedEntrances: brokenCalls(cluster, []).flatMap(({ from, service, policy }) =>
      policy && /^(Service|Ingress|HTTPRoute)\//.test(from) ? { service, policy } : [],
    ),
  };
}

const APPLY_MS = 2_000;

/** Applies, in a copy, the policies of the chart's values that would guard the `unprotected` workloads. */
export function tryChartPolicies(
  cluster: SimulatedCluster,
  map: AppMap,
  unprotected: readonly string[],
): PolicyTrial | undefined {
  const switchOf = (workload: KubernetesObject): string | undefined => chartValuesOf(workload).policy;
  const switches = map.workloads.flatMap((one) => (unprotected.includes(keyIn(one)) && switchOf(one)) || []);
  const each = map.workloads.filter((one) => switches.includes(switchOf(one) ?? '')).map(chartPoliciesOf);
  if (each.length === 0 || each.some(({ length }) => length === 0)) return undefined;
  const policies = new Map(each.flat().map((one) => [keyIn(one), JSON.stringify(one)]));
  const copy = new Copy(cluster);
  for (const text of policies.values()) copy.act({ act: 'apply', text });
  copy.advance(APPLY_MS);
  if ([...policies.keys()].some((key) => objectAt(copy.cluster, key) === undefined)) return undefined;
  const harmIn = (one: SimulatedCluster): Omit<PolicyTrial, 'calls'> => {
    const { blocked, closedEntrances } = blocksIn(one, map.calls);
    return { blocked, closed: [...closedEntrances.map(({ service }) => service), ...closedIn(one, map)] };
  };
  const before = harmIn(cluster);
  const after = harmIn(copy.cluster);
  return {
    calls: map.calls.filter(({ exists }) => exists).length,
    blocked: after.blocked.filter(({ from, to }) => !before.blocked.some((one) => one.from === from && one.to === to)),
    closed: [...new Set(after.closed)].filter((key) => !before.closed.includes(key)),
  };
}

function chartPoliciesOf({ metadata: { namespace, annotations } }: KubernetesObject): KubernetesObject[] {
  try {
    const policies: KubernetesObject[] = JSON.parse(annotations?.[CHART_POLICIES] ?? '[]');
    return policies.map((one) => ({ ...one, kind: 'NetworkPolicy', metadata: { name: one.metadata.name, namespace } }));
  } catch {
    // Anybody can edit an annotation. The report then says that the policies were not checked.
    return [];
  }
}

/** The Services for whose ports no rule exists, and the entrances whose rules admit only their own namespace. */
function closedIn(cluster: SimulatedCluster, { behind, entrances }: AppMap): string[] {
  return [...behind].flatMap(([key, workloads]) => {
    const service = objectAt<Service>(cluster, key) as Service;
    // Routes are checked with their proxy, which may be in the same namespace.
    const entrance = entrances.find((one) => one.service === key && one.how !== 'route');
    const ports = service.spec.ports?.filter(({ port }) => port === (entrance?.port ?? port)) ?? [];
    const isClosed = (workload: KubernetesObject): boolean => {
      const { metadata, spec } = podTemplateOf(workload) ?? {};
      const pod = { metadata: { ...metadata, namespace: workload.metadata.namespace }, spec } as Pod;
      const policies = spec?.hostNetwork ? [] : policiesOf(cluster, 'Ingress', pod);
      const rules = policies
        .flatMap((policy) => rulesOf(policy, 'Ingress'))
        .filter(
          ({ peers }) => !entrance || peers.length === 0 || peers.some((one) => one.ipBlock || one.namespaceSelector),
        );
      const isOpen = portsOf({ ...service, spec: { ports } }, pod).some(({ port = 0, protocol = 'TCP' }) =>
        rules.some(
          (rule) =>
            rule.ports.length === 0 ||
            rule.ports.some((one) => takes(one, { port, protocol: protocol.toLowerCase() }, pod)),
        ),
      );
      return policies.length > 0 && !isOpen;
    };
    return ports.length > 0 && workloads.length > 0 && workloads.every(isClosed) ? key : [];
  });
}
