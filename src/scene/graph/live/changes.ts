/** The controller that acts, as a chip on the object that it writes, with the value before and after. */

import type { Pod } from '../../../model/api/generated/types.ts';
import { controllerOf, isBeingDeleted } from '../../../model/api/object.ts';
import type { Caption } from '../../../model/cluster.ts';
import { componentOf } from '../../../model/machines/address.ts';
import { keyIn, keyOf, splitKey } from '../../../model/objects/keys.ts';
import { type ClusterState, objectsOf } from '../../../model/state/cluster-state.ts';
import { BRAND, INVERSE } from '../../kit/colours.ts';
import { controllerOfKind, controllerTitle } from '../../kit/controllers.ts';
import { either } from '../../kit/drawing/row.ts';
import type { Step } from '../../kit/focus.ts';
import { type Block, boxed, LINE_HEIGHT, line, painted, stack, strong, yielding } from '../drawing/blocks.ts';
import type { AppsContext } from './context.ts';
import { WORDS } from './text.ts';

export interface Change {
  readonly key: string;
  readonly controller: string;
  /** `2 → 3`, once it has been written. */
  readonly values?: string;
}

/** An object shows one change: a new desired number, unless the step's sentence is about the pods that follow from it. */
export function changesOf(state: ClusterState, step: Step | undefined): ReadonlyMap<string, Change> {
  const writes = (step?.messages ?? [])
    .map((one) => (componentOf(one.from) === 'operator' ? { ...one, actor: one.from.split(':')[1] } : one))
    .filter(
      ({ from, actor, label, sentAt }) =>
        actor &&
        /^(controller-manager|operator)$/.test(componentOf(from)) &&
        sentAt <= state.now &&
        isWriteOfSpec(label),
    );
  const [first] = writes;
  if (first === undefined) return new Map();
  const acting = writes.flatMap(({ actor = '', objects = [] }) =>
    objects.map((key): Change => ({ key: shownBy(state, key), controller: actor })),
  );
  const written = state.captions.filter(
    ({ at, component }) => at >= first.sentAt && component === 'controller-manager',
  );
  const pods = podCounts(state, written);
  const values = valueChanges(written);
  const isOfPods = step?.fact?.say === 'pods-made' || step?.fact?.say === 'apps-pods-made';
  const all = [...acting, ...(isOfPods ? [...values, ...pods] : [...pods, ...values])];
  return new Map(all.map((change) => [change.key, change]));
}

const isWriteOfSpec = (label: string): boolean => /^(POST|PUT|PATCH|DELETE) (?!events|leases|.*\/status)/.test(label);

/** A pod's owner stands for it, and an EndpointSlice's Service. */
function shownBy(state: ClusterState, key: string): string {
  const object = /^(Pod|EndpointSlice)\//.test(key) ? state.object(key) : undefined;
  const owner = object && controllerOf(object);
  return owner === undefined ? key : keyOf(owner.kind, splitKey(key).namespace, owner.name);
}

function podCounts(state: ClusterState, written: readonly Caption[]): Change[] {
  const gained = new Map<string, number>();
  for (const { fact, objects } of written) {
    const by = fact.say === 'pod-created' ? 1 : fact.say === 'pod-ending' ? -1 : 0;
    const owner = shownBy(state, objects[0] ?? '');
    if (by !== 0) gained.set(owner, (gained.get(owner) ?? 0) + by);
  }
  return [...gained].flatMap(([key, by]) => {
    const controller = controllerOfKind(splitKey(key).kind);
    const owned = objectsOf<Pod>(state, state.ownedBy(state.object(key)?.metadata.uid ?? ''));
    const after = owned.filter((one) => one.kind === 'Pod' && !isBeingDeleted(one)).length;
    return controller && by !== 0 && after >= by
      ? { key, controller, values: WORDS.change.pods(after - by, after) }
      : [];
  });
}

function valueChanges(written: readonly Caption[]): Change[] {
  const firsts = new Map<string, number>();
  return written.flatMap(({ fact, objects: [object = ''] }) => {
    const change = (kind: string, name: string, controller: string, before: number, after: number): Change => {
      const key = keyOf(kind, splitKey(object).namespace, name);
      const first = firsts.get(key) ?? before;
      firsts.set(key, first);
      const say = kind === 'Service' ? WORDS.change.ready : WORDS.change.desired;
      return { key, controller, values: first === after ? undefined : say(first, after) };
    };
    switch (fact.say) {
      case 'replicaset-created':
        return change('ReplicaSet', fact.replicaSet, 'deployment-controller', 0, fact.pods);
      case 'replicaset-scaled':
        return change('ReplicaSet', fact.replicaSet, 'deployment-controller', fact.before, fact.pods);
      case 'deployment-scaled':
        return change('Deployment', fact.deployment, 'horizontal-pod-autoscaler', fact.before, fact.pods);
      case 'endpoints-written':
        return change('Service', fact.service, 'endpointslice-controller', fact.before ?? 0, fact.ready);
      default:
        return [];
    }
  });
}

/** The scheduler places the first pods of a manifest while the rest is still applied, but the story comes to that later. */
export function toldNodeOf({ focus: { step } }: AppsContext, pod: Pod): string | undefined {
  const say = step?.fact?.say;
  const isApplying = (say === 'manifest-applied' || say === 'apps-wanted') && pod.status?.phase === 'Pending';
  const isCreating = say === 'apps-pods-made' && step?.objects.includes(keyIn(pod));
  return isApplying || isCreating ? undefined : pod.spec.nodeName;
}

/** It takes the place of a line of the box with that id, with the longest wording that fits. */
export function changeBlock(change: Change | undefined, id: string): Block | undefined {
  if (change === undefined) return undefined;
  const who = controllerTitle(change.controller);
  const short = who.replace(/ controller$/, '');
  const wording = (name: string): string => (change.values ? `${name}: ${change.values}` : name);
  const label = wording(who);
  const words = either(
    1,
    strong(label, INVERSE),
    strong(wording(short), INVERSE),
    strong(change.values ?? short, INVERSE),
  );
  const pill = painted({ fill: BRAND }, LINE_HEIGHT / 2, stack([line([words])], 8));
  return yielding(boxed({ id: `change/${id}`, label, tooltip: label }, pill));
}
