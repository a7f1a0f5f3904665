import { expect, it } from 'vitest';
import { createCluster } from '../../engine/cluster.ts';
import { loadAllParts } from '../../engine/parts.ts';
import type { Act } from '../../model/protocol/act.ts';
import { History } from './history.ts';

loadAllParts();

const namespace = (name: string): Act => ({
  act: 'apply',
  text: `{apiVersion: v1, kind: Namespace, metadata: {name: ${name}}}`,
});
const typed = (text: string): Act => ({ act: 'type', terminal: '1', text });

it('undoes a click or a command line whole, and keeps what followed in the former branch', () => {
  const history = new History(createCluster({ seed: 1 }), () => 0);
  const enter = (act: Act, joins = false) => {
    history.input(act, () => {}, joins);
    history.advanceTo(history.cluster.now + 1_000);
  };
  const made = () => ['a', 'b', 'c', 'd'].filter((name) => history.cluster.get('Namespace', '', name)).join('');
  enter(namespace('a'));
  enter(namespace('b'));
  enter(namespace('c'), true);
  enter(typed('kubectl create '));
  enter(typed('namespace d\n'));
  const seen = [made()];
  while (history.undoLast()) {
    history.advanceTo(history.cluster.now + 5_000);
    seen.push(made());
  }
  expect(seen).toEqual(['abcd', 'abc', 'a', '']);
  history.seek(Number.MAX_VALUE, 1);
  expect(made()).toBe('abcd');
});
