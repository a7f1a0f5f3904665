/** Repairs that would survive the replacement of their pods, and still only hide the fault or postpone it. */

import type { SimulatedCluster } from '../../engine/cluster.ts';
import type { Container, Pod } from '../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../model/api/object.ts';
import { stringsIn } from '../../model/api/unvalidated.ts';
import { type Condition, leavesOf, pathsIn } from '../../model/steps/conditions.ts';
import { appsOf, inEffect, podsBehind } from '../../runs/steps/counting.ts';
import { fieldAt, valuesAt } from '../../runs/steps/fields.ts';
import { inKeyOrder } from '../../runs/steps/own-objects.ts';
import { startTrialPod } from '../../runs/steps/trial-pod.ts';
import type { Watch } from '../../runs/steps/watch.ts';
import type { FailedAttempt } from '../format/tasks.ts';

/** Controllers give these labels another value in each revision of a pod template. */
const REVISION_LABEL = /pod-template-hash|controller-revision-hash/;
const SELECTING_KINDS = ['Service', 'NetworkPolicy', 'PodDisruptionBudget'];
/** Where those kinds have their selectors. */
const SELECTORS = ['selector', 'podSelector', 'ingress.*.from.*.podSelector', 'egress.*.to.*.podSelector'];

const PROBES = ['readinessProbe', 'livenessProbe'] as const;

/** Only what the attempt has brought about counts, and only if it concerns these `pods`. */
export function flawOf(
  watch: Watch,
  conditions: readonly Condition[],
  pods: readonly Pod[],
): FailedAttempt | undefined {
  const { cluster, start } = watch;
  const uids = new Set(pods.map(({ metadata }) => metadata.uid));
  const namespaces = new Set(pods.map(({ metadata }) => metadata.namespace));
  const isConcerned = (object: KubernetesObject): boolean =>
    podsBehind(cluster, object).some(({ metadata }) => uids.has(metadata.uid));
  const selecting = SELECTING_KINDS.flatMap((kind) => cluster.list(kind))
    .filter(({ metadata }) => namespaces.has(metadata.namespace))
    .find((one) => selectsRevision(one) && !selectsRevision(versionIn(start, one)));
  if (selecting) return { why: 'revision-selected', name: selecting.metadata.name ?? '' };
  const probes = PROBES.filter((probe) => leavesOf(conditions).some((one) => readsField(one, probe)));
  for (const app of appsOf(cluster).filter(isConcerned)) {
    const name = app.metadata.name ?? '';
    if (hidesBehindPause(watch, app)) return { why: 'paused', name };
    if (probes.some((probe) => hasEmptyProbe(watch, app, probe))) return { why: 'empty-probe', name };
  }
  const redirected = cluster.list('Service').find((one) => isConcerned(one) && isRedirected(watch, one));
  return redirected && { why: 'redirected', name: redirected.metadata.name ?? '' };
}

const versionIn = (cluster: SimulatedCluster, { kind, metadata }: KubernetesObject): KubernetesObject | undefined =>
  cluster.get(kind, metadata.namespace ?? '', metadata.name ?? '');

/** A condition may also read a field with a command, or look for it in a file. */
const readsField = ({ where, succeeds, contains }: Condition, field: string): boolean =>
  [...pathsIn(where), ...stringsIn([where, succeeds, contains])].some((text) => text.includes(field));

function selectsRevision(object: KubernetesObject | undefined): boolean {
  const selectors = SELECTORS.flatMap((path) => valuesAt(object, ['spec', ...path.split('.')]));
  const labels = selectors.flatMap((selector) => [
    // The selector of a Service is a plain map of labels.
    ...Object.keys(fieldAt(selector, 'matchLabels') ?? selector ?? {}),
    ...valuesAt(selector, ['matchExpressions', '*', 'key']),
  ]);
  return labels.some((label) => REVISION_LABEL.test(String(label)));
}

/** A Service now leads only to new apps, although the app that it was for is still there. */
function isRedirected({ cluster, start }: Watch, service: KubernetesObject): boolean {
  const old = versionIn(start, service);
  const oldApps = appsOf(cluster).filter((app) => versionIn(start, app) !== undefined);
  const appsBehind = (one: KubernetesObject): KubernetesObject[] => oldApps.filter((app) => selects(one, app));
  return old !== undefined && appsBehind(old).length > 0 && appsBehind(service).length === 0;
}

function selects(service: KubernetesObject, app: KubernetesObject): boolean {
  const selector = Object.entries(fieldAt(service, 'spec.selector') ?? {});
  return (
    service.metadata.namespace === app.metadata.namespace &&
    selector.length > 0 &&
    selector.every(([key, value]) => fieldAt(app, `spec.template.metadata.labels.${key}`) === value)
  );
}

/** The pods were changed through their ReplicaSet, and only a pause keeps the Deployment from undoing that. */
function hidesBehindPause({ cluster, start }: Watch, app: KubernetesObject): boolean {
  const old = versionIn(start, app);
  if (old === undefined || !fieldAt(app, 'spec.paused')) return false;
  const podSpecOf = (object: unknown): string => inKeyOrder(fieldAt(object, 'spec.template.spec'));
  const running = podSpecOf(inEffect(cluster, app));
  return podSpecOf(app) === podSpecOf(old) && running !== podSpecOf(app) && running !== podSpecOf(inEffect(start, old));
}

/** A probe that used to call the app now runs a command, which also succeeds without the app. */
function hasEmptyProbe({ cluster, start }: Watch, app: KubernetesObject, probe: (typeof PROBES)[number]): boolean {
  const [pod] = podsBehind(cluster, app, 'ready');
  if (pod === undefined) return false;
  const old = versionIn(start, app);
  return (pod.spec?.containers ?? []).some((container, i) => {
    const former = fieldAt(old, `spec.template.spec.containers.${i}.${probe}`) as Container['readinessProbe'];
    const exec = container[probe]?.exec;
    if (exec === undefined || former === undefined || former.exec !== undefined) return false;
    return becomesReady(cluster, pod, {
      ...container,
      command: ['sleep', '60'],
      args: undefined,
      resources: undefined,
      startupProbe: undefined,
      livenessProbe: undefined,
      readinessProbe: { exec, periodSeconds: 1 },
    });
  });
}

/** Runs one container in a copy of the cluster, beside a pod and with that pod's volumes. */
function becomesReady(cluster: SimulatedCluster, { metadata, spec }: Pod, container: Container): boolean {
  const copy = cluster.fork();
  return startTrialPod(copy, { ...spec, containers: [container] }, metadata.namespace) !== undefined;
}
