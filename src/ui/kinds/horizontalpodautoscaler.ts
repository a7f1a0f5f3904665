import type { KindPage } from './kind.ts';

export const horizontalPodAutoscaler: KindPage = {
  about: 'Every 15 seconds it compares what the pods of a workload use with a target, and sets the replicas to match.',
};
