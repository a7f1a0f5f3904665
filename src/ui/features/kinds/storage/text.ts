import { spoken } from '../../../../words/spoken.ts';

/** What the panels of claims, volumes and classes say. */
export const TEXT = spoken('kinds/storage', {
  about: {
    claim:
      'A request for storage that outlives pods. It is bound to one PersistentVolume, and pods mount it by its name.',
    volume:
      'A piece of storage: a folder on a node, a share or a disk. It serves one claim at a time and keeps its data when pods go.',
    class:
      'A sort of disk that can be asked for by name: who makes it, and what happens to it when nobody claims it any more.',
    attachment:
      'A request to plug a disk into a node, and whether that has happened. The kubelet mounts the disk only afterwards.',
  },
  chain: 'From the pod to the data',
  usedBy: 'Used by',
  noPod: 'no pod',
  claim: 'Claim',
  volume: 'Volume',
  volumes: 'Volumes',
  noneYet: 'none yet',
  data: 'Data',
  folderOn: 'a folder on',
  diskIn: 'a disk in',
  anyFolder: 'a folder on whichever node the pod runs on',
  otherStorage: 'outside the cluster',
  attachedTo: 'Attached to',
  terms: 'Size and access',
  asked: 'Asked for',
  capacity: 'Capacity',
  access: 'Access',
  class: 'Class',
  afterwards: 'After the claim',
  provisioner: 'Provisioner',
  made: 'Volumes are bound',
  grows: 'Volumes can grow',
  isDefault: 'Default class',
  attached: 'Attached',
  modes: {
    ReadWriteOnce: 'ReadWriteOnce: one node',
    ReadWriteOncePod: 'ReadWriteOncePod: one pod',
    ReadWriteMany: 'ReadWriteMany: many nodes',
    ReadOnlyMany: 'ReadOnlyMany: many nodes read',
  },
  policies: {
    Delete: 'Delete: the data goes',
    Retain: 'Retain: the data stays',
    Recycle: 'Recycle: it is offered again',
  },
  bindings: { Immediate: 'at once', WaitForFirstConsumer: 'when a pod needs one' },
  waitsForPod: 'It waits for its first pod, so that the volume can be where that pod runs. This is no fault.',
  beingMade: (node: string) => `A volume is being made for ${node}.`,
  protected: 'It has been deleted, but stays until no pod on a node uses it.',
  released: 'Its claim is gone. It still names that claim, so no other gets it until spec.claimRef is removed.',
  unbound: 'Volumes that are not bound',
  ofClass: (name?: string) => (name ? `class ${name}` : 'no class'),
  outlives: 'outlives the pod',
  goesWithPod: 'goes with the pod',
  staysOnNode: 'stays on the node',
} as const);
