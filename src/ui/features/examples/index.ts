import admissionApps from '../../../examples/admission-apps.yaml?raw';
import admissionPolicy from '../../../examples/admission-policy.yaml?raw';
import antiAffinity from '../../../examples/anti-affinity.yaml?raw';
import autoscaler from '../../../examples/autoscaler.yaml?raw';
import crashLoop from '../../../examples/crash-loop.yaml?raw';
import cronJob from '../../../examples/cronjob.yaml?raw';
import customDefinition from '../../../examples/custom-definition.yaml?raw';
import customObject from '../../../examples/custom-object.yaml?raw';
import daemonSet from '../../../examples/daemonset.yaml?raw';
import gateClosed from '../../../examples/gate-closed.yaml?raw';
import gateOpen from '../../../examples/gate-open.yaml?raw';
import gateway from '../../../examples/gateway.yaml?raw';
import ingress from '../../../examples/ingress.yaml?raw';
import initContainers from '../../../examples/init-containers.yaml?raw';
import job from '../../../examples/job.yaml?raw';
import livenessExec from '../../../examples/liveness-exec.yaml?raw';
import loadBalancer from '../../../examples/load-balancer.yaml?raw';
import networkPolicy from '../../../examples/network-policy.yaml?raw';
import nginxDeployment from '../../../examples/nginx-deployment.yaml?raw';
import nodeAffinity from '../../../examples/node-affinity.yaml?raw';
import operatorObject from '../../../examples/operator-object.yaml?raw';
import preemptionFull from '../../../examples/preemption-full.yaml?raw';
import preemptionUrgent from '../../../examples/preemption-urgent.yaml?raw';
import quota from '../../../examples/quota.yaml?raw';
import readiness from '../../../examples/readiness.yaml?raw';
import replicationController from '../../../examples/replicationcontroller.yaml?raw';
import rolloutBad from '../../../examples/rollout-bad.yaml?raw';
import rolloutGood from '../../../examples/rollout-good.yaml?raw';
import statefulSet from '../../../examples/statefulset.yaml?raw';
import tooBig from '../../../examples/too-big.yaml?raw';
import topologySpread from '../../../examples/topology-spread.yaml?raw';
import volume from '../../../examples/volume.yaml?raw';
import web from '../../../examples/web.yaml?raw';
import english from '../../../languages/en/examples.json';
import { goYaml } from '../../../model/api/go-yaml.ts';
import { gatewayApi } from '../../../model/install-files/gateway-api.ts';
import metricsServer from '../../../model/install-files/metrics-server.yaml?raw';
import operator from '../../../model/operator.yaml?raw';
import { catalogue } from '../../../words/catalogue.ts';

const TEXT = catalogue('examples', english);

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

const PREFERS_WORKER = `      affinity:
        nodeAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              preference:
                matchExpressions:
                  - { key: kubernetes.io/hostname, operator: In, values: [kind-worker] }
`;

/** Lessons that apply the file by its name expect the controller on the control plane, so only the gallery moves it. */
const onWorker = (text: string): string =>
  text
    .replace('the control-plane node', 'its node, which is usually kind-worker')
    .replace(/^ {6}nodeSelector:\n(.|\n)*?(?=^ {6}containers:)/m, PREFERS_WORKER);

