import { expect, it } from 'vitest';
import type { HealthLine } from '../../../model/cluster.ts';
import { newsOf, stillTrue } from '../../../scene/health/summary.ts';

const nodes = (reporting: number): HealthLine[] => [
  { id: 'nodes', state: reporting === 4 ? 'works' : 'degraded', fact: { say: 'nodes-report', reporting, nodes: 4 } },
];

it('says nothing of the first frame, whose words may not have arrived', () => {
  const unsayable = [{ id: 'nodes', state: 'works', fact: { say: 'not-loaded' } }] as unknown as HealthLine[];
  expect(newsOf(unsayable, unsayable) || stillTrue('', unsayable)).toBe('');
});

it('withdraws news that is no longer true', async () => {
  await import('../../../words/index.ts');
  const news = newsOf(nodes(4), nodes(3));
  expect(news).toMatch(/degraded/);
  expect([stillTrue(news, nodes(3)), stillTrue(news, nodes(2))]).toEqual([news, '']);
});
