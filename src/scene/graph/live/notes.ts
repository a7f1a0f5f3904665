/** What is said around a workload: what steers or guards it, and what its pods need. */

import { gatewayServedBy } from '../../../model/api/gateway.ts';
import type * as Api from '../../../model/api/generated/types.ts';
import { controllerOf, type KubernetesObject } from '../../../model/api/object.ts';
import { operatedAt } from '../../../model/apps/operated.ts';
import { keyIn, keyOf, splitKey } from '../../../model/objects/keys.ts';
import { WORKLOAD_KINDS } from '../../../model/objects/kinds.ts';
import { isBuiltIn, type Reference, referencesOf } from '../../../model/objects/references.ts';
import { relations } from '../../../model/objects/relations.ts';
import { podState } from '../../../model/pods/pod-status.ts';
import type { ClusterState } from '../../../model/state/cluster-state.ts';
import { listed } from '../../../words/lists.ts';
import type { App } from '../../kit/apps.ts';
import { secretsIn } from '../../kit/staging.ts';
import { summaryOf } from '../../kit/summaries.ts';
import type { AppsContext } from './context.ts';
import { selectsApp } from './selectors.ts';
import { WORDS } from './text.ts';

/** An object beside a workload. */
export interface Chip {
  readonly key: string;
  readonly says: string;
  /** In the place of its kind. */
  readonly title?: string;

  readonly isMissing?: boolean;
  /** Something suffers from it just now. */
  readonly isBad?: boolean;
}

export function guardsOf({ state, store }: AppsContext, app: App): Chip[] {
  const { namespace } = app.object.metadata;
  const summary = (object: KubernetesObject): string => summaryOf(state, object)?.long ?? '';
  const selecting = (kind: string): KubernetesObject[] =>
    store.list(kind, namespace).filter((one) => selectsApp(one, app));
  const scalers = (store.list('HorizontalPodAutoscaler', namespace) as Api.HorizontalPodAutoscaler[])
    .filter(({ spec: { scaleTargetRef: target } }) => keyOf(target.kind, namespace, target.name) === app.key)
    .map((one): Chip => {
      const range = WORDS.guard.range(one.spec.minReplicas ?? 1, one.spec.maxReplicas);
      return { key: keyIn(one), title: WORDS.guard.autoscaler, says: `${range} · ${summary(one)}` };
    });
  const isDrained = app.sample.some(
    ({ spec }) => state.object<Api.Node>(`Node//${spec.nodeName}`)?.spec?.unschedulable,
  );
  const budgets = (selecting('PodDisruptionBudget') as Api.PodDisruptionBudget[]).map((one): Chip => {
    const isBad = isDrained && app.object.kind !== 'DaemonSet' && one.status?.disruptionsAllowed === 0;
    return { key: keyIn(one), title: WORDS.guard.budget, says: isBad ? WORDS.guard.blocks : summary(one), isBad };
  });
  const policies = (selecting('NetworkPolicy') as Api.NetworkPolicy[]).map(
    (one): Chip => ({ key: keyIn(one), says: [one.metadata.name, ...admittedBy(one)].join(': ') }),
  );
  const owner = controllerOf(app.object);
  const gateway = gatewayServedBy(app.object);
  const key = owner ? keyOf(owner.kind, namespace, owner.name) : '';
  const isEnding = state.object(key)?.metadata.deletionTimestamp !== undefined;
  const owners = gateway
    ? [{ key: `Gateway/${gateway}`, title: WORDS.gateway.proxyOf, says: gateway.split('/')[1] ?? '' }]
    : owner && owner.kind !== 'Node' && !isDrawnAsParent(state, state.object(key))
      ? [{ key, says: isEnding ? WORDS.guard.ending(owner.name) : owner.name, isBad: isEnding }]
      : [];
  return [...owners, ...scalers, ...budgets, ...policies];
}

/** A custom resource stands above its workloads. With other children than those and Services, it gets a card and lines. */
export const isDrawnAsParent = (state: ClusterState, object: KubernetesObject | undefined): boolean =>
  object !== undefined &&
  !isBuiltIn(object) &&
  state
    .ownedBy(object.metadata.uid ?? '')
    .some((key) => !['Service', 'Pod', ...WORKLOAD_KINDS].includes(splitKey(key).kind));

