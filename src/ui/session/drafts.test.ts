import { expect, it } from 'vitest';
import { type Drafts, hasDrafts, NO_DRAFTS, readDrafts } from './drafts.ts';

const web = { path: 'web.yaml', text: 'kind: Pod\n', base: 'kind: Job\n' };
const example = { path: 'nginx.yaml', text: 'kind: Deployment\n', isUntouched: true };

it('reads back what was stored', () => {
  const drafts: Drafts = { tabs: [example, web], active: 'web.yaml', closed: [{ path: 'a', text: 'b' }] };
  expect(readDrafts(JSON.parse(JSON.stringify(drafts)))).toEqual(drafts);
});

it.each([undefined, null, 'text', 3, [], { tabs: 'web.yaml' }])('finds no drafts in %j', (stored) => {
  expect(readDrafts(stored)).toEqual(NO_DRAFTS);
});

it('keeps the intact tabs of damaged drafts, and the text of a path that comes twice', () => {
  const twin = { path: 'web.yaml', text: 'other' };
  const stored = { tabs: [null, { path: 'a' }, web, twin], active: 'gone.yaml' };
  expect(readDrafts(stored)).toEqual({ tabs: [web], active: 'web.yaml', closed: [twin] });
});

it('does not count an untouched example as work', () => {
  expect(hasDrafts({ tabs: [example], closed: [] })).toBe(false);
  expect(hasDrafts({ tabs: [example, web], closed: [] })).toBe(true);
});
