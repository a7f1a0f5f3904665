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
};
