// @module-tag slow

import { readFileSync } from 'node:fs';
import { expect, it, vi } from 'vitest';
import { sampleInCi } from '../engine/testing/effort.ts';
import type { Film } from '../scene/figure/film.ts';
import { buildFigure } from '../server/figures/build.ts';
import { loadFigures } from './index.ts';
import { replyTo } from './jobs.ts';

await loadFigures();

const PROBE = readFileSync('src/figures/testdata/old-probe.figure.yaml', 'utf8');
const TAG = `prepare: kubectl create deployment web --image=acme/web:1.0
run: [kubectl set image deployment/web web=acme/web:v99, kubectl rollout status deployment/web --timeout=30s]`;

const build = (text: string) => buildFigure(text, { folders: ['.'], root: '.' });

const CAUSES: [string, RegExp][] = [
  [PROBE, /readiness probe .*:8081.* assumed to listen only on port 8080/],
  [TAG, /acme\/web:v99/],
];

it.each(sampleInCi(CAUSES, 1))(
  'a figure that fails only under the rules of 1.0.0 is built, and the warning names the cause',
  (text, cause) => {
    const outcome = build(text);
    if ('mistakes' in outcome) throw new Error(outcome.mistakes[0]?.what);
    expect(outcome.built.still.lenient).toBe(true);
    expect(outcome.remarks[0]).toMatchObject({ level: 'warning', what: expect.stringMatching(cause) });
    expect(outcome.remarks[0]?.what).toContain('"lenient: true"');
    expect(outcome.recordings().id).toBeTruthy();
  },
);

it('a figure that asks for the rules, or has another mistake too, still fails', { tags: 'long' }, () => {
  for (const text of [`${PROBE}cluster: { lenient: false }`, `${PROBE}  pod restarted: Never.`])
    expect(build(text)).toHaveProperty('mistakes.0.what', expect.stringContaining('never shown'));
});

it('a figure about a pod that fails under the rules keeps them', () => {
  const outcome = build(TAG.replace(/, kubectl rollout.*/, ']\nuntil: pod ImagePullBackOff'));
  expect(outcome).toHaveProperty('built.still.lenient', false);
});

it.each(sampleInCi([TAG, PROBE], 1))(
  'a reader’s browser plays such a figure leniently, and warns once',
  async (text) => {
    const warn = vi.spyOn(console, 'warn').mockImplementation(() => {});
    await replyTo({ want: 'still', text });
    const { result } = (await replyTo({ want: 'film', text })) as { result: Film };
    expect(result.run.options.lenient).toBe(true);
    if (text === PROBE) expect(result.frames.map(({ caption }) => caption)).toContain('The third pod is ready.');
    expect(warn.mock.calls).toEqual([[expect.stringContaining('former rules')]]);
    warn.mockRestore();
  },
);
