// @module-tag slow

import { describe, expect, test } from 'vitest';
import { perform } from '../inputs/acts/acts.ts';
import { sampleInCi } from './effort.ts';
import { FIELD_MANIFESTS } from './field-manifests.ts';
import { begin, lookAhead, wordsOf } from './stories.ts';
import { disagreements } from './story-agreement.ts';

const ENDINGS: Readonly<Record<string, RegExp>> = {
  bookshop: /Secret bookshop-db/,
  'wordpress-mysql': /Secret mysql-pass/,
  'bank-of-anthos': /Secret jwt-key/,
  petclinic: /REPOSITORY_PREFIX/,
  'online-boutique': /^frontend cannot reach Service shoppingassistantservice/,
};

// They are applied without what their guides have people make first.
describe('the story of a file that people apply', () => {
  test.each(sampleInCi(FIELD_MANIFESTS, 8))(
    '%s has at most 14 main steps, which agree with the cluster',
    (file, text) => {
      const cluster = begin({ title: file, act: (it) => void perform(it, { act: 'apply', text }) });
      const { beats } = lookAhead(cluster, 'gist');
      expect(beats.length).toBeLessThanOrEqual(14);
      expect(beats.map(wordsOf).at(-1)).toMatch(ENDINGS[file] ?? /\w/);
      expect(disagreements(cluster, beats)).toEqual([]);
    },
  );
});
