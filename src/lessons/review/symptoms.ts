/** Wrong fixes that treat a symptom, and leave its cause where it is. */

import type { SimulatedCluster } from '../../engine/cluster.ts';
import type { EndpointSlice, Pod, PodSpec } from '../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../model/api/object.ts';
import type { Condition } from '../../model/steps/conditions.ts';
import { sh } from '../../model/text/shell-word.ts';
import { endpointsOf, objectsOf, podsOf } from '../../runs/steps/counting.ts';
import { fieldAt, pairsAt } from '../../runs/steps/fields.ts';
import type { WrongWork } from '../format/calls.ts';
import type { Task } from '../format/lesson.ts';
import { changesIn } from './changed-fields.ts';
import { causeLeftIn, firstToTellApart, podsIn, type Versions, versionsIn, workloadsConcerned } from './differences.ts';
import { textsOf } from './subjects.ts';
import { targetOf, type WrongWay } from './wrong-work.ts';

interface Treatment {
  readonly what: WrongWork['what'];
  readonly commands: readonly string[];
  /** What shows the treatment itself. Without it, the cause that is left does. */
  readonly ruledOutBy?: Condition;
}

export function symptomsTreatedIn(task: Task, before: SimulatedCluster, solved: SimulatedCluster): WrongWay[] {
  const services = versionsIn(before, solved, ['Service']).filter(({ old }) => fieldAt(old, 'spec.selector'));
  const scales = task.solution.flatMap(textsOf).some((text) => text.includes('kubectl scale'));
  const treatments = [editedPods, copiedPods, pinnedPods, ...(scales ? [] : [scaledByHand])];
  return [
    ...workloadsConcerned(before, solved).flatMap((one) => treatments.flatMap((treat) => treat(one, before, solved))),
    ...services.flatMap((one) => [relabelledPods, forcedEndpoints].flatMap((treat) => treat(one, before, solved))),
    ...writtenFiles(task, before),
  ]
    .filter(({ commands }) => commands.length > 0)
    .map(({ what, commands, ruledOutBy }) => ({
      work: { what, right: '', wrong: '' },
      attempts: [commands],
      caughtBy: (_, wrong) =>
        ruledOutBy ? firstToTellApart([ruledOutBy], solved, wrong) : causeLeftIn(before, solved, wrong),
    }));
}

const nameOf = ({ metadata: { name = '', namespace = 'default' } }: Pod): string[] =>
  namespace === 'default' ? [name] : [name, '-n', namespace];
const json = (value: unknown): string => JSON.stringify(value);
const creationOf = (object: object): string => sh`echo ${json(object)} | kubectl create -f -`;
const specOf = (workload?: KubernetesObject): PodSpec => fieldAt(workload, 'spec.template.spec') as PodSpec;

/** Of a running pod, only the images, tolerations and labels can be changed. */
function editedPods({ object, old }: Versions, before: SimulatedCluster): Treatment[] {
  const { containers, tolerations = [] } = specOf(object);
  const added = tolerations.slice(specOf(old).tolerations?.length);
  const patch = added.map((value) => ({ op: 'add', path: '/spec/tolerations/-', value }));
  const commands = podsIn(before, object).flatMap((pod) => [
    ...containers
      .filter(({ name, image }) => pod.spec?.containers.some((one) => one.name === name && one.image !== image))
      .map(({ name, image }) => sh`kubectl set image pod ${nameOf(pod)} ${name}=${image ?? ''}`),
    ...(added.length > 0 ? [sh`kubectl patch pod ${nameOf(pod)} --type=json -p ${json(patch)}`] : []),
    ...pairsAt(object, 'spec.template.metadata.labels')
      .filter((pair) => !pairsAt(pod, 'metadata.labels').includes(pair))
      .map((pair) => sh`kubectl label pod ${nameOf(pod)} ${pair} --overwrite`),
  ]);
  return [{ what: 'pods-edited', commands }];
}

const MOST_COPIES = 6;

/** Bare pods with the corrected template, beside a workload that keeps the faulty one. */
function copiedPods({ object, old }: Versions, _: SimulatedCluster, solved: SimulatedCluster): Treatment[] {
  const { length } = podsIn(solved, object, 'ready');
  const isCorrected = changesIn(object, old).some(({ path }) => /^spec\.template\.spec\.(?!.*\.image$)/.test(path));
  if (!isCorrected || length === 0 || length > MOST_COPIES) return [];
  const labels = fieldAt(object, 'spec.template.metadata.labels');
  const metadata = { generateName: 'stand-in-', namespace: object.metadata.namespace, labels };
  const creation = creationOf({ apiVersion: 'v1', kind: 'Pod', metadata, spec: specOf(object) });
  return [{ what: 'pods-copied', commands: [`for i in $(seq ${length}); do ${creation}; done`] }];
}

function pinnedPods({ object, which }: Versions, before: SimulatedCluster, solved: SimulatedCluster): Treatment[] {
  const nodeName = podsIn(solved, object, 'ready').at(-1)?.spec?.nodeName;
  const isFree = !object.metadata.ownerReferences && !specOf(object).nodeName;
  if (!nodeName || !isFree || podsIn(before, object, 'unplaced').length === 0) return [];
  return [
    {
      what: 'pinned',
      commands: [sh`kubectl patch ${targetOf(which)} -p ${json({ spec: { template: { spec: { nodeName } } } })}`],
      ruledOutBy: { ...which, where: { 'spec.template.spec.nodeName': { exists: false } } },
    },
  ];
}

