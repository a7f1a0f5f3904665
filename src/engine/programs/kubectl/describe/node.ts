import type { Pod } from '../../../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../../../model/api/object.ts';
import { addQuantities, bytes, cpuMillis } from '../../../../model/api/quantity.ts';
import { podTotal } from '../../../api/kinds/pod/usage.ts';
import type { Run } from '../../laptop/program.ts';
import type { Kubectl } from '../kubectl.ts';
import { at, listAt } from './at.ts';
import { type DescribeWriter, longTime, type Texts } from './sheet.ts';

const ROLE = 'node-role.kubernetes.io/';

/** Source: staging/src/k8s.io/kubectl/pkg/describe/describe.go (describeNode) */
export function* describeNode(sheet: DescribeWriter, object: KubernetesObject, kubectl: Kubectl): Run<void> {
  const { metadata } = object;
  const roles = Object.keys(metadata.labels ?? {}).flatMap((label) =>
    label.startsWith(ROLE) ? [label.slice(ROLE.length)] : [],
  );
  sheet.head(object);
  sheet.fieldOr('Roles', roles.sort().join(','));
  sheet.marks(metadata);
  sheet.field('CreationTimestamp', longTime(metadata.creationTimestamp));
  const taints = listAt<{ key: string; value?: string; effect: string }>(object, 'spec.taints');
  const byKey = [...taints].sort((a, b) => (a.key < b.key ? -1 : 1));
  sheet.list(
    'Taints',
    byKey.map(({ key, value, effect }) => `${key}${value ? `=${value}` : ''}:${effect}`),
  );
  sheet.field('Unschedulable', at(object, 'spec.unschedulable') === undefined ? 'false' : 'true');
  yield* lease(sheet, metadata.name, kubectl);
  const conditions = listAt<Texts>(object, 'status.conditions');
  if (conditions.length > 0) {
    sheet.line(0, 'Conditions:');
    sheet.line(1, 'Type\tStatus\tLastHeartbeatTime\tLastTransitionTime\tReason\tMessage');
    sheet.line(1, '----\t------\t-----------------\t------------------\t------\t-------');
  }
  for (const { type, status, lastHeartbeatTime, lastTransitionTime, reason = '', message = '' } of conditions)
    sheet.line(
      1,
      `${type} \t${status} \t${longTime(lastHeartbeatTime)} \t${longTime(lastTransitionTime)} \t${reason} \t${message}`,
    );
  sheet.line(0, 'Addresses:');
  for (const { type, address } of listAt<Texts>(object, 'status.addresses')) sheet.field(type as string, address, 1);
  const amounts = (title: string, list: Texts): void => {
    sheet.line(0, `${title}:`);
    for (const name of Object.keys(list).sort()) sheet.field(name, list[name], 1);
  };
  const capacity = at<Texts>(object, 'status.capacity');
  const allocatable = at<Texts>(object, 'status.allocatable');
  if (capacity !== undefined) amounts('Capacity', capacity);
  if (allocatable !== undefined) amounts('Allocatable', allocatable);
  if (kubectl.has('KubectlDescribeMoreFields')) yield* resourceSlices(sheet, metadata.name, kubectl);
  sheet.line(0, 'System Info:');
  for (const [title, field] of SYSTEM_INFO) sheet.field(title, at(object, `status.nodeInfo.${field}`) ?? '', 1);
  if (!kubectl.has('KubectlDescribeMoreFields'))
    sheet.field('Kube-Proxy Version', at(object, 'status.nodeInfo.kubeProxyVersion') ?? '', 1);
  sheet.field('PodCIDR', at(object, 'spec.podCIDR'));
  const ranges = listAt<string>(object, 'spec.podCIDRs');
  if (ranges.length > 0) sheet.field('PodCIDRs', ranges.join(','));
  sheet.field('ProviderID', at(object, 'spec.providerID'));
  const fieldSelector = `spec.nodeName=${metadata.name},status.phase!=Succeeded,status.phase!=Failed`;
  const { items } = yield* kubectl.get<{ items: readonly Pod[] }>('/api/v1/pods', { fieldSelector, limit: '500' });
  allocated(sheet, items, allocatable ?? capacity ?? {});
}

const SYSTEM_INFO = [
  ['Machine ID', 'machineID'],
  ['System UUID', 'systemUUID'],
  ['Boot ID', 'bootID'],
  ['Kernel Version', 'kernelVersion'],
  ['OS Image', 'osImage'],
  ['Operating System', 'operatingSystem'],
  ['Architecture', 'architecture'],
  ['Container Runtime Version', 'containerRuntimeVersion'],
  ['Kubelet Version', 'kubeletVersion'],
] as const;

