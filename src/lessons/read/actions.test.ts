import { load } from 'js-yaml';
import { expect, it } from 'vitest';
import { createCluster } from '../../engine/cluster.ts';
import type { Step } from '../../model/steps/steps.ts';
import { RAW_ACTS } from '../../runs/schema/raw-acts.ts';
import { SHORT_ACTIONS } from '../../runs/schema/short-actions.ts';
import { Performer, stepHostOf } from '../../runs/steps/performer.ts';
import { readLesson } from './read.ts';

const read = (action: string) =>
  readLesson(`lesson: 2\ntitle: x\nfiles: { web.yaml: '' }\nstops:\n  - name: a\n    prepare:\n      - ${action}`);

function stepOf(action: string): Step {
  const result = read(action);
  if ('mistakes' in result) throw new Error(result.mistakes[0]?.message);
  return result.lesson.stops[0]?.prepare?.[0] as Step;
}

// The type of RAW_ACTS demands an entry for every act.
it('every act has a valid short form, unless it carries what a browser or a real client has sent', () => {
  const lacking = Object.entries(RAW_ACTS).flatMap(([name, { short }]) => (short && stepOf(short) ? [] : name));
  expect(lacking).toEqual(['download', 'leaveEditor', 'request', 'stream', 'allowWebhooks', 'answerWebhook']);
});

it.each(Object.entries(SHORT_ACTIONS))('%s stands for a valid long form', (name, { example }) => {
  const long = stepOf(`${name}: ${example}`);
  expect(long).not.toEqual(load(`${name}: ${example}`));
  expect(stepOf(JSON.stringify(long))).toEqual(long);
});

it.each([
  ['act: { act: add-node }', 'add-node'],
  ['act: addNode', 'add-node'],
  ['act: { act: machine }', 'add-node'],
  ['act: { act: machine, command: { do: explode } }', 'add-node'],
  ['act: { act: scale, ref: web }', 'kubectl scale'],
  ['act: { act: constructor }', ''],
  ['act:', ''],
  ['add-node: 2', 'add-node'],
  ['unplgu: kind-worker', 'unplug: kind-worker'],
  ['unplug kind-worker2', 'unplug: kind-worker2'],
  ['power-off: kind-worker', 'unplug: kind-worker'],
  ['delete-node: kind-worker', 'remove-node: kind-worker'],
  ['stop: schedular', 'stop: scheduler'],
  ['drain: kind-worker', 'kubectl drain'],
  ['break: { kind: power-off }', 'break: node-power-off'],
  ['heal: [partition]', 'heal: partition'],
])('%j is answered with its line and the nearest form', (action, nearest) => {
  expect(read(action)).toMatchObject({
    mistakes: [{ line: 7, what: expect.stringContaining(`nearest valid form is "${nearest}`) }],
  });
});

it('a repair ends only the fault that it names', () => {
  const cluster = createCluster({ seed: 1 });
  const performer = new Performer(stepHostOf(cluster), {});
  const faultsAfter = (...actions: string[]): unknown[] => {
    performer.inTurn(actions.map(stepOf), 'run');
    return cluster.faults.map(({ fault }) => fault.target);
  };
  expect(faultsAfter('unplug: kind-worker', 'unplug: kind-worker2', 'plug-in: kind-worker')).toEqual(['kind-worker2']);
  expect(faultsAfter('stop: kube-scheduler', 'stop: kubelet@kind-worker3', 'disconnect: kind-worker')).toHaveLength(4);
  expect(faultsAfter('start: scheduler', 'start: kubelet@kind-worker3', 'reconnect: kind-worker')).toHaveLength(1);
  expect(() => faultsAfter('plug-in: kind-wroker')).toThrow(/no machine named/);
});
