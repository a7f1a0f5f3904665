import type { BeatFacts } from '../beat-facts.ts';
import type { BeatText, Words } from '../language.ts';
import { CLOUD_BEATS } from './beats-of-cloud.ts';
import { CLUSTER_BEATS } from './beats-of-cluster.ts';
import { POD_BEATS } from './beats-of-pods.ts';
import { REQUEST_BEATS } from './beats-of-requests.ts';
import { WISH_BEATS } from './beats-of-wishes.ts';
import { MILESTONE_BEATS } from './milestones.ts';
import { WORKLOAD_BEATS } from './workloads.ts';

/**
 * What is in a sentence has just been seen. It says what has changed for somebody, in 25 words at most, and Kubernetes'
 * own word for a thing once.
 */
export const BEATS: Words<BeatFacts, BeatText> = {
  ...WISH_BEATS,
  ...MILESTONE_BEATS,
  ...WORKLOAD_BEATS,
  ...CLOUD_BEATS,
  ...POD_BEATS,
  ...REQUEST_BEATS,
  ...CLUSTER_BEATS,
  'manifest-applied': ({ objects }) => ({
    title: 'A manifest is applied',
    lead: `You apply ${objects} objects.`,
    rest: 'The API server stores them in etcd.',
  }),
  'apps-pods-made': ({ apps, pods }) => ({
    title: 'Pods are created',
    lead: `Controllers create ${pods} pods for ${apps} workloads.`,
    rest: '',
  }),
  'apps-ready': ({ ready, wanted }) => ({
    title: 'Pods are ready',
    lead: `${ready} of ${wanted} pods are ready.`,
    rest: '',
  }),
  'app-stuck': ({ app, ready, wanted, obstacle }) => ({
    title: `${app} is not ready`,
    lead: `${app} has ${ready} of ${wanted} pods ready:`,
    rest: `${Object.values(obstacle).slice(0, 3).join(' ')}.`,
  }),
  'rollout-pods-made': ({ set, oldSet }) => ({
    title: 'A new ReplicaSet',
    lead: `The new ReplicaSet ${set} starts`,
    rest: `beside the old one, ${oldSet}.`,
  }),
  'rollout-done': ({ set, oldSet }) => ({
    title: 'The rollout is complete',
    lead: `ReplicaSet ${set} has replaced`,
    rest: `all pods of ${oldSet}.`,
  }),
  'eviction-refused': ({ budget }) => ({
    title: 'An eviction is refused',
    lead: `PodDisruptionBudget ${budget} allows no eviction.`,
    rest: '',
  }),
  'drain-blocked': ({ budget, refusals }) => ({
    title: 'The drain is blocked',
    lead: `PodDisruptionBudget ${budget} blocks the drain:`,
    rest: `${refusals} evictions were refused.`,
  }),
};
