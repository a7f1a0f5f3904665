import type { KubernetesObject } from '../../../../model/api/object.ts';
import type { Run } from '../../laptop/program.ts';
import { wrong } from '../failure.ts';
import { objectsFound } from '../found.ts';
import type { Kubectl } from '../kubectl.ts';
import { describeAutoscaler } from './autoscaler.ts';
import { describeEvents } from './events.ts';
import {
  describeBudget,
  describeLimitRange,
  describeNamespace,
  describePriorityClass,
  describeQuota,
} from './limits.ts';
import {
  describeEndpointSlice,
  describeEndpoints,
  describeIngress,
  describeIngressClass,
  describeService,
} from './network.ts';
import { describeNetworkPolicy } from './network-policy.ts';
import { describeNode } from './node.ts';
import { describeAnything } from './others.ts';
import {
  describeBinding,
  describeConfigMap,
  describeRole,
  describeSecret,
  describeServiceAccount,
} from './settings.ts';
import { DescribeWriter } from './sheet.ts';
import { describeSigningRequest } from './signing-request.ts';
import { describeClaim, describeStorageClass, describeVolume } from './storage.ts';
import { describeCronJob, describeDeployment, describeJob, describePod, describeSet } from './workloads.ts';

type Describer = (sheet: DescribeWriter, object: KubernetesObject, kubectl: Kubectl) => void | Run<void>;

const DESCRIBERS: Readonly<Record<string, Describer>> = {
  CertificateSigningRequest: describeSigningRequest,
  ClusterRole: describeRole,
  ClusterRoleBinding: describeBinding,
  ConfigMap: describeConfigMap,
  CronJob: describeCronJob,
  DaemonSet: describeSet,
  Deployment: describeDeployment,
  EndpointSlice: describeEndpointSlice,
  Endpoints: describeEndpoints,
  HorizontalPodAutoscaler: describeAutoscaler,
  Ingress: describeIngress,
  IngressClass: describeIngressClass,
  Job: describeJob,
  LimitRange: describeLimitRange,
  Namespace: describeNamespace,
  NetworkPolicy: describeNetworkPolicy,
  Node: describeNode,
  PersistentVolume: describeVolume,
  PersistentVolumeClaim: describeClaim,
  Pod: describePod,
  PodDisruptionBudget: describeBudget,
  PriorityClass: describePriorityClass,
  ReplicaSet: describeSet,
  ReplicationController: describeSet,
  ResourceQuota: describeQuota,
  Role: describeRole,
  RoleBinding: describeBinding,
  Secret: describeSecret,
  Service: describeService,
  ServiceAccount: describeServiceAccount,
  StatefulSet: describeSet,
  StorageClass: describeStorageClass,
};

/** Kinds whose Events are never shown. */
const QUIET = new Set([
  'ClusterRole',
  'ClusterRoleBinding',
  'LimitRange',
  'Namespace',
  'NetworkPolicy',
  'ResourceQuota',
  'Role',
  'RoleBinding',
  'Secret',
]);

/** Source: staging/src/k8s.io/kubectl/pkg/cmd/describe/describe.go */
export function* describe(kubectl: Kubectl): Run {
  const { flags, args } = kubectl;
  if (args.length === 0 && !flags.has('filename') && !flags.has('kustomize')) throw wrong(kubectl.nothingNamed());
  const found = yield* objectsFound(kubectl, args, { allowsAll: true, prefixes: args.length === 2 });
  const isOne = found.list.length === 1 && found.failure === undefined && !found.list[0]?.isByPrefix;
  const showsEvents = flags.has('show-events')
    ? flags.isOn('show-events')
    : isOne || !kubectl.has('KubectlEventsOfOneObject');
  let isFirst = true;
  for (const { object, isByPrefix } of found.list) {
    const text = yield* describeObject(kubectl, object, showsEvents);
    kubectl.out(isByPrefix ? `${text}\n` : isFirst ? text : `\n\n${text}`);
    isFirst = false;
  }
  if (isFirst && found.failure === undefined) {
    const everywhere = flags.isOn('all-namespaces');
    kubectl.err(
      everywhere ? 'No resources found\n' : `No resources found in ${yield* kubectl.namespace()} namespace.\n`,
    );
  }
  if (found.failure !== undefined) throw found.failure;
  return 0;
}

function* describeObject(kubectl: Kubectl, object: KubernetesObject, showsEvents: boolean): Run<string> {
  const sheet = new DescribeWriter(kubectl.invocation.now(), kubectl.invocation.version);
  const describer = DESCRIBERS[object.kind] ?? describeAnything;
  const run = describer(sheet, object, kubectl);
  if (run !== undefined) yield* run;
  if (showsEvents && !QUIET.has(object.kind)) yield* describeEvents(kubectl, sheet, object);
  return sheet.toString();
}
