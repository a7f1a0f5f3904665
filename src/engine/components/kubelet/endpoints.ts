import type { KubeletState, PodWorker } from './state.ts';

const podList = (items: readonly object[]): object => ({ kind: 'PodList', apiVersion: 'v1', metadata: {}, items });

const runningOf = ({ runs }: PodWorker) => Object.values(runs).filter(({ state }) => state === 'RUNNING');

/** What a kubelet says of itself. Source: pkg/kubelet/server/server.go */
export const ENDPOINTS: Readonly<Record<string, (state: KubeletState) => unknown>> = {
  '/healthz': () => 'ok',
  // As the kubelet knows them, which may be ahead of the API server.
  '/pods': ({ pods }) =>
    podList(
      [...pods.values()]
        .filter(({ gone }) => !gone)
        .map(({ pod: { metadata, spec }, status }) => ({ metadata, spec, status })),
    ),
  // As far as the container runtime knows them.
  '/runningpods': ({ pods }) =>
    podList(
      [...pods.values()]
        .filter((worker) => worker.sandbox?.ready || runningOf(worker).length > 0)
        .map((worker) => ({
          metadata: { name: worker.pod.metadata.name, namespace: worker.pod.metadata.namespace, uid: worker.uid },
          spec: { containers: runningOf(worker).map(({ name, image }) => ({ name, image, resources: {} })) },
          status: {},
        })),
    ),
};
