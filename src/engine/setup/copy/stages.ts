/**
 * A copy is restored like a backup. The controller manager is stopped, the objects are written into etcd, and the
 * kubelets start their pods. When the controllers come back, they find everything in place.
 */
import type { Node, Pod } from '../../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../../model/api/object.ts';
import { COPIED_AT_MS, wasDown } from '../../../model/dump/cluster-copy.ts';
import { storageKeyOf } from '../../api/kinds/index.ts';
import { standardClass } from '../../api/local-path-addon.ts';
import { toRFC3339 } from '../../api/time.ts';
import { uidFrom } from '../../api/uid.ts';
import { attachedNameOf } from '../../api/volumes.ts';
import type { ControllerManagerState } from '../../components/controllers/state.ts';
import { attachmentOf } from '../../components/controllers/volume/attach-detach.ts';
import type { Operation, TxnRequest } from '../../components/etcd/messages.ts';
import type { EtcdState } from '../../components/etcd/state.ts';
import { qosClass } from '../../components/kubelet/resources.ts';
import type { KubeletState } from '../../components/kubelet/state.ts';
import { storeImage } from '../../components/runtime/image-store.ts';
import type { ContainerdState } from '../../components/runtime/state.ts';
import type { Kernel } from '../../kernel/kernel.ts';
import type { Process } from '../../kernel/types.ts';
import type { MachineConfig } from '../../os/node/config.ts';
import type { BootStage } from '../bootstrap.ts';
import { OptionsError } from '../options.ts';
import { type AttachedDisk, createDisks } from './disks.ts';
import { objectsOfCopy } from './objects.ts';

/** The time for etcd to elect a leader, if that was on a machine which is switched off. */
const ELECTION_MS = 10_000;
/** The time for what has been written to reach every API server. */
const WRITE_MS = 2_000;
/** Pods have until then to start, and controllers the rest of the time to write endpoints and status. */
const CONTROLLERS_AT_MS = -80_000;
const PROXIES_AT_MS = -20_000;
/** Nothing depends on the objects of these kinds that a new cluster has, so those of the copy replace them. */
const ONLY_DEFAULTS = ['StorageClass', 'ServiceCIDR', 'FlowSchema', 'PriorityLevelConfiguration'];
const WRITES_AT_ONCE = 100;
/** The agents of the nodes are stopped too, because one list costs them much less than an event for each object. */
const STOPPED = ['controller-manager', 'kubelet', 'kube-proxy'];

export function stagesOfCopy(kernel: Kernel, copy: string, version?: string): BootStage[] {
  const objects = objectsOfCopy(copy, version);
  const nodes = objects.filter(({ kind }) => kind === 'Node') as Node[];
  const stray = nodes.find(({ metadata }) => !kernel.machines.has(metadata.name));
  if (stray) throw new OptionsError(`copy has the Node ${stray.metadata.name}, which is not among the machines`);
  const pods = (objects.filter(({ kind }) => kind === 'Pod') as Pod[]).map(withQosClass);
  const placed = pods.filter(({ spec }) => spec.nodeName);
  const unplaced = pods.filter(({ spec }) => !spec.nodeName);
  let stopped: Process[] = [];
  const start = (wanted: string): void => {
    for (const process of stopped.filter(({ component }) => component === wanted))
      kernel.spawn(wanted, process.host, configOf(kernel, process), process.parent, process.tag);
  };
  return [
    {
      at: COPIED_AT_MS - ELECTION_MS,
      run() {
        for (const { metadata } of nodes.filter(wasDown)) kernel.powerOff(metadata.name);
        stopped = [...kernel.processes.values()].filter(({ component }) => STOPPED.includes(component));
        for (const process of stopped) kernel.endProcess(process);
      },
    },
    {
      at: COPIED_AT_MS,
      run() {
        writeAllButPods(kernel, objects);
        write(kernel, placed.map(putting));
        for (const pod of placed) preloadImages(kernel, pod);
      },
    },
    { at: COPIED_AT_MS + WRITE_MS, run: () => start('kubelet') },
    // The scheduler has to know of all other pods before it sees these.
    { at: CONTROLLERS_AT_MS - WRITE_MS, run: () => write(kernel, unplaced.map(putting)) },
    { at: CONTROLLERS_AT_MS, run: () => start('controller-manager') },
    { at: PROXIES_AT_MS, run: () => start('kube-proxy') },
  ];
}

