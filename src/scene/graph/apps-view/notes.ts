/** What is said around a workload: what steers or guards it, what its pods need, and what is wrong. */

import { gatewayServedBy } from '../../../model/api/gateway.ts';
import type * as Api from '../../../model/api/generated/types.ts';
import { controllerOf, type KubernetesObject } from '../../../model/api/object.ts';
import { containersOf } from '../../../model/api/pod-template.ts';
import { namespaceWith } from '../../../model/apps/broken-calls.ts';
import { operatedAt } from '../../../model/apps/operated.ts';
import type { ClusterState } from '../../../model/cluster-state.ts';
import { keyIn, keyOf, splitKey } from '../../../model/keys.ts';
import { WORKLOAD_KINDS } from '../../../model/kinds.ts';
import { podState } from '../../../model/pod-status.ts';
import { isBuiltIn, podTemplateOf, type Reference, referencesOf } from '../../../model/references.ts';
import { relations } from '../../../model/relations.ts';
import type { App } from '../../kit/apps.ts';
import { summaryOf } from '../../kit/summaries.ts';
import { blockText, type CallGraph, sourceText } from './calls.ts';
import type { AppsContext } from './context.ts';
import { WORDS } from './text.ts';
import { labelsOf, type Port, selectsApp, type Unit } from './units.ts';

/** An object beside a workload. */
export interface Tile {
  readonly key: string;
  readonly says: string;
  /** In the place of its kind. */
  readonly title?: string;
  readonly tooltip?: string;
  readonly isMissing?: boolean;
  /** Something suffers from it just now. */
  readonly isBad?: boolean;
  /** The pods that wait for it. */
  readonly waiting?: readonly Api.Pod[];
}

/** A sentence below a card. */
export interface Problem {
  /** The object that has to change. */
  readonly key: string;
  readonly says: string;
  /** False where it may still work. */
  readonly isCertain: boolean;
}

