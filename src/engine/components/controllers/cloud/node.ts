import type { Node } from '../../../../model/api/generated/types.ts';
import type { Instance } from '../../../../model/views/cloud.ts';
import { cloudCall, errorOf, UNINITIALIZED } from '../../../api/client/cloud-api.ts';
import { type Answer, type Call, isSuccess } from '../../../api/client/messages.ts';
import { type Controller, DONE } from '../controller.ts';
import { hasTaint } from '../node-lifecycle/taints.ts';
import { patch } from './patch.ts';

/**
 * Asks the cloud which machine a new node is, writes that into the Node, and takes the taint off that kept pods away.
 * Source: staging/src/k8s.io/cloud-provider/controllers/node/node_controller.go
 */
export const cloudNodeController: Controller = {
  name: 'cloud-node-controller',
  watches: ['nodes'],
  workers: 5,
  create: () => ({}),
  observe(_state, { object, type }, context) {
    if (type !== 'delete' && isUnknown(object as Node)) context.enqueue(object.metadata.name);
  },
  sync(_state, name, context) {
    if (!isUnknown(context.store<Node>('nodes').get(name))) return DONE;
    return { calls: [cloudCall({ action: 'GetInstance', name })], progress: 'asked' };
  },
  resume(_state, name, progress, answers, context) {
    const answer = answers[0] as Answer;
    const node = context.store<Node>('nodes').get(name);
    if (node === undefined) return DONE;
    if (!isSuccess(answer)) return { retry: errorOf(answer) };
    if (progress === 'known') {
      context.event(node, 'Normal', 'Synced', 'Node synced successfully');
      return DONE;
    }
    if (!isUnknown(node)) return DONE;
    // The taint goes last: as long as it is there, whatever has failed is done again.
    if (progress === 'asked') {
      const instance = answer.body as Instance;
      return { calls: [patchAddresses(instance)], progress: { ...instance } };
    }
    return { calls: [initialize(answer.body as Node, progress as unknown as Instance)], progress: 'known' };
  },
};

const isUnknown = (node: Node | undefined): boolean =>
  node !== undefined && hasTaint(node, UNINITIALIZED, 'NoSchedule');

function patchAddresses({ name, privateIP, publicIP, zone }: Instance): Call {
  const addresses = [
    { type: 'InternalIP', address: privateIP },
    ...(publicIP ? [{ type: 'ExternalIP', address: publicIP }] : []),
    { type: 'InternalDNS', address: `${name}.${zone}.cloud.internal` },
    { type: 'Hostname', address: name },
  ];
  return patch(`nodes/${name}/status`, { status: { addresses: [...addresses, { $patch: 'replace' }] } });
}

function initialize({ metadata, spec }: Node, { name, type, region, zone }: Instance): Call {
  const labels = {
    'beta.kubernetes.io/instance-type': type,
    'failure-domain.beta.kubernetes.io/region': region,
    'failure-domain.beta.kubernetes.io/zone': zone,
    'node.kubernetes.io/instance-type': type,
    'topology.kubernetes.io/region': region,
    'topology.kubernetes.io/zone': zone,
  };
  const taints = spec.taints?.filter(({ key }) => key !== UNINITIALIZED);
  return patch(`nodes/${name}`, {
    metadata: { labels, resourceVersion: metadata.resourceVersion },
    spec: {
      providerID: spec.providerID ?? `cloud://${region}/${zone}/${name}`,
      taints: taints?.length ? taints : null,
    },
  });
}