const MAX_POOLS = 10;

function* resourceSlices(sheet: DescribeWriter, node: string, kubectl: Kubectl): Run<void> {
  const query = { fieldSelector: `spec.nodeName=${node}` };
  const { body } = yield* kubectl.ask({ method: 'GET', path: '/apis/resource.k8s.io/v1/resourceslices', query });
  const slices = listAt(body, 'items');
  if (slices.length === 0) return;
  const poolOf = (slice: unknown): string => `${at(slice, 'spec.driver')}\t${at(slice, 'spec.pool.name')}`;
  const pools = [...new Set(slices.map(poolOf))].sort();
  sheet.line(0, 'Node-Local ResourceSlices:');
  sheet.line(1, 'Driver\tPool\tSlices\tDevices');
  sheet.line(1, '------\t----\t------\t-------');
  for (const pool of pools.slice(0, MAX_POOLS)) {
    const own = slices.filter((slice) => poolOf(slice) === pool);
    sheet.line(1, `${pool}\t${own.length}\t${own.flatMap((slice) => listAt(slice, 'spec.devices')).length}`);
  }
  if (pools.length > MAX_POOLS) sheet.line(1, `...and ${pools.length - MAX_POOLS} more pools`);
}

function* lease(sheet: DescribeWriter, name: string, kubectl: Kubectl): Run<void> {
  const answer = yield* kubectl.ask({
    method: 'GET',
    path: `/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases/${name}`,
  });
  if (answer.status >= 400) {
    sheet.field('Lease', `Failed to get lease: ${at(answer.body, 'message')}`);
    return;
  }
  const time = (field: string): string => {
    const value = at(answer.body, `spec.${field}`);
    return value === undefined ? '<unset>' : longTime(value);
  };
  sheet.line(0, 'Lease:');
  sheet.field('HolderIdentity', at(answer.body, 'spec.holderIdentity') ?? '<unset>', 1);
  sheet.field('AcquireTime', time('acquireTime'), 1);
  sheet.field('RenewTime', time('renewTime'), 1);
}

function allocated(sheet: DescribeWriter, pods: readonly Pod[], room: Texts): void {
  const share = (name: string, amount: string): string => {
    const size = name === 'cpu' ? cpuMillis : bytes;
    const whole = size(room[name]);
    return `${amount} (${whole === 0 ? 0 : Math.trunc((size(amount) / whole) * 100)}%)`;
  };
  sheet.field('Non-terminated Pods', `(${pods.length} in total)`);
  sheet.line(1, 'Namespace\tName\t\tCPU Requests\tCPU Limits\tMemory Requests\tMemory Limits\tAge');
  sheet.line(1, '---------\t----\t\t------------\t----------\t---------------\t-------------\t---');
  const totals: Record<'requests' | 'limits', Record<string, string>> = { requests: {}, limits: {} };
  for (const pod of pods) {
    const own = { requests: podTotal(pod, 'requests'), limits: podTotal(pod, 'limits') };
    for (const which of ['requests', 'limits'] as const)
      for (const [name, amount] of Object.entries(own[which]))
        totals[which][name] = addQuantities(totals[which][name], amount);
    const cells = ['cpu', 'memory'].flatMap((name) => [
      share(name, own.requests[name] ?? '0'),
      share(name, own.limits[name] ?? '0'),
    ]);
    const { namespace = '', name, creationTimestamp } = pod.metadata ?? {};
    sheet.line(1, `${namespace}\t${name}\t\t${cells.join('\t')}\t${sheet.age(creationTimestamp)}`);
  }
  sheet.line(0, 'Allocated resources:');
  sheet.line(1, '(Total limits may be over 100 percent, i.e., overcommitted.)');
  sheet.line(1, 'Resource\tRequests\tLimits');
  sheet.line(1, '--------\t--------\t------');
  const standard = ['cpu', 'memory', 'ephemeral-storage'];
  const huge = Object.keys(room)
    .filter((name) => name.startsWith('hugepages-'))
    .sort();
  const others = Object.keys(room)
    .filter((name) => ![...standard, ...huge, 'pods'].includes(name))
    .sort();
  for (const name of [...standard, ...huge])
    sheet.line(1, `${name}\t${share(name, totals.requests[name] ?? '0')}\t${share(name, totals.limits[name] ?? '0')}`);
  for (const name of others) sheet.line(1, `${name}\t${totals.requests[name] ?? '0'}\t${totals.limits[name] ?? '0'}`);
}
