// @module-tag slow
// @module-tag first

import { expect, it } from 'vitest';
import steps from '../../../languages/en/cluster/steps.json';
import { sampleInCi } from '../../testing/effort.ts';
import { RARE_STORIES } from '../../testing/rare-stories.ts';
import { begin, lookAhead, STORIES } from '../../testing/stories.ts';
import { CHECKS, disagreements } from '../../testing/story-agreement.ts';

/** They have a check, but none of these stories leads to them. A new kind of step needs a story instead of a place here. */
const UNTOLD = `
  nothing-changed evictions-begin only-retries schedule-held autoscaler-measures autoscaler-holds autoscaler-capped
  claim-grown claim-lost volume-retained disk-held pod-displaced etcd-data-changed kubeadm-phase nodes-joined parts-ended
  cut-off message-told address-from-pool gateway-stuck files-updated image-moved`;

const ALL = [...Object.values(STORIES), ...RARE_STORIES];
const TRIED = sampleInCi(ALL, 6);

it('every kind of step that has a sentence has a check', () => {
  const kinds = Object.entries(steps).flatMap(([kind, texts]) =>
    /^title/.test(Object.keys(texts)[0] ?? '') ? kind : [],
  );
  expect(Object.keys(CHECKS).sort()).toEqual(kinds.sort());
});

it('whatever a step counts, names or denies holds in the cluster, in both tellings', { timeout: 1_200_000 }, () => {
  const told = new Set<string>();
  for (const story of TRIED) {
    const cluster = begin(story);
    for (const telling of ['gist', 'parts'] as const) {
      const { beats } = lookAhead(cluster, telling);
      for (const { fact } of beats) told.add(fact.say);
      expect.soft(disagreements(cluster.fork(), beats), `${story.title} (${telling})`).toEqual([]);
    }
  }
  if (TRIED.length < ALL.length) return;
  const untold = Object.keys(CHECKS).filter((kind) => !told.has(kind));
  expect(untold.sort()).toEqual(UNTOLD.trim().split(/\s+/).sort());
});
