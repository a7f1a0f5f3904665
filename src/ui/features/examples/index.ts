import { phrase } from '../../../words/spoken.ts';
import antiAffinity from './anti-affinity.yaml?raw';
import autoscaler from './autoscaler.yaml?raw';
import crashLoop from './crash-loop.yaml?raw';
import cronJob from './cronjob.yaml?raw';
import customDefinition from './custom-definition.yaml?raw';
import customObject from './custom-object.yaml?raw';
import daemonSet from './daemonset.yaml?raw';
import gateClosed from './gate-closed.yaml?raw';
import gateOpen from './gate-open.yaml?raw';
import ingress from './ingress.yaml?raw';
import initContainers from './init-containers.yaml?raw';
import job from './job.yaml?raw';
import livenessExec from './liveness-exec.yaml?raw';
import loadBalancer from './load-balancer.yaml?raw';
import metricsServer from './metrics-server.yaml?raw';
import networkPolicy from './network-policy.yaml?raw';
import nginxDeployment from './nginx-deployment.yaml?raw';
import nodeAffinity from './node-affinity.yaml?raw';
import preemptionFull from './preemption-full.yaml?raw';
import preemptionUrgent from './preemption-urgent.yaml?raw';
import quota from './quota.yaml?raw';
import readiness from './readiness.yaml?raw';
import replicationController from './replicationcontroller.yaml?raw';
import rolloutBad from './rollout-bad.yaml?raw';
import rolloutGood from './rollout-good.yaml?raw';
import statefulSet from './statefulset.yaml?raw';
import tooBig from './too-big.yaml?raw';
import topologySpread from './topology-spread.yaml?raw';
import volume from './volume.yaml?raw';
import web from './web.yaml?raw';

export interface ExampleStep {
  /** Told apart from the other steps by it; empty when there is only one. */
  readonly label: string;
  readonly text: string;
}

/** A manifest to try, and what will be seen. examples.test.ts holds each description to what the engine does. */
export interface Example {
  readonly id: string;
  readonly title: string;
  readonly description: string;
  readonly steps: readonly ExampleStep[];
  /** Page of the Kubernetes documentation that explains it. */
  readonly page: string;
}

const one = (text: string): readonly ExampleStep[] => [{ label: '', text }];

