import { describe, expect, it } from 'vitest';
import type { HealthLine } from '../../model/cluster.ts';
import '../../words/index.ts';
import { newsOf, summaryOf } from './summary.ts';

const line = (id: HealthLine['id'], state: HealthLine['state']): HealthLine => ({
  id,
  state,
  fact: { say: 'command', command: `${id} it is.` },
});

describe('health', () => {
  it('is as bad as the worst line', () => {
    expect(summaryOf([line('nodes', 'works')])).toMatchObject({ state: 'works', text: 'Kubernetes works' });
    expect(summaryOf([line('nodes', 'works'), line('pods', 'degraded')])).toMatchObject({
      state: 'degraded',
      text: 'Some containers cannot be managed',
    });
    expect(summaryOf([line('nodes', 'stopped'), line('pods', 'degraded')])).toMatchObject({
      state: 'stopped',
      text: 'No node reports',
    });
  });

  it('counts the silent nodes', () => {
    const fact = { say: 'nodes-report', nodes: 4, reporting: 3 } as const;
    expect(summaryOf([{ id: 'nodes', state: 'degraded', fact }]).text).toBe('1 silent node');
  });

  it('says first what people notice first', () => {
    const lines = [line('etcd', 'stopped'), line('reads', 'stopped'), line('writes', 'stopped')];
    expect(summaryOf(lines).text).toBe('Nothing can be changed');
  });

  it('is told aloud only where it has changed, the bad first', () => {
    const before = [line('nodes', 'works'), line('pods', 'stopped'), line('way', 'works')];
    const after = [line('nodes', 'works'), line('pods', 'works'), line('way', 'stopped')];
    expect(newsOf(before, after)).toBe('Load balancer: stopped. way it is. Running pods: works. pods it is.');
    expect(newsOf(after, after)).toBe('');
  });
});
