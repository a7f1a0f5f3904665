import type { BeatText, Words } from '../language.ts';
import type { MilestoneFacts } from '../milestone-facts.ts';
import { reworded } from '../say.ts';
import { number } from './numbers.ts';

const LACKS = {
  volume: 'No free volume has its size, class and access mode.',
  class: 'No free volume fits, and its StorageClass does not exist.',
  provisioner: 'It waits for a provisioner that does not run in this cluster.',
  provision: 'The provisioner cannot make its volume; the claim’s events say why.',
} as const;

const BECAUSE = {
  missing: 'A claim that it names is missing or being deleted.',
  unbound: 'Its claim has no volume yet.',
  elsewhere: 'No node that would take it can reach its volume.',
  taken: 'Its claim is ReadWriteOncePod, and another pod has it.',
} as const;

const ONE: Words<MilestoneFacts, BeatText> = {
  'claim-wanted': ({ claim, size }) => ({
    title: 'Storage is claimed',
    lead: `You ask for ${size} of storage: the claim ${claim}.`,
    rest: 'It has no volume yet.',
  }),
  'claim-waits': ({ claim }) => ({
    title: 'The claim waits for a pod',
    lead: `The claim ${claim} waits for its first pod.`,
    rest: 'Its volume has to be where that pod runs.',
  }),
  'claim-stuck': ({ claim, lacks }) => ({
    title: 'No volume',
    lead: `The claim ${claim} stays Pending.`,
    rest: LACKS[lacks],
  }),
  'claim-node-chosen': ({ claim, node }) => ({
    title: 'A node for the volume',
    lead: `The scheduler picks ${node} and notes that on the claim ${claim}.`,
    rest: 'The pod waits for its volume.',
  }),
  'volume-made': ({ place, isDisk }) => ({
    title: 'A volume is made',
    lead: isDisk
      ? `The cloud has made a disk in ${place}.`
      : `The provisioner’s helper pod has made a folder on ${place}.`,
    rest: 'A PersistentVolume now stands for it.',
  }),
  'claim-bound': ({ claim }) => ({
    title: 'The claim is bound',
    lead: `The claim ${claim} and its volume are bound to each other.`,
    rest: 'What pods write there outlives them.',
  }),
  'claim-grown': ({ claim, size }) => ({
    title: 'The volume grows',
    lead: `The volume of ${claim} has grown to ${size}.`,
    rest: 'Its data stays.',
  }),
  'claim-lost': ({ claim }) => ({
    title: 'The claim is lost',
    lead: `The claim ${claim} has lost its volume.`,
    rest: 'No new pod can use it.',
  }),
  'claim-ending': ({ claim }) => ({
    title: 'The claim is to go',
    lead: `The claim ${claim} is marked for deletion.`,
    rest: 'It stays as long as a pod uses it.',
  }),
  'volume-retained': ({ volume }) => ({
    title: 'The volume is released',
    lead: `The volume ${volume} is Released and keeps its data.`,
    rest: 'No claim gets it until somebody clears its claimRef.',
  }),
  'volume-deleted': ({ claim }) => ({
    title: 'The data is gone',
    lead: `The volume of ${claim} is deleted with all its data.`,
    rest: 'Its reclaim policy was Delete.',
  }),
  'disk-attached': ({ node }) => ({
    title: 'A disk is attached',
    lead: `The cloud has attached a disk to ${node}.`,
    rest: 'Now the kubelet can mount it.',
  }),
  'disk-detached': ({ node }) => ({
    title: 'A disk is free',
    lead: `The cloud has detached a disk from ${node}.`,
    rest: 'Another node in its zone can have it.',
  }),
  'disk-held': ({ pod }) => ({
    title: 'The disk is elsewhere',
    lead: `${pod} waits: another node has its disk.`,
    rest: 'A silent node keeps a disk for six minutes after its pod is gone.',
  }),
  'pod-lacks-storage': ({ pod, because }) => ({
    title: 'No storage, no node',
    lead: `The scheduler cannot place ${pod}.`,
    rest: BECAUSE[because],
  }),

  'pod-nominated': ({ pod, node }) => ({
    title: 'Room is to be made',
    lead: `${pod} fits nowhere, but outranks pods on ${node}.`,
    rest: 'The scheduler holds that node for it.',
  }),
  'pod-preempted': ({ pod, node, priority }) => ({
    title: 'A pod has to go',
    lead: `The scheduler deletes ${pod}, of priority ${priority}, to make room on ${node}.`,
    rest: 'That is preemption.',
  }),
  'room-taken': ({ pod, node }) => ({
    title: 'There is room now',
    lead: `There is room on ${node} now.`,
    rest: `The scheduler gives it to ${pod}.`,
  }),
  'pod-displaced': ({ pod }) => ({
    title: 'The kubelet makes room',
    lead: `The kubelet ends ${pod}.`,
    rest: 'A critical pod needs its room.',
  }),

  'kind-added': ({ kind }) => ({
    title: 'A new kind',
    lead: `The API server now serves the kind ${kind}.`,
    rest: 'It checks each such object against the schema.',
  }),
  'kind-removed': ({ kind }) => ({
    title: 'A kind is gone',
    lead: `The kind ${kind} is gone, with all its objects.`,
    rest: '',
  }),
  'custom-stored': ({ kind, name }) => ({
    title: 'Stored, and no more',
    lead: `${kind} ${name} passes its schema and is stored.`,
    rest: 'Acting on it would take an operator.',
  }),
  'api-availability': ({ group, isAvailable }) =>
    isAvailable
      ? {
          title: 'An API is available',
          lead: `The API ${group} is available.`,
          rest: 'A ready pod stands behind its Service.',
        }
      : {
          title: 'An API is unavailable',
          lead: `The API ${group} is not available.`,
          rest: 'No ready pod stands behind its Service.',
        },
};

export const MILESTONE_BEATS = reworded(ONE, (text, more) =>
  more > 0 ? { ...text, rest: `${text.rest} Likewise ${number(more)} more.` } : text,
);
export const MILESTONES = reworded(ONE, ({ lead, rest }) => `${lead} ${rest}`.trim());
