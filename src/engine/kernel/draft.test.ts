import { describe, expect, it } from 'vitest';
import { definitions } from '../components.ts';
import { stepOnDraft } from './draft.ts';
import { defineTable } from './table.ts';
import type { Effect, Process } from './types.ts';

interface State {
  count: number;
  readonly config: { name: string };
}

const newRows = defineTable<{ config: State['config'] }>('test/drafts');

function processOf(state: State): Process {
  return { address: 'a@b', host: 'b', component: 'a', state, parent: undefined, tag: '', startedAt: 0 };
}

describe('a step on a draft', () => {
  it('leaves the state as it was when it throws', () => {
    const process = processOf({ count: 0, config: { name: 'old' } });
    const step = (state: unknown): Effect[] => {
      (state as State).count++;
      throw new Error('half way');
    };
    expect(() => stepOnDraft(process, step)).toThrow('half way');
    expect(process.state).toEqual({ count: 0, config: { name: 'old' } });
  });

  it('may put parts of its state into effects and tables', () => {
    const rows = newRows();
    const effects = stepOnDraft(processOf({ count: 0, config: { name: 'old' } }), (state) => {
      const { config } = state as State;
      rows.set('row', { config });
      config.name = 'new';
      return [{ effect: 'startProcess', component: 'c', config, tag: '' }];
    });
    expect(rows.get('row')).toEqual({ config: { name: 'old' } });
    expect(effects).toMatchObject([{ config: { name: 'new' } }]);
  });
});

it('only the components that draft.ts names change their state in place', () => {
  const names = Object.values(definitions).flatMap(({ component, inPlace }) => (inPlace ? [component] : []));
  expect(names.sort()).toEqual([
    'apiserver',
    'cni',
    'containerd',
    'controller-manager',
    'coredns',
    'etcd',
    'kindnet',
    'kube-proxy',
    'kubelet',
    'load-balancer',
    'machine',
    'scheduler',
  ]);
});
