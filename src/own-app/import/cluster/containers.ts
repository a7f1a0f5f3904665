/** A copy does not run the programs in its containers. Each does what the dump says that it was doing. */

import type {
  ConfigMap,
  Container,
  ContainerStatus,
  Node,
  Pod,
  PodStatus,
  Service,
} from '../../../model/api/generated/types.ts';
import { controllerOf, isBeingDeleted, type KubernetesObject } from '../../../model/api/object.ts';
import { containersOf } from '../../../model/api/pod-template.ts';
import { matchesAll } from '../../../model/api/selectors.ts';
import { inheritedKeyOf, OBSERVED, type Observation, wasDown } from '../../../model/dump/cluster-copy.ts';
import { groupBy } from '../../../model/lists.ts';
import { podTemplateOf } from '../../../model/objects/references.ts';
import { IMAGES, keyOfImage } from '../../shared/image-descriptions.ts';
import type { Dump } from './dump.ts';
import { ownerKeyOf } from './owners.ts';
import { ASSUMED } from './placeholders.ts';

/** The kubelet sets these again. */
const OWN_CONDITION = /^(Ready|ContainersReady|Initialized|PodReadyToStartContainers)$/;
const STARTING = /^(ContainerCreating|PodInitializing)$/;

/** Describes every image as healthy, for the pods that are there and for those that replace them. */
export function describeImages(dump: Dump): void {
  const namespaceOf = ({ metadata }: KubernetesObject): string => metadata.namespace ?? '';
  const services = groupBy(dump.list<Service>('Service'), namespaceOf);
  for (const [namespace, objects] of groupBy(dump.objects.filter(podTemplateOf), namespaceOf)) {
    const uses = objects.flatMap((object) => {
      const template = podTemplateOf(object) as Pod;
      const ports = undeclaredPortsOf(template, services.get(namespace) ?? []);
      return containersOf(template).map(({ name, image = '' }) => ({ name, image, ports }));
    });
    const descriptions = new Map<string, object>();
    for (const [image, all] of groupBy(uses, (use) => use.image)) {
      const ports = [...new Set(all.flatMap((use) => use.ports))];
      const assumeHealthy = [...new Set(all.map(({ name }) => name))];
      descriptions.set(image, { image, inherit: true, assumeHealthy, ...(ports.length > 0 && { ports }) });
    }
    const data = Object.fromEntries(
      [...descriptions].map(([image, one]) => [keyOfImage(image).slice(-253), JSON.stringify(one)]),
    );
    const metadata = { name: IMAGES, namespace, annotations: ASSUMED };
    dump.add<ConfigMap>({ apiVersion: 'v1', kind: 'ConfigMap', metadata, data });
    for (const pod of objects.filter(({ kind }) => kind === 'Pod') as Pod[]) {
      const annotations = containersOf(pod).map(({ name, image = '' }) => [
        `image.orrery/${name}`,
        JSON.stringify({ ...descriptions.get(image), assumeHealthy: [name] }),
      ]);
      dump.annotate(pod, Object.fromEntries(annotations));
    }
  }
}

function undeclaredPortsOf(template: Pod, services: readonly Service[]): number[] {
  const declared = containersOf(template).flatMap(({ ports = [] }) => ports.map((port) => port.containerPort));
  return services
    .filter(({ spec }) => spec.selector && matchesAll(spec.selector, template.metadata?.labels))
    .flatMap(({ spec }) => spec.ports ?? [])
    .flatMap(({ targetPort }) => (typeof targetPort === 'number' && !declared.includes(targetPort) ? targetPort : []));
}

