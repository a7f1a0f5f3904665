import { expect, it } from 'vitest';
import web from '../../examples/web.yaml?raw';
import { TestHost } from '../test-host.ts';

/** The first step of the deletion's story has been told, and its answer is not known yet. */
function afterDeletion(): TestHost {
  const host = new TestHost();
  host.input({ act: 'apply', text: web });
  host.send({ type: 'advance', ms: 30_000 });
  host.pass();
  host.input({ act: 'type', terminal: '1', text: 'kubectl delete deployment web\n' });
  host.send({ type: 'beat', to: 'next' });
  host.pass();
  return host;
}

function answer(host: TestHost): void {
  while (host.ask({ ask: 'lastAnswer' })?.isDone === false);
  host.pass();
}

const stepsOf = ({ beats }: TestHost): string[] => beats.map(({ fact }) => fact.say);

it('begins a story without its answer, and then adds the steps that the answer needs', () => {
  const host = afterDeletion();
  const { told, now } = host;
  expect(stepsOf(host)).toEqual(['objects-kept', 'pods-leaving']);
  answer(host);
  expect(stepsOf(host)).toEqual(['objects-kept', 'objects-written', 'pods-leaving']);
  expect([host.told, host.now]).toEqual([told, now]);
  expect(host.beats[1]).toMatchObject({ from: now, actor: 'generic-garbage-collector' });
});

it('never changes a step that has been told', () => {
  const host = afterDeletion();
  host.send({ type: 'beat', to: 'next' });
  host.pass();
  const { beats, told } = host;
  answer(host);
  expect([host.beats, host.told]).toEqual([beats, told]);
});
