// @module-tag slow

import { expect, it, vi } from 'vitest';

it('names every struct by its package, even if a missing part has interrupted the first request', async () => {
  vi.resetModules();
  const { forgetParts, partMissedIn } = await import('../../../kernel/parts.ts');
  const { loadAllParts } = await import('../../../parts.ts');
  const { addStruct } = await import('./schemas.ts');
  forgetParts();
  expect(partMissedIn(() => addStruct({}, 'Pod'))).toBe('rare-kinds');
  loadAllParts();
  expect(addStruct({}, 'HorizontalPodAutoscaler')).toBe('io.k8s.api.autoscaling.v2.HorizontalPodAutoscaler');
});
