import { expect, it } from 'vitest';
import { createCluster } from '../../engine/cluster.ts';
import { loadAllParts } from '../../engine/parts.ts';
import { Performer, stepHostOf } from '../../runs/steps/performer.ts';
import type { Task } from '../format/lesson.ts';
import { isUnderWay } from './under-way.ts';

const TASK: Task = { text: 'Run the shop.', until: { pods: 'shop', are: 'ready' }, solution: [] };

it('knows before the pod is ready whether the commands so far are enough', () => {
  loadAllParts();
  const cluster = createCluster({ workers: 1 });
  const start = cluster.fork();
  const performer = new Performer(stepHostOf(cluster), {});
  const isEnough = (line: string): boolean => {
    performer.inTurn([line], 'test');
    return isUnderWay(cluster, start, TASK);
  };
  expect(isEnough('kubectl run shop --image=orrery/shop:11')).toBe(false);
  expect(isEnough('kubectl set image pod/shop shop=orrery/shop:1.1')).toBe(true);
  expect(isUnderWay(cluster.fork(), start, TASK, 34_000)).toBe(false);
  expect(performer.watch.holds(TASK.until)).toBe(false);
  expect(isEnough('kubectl delete pod shop')).toBe(false);
});

it('counts switching a component on again as work', () => {
  const cluster = createCluster({ workers: 1 });
  const performer = new Performer(stepHostOf(cluster), {});
  performer.inTurn([{ break: { kind: 'component-crash', target: 'scheduler', stay: true } }], 'test');
  performer.inTurn(['kubectl run shop --image=orrery/shop:1.1'], 'test');
  const start = cluster.fork();
  expect(isUnderWay(cluster, start, TASK)).toBe(false);
  performer.inTurn([{ heal: 'all' }], 'test');
  expect(isUnderWay(cluster, start, TASK)).toBe(true);
});
