import { expect, it } from 'vitest';
import type { DaemonSet } from '../../../model/api/generated/types.ts';
import { HASH_LABEL, revisionOf } from './history.ts';

it("a revision's data has the bytes of the patch that Go's clients compare it with", () => {
  const template = { spec: { containers: [{ name: 'c', image: 'i' }] }, metadata: { labels: { z: '1', a: '2' } } };
  const set = { apiVersion: 'apps/v1', kind: 'DaemonSet', metadata: { name: 'd', uid: 'u' }, spec: { template } };
  expect(JSON.stringify(revisionOf(set as unknown as DaemonSet, 1, HASH_LABEL, 'h').data)).toBe(
    '{"spec":{"template":{"$patch":"replace","metadata":{"labels":{"a":"2","z":"1"}},"spec":{"containers":[{"image":"i","name":"c"}]}}}}',
  );
});
