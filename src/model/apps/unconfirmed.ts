/** What the fields of a workload leave open about its ports and its data. */
import type { KubernetesObject } from '../api/object.ts';
import type { Unconfirmed } from '../drill/survey.ts';
import type { ObjectStore } from '../objects/object-store.ts';
import { strayProbePortsOf, unstatedPortsOf } from './probe-ports.ts';
import { assumedDataPathsOf } from './workload-data.ts';

/** Only the ports of these `images` are in doubt. */
export function unconfirmedOf(
  store: ObjectStore,
  workload: KubernetesObject,
  images: readonly string[],
): Unconfirmed[] {
  const { name } = workload.metadata;
  const ports = [...unstatedPortsOf(store, workload, images), ...strayProbePortsOf(store, workload, images)];
  const paths = assumedDataPathsOf(store, workload);
  return [
    ...ports.map((port): Unconfirmed => ({ question: 'listens', name: `port/${name}:${port}` })),
    ...paths.map((path): Unconfirmed => ({ question: 'writes', name: `data/${name}:${path}` })),
  ];
}
