import type { UnreadyPod, WriteFacts } from '../facts.ts';
import type { Words } from '../language.ts';
import { count, The, the } from './speakers.ts';

export const WRITES: Words<WriteFacts> = {
  'object-created': ({ who, kind, name }) => `${The(who)} creates ${kind} ${name}.`,
  'object-changed': ({ who, kind, name }) => `${The(who)} changes ${kind} ${name}.`,
  'object-ending': ({ who, kind, name }) =>
    `${The(who)} marks ${kind} ${name} for deletion; finalizers hold it until their work is done.`,
  'object-removed': ({ who, kind, name }) => `${kind} ${name} is removed from the store, asked for by ${the(who)}.`,

  'pod-created': ({ who, pod, isPlaced }) =>
    `${The(who)} creates pod ${pod}.${isPlaced ? '' : ' It has no node yet: it exists only as a record.'}`,
  'static-pod-shown': ({ who, pod }) =>
    `${The(who)} shows its static pod ${pod} in the API. It runs from a file on the node, not from here.`,
  'pod-placed': ({ pod, node }) =>
    `The scheduler binds ${pod} to ${node}. It only writes the name; the kubelet there starts the containers.`,
  'pod-unplaceable': ({ pod, message }) => `The scheduler finds no node for ${pod}: ${message.replace(/\.?$/, '.')}`,
  'pod-address': ({ who, pod, address }) => `${The(who)} reports the address of pod ${pod}: ${address}.`,
  'pod-phase': ({ who, pod, phase }) => `${The(who)} reports pod ${pod} ${phase}.`,
  'pod-ready': ({ who, pod }) => `${The(who)} reports pod ${pod} Ready: it may get traffic now.`,
  'pod-unready': ({ who, pod, why }) =>
    `${The(who)} reports pod ${pod} not Ready (${reason(why)}): it is to get no new connections.`,
  'pod-ending': ({ who, pod, node, graceSeconds }) =>
    `${The(who)} marks pod ${pod} for deletion. Its containers get ${graceSeconds} s to stop; the kubelet on ${node} sees to it.`,
  'pod-given-up': ({ who, pod, node }) =>
    `${The(who)} marks pod ${pod} for deletion, because its node does not answer. The record stays until the kubelet on ${node} confirms, or the node is gone for good.`,
  'pod-gone': ({ who, pod }) => `Pod ${pod} is gone: ${the(who)} confirmed that nothing of it is left.`,

  'container-backs-off': ({ container, pod, wait = 'back-off' }) =>
    `Container ${container} of ${pod} keeps ending, so the kubelet waits before the next start (${wait}). The pod stays on its node.`,
  'container-restarted': ({ container, pod, restarts, exitCode, reason: why }) =>
    `Container ${container} of ${pod} ended${exitCode === undefined ? '' : ` (exit code ${exitCode}, ${why})`}, and the kubelet started it again in the same pod: restart ${restarts}.`,
  'container-misconfigured': ({ container, pod, message }) =>
    `Container ${container} of ${pod} cannot start: ${message}.`,
  'image-unpullable': ({ container, pod, image }) =>
    `Container ${container} of ${pod} cannot start: its image ${image} cannot be pulled.`,
  'image-pull-backs-off': ({ container, pod, image }) =>
    `Container ${container} of ${pod} waits for the next try to pull ${image}; the kubelet tries less and less often.`,

  'node-registered': ({ who }) => `${The(who)} registers its node with the API server.`,
  'node-ready': ({ who, node }) => `${The(who)} reports ${node} Ready.`,
  'node-unready': ({ who, node, message }) => `${The(who)} reports ${node} NotReady: ${message}.`,
  'node-silent': ({ who, node }) =>
    `${The(who)} has not seen a heartbeat of ${node} for its grace period and marks it NotReady (Unknown). Nothing on the node is touched.`,
  'node-tainted': ({ who, node, taint, evicts }) =>
    `${The(who)} taints ${node} with ${taint}. ${evicts ? 'Pods leave when their toleration for it runs out, after 300 s by default.' : 'No new pods are placed there.'}`,
  'node-untainted': ({ who, node, taint }) => `${The(who)} removes the taint ${taint} from ${node}.`,
  'node-cordoned': ({ who, node }) => `${The(who)} cordons ${node}: what runs there stays, nothing new comes.`,
  'node-uncordoned': ({ who, node }) => `${The(who)} uncordons ${node}.`,

  'deployment-created': ({ who, deployment, pods }) =>
    `${The(who)} creates Deployment ${deployment}: ${count(pods, 'pod')} wanted. It is a wish in the store; nothing runs yet.`,
  'deployment-scaled': ({ who, deployment, pods, before }) =>
    `${The(who)} wants ${count(pods, 'pod')} of Deployment ${deployment} instead of ${before}.`,
  'deployment-image': ({ who, deployment, images, before }) =>
    `${The(who)} changes the image of Deployment ${deployment} from ${before} to ${images}: a rollout begins.`,
  'deployment-changed': ({ who, deployment }) => `${The(who)} changes what Deployment ${deployment} asks for.`,
  'deployment-counted': ({ who, deployment, available, wanted, isDone }) =>
    available > wanted
      ? `${The(who)} counts for ${deployment}: ${available} pods available, one by one replaced until only the ${wanted} wanted are left.`
      : `${The(who)} counts for ${deployment}: ${available} of ${count(wanted, 'pod')} available.${isDone ? ' Actual state is desired state.' : ''}`,
  'replicaset-created': ({ who, replicaSet, pods }) =>
    pods === 0
      ? `${The(who)} creates ReplicaSet ${replicaSet} for this version, without pods at first.`
      : `${The(who)} creates ReplicaSet ${replicaSet} for ${count(pods, 'pod')} of this version.`,
  'replicaset-scaled': ({ who, replicaSet, pods, before }) =>
    `${The(who)} scales ReplicaSet ${replicaSet} from ${before} to ${pods}.`,
  'daemonset-created': ({ who, daemonSet }) =>
    `${The(who)} creates DaemonSet ${daemonSet}: one pod on every eligible node.`,

  'service-created': ({ who, service, address }) =>
    `${The(who)} creates Service ${service}${address === undefined ? '' : ` and gets the virtual address ${address}. No process listens there: it will be rules on every node`}.`,
  'endpoints-written': ({ who, service, ready, before }) =>
    `${The(who)} writes the EndpointSlice of Service ${service}: ${ready} ready${before === undefined ? '' : `, was ${before}`}.`,
  'namespace-ending': ({ namespace }) =>
    `Namespace ${namespace} is terminating: nothing new may be created in it, and its content is deleted.`,
  'lease-taken': ({ who, host, lease, from }) =>
    `${The(who)} on ${host} takes Lease ${lease}${from === undefined ? '' : `, which ${from} has not renewed for 15 s`}. From now on it leads, and others stand by.`,
  'lease-returned': ({ who, lease }) => `${The(who)} gives Lease ${lease} back: whoever stands by may lead at once.`,
};

function reason(why: UnreadyPod): string {
  switch (why.because) {
    case 'node-silent':
      return 'its node does not answer';
    case 'ended':
      return `its container ${why.container} has ended with exit code ${why.exitCode}`;
    case 'not-running':
      return `its container ${why.container} does not run`;
    case 'probe':
      return `its container ${why.container} does not pass its readiness probe`;
    case 'condition':
      return why.message ?? 'a container is not ready';
  }
}
