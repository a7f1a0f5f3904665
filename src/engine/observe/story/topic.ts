import type { Happening, What } from '../happenings/happening.ts';
import { FOLLOWS_MS } from './group.ts';
import type { Thread } from './threads/thread.ts';

/** What beats are about. */
export type Topic = CommonTopic | Thread;

/** What any cluster has to tell. */
export type CommonTopic =
  | 'workload-applied'
  | 'service'
  | 'objects'
  | 'sets'
  | 'made'
  | 'placed'
  | 'unplaced'
  | 'containers'
  | 'ready'
  | 'listed'
  | 'rules'
  | 'unready'
  | 'leaving'
  | 'given-up'
  | 'gone'
  | 'done'
  | 'image'
  | 'probe'
  | 'crashed'
  | 'crashing'
  | 'silent'
  | 'back'
  | 'unwell'
  | 'joined'
  | 'leader'
  | 'etcd-led'
  | 'ended'
  | 'started'
  | 'cut-off'
  | 'refused'
  | 'outside'
  | 'others'
  // Only when every part is told.
  | 'counted'
  | 'addressed'
  | 'fetching'
  | 'tainted';

/** What follows from other things on other machines, or is reported once a second. */
const SLOW: ReadonlySet<What> = new Set([
  'rules-written',
  'endpoints-listed',
  'pod-unready',
  'pod-gone',
  'pod-ready',
  'leader-chosen',
]);
const OF_SERVICES: ReadonlySet<What> = new Set(['endpoints-listed', 'rules-written']);
const GAP_MS = 400;
/** Containers of one node start one after the other. */
const CONTAINERS_GAP_MS = 800;

/** Whether it only follows from what the topic's sentence says. */
export const isAftermath = ({ what }: Happening, topic: Topic): boolean =>
  topic === 'leaving' ? what !== 'pod-ending' : topic === 'crashed' && OF_SERVICES.has(what);

/** How long after the last of a group this still belongs to it. */
export function gapMsOf({ what }: Happening, topic: Topic): number {
  if (typeof topic !== 'string') return topic.gapMs ?? GAP_MS;
  // Each fault has a sentence of its own.
  if (what === 'fault') return -1;
  if (SLOW.has(what)) return FOLLOWS_MS;
  return topic === 'containers' ? CONTAINERS_GAP_MS : GAP_MS;
}