/** Whom a policy lets in, where that takes only a few words. */
function admittedBy({ spec }: Api.NetworkPolicy): string[] {
  const { policyTypes = [], ingress = [] } = spec ?? {};
  if (policyTypes.join() !== 'Ingress') return [];
  if (ingress.length === 0) return [WORDS.guard.admitsNobody];
  const [peer, ...more] = ingress.flatMap(({ from = [{}], ports }) => (ports ? [{}] : from)) as Api.NetworkPolicyPeer[];
  const labels = Object.entries(peer?.podSelector?.matchLabels ?? {}).map((label) => label.join('='));
  const isSimple = more.length === 0 && !peer?.namespaceSelector && !peer?.podSelector?.matchExpressions;
  return isSimple && labels.length > 0 ? [WORDS.guard.admits(labels.join(','))] : [];
}

const keyOfReference = ({ kind, namespace, name }: Reference): string => keyOf(kind, namespace, name);

/** Every pod has these, so they say nothing about an app. */
export const isGiven = (key: string): boolean =>
  /^(ServiceAccount\/.*\/default|ConfigMap\/.*\/kube-root-ca\.crt)$/.test(key);

/** What an object names. During a rollout, that includes what its old pods still use. */
export function neededBy(object: KubernetesObject, app?: App): Map<string, Reference> {
  const older = app?.revisions.flatMap(({ pods }) => pods.slice(0, 1)) ?? [];
  const ofOlder = older.flatMap(referencesOf).filter(({ kind }) => kind !== 'PersistentVolumeClaim');
  const all = new Map([...referencesOf(object), ...ofOlder].map((one) => [keyOfReference(one), one]));
  return new Map([...all].filter(([key]) => !isGiven(key) && !/^(Priority|Ingress)Class\//.test(key)));
}

/** What its pods use and exists, or may be absent. A claim leads on to its volume. */
export function needsOf(context: AppsContext, app: App): Chip[] {
  return [...neededBy(app.object, app)].flatMap(([key, { field, isOptional }]): Chip[] => {
    const object = context.state.object(key);
    if (object === undefined) return isOptional ? [{ key, says: WORDS.need.optional, isMissing: true }] : [];
    if (object.kind === 'PersistentVolumeClaim') return claimChips(context, object as Api.PersistentVolumeClaim);
    if (object.kind === 'ServiceAccount') return [{ key, says: rolesOf(context, key) }];
    return [{ key, says: field === 'volumes' || field === 'imagePullSecrets' ? WORDS.need[field] : WORDS.need.env }];
  });
}

export function claimChips({ state }: AppsContext, claim: Api.PersistentVolumeClaim): Chip[] {
  const { volumeName, storageClassName, resources } = claim.spec ?? {};
  const { short, isBad } = summaryOf(state, claim) ?? {};
  const own = { key: keyIn(claim), says: `${resources?.requests?.storage} · ${short}`, isBad };
  if (volumeName)
    return [own, { key: `PersistentVolume//${volumeName}`, says: WORDS.need.volumeOf(claim.metadata.name) }];
  const key = `StorageClass//${storageClassName}`;
  if (!storageClassName || state.object(key) !== undefined) return [own];
  return [own, { key, says: WORDS.need.missing, isMissing: true, isBad: true }];
}

function rolesOf({ store }: AppsContext, account: string): string {
  const roles = relations(store, ['RoleBinding', 'ClusterRoleBinding'], splitKey(account)).uses.flatMap(
    ({ ref }) =>
      (store.get(ref.kind, ref.namespace ?? '', ref.name) as Api.RoleBinding | undefined)?.roleRef.name ?? [],
  );
  return roles.length === 0 ? WORDS.need.identity : WORDS.need.roles(listed([...new Set(roles)]));
}

/** What it names and does not exist. */
export function missingOf({ state, store, focus }: AppsContext, object: KubernetesObject, app?: App): Chip[] {
  if (secretsIn(focus).causes) return [];
  // Helm deletes what a hook has needed once that has succeeded.
  if (object.metadata.annotations?.['helm.sh/hook'] && (object as Api.Job).status?.succeeded) return [];
  const pods = app?.sample ?? [];
  const waitsFor = (pod: Api.Pod, key: string): boolean =>
    !['running', 'terminating', 'succeeded'].includes(podState(pod).look) &&
    referencesOf(pod).some((one) => keyOfReference(one) === key);
  return [...neededBy(object, app)]
    .filter(([key, { isOptional }]) => state.object(key) === undefined && !isOptional)
    .filter(([key]) => !key.startsWith('Service/') || !operatedAt(store, key))
    .map(([key]) => ({
      key,
      says: WORDS.need.missing,
      isMissing: true,
      isBad: pods.length === 0 || pods.some((pod) => waitsFor(pod, key)),
    }));
}
