/** Which calls a pod makes for each request, and where they go. */

import type { Pod, Service } from '../../../model/api/generated/types.ts';
import { controllerOf, type KubernetesObject } from '../../../model/api/object.ts';
import { callId } from '../../../model/apps/calls.ts';
import type { PodCall } from '../../../model/apps/needed-calls.ts';
import type { PodContents } from '../../../model/apps/pod-contents.ts';
import { keyOf, splitKey } from '../../../model/objects/keys.ts';
import { WORKLOAD_KINDS } from '../../../model/objects/kinds.ts';
import type { ObjectStore } from '../../../model/objects/object-store.ts';
import { readFrom } from '../../../model/objects/remembered.ts';
import type { Failure, UsersSpec } from '../../../model/views/users.ts';
import type { Sandbox } from '../../components/runtime/state.ts';
import type { Kernel } from '../../kernel/kernel.ts';
import { networkOf } from '../../packets/machine-network.ts';
import { callsIn, contentsOf } from '../../packets/pod-contents.ts';
import type { Site } from '../../packets/site.ts';
import { type Target, targetOf } from '../../packets/target.ts';
import type { AppCall, Users, UsersState } from './state.ts';

export interface Plan {
  /** The key of the pod's workload. */
  readonly from: string;
  readonly calls: readonly PlannedCall[];
  /** The keys of the Services that it names and does not call, because they are assumed to be optional. */
  readonly optional: readonly string[];
  readonly pod: Pod;
  readonly contents: PodContents | undefined;
}

export interface PlannedCall {
  readonly id: string;
  readonly to: string;
  readonly service: Service | undefined;
  readonly spec: UsersSpec;
  readonly isLoopback?: boolean;
  readonly address?: AppCall['address'];
  /** Its latest target, if that was a name, and the sandbox whose resolver is asked for it. */
  named?: { readonly target: Target; readonly sandbox: Sandbox | undefined } | undefined;
}

/** Within one plan, the target for a name changes only with the pod's sandbox, or when a machine gets that name. */
export function targetOfCall(call: PlannedCall, site: Site): Target | Failure {
  const { kernel } = site;
  const sandboxOf = ({ from, source }: Target): Sandbox | undefined => networkOf(kernel, from).sandboxAt(source);
  const { named } = call;
  if (named && named.sandbox === sandboxOf(named.target) && !kernel.machines.has(named.target.host))
    return named.target;
  const target = targetOf(call.spec, site);
  call.named = 'question' in target ? { target, sandbox: sandboxOf(target) } : undefined;
  return call.isLoopback && !('because' in target) ? { ...target, isLoopback: true } : target;
}

interface KeptPlan {
  readonly plan: Plan | undefined;
  holds(store: ObjectStore): boolean;
  /** Of etcd's data when it was last seen to hold. */
  revision: number | undefined;
}

interface Plans {
  /** All that the plans follow from, apart from the objects and what the pods have. */
  readonly store: object | undefined;
  readonly spec: UsersSpec;
  readonly pastCalls: UsersState['pastCalls'];
  readonly byPod: Map<string, KeptPlan>;
}

/** Pods come and go, so all plans are forgotten when there are so many. */
const MOST_PLANS = 2_000;

const plans = new WeakMap<Users, Plans>();

/** It is worked out again only after a write to an object that it follows from, or to the pod's files. */
export function planOf(site: Site, { pastCalls }: UsersState, users: Users, podKey: string): Plan | undefined {
  const store = site.store();
  const { spec } = users;
  let known = plans.get(users);
  if (known?.spec !== spec || known.store !== store || known.pastCalls !== pastCalls || known.byPod.size > MOST_PLANS) {
    known = { store, spec, pastCalls, byPod: new Map() };
    plans.set(users, known);
  }
  const revision = store?.revision;
  const kept = known.byPod.get(podKey);
  if (kept?.plan && (kept.revision === revision || kept.holds(site))) {
    kept.revision = revision;
    if (kept.plan.contents === contentsOf(site.kernel, kept.plan.pod)) return kept.plan;
  }
  const { result: plan, holds } = readFrom(site, (objects) =>
    planFromPod(site.kernel, objects, spec, podKey, pastCalls),
  );
  known.byPod.set(podKey, { plan, holds, revision });
  return plan;
}

const LOOPBACK = /^(?:localhost|127\.\d+\.\d+\.\d+|0\.0\.0\.0)$/;

function planFromPod(
  kernel: Kernel,
  store: ObjectStore,
  spec: UsersSpec,
  podKey: string,
  pastCalls: UsersState['pastCalls'],
): Plan | undefined {
  const pod = objectAt(store, podKey) as Pod | undefined;
  if (pod === undefined) return undefined;
  const from = workloadOf(store, pod);
  const contents = contentsOf(kernel, pod);
  const all = contents ? callsIn(store, pod, from, contents, pastCalls?.[from] ?? []) : [];
  const switchOf = (service = ''): boolean | undefined => spec.callSwitches?.[callId(from, service)];
  const isMade = ({ service, past, isNeeded }: PodCall): boolean =>
    switchOf(service) ?? switchOf(past?.service) ?? isNeeded;
  const calls = all.filter(isMade).map((call): PlannedCall => {
    const { service: to, host, usedPort: port, setting, beside, scheme, past } = call;
    const alias = pod.spec.hostAliases?.find(({ hostnames }) => hostnames?.includes(host))?.ip;
    const isLoopback = LOOPBACK.test(alias ?? host);
    const destination = (isLoopback ? pod.status?.podIP : alias) ?? host;
    const service = objectAt(store, to) as Service | undefined;
    const worked = past?.service === to ? past.worked : undefined;
    return {
      id: callId(from, to),
      to,
      service,
      isLoopback,
      spec: { from: keyOf('Pod', pod.metadata.namespace, pod.metadata.name), to: `http://${destination}:${port}` },
      address: { setting, host, beside, port, ...(scheme && { scheme }), ...(worked && { worked }) },
    };
  });
  const optional = all.filter((call) => !call.isNeeded && !isMade(call)).map(({ service }) => service);
  return { from, calls, optional, pod, contents };
}

function objectAt(store: ObjectStore, key: string): KubernetesObject | undefined {
  const { kind, namespace, name } = splitKey(key);
  return store.get(kind, namespace, name);
}

/** The key of the outermost workload that owns a pod. */
export function workloadOf(store: ObjectStore, pod: KubernetesObject): string {
  const { namespace = '' } = pod.metadata;
  let object = pod;
  // Owner references may form a circle.
  for (let depth = 0; depth < WORKLOAD_KINDS.length; depth++) {
    const { kind = '', name = '' } = controllerOf(object) ?? {};
    const owner = WORKLOAD_KINDS.includes(kind) ? store.get(kind, namespace, name) : undefined;
    if (owner === undefined) break;
    object = owner;
  }
  return keyOf(object.kind, namespace, object.metadata.name);
}