export const EXAMPLES: readonly Example[] = [
  {
    id: 'web',
    ...TEXT.web,
    steps: one(web),
    page: 'concepts/services-networking/service/',
  },
  {
    id: 'statefulset',
    ...TEXT.statefulset,
    steps: one(statefulSet),
    page: 'concepts/workloads/controllers/statefulset/',
  },
  {
    id: 'job',
    ...TEXT.job,
    steps: one(job),
    page: 'concepts/workloads/controllers/job/',
  },
  {
    id: 'cronjob',
    ...TEXT.cronjob,
    steps: one(cronJob),
    page: 'concepts/workloads/controllers/cron-jobs/',
  },
  {
    id: 'autoscaler',
    ...TEXT.autoscaler,
    steps: [
      { label: '1. metrics-server', text: metricsServer },
      { label: TEXT.steps.appAndAutoscaler, text: autoscaler },
    ],
    page: 'tasks/run-application/horizontal-pod-autoscale-walkthrough/',
  },
  {
    id: 'load-balancer',
    ...TEXT['load-balancer'],
    steps: one(loadBalancer),
    page: 'tasks/access-application-cluster/create-external-load-balancer/',
  },
  {
    id: 'ingress',
    ...TEXT.ingress,
    steps: one(onWorker(ingress)),
    page: 'concepts/services-networking/ingress/',
  },
  {
    id: 'gateway',
    ...TEXT.gateway,
    steps: [
      {
        label: TEXT.steps.gatewayController,
        text: gatewayApi()
          .map((object) => goYaml(object))
          .join('---\n'),
      },
      { label: TEXT.steps.canary, text: gateway },
    ],
    page: 'concepts/services-networking/gateway/',
  },
  {
    id: 'network-policy',
    ...TEXT['network-policy'],
    steps: one(networkPolicy),
    page: 'concepts/services-networking/network-policies/',
  },
  {
    id: 'nginx-deployment',
    title: 'nginx Deployment',
    ...TEXT['nginx-deployment'],
    steps: one(nginxDeployment),
    page: 'concepts/workloads/controllers/deployment/',
  },
  {
    id: 'rolling-update',
    ...TEXT['rolling-update'],
    steps: [
      { label: TEXT.steps.workingVersion, text: rolloutGood },
      { label: TEXT.steps.badVersion, text: rolloutBad },
    ],
    page: 'concepts/workloads/controllers/deployment/#failed-deployment',
  },
  {
    id: 'daemonset',
    ...TEXT.daemonset,
    steps: one(daemonSet),
    page: 'concepts/workloads/controllers/daemonset/',
  },
  {
    id: 'liveness-exec',
    ...TEXT['liveness-exec'],
    steps: one(livenessExec),
    page: 'tasks/configure-pod-container/configure-liveness-readiness-startup-probes/',
  },
  {
    id: 'readiness',
    ...TEXT.readiness,
    steps: one(readiness),
    page: 'concepts/configuration/liveness-readiness-startup-probes/',
  },
  {
    id: 'crash-loop',
    ...TEXT['crash-loop'],
    steps: one(crashLoop),
    page: 'concepts/workloads/pods/pod-lifecycle/#container-restarts',
  },
  {
    id: 'init-containers',
    ...TEXT['init-containers'],
    steps: one(initContainers),
    page: 'concepts/workloads/pods/init-containers/',
  },
  {
    id: 'too-big',
    ...TEXT['too-big'],
    steps: one(tooBig),
    page: 'concepts/configuration/manage-resources-containers/',
  },
  {
    id: 'node-affinity',
    ...TEXT['node-affinity'],
    steps: one(nodeAffinity),
    page: 'concepts/scheduling-eviction/assign-pod-node/',
  },
  {
    id: 'anti-affinity',
    ...TEXT['anti-affinity'],
    steps: one(antiAffinity),
    page: 'concepts/scheduling-eviction/assign-pod-node/#inter-pod-affinity-and-anti-affinity',
  },
  {
    id: 'topology-spread',
    ...TEXT['topology-spread'],
    steps: one(topologySpread),
    page: 'concepts/scheduling-eviction/topology-spread-constraints/',
  },
  {
    id: 'scheduling-gates',
    ...TEXT['scheduling-gates'],
    steps: [
      { label: TEXT.steps.gateClosed, text: gateClosed },
      { label: TEXT.steps.gateOpen, text: gateOpen },
    ],
    page: 'concepts/scheduling-eviction/pod-scheduling-readiness/',
  },
  {
    id: 'replicationcontroller',
    ...TEXT.replicationcontroller,
    steps: one(replicationController),
    page: 'concepts/workloads/controllers/replicationcontroller/',
  },
  {
    id: 'preemption',
    ...TEXT.preemption,
    steps: [
      { label: TEXT.steps.fillTheNodes, text: preemptionFull },
      { label: TEXT.steps.anUrgentPod, text: preemptionUrgent },
    ],
    page: 'concepts/scheduling-eviction/pod-priority-preemption/',
  },
  {
    id: 'volume',
    ...TEXT.volume,
    steps: one(volume),
    page: 'concepts/storage/persistent-volumes/',
  },
  {
    id: 'custom-resource',
    ...TEXT['custom-resource'],
    steps: [
      { label: TEXT.steps.theDefinition, text: customDefinition },
      { label: TEXT.steps.anObject, text: customObject },
    ],
    page: 'tasks/extend-kubernetes/custom-resources/custom-resource-definitions/',
  },
  {
    id: 'operator',
    ...TEXT.operator,
    steps: one(`${operator}---\n${operatorObject}`),
    page: 'concepts/extend-kubernetes/operator/',
  },
  {
    id: 'quota',
    ...TEXT.quota,
    steps: one(quota),
    page: 'concepts/policy/resource-quotas/',
  },
  {
    id: 'admission-policy',
    ...TEXT['admission-policy'],
    steps: [
      { label: TEXT.steps.thePolicy, text: admissionPolicy },
      { label: TEXT.steps.twoApps, text: admissionApps },
    ],
    page: 'reference/access-authn-authz/validating-admission-policy/',
  },
];

export function example(id: string): Example {
  const found = EXAMPLES.find((candidate) => candidate.id === id);
  if (found === undefined) throw new Error(`There is no example ${id}.`);
  return found;
}
