import type { Mirror } from '../../mirror/mirror.ts';
import type { HorizontalPodAutoscaler, Job, Pod } from '../../model/api/generated/types.ts';
import { endOf } from '../../model/api/workload-status.ts';
import { isNodeReady } from '../../model/pods/why-pod-waits.ts';
import { blindnessOf } from '../../words/blindness.ts';
import type { AppFact, AppLine } from './line.ts';
import type { Surroundings } from './surroundings.ts';
import { whyPod } from './why-pod.ts';

/** Why a StatefulSet's pod that is to go is not replaced. */
export function whyHeld({ metadata, spec: { nodeName: node } }: Pod, around: Surroundings): AppFact | undefined {
  const isHeld =
    metadata.deletionTimestamp &&
    metadata.ownerReferences?.[0]?.kind === 'StatefulSet' &&
    node &&
    !isNodeReady(node, around);
  return isHeld ? { say: 'member-held', pod: metadata.name, node } : undefined;
}

/** What is wrong with a Job, or with the newest one of a CronJob; one that works or is complete has no line. */
export function jobLine(of: string, name: string, mirror: Mirror, around: Surroundings): AppLine | undefined {
  const ownedBy = (key: string): readonly string[] => mirror.ownedBy(mirror.object(key)?.metadata.uid ?? '');
  const to = of.startsWith('Job/') ? of : (ownedBy(of).toSorted().at(-1) ?? '');
  const job = mirror.object<Job>(to);
  const end = job && endOf(job);
  if (end?.type === 'Failed')
    return {
      of,
      to,
      state: 'fails',
      brief: { say: 'job-lost', job: name },
      why: { say: 'job-given-up', reason: end.reason ?? '' },
    };
  if (job === undefined || end || job.spec.suspend) return undefined;
  const { active = 0, ready = 0, failed = 0 } = job.status ?? {};
  const waits = { of, state: 'waits', brief: { say: 'job-waits', job: name } } as const;
  if (active === 0 && failed > 0) return { ...waits, to, why: { say: 'job-retries', failed } };
  for (const key of ready < active ? ownedBy(to) : []) {
    const pod = mirror.object<Pod>(key);
    const why = pod && /Pending|Running/.test(pod.status?.phase ?? '') && whyPod(pod, around);
    if (why) return { ...waits, to: key, why };
  }
  return undefined;
}

/** An autoscaler that cannot calculate; its first figures take a while, and zero replicas are intended. */
export function autoscalerLine(of: string, mirror: Mirror): AppLine | undefined {
  const scaler = mirror.object(of) as HorizontalPodAutoscaler;
  const because = blindnessOf(scaler.status?.conditions);
  if (because === undefined || because === 'no-figures' || because === 'zero') return undefined;
  return {
    of,
    to: of,
    state: 'waits',
    brief: { say: 'autoscaler-stuck', app: scaler.spec.scaleTargetRef.name },
    why: { say: 'autoscaler-cannot', because },
  };
}