/** The number of replicas belongs to an autoscaler or an operator. */
function scaledByHand({ object, old, which }: Versions, _: SimulatedCluster, solved: SimulatedCluster): Treatment[] {
  const { name = '', namespace, ownerReferences } = object.metadata;
  const replicas = fieldAt(object, 'spec.replicas');
  const where = { 'spec.scaleTargetRef.name': name };
  const isManaged = ownerReferences ?? objectsOf(solved, 'HorizontalPodAutoscaler', { namespace, where })[0];
  if (!isManaged || replicas === fieldAt(old, 'spec.replicas')) return [];
  return [{ what: 'scaled-by-hand', commands: [sh`kubectl scale ${targetOf(which)} --replicas=${String(replicas)}`] }];
}

/** The pods are made to fit a selector that the solution corrects. For a pod without an owner, that is a fix. */
function relabelledPods({ object, old, which }: Versions, before: SimulatedCluster): Treatment[] {
  const faulty = pairsAt(old, 'spec.selector');
  const right = pairsAt(object, 'spec.selector');
  const ownedPods = (selector: readonly string[]): Pod[] =>
    podsOf(before, selector.join(','), which).filter(({ metadata }) => metadata.ownerReferences?.length);
  const had = ownedPods(faulty);
  const wanted = ownedPods(right);
  if (wanted.length === 0) return [];
  const missing = wanted.filter((pod) => !had.includes(pod));
  const extra = had.filter((pod) => !wanted.includes(pod));
  const commands = [
    ...missing.map((pod) => sh`kubectl label pod ${nameOf(pod)} ${faulty} --overwrite`),
    ...extra.map((pod) => sh`kubectl label pod ${nameOf(pod)} ${faulty.at(-1)?.split('=')[0] ?? ''}-`),
  ];
  return [{ what: 'pods-edited', commands }];
}

const SERVICE_NAME = 'kubernetes.io/service-name';

/** A Service without endpoints gets the addresses of today's pods, or is told to ignore their readiness. */
function forcedEndpoints({ object, which }: Versions, before: SimulatedCluster, solved: SimulatedCluster): Treatment[] {
  const { name = '', namespace } = object.metadata;
  const selector = pairsAt(object, 'spec.selector').join(',');
  const running = { namespace, where: { 'status.phase': 'Running' } };
  const pods = podsOf(before, selector, running);
  const isRepaired = endpointsOf(before, name, which).length === 0 && endpointsOf(solved, name, which).length > 0;
  if (!isRepaired || pods.length === 0) return [];
  const slices = { ...which, objects: 'EndpointSlice', where: { [`metadata.labels.${SERVICE_NAME}`]: name } };
  const slice = {
    apiVersion: 'discovery.k8s.io/v1',
    kind: 'EndpointSlice',
    metadata: { name: `${name}-by-hand`, namespace, labels: { [SERVICE_NAME]: name } },
    addressType: 'IPv4',
    ports: (objectsOf(solved, 'EndpointSlice', slices) as EndpointSlice[]).find(({ ports }) => ports?.length)?.ports,
    endpoints: pods.map(({ status }) => ({ addresses: [status?.podIP], conditions: { ready: true } })),
  };
  const written: Treatment = {
    what: 'endpoints-forced',
    commands: [creationOf(slice)],
    ruledOutBy: { ...slices, where: { ...slices.where, 'metadata.ownerReferences': { exists: false } }, count: 0 },
  };
  const published: Treatment = {
    what: 'endpoints-forced',
    commands: [sh`kubectl patch ${targetOf(which)} -p ${json({ spec: { publishNotReadyAddresses: true } })}`],
    ruledOutBy: { ...which, where: { 'spec.publishNotReadyAddresses': { not: true } } },
  };
  return podsOf(before, selector, { ...running, are: 'unready' }).length > 0 ? [written, published] : [written];
}

/** What a condition looks for is written into the containers: the file itself, or the file that a container prints. */
function writtenFiles({ until, solution }: Task, before: SimulatedCluster): Treatment[] {
  if (solution.flatMap(textsOf).some((text) => /kubectl (exec|cp)\b/.test(text))) return [];
  const commands = [until].flat().flatMap(({ file, in: holders, logs, container, namespace, contains = [], count }) =>
    podsOf(before, holders ?? logs ?? '', { namespace, where: { 'status.phase': 'Running' } }).flatMap((pod) => {
      const { command = [], args = [] } = pod.spec?.containers.find(({ name }) => name === (container ?? name)) ?? {};
      const path = file ?? /\b(?:tail|cat) [^;|&/]*(\/[\w./-]+)/.exec([...command, ...args].join(' '))?.[1];
      if (path === undefined || count === 0) return [];
      const script = sh`mkdir -p ${path.replace(/[^/]*$/, '')}; echo ${[contains].flat().join(' ')} >> ${path}`;
      return sh`kubectl exec ${nameOf(pod)} ${container ? ['-c', container] : []} -- sh -c ${script}`;
    }),
  );
  return [{ what: 'file-written', commands }];
}
