import { expect, it } from 'vitest';
import { createCluster } from '../../engine/index.ts';
import { History } from '../../runs/history/history.ts';
import type { Stop, Task } from '../format/lesson.ts';
import type { TaskMark } from '../format/tasks.ts';
import { reportOn, reportOnGoal } from './task-calls.ts';

function playing(stop: Stop) {
  const history = new History(createCluster({ workers: 1 }), () => 0);
  const type = (line: string): void => {
    history.advanceTo(history.cluster.now + 1_000);
    history.input({ act: 'type', terminal: '1', text: `${line}\n` }, () => {});
    history.advanceTo(history.cluster.now + 10_000);
  };
  type('kubectl create deployment shop --image=nginx:1.27');
  return { history, type, since: history.cluster.now, stopData: { stop, files: {}, names: {} } };
}

const scaledTo = (replicas: number): Task => ({
  text: 'Scale the shop.',
  afterPrevious: true,
  until: { objects: 'Deployment/shop', where: { 'spec.replicas': replicas } },
  solution: [`kubectl scale deployment shop --replicas=${replicas}`],
});

it('a task objects only to what the reader has done since its turn came', () => {
  const { history, type, ...question } = playing({ name: 'Scale', tasks: [scaledTo(5), scaledTo(3)] });
  let marks: readonly TaskMark[] = [];
  const objection = () => {
    const report = reportOn(history, { ...question, marks });
    marks = report.marks;
    return report.shortfall;
  };
  type('kubectl scale deployment shop --replicas=5');
  expect([objection(), objection()]).toEqual([undefined, undefined]);
  expect(marks[0]?.isDone).toBe(true);
  type('kubectl label deployment shop a=b');
  expect(objection()).toBeUndefined();
  type('kubectl scale deployment shop --replicas=4');
  expect(objection()).toMatchObject({ why: 'replicas', found: '4' });
});

it('a goal does not object to what its stop has left', () => {
  const also = { objects: 'Deployment/shop', where: { 'spec.replicas': 3, 'spec.minReadySeconds': 5 } };
  const goal = { text: 'Scale the shop.', until: { objects: 'Deployment/shop' }, also, hints: [], solution: [] };
  const { history, type, stopData, since } = playing({ name: 'Scale', goal });
  const objection = () => reportOnGoal(history, stopData, since).shortfall;
  expect(objection()).toBeUndefined();
  type('kubectl label deployment shop a=b');
  expect(objection()).toBeUndefined();
  type('kubectl scale deployment shop --replicas=4');
  expect(objection()).toMatchObject({ why: 'replicas', found: '4' });
});
