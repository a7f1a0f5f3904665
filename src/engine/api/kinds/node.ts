import { conditionOf } from '../../../model/api/conditions.ts';
import type { Node } from '../../../model/api/generated/types.ts';
import { hasFeature } from '../../../model/versions/features.ts';
import { fill, mapField, put } from '../share.ts';
import { type Cell, created, NONE } from './columns.ts';
import { kind, PROXY_VERBS, subresource } from './kind.ts';
import { nodeWarnings, validateNode, validateNodeUpdate } from './node-checks.ts';
import { roundedUp } from './pod/defaults.ts';

export const node = kind<Node>('v1', 'Node', {
  namespaced: false,
  shortNames: ['no'],
  subresources: [subresource('proxy', 'NodeProxyOptions', PROXY_VERBS), subresource('status', 'Node')],
  folder: 'minions',
  keepsFirstStatus: true,
  defaults: fillIn,
  checks: {
    create: validateNode,
    update(errors, node, old) {
      if (node.spec !== old.spec || node.metadata.annotations !== old.metadata.annotations) validateNode(errors, node);
      validateNodeUpdate(errors, node, old);
    },
    status: validateNodeUpdate,
  },
  warnings: nodeWarnings,
  columns: {
    names: 'Name,Status,Roles,Age,Version,Internal-IP*,External-IP*,OS-Image*,Kernel-Version*,Container-Runtime*',
    cells,
  },
  fields: { 'spec.unschedulable': ({ spec }) => spec.unschedulable ?? false },
});

function fillIn(given: Node): Node {
  const node = put(given, 'spec', withBothRanges(given.spec));
  const capacity = node.status?.capacity;
  if (capacity === undefined) return node;
  const status = fill(put(node.status ?? {}, 'capacity', roundedUp(capacity)), { allocatable: capacity });
  return put(node, 'status', mapField(status, 'allocatable', roundedUp));
}

/** `podCIDR` is the first of `podCIDRs`, kept twice for old clients, whose word counts. */
function withBothRanges(spec: Node['spec']): Node['spec'] {
  const { podCIDR, podCIDRs } = spec;
  if (podCIDR !== undefined && podCIDR !== podCIDRs?.[0]) return { ...spec, podCIDRs: [podCIDR] };
  return podCIDR === undefined && podCIDRs?.[0] !== undefined ? { ...spec, podCIDR: podCIDRs[0] } : spec;
}

function cells(node: Node, now: number, version?: string): Cell[] {
  const info = node.status?.nodeInfo;
  const kernel = info?.kernelVersion || '<unknown>';
  const address = (type: string): string =>
    node.status?.addresses?.find((entry) => entry.type === type)?.address ?? NONE;
  return [
    node.metadata.name,
    statusText(node),
    rolesText(node),
    created(node, now),
    info?.kubeletVersion ?? '',
    address('InternalIP'),
    address('ExternalIP'),
    info?.osImage || '<unknown>',
    info?.architecture && hasFeature(version, 'NodeArchitectureColumn') ? `${kernel} (${info.architecture})` : kernel,
    info?.containerRuntimeVersion || '<unknown>',
  ];
}

function statusText(node: Node): string {
  const ready = conditionOf(node, 'Ready');
  const text = ready === undefined ? 'Unknown' : ready.status === 'True' ? 'Ready' : 'NotReady';
  return node.spec?.unschedulable ? `${text},SchedulingDisabled` : text;
}

function rolesText(node: Node): string {
  const roles = new Set<string>();
  const labels = node.metadata.labels ?? {};
  for (const label in labels) {
    const role = label.startsWith('node-role.kubernetes.io/')
      ? label.slice('node-role.kubernetes.io/'.length)
      : label === 'kubernetes.io/role'
        ? (labels[label] ?? '')
        : '';
    if (role !== '') roles.add(role);
  }
  return [...roles].sort().join(',') || NONE;
}