/** The API server sets it when it creates a pod, and lets nobody add it later. */
const withQosClass = (pod: Pod): Pod =>
  pod.status?.qosClass ? pod : { ...pod, status: { ...pod.status, qosClass: qosClass(pod) } };

function configOf(kernel: Kernel, { component, host, state }: Process): object {
  if (component === 'controller-manager') return (state as ControllerManagerState).manager.config;
  if (component === 'kubelet') return (state as KubeletState).config;
  const { agents } = kernel.machine(host).config as MachineConfig;
  return agents?.find((agent) => agent.component === component)?.config as object;
}

function etcdOf(kernel: Kernel): Process {
  const member = [...kernel.processes.values()].find(({ component }) => component === 'etcd');
  if (member === undefined) throw new OptionsError('copy has no control-plane Node that is ready');
  return member;
}

function writeAllButPods(kernel: Kernel, objects: readonly KubernetesObject[]): void {
  const { keys } = (etcdOf(kernel).state as EtcdState).store;
  const attached = createDisks(kernel, objects);
  const written = objects.flatMap((object): KubernetesObject[] => {
    if (object.kind === 'Pod') return [];
    const own = keys.get(storageKeyOf(object) as string)?.value;
    if (own === undefined || ONLY_DEFAULTS.includes(object.kind)) return [object];
    if (object.kind === 'Node') return [mergedNode(own as Node, object as Node, attached)];
    // The model's components depend on their own roles and on the Service `kubernetes`.
    const isReplaced = object.kind === 'Namespace' || object.kind === 'ServiceAccount';
    // The model's own bindings are told from an app's by the age of kube-system.
    const { uid, creationTimestamp } = own.metadata;
    return isReplaced ? [{ ...object, metadata: { ...object.metadata, uid, creationTimestamp } }] : [];
  });
  write(kernel, [{ op: 'delete', key: storageKeyOf(standardClass('')) as string }]);
  write(kernel, [...written, ...attached.map(attachmentFor)].map(putting));
}

/** The kubelet has registered the Node, which has a range of the model's pod addresses by now. */
function mergedNode(own: Node, copied: Node, attached: readonly AttachedDisk[]): Node {
  const disks = attached.filter(({ node }) => node === own.metadata.name).map(({ volume }) => attachedNameOf(volume));
  return {
    ...own,
    metadata: { ...own.metadata, ...copied.metadata, uid: own.metadata.uid },
    spec: { ...copied.spec, podCIDR: own.spec.podCIDR, podCIDRs: own.spec.podCIDRs },
    status: {
      ...own.status,
      ...(wasDown(copied) && { conditions: copied.status?.conditions }),
      ...(disks.length > 0 && {
        volumesInUse: disks,
        volumesAttached: disks.map((name) => ({ name, devicePath: '' })),
      }),
    },
  };
}

function attachmentFor({ volume, node }: AttachedDisk): KubernetesObject {
  const attachment = attachmentOf(volume, node);
  const { name } = attachment.metadata;
  return { ...attachment, metadata: { name, uid: uidFrom(name) }, status: { attached: true } } as KubernetesObject;
}

function preloadImages(kernel: Kernel, { spec }: Pod): void {
  const runtime = kernel.state<ContainerdState>(`containerd@${spec.nodeName}`);
  if (runtime === undefined) return;
  for (const { image = '' } of [...(spec.initContainers ?? []), ...spec.containers]) storeImage(runtime.images, image);
}

function putting(object: KubernetesObject): Operation {
  const creationTimestamp = object.metadata.creationTimestamp ?? toRFC3339(COPIED_AT_MS);
  const value = { ...object, metadata: { ...object.metadata, creationTimestamp } };
  return { op: 'put', key: storageKeyOf(object) as string, value };
}

function write(kernel: Kernel, operations: readonly Operation[]): void {
  const { address } = etcdOf(kernel);
  for (let i = 0; i < operations.length; i += WRITES_AT_ONCE) {
    const success = operations.slice(i, i + WRITES_AT_ONCE);
    const request: TxnRequest = { type: 'txn', requestId: i, compare: [], success, failure: [] };
    kernel.post('etcdctl@outside', address, request, kernel.now, 0, false);
  }
}
