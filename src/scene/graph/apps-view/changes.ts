/** The controller that acts, as a chip on the object that it writes, with the value before and after. */
import { componentOf } from '../../../model/address.ts';
import type { Pod } from '../../../model/api/generated/types.ts';
import { controllerOf, isBeingDeleted } from '../../../model/api/object.ts';
import type { Caption } from '../../../model/cluster.ts';
import { type ClusterState, objectsOf } from '../../../model/cluster-state.ts';
import { keyIn, keyOf, splitKey } from '../../../model/keys.ts';
import { hueOf, INVERSE } from '../../kit/colours.ts';
import { controllerOfKind, controllerTitle } from '../../kit/controllers.ts';
import { ground } from '../../kit/drawing/boxes.ts';
import { centred, SMALL, title } from '../../kit/drawing/row.ts';
import type { Step } from '../../kit/focus.ts';
import { type Rect, rect, right } from '../../kit/geometry.ts';
import type { Box } from '../../kit/scene.ts';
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
  const [pods, values] = [podCounts(state, written), valueChanges(written)];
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

const [CHIP_HEIGHT, PAD] = [18, 8];

/** On the upper edge of a box. It reaches 12 px above the box and 6 px into it, where no text may stand. */
export function changeChip(change: Change | undefined, on: Rect & { readonly id: string }): Box[] {
  if (change === undefined) return [];
  const chip = chipIn(change, on.id, rect(on.x + 2, on.y - 12, on.width - 4, CHIP_HEIGHT));
  return [{ ...chip, x: Math.max(on.x + 2, chip.x - 6) }];
}

/** At the right end of `room`, with the longest wording that fits. */
export function chipIn(change: Change, id: string, room: Rect): Box {
  const who = controllerTitle(change.controller);
  const short = who.replace(/ controller$/, '');
  const wordings = [who, short].map((name) => (change.values ? `${name}: ${change.values}` : name));
  const items = [...wordings, change.values ?? short].map((words) => title(words, SMALL, INVERSE));
  const item = items.find(({ width }) => width + 2 * PAD <= room.width) ?? items.at(-1);
  const width = Math.min(room.width, (item?.width ?? 0) + 2 * PAD);
  const area = { ...room, x: right(room) - width, width };
  const marks = [
    ground(area, room.height / 2, { fill: hueOf('controller-manager') }),
    ...centred(2, width - 2, room.height / 2, [item]),
  ];
  return { id: `change/${id}`, layer: 'control', ...area, marks, label: wordings[0], tooltip: wordings[0] };
}
