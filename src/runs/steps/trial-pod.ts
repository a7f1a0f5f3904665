import { perform, type SimulatedCluster } from '../../engine/cluster.ts';
import type { Pod, PodSpec } from '../../model/api/generated/types.ts';
import { LESSON_PROGRAM } from '../../model/machines/address.ts';
import { podsOf } from './counting.ts';

const NAME = 'lesson-trial';
const PATIENCE_MS = 20_000;
const LOOK_EVERY_MS = 1_000;

/** Starts a pod without labels in a copy of a cluster. Undefined if the pod is refused or does not become ready. */
export function startTrialPod(copy: SimulatedCluster, spec: PodSpec, namespace = 'default'): Pod | undefined {
  const pod = { apiVersion: 'v1', kind: 'Pod', metadata: { name: NAME, namespace }, spec };
  perform(copy, {
    act: 'request',
    request: {
      program: LESSON_PROGRAM,
      method: 'POST',
      path: `/api/v1/namespaces/${namespace}/pods`,
      // A request holds only what JSON can, so fields that are undefined have to go.
      body: JSON.parse(JSON.stringify(pod)),
    },
  });
  for (const end = copy.now + PATIENCE_MS; copy.now < end; ) {
    copy.advance(LOOK_EVERY_MS);
    const [ready] = podsOf(copy, NAME, { namespace, are: 'ready' });
    if (ready) return ready;
  }
  return undefined;
}
