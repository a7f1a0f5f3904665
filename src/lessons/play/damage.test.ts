import { expect, it } from 'vitest';
import { createCluster } from '../../engine/cluster.ts';
import { loadAllParts } from '../../engine/parts.ts';
import type { Step } from '../../model/steps/steps.ts';
import { Performer, stepHostOf } from '../../runs/steps/performer.ts';
import type { Task } from '../format/lesson.ts';
import { damageIn } from './damage.ts';
import { enter } from './stops.ts';

const POD = '{ apiVersion: v1, kind: Pod, metadata: { name: a } }';

loadAllParts();
const start = createCluster({ workers: 0 });
const made = ['shop', 'experiment'].map((name) => `kubectl create deployment ${name} --image=nginx`);
new Performer(stepHostOf(start), {}).inTurn([...made, { write: { 'a.yaml': POD } }], 'test', true);

it('notices damage to what the solution leaves alone, and nothing else', () => {
  const task: Task = {
    text: 'Delete the experiment.',
    until: { objects: 'Deployment/experiment', count: 0 },
    solution: ['kubectl delete deployment experiment'],
  };
  const after = (line: string) => {
    const copy = start.fork();
    new Performer(stepHostOf(copy), {}).inTurn([line], 'test', true);
    return damageIn(copy, start, [task], []);
  };
  expect(after('kubectl delete deployment shop')).toEqual({ kind: 'Deployment', name: 'shop', isGone: true });
  expect(after('kubectl scale deployment shop --replicas=0')).toMatchObject({ name: 'shop', isGone: false });
  expect(after('kubectl scale deployment shop --replicas=2')).toBeUndefined();
  expect(after('kubectl delete deployment experiment')).toBeUndefined();
});

it('says what a preparation has replaced, and only if it has', () => {
  const replacedBy = (step: Step) => {
    const stop = { name: 'Next', edit: 'a.yaml', prepare: [step] };
    const { replacedFile, changed } = enter(stepHostOf(start.fork()), { stop, files: {}, names: {} });
    return replacedFile ?? changed;
  };
  expect(replacedBy({ write: { 'a.yaml': POD.replace('name: a', 'name: b') } })).toBe('a.yaml');
  expect(replacedBy({ write: { 'a.yaml': `# The same.\n${POD}` } })).toBeUndefined();
  expect(replacedBy('kubectl scale deployment shop --replicas=2')).toEqual(['Deployment/default/shop']);
  expect(replacedBy('kubectl scale deployment shop --replicas=1')).toBeUndefined();
});
