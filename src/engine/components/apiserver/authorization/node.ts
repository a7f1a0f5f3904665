import type { PersistentVolume, Pod } from '../../../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../../../model/api/object.ts';
import { claimKeyOf, claimKeysOf } from '../../../api/volume-matching.ts';
import type { Table } from '../../../kernel/table.ts';
import type { Attributes } from '../request-info.ts';

type Rule = readonly [verbs: readonly string[], resources: readonly string[]];
const READ: readonly string[] = ['get', 'list', 'watch'];

/**
 * What every kubelet may do, whatever its node.
 * Source: plugin/pkg/auth/authorizer/rbac/bootstrappolicy/policy.go (NodeRules)
 */
const RULES: readonly Rule[] = [
  [READ, ['services', 'runtimeclasses', 'csidrivers']],
  [['create', 'get', 'list', 'watch', 'patch', 'update'], ['nodes']],
  [
    ['patch', 'update'],
    ['nodes/status', 'pods/status'],
  ],
  [['create', 'patch', 'update'], ['events']],
  [['create', 'delete', 'get'], ['pods']],
  [['create'], ['pods/eviction', 'serviceaccounts/token']],
];
const NODE_LEASES = 'kube-node-lease';

/** The verbs by resource and subresource. */
const allowed = new Map<string, Record<string, readonly string[]>>();
for (const [verbs, resources] of RULES) {
  for (const [plural = '', subresource = ''] of resources.map((resource) => resource.split('/')))
    allowed.set(plural, Object.assign(allowed.get(plural) ?? Object.create(null), { [subresource]: verbs }));
}

/**
 * Whether the Node authorizer lets a kubelet do this: the rules above; its own Lease; the pods of its node; and the
 * ConfigMaps, Secrets, claims and volumes that those pods use.
 * Source: plugin/pkg/auth/authorizer/node/node_authorizer.go
 */
export function isAllowedForNode(
  objects: Table<KubernetesObject>,
  node: string,
  info: Attributes,
  fieldSelector: string | undefined,
): boolean {
  const { verb, resource, subresource, namespace, name } = info;
  const wanted = resource.plural;
  if (allowed.get(wanted)?.[subresource]?.includes(verb)) return true;
  if (subresource !== '') return false;
  switch (wanted) {
    case 'pods':
      return (
        (verb === 'list' || verb === 'watch') && (fieldSelector ?? '').split(',').includes(`spec.nodeName=${node}`)
      );
    case 'leases':
      return namespace === NODE_LEASES && (name === node || verb === 'create');
    case 'configmaps':
    case 'secrets':
      return READ.includes(verb) && name !== '' && isUsedOn(objects, node, namespace, wanted, name);
    case 'persistentvolumeclaims':
      return verb === 'get' && isClaimedOn(objects, node, `${namespace}/${name}`);
    case 'persistentvolumes': {
      const volume = objects.get(`/registry/persistentvolumes/${name}`) as PersistentVolume | undefined;
      return verb === 'get' && volume !== undefined && isClaimedOn(objects, node, claimKeyOf(volume));
    }
    default:
      return false;
  }
}

function isClaimedOn(objects: Table<KubernetesObject>, node: string, claim: string): boolean {
  return objects.by('node', node).some((pod) => claimKeysOf(pod as Pod).includes(claim));
}

function isUsedOn(
  objects: Table<KubernetesObject>,
  node: string,
  namespace: string,
  plural: string,
  name: string,
): boolean {
  // A kubelet asks for what its newest pod uses.
  for (const key of [...objects.keysBy('node', node)].reverse()) {
    const pod = objects.get(key) as Pod;
    if (pod.metadata.namespace === namespace && isUsedBy(pod, plural, name)) return true;
  }
  return false;
}

function isUsedBy({ spec }: Pod, plural: string, name: string): boolean {
  const isSecret = plural === 'secrets';
  if (isSecret && spec.imagePullSecrets?.some((secret) => secret.name === name)) return true;
  for (const volume of spec.volumes ?? []) {
    if ((isSecret ? volume.secret?.secretName : volume.configMap?.name) === name) return true;
    for (const source of volume.projected?.sources ?? []) {
      if ((isSecret ? source.secret?.name : source.configMap?.name) === name) return true;
    }
  }
  for (const container of [...(spec.initContainers ?? []), ...spec.containers]) {
    for (const { valueFrom } of container.env ?? []) {
      if ((isSecret ? valueFrom?.secretKeyRef?.name : valueFrom?.configMapKeyRef?.name) === name) return true;
    }
    for (const from of container.envFrom ?? []) {
      if ((isSecret ? from.secretRef?.name : from.configMapRef?.name) === name) return true;
    }
  }
  return false;
}
