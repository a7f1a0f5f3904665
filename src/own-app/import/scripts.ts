/** The assumption that a container is healthy although its scripts or probes fail in the model. */

import type { SimulatedCluster } from '../../engine/cluster.ts';
import type { Container } from '../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../model/api/object.ts';
import { fieldsAt, listAt } from '../../model/api/unvalidated.ts';
import { distinct } from '../../model/lists.ts';
import type { Act } from '../../model/protocol/act.ts';
import { descriptionOf, IMAGES, keyOfImage } from '../shared/image-descriptions.ts';
import { type App, type Assumption, podSpecOf } from './needs.ts';
import { hasScript, type Stuck } from './stuck.ts';
import { fieldsOf, textsAt } from './survey.ts';

/** It has no objects, because only the run shows which containers need it. */
export function scripts({ objects }: App): Assumption {
  const isAtRisk = (one: Container): boolean =>
    hasScript(one) || Boolean(one.livenessProbe ?? one.readinessProbe ?? one.startupProbe);
  const atRisk = objects.filter((object) =>
    ['initContainers', 'containers'].some((list) =>
      (listAt(podSpecOf(object), list) as unknown as Container[]).some(isAtRisk),
    ),
  );
  return { kind: 'scripts', names: distinct(atRisk.map(({ metadata }) => metadata.name)), objects: [] };
}

/** An init container often only waits for another workload, so it gets the chance to see that one work. */
export function firstToAssume(stuck: readonly Stuck[]): Stuck[] {
  const all = stuck.filter(({ doubtful }) => doubtful.length > 0);
  const running = all.filter(({ pods }) => pods[0]?.status?.phase !== 'Pending');
  return running.length > 0 ? running : all;
}

/** Says so in the descriptions of their images. */
export function describingAsHealthy(cluster: SimulatedCluster, stuck: readonly Stuck[]): Act[] {
  return distinct(stuck.map(({ workload }) => workload.metadata.namespace ?? null)).map((namespace) => {
    const data = { ...fieldsAt(cluster.get('ConfigMap', namespace, IMAGES), 'data') };
    for (const { workload, doubtful } of stuck)
      for (const { name, image = '' } of workload.metadata.namespace === namespace ? doubtful : []) {
        const key = Object.keys(data).find((one) => fieldsOf(String(data[one])).image === image) ?? keyOfImage(image);
        const before = fieldsOf(String(data[key] ?? ''));
        const assumeHealthy = distinct([...textsAt(before, 'assumeHealthy'), name]);
        data[key] = descriptionOf(image, before, { assumeHealthy });
      }
    const metadata = { name: IMAGES, namespace, annotations: { 'kube-orrery/assumed': 'true' } };
    return applying({ apiVersion: 'v1', kind: 'ConfigMap', metadata, data });
  });
}

const applying = (object: object): Act => ({ act: 'apply', text: JSON.stringify(object) });

const deleting = ({ kind, metadata: { name, namespace } }: KubernetesObject): Act => ({
  act: 'delete',
  ref: { kind, name, namespace },
  gracePeriodSeconds: 0,
});

/** A pod gets its descriptions when it is created. Nothing would replace a bare pod, or those of a Job that has given up. */
export function replacing({ workload, pods }: Stuck): Act[] {
  const { apiVersion, kind, metadata } = workload;
  if (kind !== 'Pod' && kind !== 'Job') return pods.map(deleting);
  const isOwn = ([key]: [string, unknown]): boolean => !/(^|\/)(controller-uid|job-name)$|^image\.orrery\//.test(key);
  const own = (fields: unknown): object => Object.fromEntries(Object.entries(fieldsAt(fields)).filter(isOwn));
  const ownOf = (given: unknown): object => ({
    labels: own(fieldsAt(given).labels),
    annotations: own(fieldsAt(given).annotations),
  });
  const { selector: _selector, ...spec } = fieldsAt(workload, 'spec');
  if (kind === 'Job') spec.template = { spec: podSpecOf(workload), metadata: ownOf(fieldsAt(spec.template).metadata) };
  const { name, namespace } = metadata;
  return [deleting(workload), applying({ apiVersion, kind, metadata: { name, namespace, ...ownOf(metadata) }, spec })];
}
