/** Apps that call each other, for layouts that need no running cluster. */

import { createCluster } from '../../engine/index.ts';
import type { KubernetesObject } from '../../model/api/object.ts';
import { keyIn } from '../../model/objects/keys.ts';
import { Mirror } from '../../replay/mirror/mirror.ts';

/** For each entry a Deployment with its Service and its pod. It calls the apps whose numbers the entry lists. */
export function callingApps(
  calls: readonly (readonly number[])[],
  { namespaces = 1, hasLongNames = false, isPublished = true, imageOf = (_: number): string => 'nginx' } = {},
): KubernetesObject[] {
  const nameOf = (i: number): string => (hasLongNames ? `app-${i}-`.padEnd(63, 'm') : `app-${i}`);
  const namespaceOf = (i: number): string => `team-${i % namespaces}`;
  return calls.flatMap((callees, i) => {
    const metadata = { name: nameOf(i), namespace: namespaceOf(i) };
    const labels = { app: nameOf(i) };
    const env = callees.map((to, n) => ({ name: `PEER${n}_ADDR`, value: `${nameOf(to)}.${namespaceOf(to)}.svc:80` }));
    const spec = { containers: [{ name: 'main', image: imageOf(i), env }] };
    const owner = { apiVersion: 'apps/v1', kind: 'Deployment', name: metadata.name, uid: `${i}`, controller: true };
    return [
      { apiVersion: 'v1', kind: 'Namespace', metadata: { name: metadata.namespace } },
      {
        apiVersion: 'apps/v1',
        kind: 'Deployment',
        metadata: { ...metadata, uid: `${i}` },
        spec: { template: { metadata: { labels }, spec } },
      },
      {
        apiVersion: 'v1',
        kind: 'Service',
        metadata,
        spec: {
          type: i === 0 && isPublished ? 'NodePort' : 'ClusterIP',
          clusterIP: '10.96.0.2',
          selector: labels,
          ports: [{ port: 80 }],
        },
      },
      {
        apiVersion: 'v1',
        kind: 'Pod',
        metadata: { ...metadata, labels, ownerReferences: [owner] },
        spec,
        status: { phase: 'Pending' },
      },
    ];
  });
}

/** The workers have no Services, and all call `app-0`. */
export const serverWithWorkers = (count: number): KubernetesObject[] =>
  callingApps([[], ...Array(count).fill([0])]).filter(
    ({ kind, metadata }) => kind !== 'Service' || metadata.name === 'app-0',
  );

let fresh: ReturnType<typeof createCluster> | undefined;

/** A new cluster's state with these objects added, which no controller has seen. */
export function objectsAlone(objects: readonly KubernetesObject[]): Mirror {
  fresh ??= createCluster({ seed: 1 });
  const state = new Mirror();
  const added = objects.map((object) => [keyIn(object), object] as const);
  const stop = fresh.observe((frame) => state.apply({ ...frame, objects: [...frame.objects, ...added] }));
  fresh.advance(1);
  stop();
  return state;
}
