import { expect, it } from 'vitest';
import type { Source } from '../../../model/import/protocol.ts';
import { withSources } from './with-sources.ts';

const ALL = [
  { kind: 'chart', path: 'shop', values: ['shop/prod.yaml'] },
  { kind: 'chart', path: 'blog', values: ['blog/prod.yaml'] },
  { kind: 'manifests', path: 'db' },
] as unknown as Source[];
const CHOICE = { sources: ['shop'], values: ['shop/prod.yaml'], release: 'mine', namespace: 'prod' };

it('adding a source keeps the values and the release', () => {
  expect(withSources(CHOICE, ['shop', 'db'], ALL)).toEqual({ ...CHOICE, sources: ['shop', 'db'] });
});

it('removing a source drops only its own values', () => {
  const both = { sources: ['shop', 'blog'], values: ['shop/prod.yaml', 'blog/prod.yaml'] };
  expect(withSources(both, ['blog'], ALL).values).toEqual(['blog/prod.yaml']);
});

it('another source begins with its defaults', () => {
  expect(withSources(CHOICE, ['blog'], ALL)).toEqual({ sources: ['blog'], namespace: 'prod' });
});