export const EXAMPLES: readonly Example[] = [
  {
    id: 'web',
    title: phrase('Deployment and Service'),
    description: phrase('Three web servers, and one address that spreads requests over those that are ready.'),
    steps: one(web),
    page: 'concepts/services-networking/service/',
  },
  {
    id: 'statefulset',
    title: phrase('StatefulSet'),
    description: phrase(
      'db-0, db-1 and db-2 start in order, each with its own volume. Delete one: it comes back with its name and its data.',
    ),
    steps: one(statefulSet),
    page: 'concepts/workloads/controllers/statefulset/',
  },
  {
    id: 'job',
    title: phrase('Job'),
    description: phrase('Five pieces of work, two at a time. Pods that are done stay, with their logs.'),
    steps: one(job),
    page: 'concepts/workloads/controllers/job/',
  },
  {
    id: 'cronjob',
    title: phrase('CronJob'),
    description: phrase('A new Job every minute. The last three are kept.'),
    steps: one(cronJob),
    page: 'concepts/workloads/controllers/cron-jobs/',
  },
  {
    id: 'autoscaler',
    title: phrase('Autoscaler'),
    description: phrase(
      'Send requests to the Service shop and it gets more pods. Stop, and five minutes later they go again.',
    ),
    steps: [
      { label: '1. metrics-server', text: metricsServer },
      { label: phrase('2. app and autoscaler'), text: autoscaler },
    ],
    page: 'tasks/run-application/horizontal-pod-autoscale-walkthrough/',
  },
  {
    id: 'load-balancer',
    title: phrase('A public address'),
    description: phrase('In a cloud the Service gets a load balancer; anywhere else its address stays pending.'),
    steps: one(loadBalancer),
    page: 'tasks/access-application-cluster/create-external-load-balancer/',
  },
  {
    id: 'ingress',
    title: phrase('Ingress'),
    description: phrase('One address for two apps: a controller sends each request on by its path.'),
    steps: one(ingress),
    page: 'concepts/services-networking/ingress/',
  },
  {
    id: 'network-policy',
    title: phrase('NetworkPolicy'),
    description: phrase('A web server that only pods with a certain label can reach. All others hear nothing.'),
    steps: one(networkPolicy),
    page: 'concepts/services-networking/network-policies/',
  },
  {
    id: 'nginx-deployment',
    title: 'nginx Deployment',
    description: phrase('A Deployment makes a ReplicaSet, which makes three pods.'),
    steps: one(nginxDeployment),
    page: 'concepts/workloads/controllers/deployment/',
  },
  {
    id: 'rolling-update',
    title: phrase('Rolling update to a bad image'),
    description: phrase(
      'The new version cannot be pulled: the rollout stops and three of the four old pods keep serving.',
    ),
    steps: [
      { label: phrase('1. working version'), text: rolloutGood },
      { label: phrase('2. bad version'), text: rolloutBad },
    ],
    page: 'concepts/workloads/controllers/deployment/#failed-deployment',
  },
  {
    id: 'daemonset',
    title: phrase('DaemonSet'),
    description: phrase('One pod on every node, the control plane included.'),
    steps: one(daemonSet),
    page: 'concepts/workloads/controllers/daemonset/',
  },
  {
    id: 'liveness-exec',
    title: phrase('Liveness probe'),
    description: phrase('After half a minute the probe fails three times, and the kubelet restarts the container.'),
    steps: one(livenessExec),
    page: 'tasks/configure-pod-container/configure-liveness-readiness-startup-probes/',
  },
  {
    id: 'readiness',
    title: phrase('Readiness probe'),
    description: phrase(
      'The pod runs at once, but gets into the Service only after 20 seconds, when its probe succeeds.',
    ),
    steps: one(readiness),
    page: 'concepts/configuration/liveness-readiness-startup-probes/',
  },
  {
    id: 'crash-loop',
    title: phrase('Crash loop'),
    description: phrase('A container that keeps failing is restarted after longer and longer waits.'),
    steps: one(crashLoop),
    page: 'concepts/workloads/pods/pod-lifecycle/#container-restarts',
  },
  {
    id: 'init-containers',
    title: phrase('Init containers'),
    description: phrase('Two containers have to succeed, one after the other, before the app starts.'),
    steps: one(initContainers),
    page: 'concepts/workloads/pods/init-containers/',
  },
  {
    id: 'too-big',
    title: phrase('Requests that do not fit'),
    description: phrase('No node has 64 free CPUs: the pod stays Pending, and says why for every node.'),
    steps: one(tooBig),
    page: 'concepts/configuration/manage-resources-containers/',
  },
  {
    id: 'node-affinity',
    title: phrase('Node affinity'),
    description: phrase('Two nodes are allowed and one of them is preferred: kind-worker3 gets the pod.'),
    steps: one(nodeAffinity),
    page: 'concepts/scheduling-eviction/assign-pod-node/',
  },
  {
    id: 'anti-affinity',
    title: phrase('Pods that avoid each other'),
    description: phrase('Four pods that do not share a node, on three workers: the fourth stays Pending.'),
    steps: one(antiAffinity),
    page: 'concepts/scheduling-eviction/assign-pod-node/#inter-pod-affinity-and-anti-affinity',
  },
  {
    id: 'topology-spread',
    title: phrase('Topology spread'),
    description: phrase('Six pods, two on each of the three workers.'),
    steps: one(topologySpread),
    page: 'concepts/scheduling-eviction/topology-spread-constraints/',
  },
  {
    id: 'scheduling-gates',
    title: phrase('Scheduling gate'),
    description: phrase('The scheduler does not look at the pod before its gate is taken away.'),
    steps: [
      { label: phrase('1. gate closed'), text: gateClosed },
      { label: phrase('2. gate open'), text: gateOpen },
    ],
    page: 'concepts/scheduling-eviction/pod-scheduling-readiness/',
  },
  {
    id: 'replicationcontroller',
    title: phrase('ReplicationController'),
    description: phrase('Two pods, kept alive by the forerunner of the ReplicaSet.'),
    steps: one(replicationController),
    page: 'concepts/workloads/controllers/replicationcontroller/',
  },
  {
    id: 'preemption',
    title: phrase('Priority and preemption'),
    description: phrase('The workers are full when an urgent pod comes: one of lower priority has to go.'),
    steps: [
      { label: phrase('1. fill the nodes'), text: preemptionFull },
      { label: phrase('2. an urgent pod'), text: preemptionUrgent },
    ],
    page: 'concepts/scheduling-eviction/pod-priority-preemption/',
  },
  {
    id: 'volume',
    title: phrase('Data that outlives its pod'),
    description: phrase(
      'A claim gets a volume. Delete the pod: the next one finds the data there, but its emptyDir is empty.',
    ),
    steps: one(volume),
    page: 'concepts/storage/persistent-volumes/',
  },
  {
    id: 'custom-resource',
    title: phrase('A kind of your own'),
    description: phrase(
      'A definition adds the kind Backup. Its objects are checked, completed and stored, and nothing else happens.',
    ),
    steps: [
      { label: phrase('1. the definition'), text: customDefinition },
      { label: phrase('2. an object'), text: customObject },
    ],
    page: 'tasks/extend-kubernetes/custom-resources/custom-resource-definitions/',
  },
  {
    id: 'quota',
    title: phrase('Quota and limit range'),
    description: phrase('The namespace may have three pods: the other two of five are refused, and try again later.'),
    steps: one(quota),
    page: 'concepts/policy/resource-quotas/',
  },
];

export function example(id: string): Example {
  const found = EXAMPLES.find((candidate) => candidate.id === id);
  if (found === undefined) throw new Error(`There is no example ${id}.`);
  return found;
}
