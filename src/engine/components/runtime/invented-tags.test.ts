import { expect, it } from 'vitest';
import { isInventedTag } from './invented-tags.ts';

const inventedAmong = (tags: string): string[] => tags.split(' ').filter((tag) => isInventedTag(tag, false));

it('recognises tags that deny themselves, name only a fault, misspell latest or have an absurd version', () => {
  const tags = 'v9.99-nope whoops noexist v2-broken wrongtag garbage lastest latesst laetst latst v999 1.99.99';
  expect(inventedAmong(tags)).toEqual(tags.split(' '));
});

it('passes tags that may be real', () => {
  const tags = 'latest vlatest latest2 lts v7 fix-typo bad-red garbage-collector sha-9f1bad3 pr-999 0.99.1 99 nonroot';
  expect(inventedAmong(tags)).toEqual([]);
});
