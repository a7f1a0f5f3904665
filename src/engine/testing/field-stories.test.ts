import { existsSync, readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, test } from 'vitest';
import { perform } from '../inputs/acts/acts.ts';
import { begin, lookAhead, wordsOf } from './stories.ts';
import { disagreements } from './story-agreement.ts';

/** The same files as in field-manifests.test.ts, applied without what their guides have people make first. */
const folder = path.resolve('../shared/field/manifests');
const files = existsSync(folder) ? readdirSync(folder).filter((file) => file.endsWith('.yaml')) : [];
if (files.length === 0) console.info(`skipped: there are no manifests in ${folder}`);

const ENDINGS: Readonly<Record<string, RegExp>> = {
  'wordpress-mysql.yaml': /Secret mysql-pass/,
  'bank-of-anthos.yaml': /Secret jwt-key/,
  'petclinic.yaml': /REPOSITORY_PREFIX/,
  'online-boutique.yaml': /^frontend cannot reach Service shoppingassistantservice/,
};

describe.runIf(files.length > 0)('the story of a file that people apply', () => {
  test.each(files)('%s has at most 12 main steps, which agree with the cluster', (file) => {
    const text = readFileSync(path.join(folder, file), 'utf8');
    const cluster = begin({ title: file, act: (it) => void perform(it, { act: 'apply', text }) });
    const { beats } = lookAhead(cluster, 'gist');
    expect(beats.length).toBeLessThanOrEqual(12);
    expect(beats.map(wordsOf).at(-1)).toMatch(ENDINGS[file] ?? /\w/);
    expect(disagreements(cluster, beats)).toEqual([]);
  });
});
