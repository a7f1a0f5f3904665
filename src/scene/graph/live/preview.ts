/** Draws the objects of a manifest that has not been applied among those of the cluster. */
import type { KubernetesObject } from '../../../model/api/object.ts';
import { keyIn } from '../../../model/objects/keys.ts';
import type { ClusterState } from '../../../model/protocol/cluster-state.ts';
import { BRAND, mix } from '../../kit/colours.ts';
import { either } from '../../kit/drawing/row.ts';
import type { Box, Paint } from '../../kit/scene.ts';
import { type Block, boxed, line, painted, stack, strong } from '../drawing/blocks.ts';
import { WORDS } from './text.ts';

const NOT_APPLIED: Paint = { fill: mix(BRAND, 6), stroke: BRAND, strokeWidth: 1.5, isDashed: true };

/** The state with these objects added, or in the place of those that they would change. */
export function withPreview(state: ClusterState, objects: readonly KubernetesObject[]): ClusterState {
  const added = new Map(objects.map((object) => [keyIn(object), object]));
  const byKind = new Map<string, readonly string[]>();
  for (const kind of new Set(objects.map((object) => object.kind))) {
    const keys = [...added.keys()].filter((key) => key.startsWith(`${kind}/`));
    byKind.set(kind, [...new Set([...state.keysOfKind(kind), ...keys])].sort());
  }
  const { now, etcdRevision, faults, users, marks, captions } = state;
  return {
    now,
    etcdRevision,
    faults,
    users,
    marks,
    captions,
    object: <T extends KubernetesObject>(key: string) => (added.get(key) as T | undefined) ?? state.object<T>(key),
    kinds: () => [...new Set([...state.kinds(), ...byKind.keys()])],
    keysOfKind: (kind) => byKind.get(kind) ?? state.keysOfKind(kind),
    podsOnNode: (node) => state.podsOnNode(node),
    unboundPods: () => state.unboundPods(),
    slicesOfService: (namespace, service) => state.slicesOfService(namespace, service),
    ownedBy: (uid) => state.ownedBy(uid),
    machine: (name) => state.machine(name),
    machineNames: () => state.machineNames(),
    component: (address) => state.component(address),
    addresses: () => state.addresses(),
  };
}

/** The box of a previewed object gets a dashed ground. A click selects nothing that does not exist. */
export function markPreviewed(box: Box, previewed: ReadonlySet<string>, real: ClusterState): Box {
  const key = box.selects?.type === 'object' ? box.selects.key : '';
  if (!previewed.has(key)) return box;
  const [first, ...rest] = box.marks;
  const paint = box.layer === 'frame' ? { ...NOT_APPLIED, fill: undefined } : NOT_APPLIED;
  const exists = real.object(key) !== undefined;
  const label = `${box.label}. ${exists ? WORDS.preview.wouldChange : WORDS.preview.wouldBeCreated}`;
  const marks = first?.type === 'rect' ? [{ ...first, ...paint }, ...rest] : box.marks;
  return { ...box, marks, label, tooltip: box.tooltip && label, selects: exists ? box.selects : undefined };
}

export function previewBanner(count: number): Block {
  const label = WORDS.preview.banner(count);
  const words = either(1, strong(label, BRAND), strong(WORDS.preview.short, BRAND));
  return boxed({ id: 'preview', label }, painted(NOT_APPLIED, 8, stack([line([words])], 10, 6)));
}