export function guardsOf({ state, store }: AppsContext, app: App): Tile[] {
  const { namespace } = app.object.metadata;
  const summary = (object: KubernetesObject): string => summaryOf(state, object)?.long ?? '';
  const selecting = (kind: string): KubernetesObject[] =>
    store.list(kind, namespace).filter((one) => selectsApp(one, app));
  const scalers = (store.list('HorizontalPodAutoscaler', namespace) as Api.HorizontalPodAutoscaler[])
    .filter(({ spec: { scaleTargetRef: target } }) => keyOf(target.kind, namespace, target.name) === app.key)
    .map((one): Tile => {
      const range = WORDS.guard.range(one.spec.minReplicas ?? 1, one.spec.maxReplicas);
      return { key: keyIn(one), title: WORDS.guard.autoscaler, says: `${range} · ${summary(one)}` };
    });
  const isDrained = app.sample.some(
    ({ spec }) => state.object<Api.Node>(`Node//${spec.nodeName}`)?.spec?.unschedulable,
  );
  const budgets = (selecting('PodDisruptionBudget') as Api.PodDisruptionBudget[]).map((one): Tile => {
    const isBad = isDrained && app.object.kind !== 'DaemonSet' && one.status?.disruptionsAllowed === 0;
    return { key: keyIn(one), title: WORDS.guard.budget, says: isBad ? WORDS.guard.blocks : summary(one), isBad };
  });
  const policies = (selecting('NetworkPolicy') as Api.NetworkPolicy[]).map(
    (one): Tile => ({ key: keyIn(one), says: [one.metadata.name, ...admittedBy(one)].join(': ') }),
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

/** What a unit names. During a rollout, that includes what its old pods still use. */
export function neededBy({ object, app }: Unit): Map<string, Reference> {
  const older = app?.revisions.flatMap(({ pods }) => pods.slice(0, 1)) ?? [];
  const ofOlder = older.flatMap(referencesOf).filter(({ kind }) => kind !== 'PersistentVolumeClaim');
  const all = new Map([...referencesOf(object), ...ofOlder].map((one) => [keyOfReference(one), one]));
  return new Map([...all].filter(([key]) => !isGiven(key) && !/^(Priority|Ingress)Class\//.test(key)));
}

/** What it names and does not exist. */
export function missingOf({ state, store, isLarge }: AppsContext, unit: Unit, graph: CallGraph): Tile[] {
  // Helm deletes what a hook has needed once that has succeeded.
  if (unit.object.metadata.annotations?.['helm.sh/hook'] && (unit.object as Api.Job).status?.succeeded) return [];
  const objects = [...neededBy(unit)]
    .filter(([key, { isOptional }]) => state.object(key) === undefined && !isOptional)
    .filter(([key]) => !key.startsWith('Service/') || !operatedAt(store, key))
    .map(([key]): Tile => {
      const pods = unit.app?.sample ?? [];
      const waiting = pods.filter(
        (pod) =>
          !['running', 'terminating', 'succeeded'].includes(podState(pod).look) &&
          referencesOf(pod).some((one) => keyOfReference(one) === key),
      );
      return {
        key,
        says: WORDS.need.missing,
        isMissing: true,
        isBad: waiting.length > 0 || pods.length === 0,
        waiting,
      };
    });
  const services = (graph.missing.get(unit) ?? []).map((call): Tile => {
    const { namespace, name } = splitKey(call.service);
    const elsewhere = namespaceWith(store, name);
    const isPlain = elsewhere === undefined && namespace === unit.object.metadata.namespace;
    const callers = isLarge ? (graph.namedBy.get(call.service) ?? 1) : 1;
    return {
      key: call.service,
      says: !isPlain ? WORDS.need.notIn(namespace) : callers > 1 ? WORDS.need.namedBy(callers) : WORDS.need.named,
      tooltip: elsewhere === undefined ? sourceText(call) : WORDS.need.namesake(sourceText(call), elsewhere),
      isMissing: true,
    };
  });
  return [...objects, ...services];
}

/** What its pods use and exists, or may be absent. A claim leads on to its volume. */
export function needsOf(context: AppsContext, unit: Unit): Tile[] {
  return [...neededBy(unit)].flatMap(([key, { field, isOptional }]): Tile[] => {
    const object = context.state.object(key);
    if (object === undefined) return isOptional ? [{ key, says: WORDS.need.optional, isMissing: true }] : [];
    if (object.kind === 'PersistentVolumeClaim') return claimTiles(context, object as Api.PersistentVolumeClaim);
    if (object.kind === 'ServiceAccount') return [{ key, says: rolesOf(context, key) }];
    return [{ key, says: field === 'volumes' || field === 'imagePullSecrets' ? WORDS.need[field] : WORDS.need.env }];
  });
}

export function claimTiles({ state }: AppsContext, claim: Api.PersistentVolumeClaim): Tile[] {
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
  return roles.length === 0 ? WORDS.need.identity : WORDS.need.roles([...new Set(roles)].join(', '));
}

export function problemsOf(unit: Unit, { calls }: CallGraph): Problem[] {
  const { app, ports } = unit;
  const blocked = calls.filter(({ to, blockedBy }) => to === unit && blockedBy !== undefined);
  const blocks = new Map(
    blocked.flatMap(({ blockedBy }) => (blockedBy ? [[blockedBy.policy, blockedBy] as const] : [])),
  );
  const policies = [...blocks].map(([key, block]): Problem => {
    const callers = blocked
      .filter(({ blockedBy }) => blockedBy?.policy === key)
      .map(({ from }) => from.object.metadata.name);
    return { key, says: blockText(block, [...new Set(callers)].join(', ')), isCertain: true };
  });
  return [...ports.flatMap((port) => (app && portProblem(port, app)) ?? []), ...policies];
}

/** Where the descriptions of its images say that they listen. */
const describedPortsOf = ({ sample }: App): string[] =>
  Object.entries(sample[0]?.metadata.annotations ?? {}).flatMap(
    ([key, value]) => (key.startsWith('image.orrery/') && /"ports":\[(.*?)\]/.exec(value)?.[1]?.split(',')) || [],
  );

function portProblem({ key, service: { metadata, spec }, differsIn, waitsFor }: Port, app: App): Problem | undefined {
  if (waitsFor !== undefined) {
    const says = WORDS.service.selfLabelled(metadata.name, `${waitsFor}=${spec.selector?.[waitsFor]}`);
    return { key, says, isCertain: false };
  }
  if (differsIn !== undefined) {
    const value = labelsOf(app)[differsIn];
    const actual = value === undefined ? WORDS.service.noLabel(differsIn) : `${differsIn}=${value}`;
    const wanted = `${differsIn}=${spec.selector?.[differsIn]}`;
    return { key, says: WORDS.service.nearMiss(metadata.name, wanted, actual), isCertain: true };
  }
  const template = podTemplateOf(app.object);
  const declared = template === undefined ? [] : containersOf(template).flatMap(({ ports = [] }) => ports);
  const targets = (spec.ports ?? []).map(({ port, targetPort }) => targetPort ?? port);
  const isDeclared = (target: string | number): boolean =>
    declared.some(({ name, containerPort }) => target === name || target === containerPort);
  // Callers of a headless Service connect straight to its pods, so a spare port harms nobody.
  if (spec.clusterIP === 'None' && targets.some(isDeclared)) return undefined;
  const unknown = targets.find((target) => typeof target === 'string' && !isDeclared(target));
  if (unknown !== undefined) return { key, says: WORDS.service.unknownPort(metadata.name, unknown), isCertain: true };
  // A container may listen on a port that it does not declare, so this is only a suspicion.
  if (spec.clusterIP === 'None' || declared.length === 0 || targets.length === 0 || targets.some(isDeclared))
    return undefined;
  if (targets.some((target) => describedPortsOf(app).includes(`${target}`))) return undefined;
  const numbers = declared.map(({ containerPort }) => containerPort).join(', ');
  return { key, says: WORDS.service.otherPort(metadata.name, `${targets[0]}`, numbers), isCertain: false };
}
