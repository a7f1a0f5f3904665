import { hasCondition } from '../../../../model/api/conditions.ts';
import type {
  CSIDriver,
  Node,
  PersistentVolume,
  Pod,
  VolumeAttachment,
} from '../../../../model/api/generated/types.ts';
import { isBeingDeleted } from '../../../../model/api/object.ts';
import type { Call } from '../../../api/client/messages.ts';
import type { Delta } from '../../../api/client/state.ts';
import { creating, deleting, replacing } from '../../../api/client/writes.ts';
import { claimKeyOf } from '../../../api/volume-matching.ts';
import { attachedNameOf, DISK_DRIVER, diskOf, FORCED_DETACH_MS } from '../../../api/volumes.ts';
import { sha256Hex } from '../../../kernel/sha256.ts';
import { defineTable, type Table } from '../../../kernel/table.ts';
import { type Controller, type ControllerContext, DONE } from '../controller.ts';
import { ATTACH_DETACH } from '../on-demand.ts';
import { newUsers, noteUser, volumesIn } from './stores.ts';

interface State {
  readonly users: Table<Pod>;
  readonly attachments: Table<VolumeAttachment>;
  /** Since when no pod wants an attachment. */
  readonly unwantedSince: Table<number>;
  /** By volume: what its pods have been told, so that each hears it once. */
  readonly told: Table<readonly string[]>;
}

/** One look at one volume. */
interface Look {
  readonly context: ControllerContext;
  readonly volume: PersistentVolume;
  /** Those on nodes that have not ended; one that is Terminating on a dead node never does. */
  readonly pods: readonly Pod[];
  readonly attachments: readonly VolumeAttachment[];
  readonly tell: (pod: Pod, reason: 'SuccessfulAttachVolume' | 'FailedAttachVolume', message: string) => void;
}

const volumeOf = ({ spec }: VolumeAttachment): string => spec.source.persistentVolumeName ?? '';
const newAttachments = defineTable<VolumeAttachment>('attach-detach/attachments', {
  volume: volumeOf,
  node: ({ spec }) => spec.nodeName,
});
const newTimes = defineTable<number>('attach-detach/unwanted');
const newTold = defineTable<readonly string[]>('attach-detach/told');

/**
 * Has a driver's volumes attached to the nodes of their pods, and detached when the kubelet has let go of them.
 * Source: pkg/controller/volume/attachdetach/reconciler/reconciler.go
 */
export const attachDetachController: Controller<State> = {
  ...ATTACH_DETACH,
  // Two would contend for the status of one Node.
  workers: 1,
  create: () => ({ users: newUsers(), attachments: newAttachments(), unwantedSince: newTimes(), told: newTold() }),
  observe(state, delta, context) {
    for (const volume of concerned(state, delta, context)) context.enqueue(volume);
  },
  sync(state, key, context) {
    const volume = volumesIn(context).get(key);
    const before = state.told.delete(key) ?? [];
    if (
      !volume?.spec.csi ||
      context.store<CSIDriver>('csidrivers').get(volume.spec.csi.driver)?.spec.attachRequired === false
    )
      return DONE;
    const users = volume.status?.phase === 'Bound' ? state.users.by('claim', claimKeyOf(volume)) : [];
    const pods = users.filter(
      ({ spec, status }) =>
        nodeNamed(spec.nodeName, context) && status?.phase !== 'Succeeded' && status?.phase !== 'Failed',
    );
    const told: string[] = [];
    const tell: Look['tell'] = (pod, reason, message) => {
      const news = `${pod.metadata.uid} ${message.slice(0, message.indexOf('"'))}`;
      if (!before.includes(news))
        context.event(pod, reason === 'FailedAttachVolume' ? 'Warning' : 'Normal', reason, message);
      told.push(news);
    };
    const look = { context, volume, pods, attachments: state.attachments.by('volume', key), tell };
    const calls = [
      ...look.attachments.flatMap((one) => detach(state, look, one)),
      ...pods.flatMap((pod) => attach(look, pod)),
    ];
    if (told.length > 0) state.told.set(key, told);
    return { calls: calls.slice(0, 1) };
  },
};

const nodeNamed = (name: string | undefined, context: ControllerContext): Node | undefined =>
  context.store<Node>('nodes').get(name ?? '');

