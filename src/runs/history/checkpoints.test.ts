// @module-tag slow

import { describe, expect, it, vi } from 'vitest';
import { createCluster } from '../../engine/index.ts';
import type { Act } from '../../model/protocol/act.ts';
import { Checkpoints } from './checkpoints.ts';
import { History } from './history.ts';

const LIMIT = 14 * 2 ** 20;
/** Hardly any object takes less, with its properties, numbers and strings. */
const OBJECT_BYTES = 64;

const typed = (line: string): Act => ({ act: 'type', terminal: '1', text: `${line}\n` });

/** The objects that can be reached from the values. */
function objectsIn(values: readonly unknown[]): Set<object> {
  const found = new Set<object>();
  const add = (value: unknown): unknown => typeof value === 'object' && value !== null && found.add(value);
  values.forEach(add);
  for (const one of found)
    (one instanceof Map || one instanceof Set ? [...one.values()] : Object.values(one)).forEach(add);
  return found;
}

describe('the memory of a run’s past', () => {
  it('stays within its limit however long the run is, and however many branches it leaves behind', () => {
    vi.spyOn(Checkpoints.prototype, 'limitFor').mockReturnValue(LIMIT);
    let clock = 0;
    const history = new History(createCluster({ seed: 1, workers: 2 }), () => (clock += 40));
    const enter = (line: string): void => {
      history.input(typed(line), () => {});
      for (let step = 0; step < 3; step++) history.advanceTo(history.cluster.now + 10_000);
    };
    enter('kubectl create deployment web --image=nginx --replicas=3');
    const early = {
      at: history.cluster.now - 1,
      digest: history.playheadAt(history.cluster.now - 1)?.cluster.digest(),
    };
    let undone = { id: 0, digest: '' };
    for (let round = 0; round < 20; round++) {
      enter('kubectl rollout restart deployment web');
      enter('kubectl scale deployment web --replicas=4');
      undone = round === 1 ? { id: history.branch, digest: history.cluster.digest() } : undone;
      history.undoLast();
    }

    const first = objectsIn([history.branches[0]?.kept[0]?.moment.dump]);
    const all = objectsIn(history.branches.flatMap(({ kept }) => kept.map(({ moment }) => moment.dump)));
    expect(history.view().bytes).toBeLessThanOrEqual(LIMIT);
    expect((all.size - first.size) * OBJECT_BYTES + history.cluster.kernel.log.bytes).toBeLessThan(LIMIT);

    expect(history.playheadAt(early.at)?.cluster.digest()).toBe(early.digest);
    history.seek(Number.POSITIVE_INFINITY, undone.id);
    expect(history.cluster.digest()).toBe(undone.digest);
  });

  it('holds each change of the watch cache once', () => {
    const cluster = createCluster({ seed: 1 });
    const before = objectsIn([cluster.moment().dump]);
    const changes = [...objectsIn([cluster.moment().dump])].filter((one) => 'revision' in one && 'deleted' in one);
    expect(changes.length).toBeGreaterThan(100);
    expect(changes.filter((change) => !before.has(change))).toEqual([]);
  });
});
