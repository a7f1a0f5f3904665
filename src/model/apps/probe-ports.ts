/** The model lets an unknown image answer on any port that its probes name, which hides a wrong one. */
import type { Service } from '../api/generated/types.ts';
import type { KubernetesObject } from '../api/object.ts';
import { containersOf } from '../api/pod-template.ts';
import { labelsLacking } from '../network/selected-workloads.ts';
import type { ObjectStore } from '../objects/object-store.ts';
import { podTemplateOf } from '../objects/references.ts';

/** The ports that the probes of these images use, although the pod declares others, or else its Services lead to others. */
export function strayProbePortsOf(store: ObjectStore, workload: KubernetesObject, images: readonly string[]): number[] {
  const template = podTemplateOf(workload);
  const containers = template ? containersOf(template) : [];
  const declared = containers.flatMap(({ ports = [] }) => ports).map(({ containerPort }) => containerPort);
  const stated = declared.length > 0 ? declared : targetPortsOf(store, workload);
  if (stated.length === 0) return [];
  return containers
    .filter(({ image = '' }) => images.includes(image))
    .flatMap(({ readinessProbe, livenessProbe, startupProbe }) => [readinessProbe, livenessProbe, startupProbe])
    .map((probe) => (probe?.httpGet ?? probe?.tcpSocket ?? probe?.grpc)?.port)
    .flatMap((port) => (typeof port === 'number' && !stated.includes(port) ? port : []));
}

/** Where its Services lead. */
export const targetPortsOf = (store: ObjectStore, workload: KubernetesObject): (number | string)[] =>
  (store.list('Service', workload.metadata.namespace) as Service[])
    .filter((service) => labelsLacking(service, workload)?.length === 0)
    .flatMap(({ spec }) => spec.ports ?? [])
    .map(({ port, targetPort = port }) => targetPort);