function concerned({ users, attachments, unwantedSince }: State, delta: Delta, context: ControllerContext): string[] {
  const { name } = delta.object.metadata;
  if (delta.informer === 'pods')
    return noteUser(users, delta).flatMap((claim) => [...volumesIn(context).keysBy('claim', claim)]);
  if (delta.informer === 'nodes') return attachments.by('node', name).map(volumeOf);
  if (delta.informer === 'persistentvolumes') return [name];
  const attachment = delta.object as VolumeAttachment;
  if (delta.type === 'delete') for (const table of [attachments, unwantedSince]) table.delete(name);
  else attachments.set(name, attachment);
  return [volumeOf(attachment)];
}

/** A node that says nothing may still be writing: it gets six minutes, unless somebody vouches that it is off. */
function detach({ unwantedSince }: State, { context, volume, pods }: Look, attachment: VolumeAttachment): Call[] {
  const { metadata, spec } = attachment;
  const since = unwantedSince.delete(metadata.name) ?? context.now;
  if (isBeingDeleted(attachment) || pods.some((pod) => pod.spec.nodeName === spec.nodeName)) return [];
  unwantedSince.set(metadata.name, since);
  const node = nodeNamed(spec.nodeName, context);
  const isOutOfService = node?.spec.taints?.some(({ key }) => key === 'node.kubernetes.io/out-of-service');
  if (node?.status?.volumesInUse?.includes(attachedNameOf(volume)) && !isOutOfService) {
    if (hasCondition(node, 'Ready')) return [];
    const leftMs = since + FORCED_DETACH_MS - context.now;
    if (leftMs > 0) {
      context.enqueueAfter(volume.metadata.name, leftMs, { periodic: false });
      return [];
    }
  }
  return [(node && noting(node, volume, false)) ?? deleting(attachment)];
}

function attach({ context, volume, pods, attachments, tell }: Look, pod: Pod): Call[] {
  const { nodeName = '' } = pod.spec;
  const it = `for volume "${volume.metadata.name}"`;
  const own = attachments.find(({ spec }) => spec.nodeName === nodeName);
  if (own === undefined) {
    if (attachments.length === 0 || volume.spec.accessModes?.some((mode) => mode.endsWith('Many')))
      return [creating(attachmentOf(volume, nodeName))];
    const holders = pods
      .filter((other) => attachments.some(({ spec }) => spec.nodeName === other.spec.nodeName))
      .map(({ metadata }) => metadata.name);
    const why =
      holders.length > 0
        ? `used by pod(s) ${holders.join(', ')}`
        : "exclusively attached to one node and can't be attached to another";
    tell(pod, 'FailedAttachVolume', `Multi-Attach error ${it} Volume is already ${why}`);
    return [];
  }
  const error = own.status?.attachError?.message;
  if (error) tell(pod, 'FailedAttachVolume', `AttachVolume.Attach failed ${it} : ${error}`);
  const note =
    own.status?.attached && !isBeingDeleted(own) && noting(nodeNamed(nodeName, context) as Node, volume, true);
  if (note) tell(pod, 'SuccessfulAttachVolume', `AttachVolume.Attach succeeded ${it} `);
  return note ? [note] : [];
}

export function attachmentOf(volume: PersistentVolume, nodeName: string): VolumeAttachment {
  const { csi } = volume.spec;
  const attacher = diskOf(volume) ? DISK_DRIVER : (csi?.driver ?? '');
  const name = `csi-${sha256Hex(`${csi?.volumeHandle}${csi?.driver}${nodeName}`)}`;
  const spec = { attacher, nodeName, source: { persistentVolumeName: volume.metadata.name } };
  return { apiVersion: 'storage.k8s.io/v1', kind: 'VolumeAttachment', metadata: { name }, spec };
}

/** The write that tells the kubelet whether it may mount the volume, unless the Node says so already. */
function noting(node: Node, volume: PersistentVolume, isAttached: boolean): Call | undefined {
  const name = attachedNameOf(volume);
  const before = node.status?.volumesAttached ?? [];
  if (before.some((one) => one.name === name) === isAttached) return undefined;
  const volumesAttached = isAttached
    ? [...before, { name, devicePath: '' }]
    : before.filter((one) => one.name !== name);
  return replacing({ ...node, status: { ...node.status, volumesAttached } }, '/status');
}
