// @module-tag slow

import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import type { Film } from '../scene/figure/film.ts';
import { buildFigure } from '../server/figures/build.ts';
import { loadFigures } from './index.ts';
import { replyTo } from './jobs.ts';

await loadFigures();

const PROBE = readFileSync('src/figures/testdata/old-probe.figure.yaml', 'utf8');
const TAG = `prepare: kubectl create deployment web --image=acme/web:1.0
run: [kubectl set image deployment/web web=acme/web:v99, kubectl rollout status deployment/web --timeout=30s]`;

const build = (text: string) => buildFigure(text, { folders: ['.'], root: '.' });

it.each([
  [PROBE, /never shown.*8081/],
  [TAG, /is not ready: Failed to pull image "acme\/web:v99"/],
])('a figure whose pods could not start fails, and the mistake names the cause', (text, cause) => {
  expect(build(text)).toHaveProperty('mistakes.0.what', expect.stringMatching(cause));
});

it('the removed option lenient gives a note, and changes nothing', async () => {
  const text = `${TAG.replace(/, kubectl rollout.*/, ']')}\nuntil: pod ImagePullBackOff\ncluster: { lenient: true }`;
  expect(build(text)).toHaveProperty('remarks.0', { line: 4, level: 'note', what: expect.stringContaining('lenient') });
  const { result } = (await replyTo({ want: 'film', text })) as { result: Film };
  expect(result.run.options).toEqual({ seed: 1 });
});