/** Notes in each pod how its containers were doing, and in a controller what was wrong with all pods of a revision. */
export function observeContainers(dump: Dump): void {
  const pods = dump.list<Pod>('Pod').filter((pod) => isToBeStarted(dump, pod));
  for (const siblings of groupBy(pods, (pod) => `${ownerKeyOf(pod)} ${inheritedKeyOf(pod)}`).values()) {
    const seen = siblings.map(observationsOf);
    for (const [i, pod] of siblings.entries()) {
      const annotations = Object.keys(seen[i] ?? {}).length > 0 && { [OBSERVED]: JSON.stringify(seen[i]) };
      dump.annotate({ ...pod, status: statusBeforeStart(pod) } as Pod, annotations || {});
    }
    const first = siblings[0];
    const owner = controllerOf(first);
    const controller = owner && dump.get(owner.kind, first.metadata.namespace, owner.name);
    const shared = Object.entries(seen[0] ?? {}).filter(([name]) => seen.every((one) => isFailure(one[name])));
    if (controller && shared.length > 0)
      dump.annotate(controller, { [inheritedKeyOf(first)]: JSON.stringify(Object.fromEntries(shared)) });
  }
}

const isFailure = (seen: Observation | undefined): boolean =>
  seen !== undefined && seen.is !== 'running' && !STARTING.test(seen.reason ?? '');

function isToBeStarted(dump: Dump, pod: Pod): boolean {
  const node = dump.get<Node>('Node', '', pod.spec.nodeName ?? '');
  return (
    node !== undefined && !wasDown(node) && !isBeingDeleted(pod) && !/Succeeded|Failed/.test(pod.status?.phase ?? '')
  );
}

function observationsOf(pod: Pod): Record<string, Observation> {
  const { initContainerStatuses = [], containerStatuses = [] } = pod.status ?? {};
  const seen: Record<string, Observation> = {};
  for (const container of containersOf(pod)) {
    const { name, image = '' } = container;
    const status = [...initContainerStatuses, ...containerStatuses].find((one) => one.name === name);
    const state = stateOf(pod, container, status);
    if (state) seen[name] = { image, ...state };
    // The others only wait for this one.
    if (state && isInitTask(pod, container)) break;
  }
  return seen;
}

const isInitTask = ({ spec }: Pod, container: Container): boolean =>
  spec.initContainers?.includes(container) === true && container.restartPolicy !== 'Always';

/** Undefined for a container that is doing what the model would have it do. */
function stateOf(
  pod: Pod,
  container: Container,
  status: ContainerStatus | undefined,
): Omit<Observation, 'image'> | undefined {
  if (status === undefined)
    return pod.status?.phase === 'Pending' ? { is: 'waiting', reason: 'ContainerCreating' } : undefined;
  const { waiting, terminated } = status.state ?? {};
  const isInit = isInitTask(pod, container);
  if (isInit && terminated?.exitCode === 0) return undefined;
  if (terminated || waiting?.reason === 'CrashLoopBackOff') {
    const { exitCode = 1, reason = exitCode === 0 ? 'Completed' : 'Error' } =
      terminated ?? status.lastState?.terminated ?? {};
    return { is: 'exiting', exitCode, reason };
  }
  if (waiting) return { is: 'waiting', reason: waiting.reason, message: waiting.message };
  if (!status.ready && !isInit) return { is: 'unready' };
  return isInit || controllerOf(pod)?.kind === 'Job' ? { is: 'running' } : undefined;
}

/** The kubelet takes the restart counts, the last exits and the conditions of readiness gates from here. */
function statusBeforeStart({ status = {} }: Pod): PodStatus {
  const restarted = (all: ContainerStatus[] = []): ContainerStatus[] =>
    all
      .filter(({ restartCount }) => restartCount > 0)
      .map(({ name, image, restartCount, lastState }) => ({
        name,
        image,
        imageID: '',
        ready: false,
        restartCount,
        lastState,
      }));
  return {
    phase: 'Pending',
    startTime: status.startTime,
    qosClass: status.qosClass,
    conditions: status.conditions?.filter(({ type }) => !OWN_CONDITION.test(type)),
    initContainerStatuses: restarted(status.initContainerStatuses),
    containerStatuses: restarted(status.containerStatuses),
  };
}
