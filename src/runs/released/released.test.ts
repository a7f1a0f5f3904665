// @module-tag slow

import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { lessonOf } from '../../lessons/homework/test-example.ts';
import { flawsOf } from '../../lessons/prove/proof.ts';
import { isAssumed } from '../../model/objects/assumed.ts';
import type { Run } from '../../model/runs/run.ts';
import { fromPayload } from '../file/payload.ts';
import { readRun, runFromPayload } from '../file/run-file.ts';
import { outcomeOf } from '../saving/test-outcome.ts';
import { onEngine, open } from '../saving/test-runs.ts';

const FOLDER = new URL('../../testing/testdata/released/', import.meta.url);
const RUNS = readdirSync(FOLDER, { recursive: true, encoding: 'utf8' })
  .filter((file) => file.endsWith('.outcome.txt'))
  .map((file) => file.replace('.outcome.txt', '').replaceAll('\\', '/'));
const released = (file: string): string => readFileSync(new URL(file, FOLDER), 'utf8');
const payloadIn = (text: string): string => /(?:#run=|#lesson=| run=")([\w-]+)/.exec(text)?.[1] ?? '';
const expected = (name: string): string[] => released(`${name}.outcome.txt`).trimEnd().split('\n');

/** The objects 30 seconds after the end of a run, which is when the expected outcomes were recorded. */
function outcomeAfter(run: Run): string[] {
  const { player, report } = open(run);
  expect([report.missed, report.failing]).toEqual([undefined, undefined]);
  player.cluster.advance(30_000);
  return outcomeOf(player.cluster);
}

// The files ending in .outcome.txt were written by the engines that saved the runs. Never update them.
describe('what a released version saved', () => {
  it.each(RUNS)('opens with the same objects: %s', (name) => {
    expect(outcomeAfter(readRun(released(`${name}.json`)))).toEqual(expected(name));
  });

  it.each(RUNS.filter((name) => name.includes('/')))('does so on an engine that generates other names: %s', (name) => {
    const run = readRun(released(`${name}.json`));
    expect(onEngine('more Events and more objects at the start', () => outcomeAfter(run))).toEqual(expected(name));
  });

  it('keeps the selected pod selected, and leaves a mistyped name alone', () => {
    const run = readRun(released('dcb86e3/cloud-shop.json'));
    const sight = { key: 'Pod/default/shop-75fd566b55-5qxkc', mistyped: 'shop-75fd566b55-5qxkd' };
    const { player, report } = onEngine('more Events and more objects at the start', () => open({ ...run, sight }));
    const kept = player.cluster.list('Pod', 'default').find(({ metadata }) => metadata.labels?.keep)?.metadata.name;
    expect(kept).not.toBe('shop-75fd566b55-5qxkc');
    expect(report.sight).toEqual({ ...sight, key: `Pod/default/${kept}` });
  });

  it('plays a lesson that spells out the name of a pod', () => {
    const lesson = lessonOf(`
lesson: 1
title: By name
cluster: { seed: 7, profile: cloud }
stops:
  - { name: Create, say: Three pods., do: [kubectl create deployment shop --image=nginx:1.27 --replicas=3 --port=80] }
  - { name: Label, say: One has a label., do: [kubectl label pod shop-75fd566b55-5qxkc keep=me], until: { pods: keep=me, node: kind-worker } }
`);
    // An option that changes nothing keeps this cluster out of the cache that other tests use.
    const uncached = { ...lesson, cluster: { ...lesson.cluster, ready: true } };
    expect(onEngine('more Events and more objects at the start', () => flawsOf(uncached))).toEqual([]);
  });

  it.each([
    ['dcb86e3', 'cloud-shop'],
    ['dbdfc09f', 'helm-run'],
    ['17140cd0', 'operator-run'],
    ['c8ab79a5', 'autoscaled-run'],
  ])('has the same acts in a link, an embed snippet and the session storage: %s', async (version, name) => {
    const { options, inputs } = readRun(released(`${version}/${name}.json`));
    for (const file of [`${name}.link.txt`, `${name}.embed.html`])
      expect(await runFromPayload(payloadIn(released(`${version}/${file}`)))).toMatchObject({ options, inputs });
    const stored: string = JSON.parse(released(`${version}/storage.json`)).sessionStorage['orrery.moment'];
    expect(readRun(stored.split('\n')[1] ?? '')).toMatchObject({ options, inputs });
  });

  it('has its Helm releases, from a dropped archive and from the built-in repository', () => {
    const { cluster } = open(readRun(released('dbdfc09f/helm-run.json'))).player;
    expect(cluster.terminal('1').text).toMatch(
      /db .*cache-1\.0\.0.*\nhello\s+default\s+2\s.*web-1\.1\.0.*\nnote .*shop-1\.0\.0.*done4/s,
    );
    expect(cluster.list('Secret', 'default').filter(({ metadata }) => metadata.labels?.owner === 'helm')).toHaveLength(
      4,
    );
  });

  it('has its imported app, its working operator and the output of its load test', () => {
    const { cluster } = open(readRun(released('17140cd0/operator-run.json'))).player;
    expect(cluster.terminal('1').text).toMatch(/\[200\]\s+245 responses.*front-78765bfccd-dzgfg labeled.*done2/s);
    expect(cluster.list('Secret', 'default').filter(isAssumed)).toMatchObject([{ metadata: { name: 'front-keys' } }]);
    expect(cluster.get('Deployment', 'default', 'blog')?.metadata.ownerReferences).toMatchObject([{ kind: 'Website' }]);
    expect(cluster.usersTotal().answered).toBeGreaterThan(0);
  });

  it('reaches every stop of a lesson that was made of a run', async () => {
    const lesson = lessonOf(released('dcb86e3/cloud-shop.lesson.yaml'));
    const linked = await fromPayload(payloadIn(released('dcb86e3/cloud-shop.lesson.link.txt')), 'lesson');
    expect(lessonOf(linked)).toEqual(lesson);
    const printed: string[] = [];
    expect(flawsOf(lesson, undefined, (_, leg) => printed.push(...leg.printed.map(({ text }) => text)))).toEqual([]);
    expect(printed.join('\n')).toMatch(/pod\/shop-75fd566b55-\w{5} labeled.*pod "shop-75fd566b55-\w{5}" deleted/s);
  });
});
