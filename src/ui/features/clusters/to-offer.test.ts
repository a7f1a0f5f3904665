import { describe, expect, it } from 'vitest';
import type { Summary } from '../runs/stored-cluster.ts';
import { toOffer } from './to-offer.ts';

const glance: Summary = {
  savedAt: 0,
  isOwn: true,
  actions: 1,
  branches: 1,
  drafts: 0,
  ageMs: 0,
  workloads: { names: [], count: 0 },
};

describe('the cluster that a new visit offers', () => {
  it.each<Partial<Summary>>([
    { workloads: { names: ['web'], count: 1 } },
    { drafts: 1 },
    { branches: 2 },
    { actions: 20 },
    { lesson: { isUnsolved: true } },
  ])('is the work before a look around an empty cluster: %j', (difference) => {
    const work = { ...glance, ...difference };
    expect(toOffer([glance, work, { ...work }])).toBe(work);
  });

  it('is the newest if there is no other work, and never a solved lesson', () => {
    const solved = { ...glance, lesson: { isUnsolved: false } };
    expect(toOffer([solved, glance, { ...glance }])).toBe(glance);
    expect(toOffer([solved])).toBeUndefined();
  });
});
