import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { createCluster } from '../engine/index.ts';
import { lessonOf } from '../lessons/test-example.ts';
import { History } from './history.ts';
import { flawsOf } from './lessons/proof.ts';
import { fromPayload } from './payload.ts';
import { scriptOf } from './playhead.ts';
import type { Run } from './protocol.ts';
import { readRun, runFromPayload } from './run-file.ts';
import { outcomeOf } from './test-outcome.ts';

const released = (file: string): string => readFileSync(new URL(`testdata/released/${file}`, import.meta.url), 'utf8');
const payloadIn = (text: string): string => /(?:#run=|#lesson=| run=")([\w-]+)/.exec(text)?.[1] ?? '';
const expected = (name: string): string[] => released(`${name}.outcome.txt`).trimEnd().split('\n');

/** The objects 30 seconds after the end of a run, which is when the expected outcomes were recorded. */
function outcomeAfter(run: Run): string[] {
  const history = new History(createCluster(run.options), () => 0);
  while (history.load(scriptOf(run), () => false));
  expect(history.missed(run.inputs)).toEqual([]);
  history.cluster.advance(30_000);
  return outcomeOf(history.cluster);
}

// The files ending in .outcome.txt were written by the engines that saved the runs. Never update them.
describe('what a released version saved', () => {
  it.each(['deploy-and-node-death', 'ha-etcd-five', 'own-manifest', 'dcb86e3/cloud-shop'])(
    'opens with the same objects: %s',
    (name) => expect(outcomeAfter(readRun(released(`${name}.json`)))).toEqual(expected(name)),
  );

  it('has the same acts in a link, an embed snippet and the session storage', async () => {
    const { options, inputs } = readRun(released('dcb86e3/cloud-shop.json'));
    for (const file of ['cloud-shop.link.txt', 'cloud-shop.embed.html'])
      expect(await runFromPayload(payloadIn(released(`dcb86e3/${file}`)))).toMatchObject({ options, inputs });
    const stored: string = JSON.parse(released('dcb86e3/storage.json')).sessionStorage['orrery.moment'];
    expect(readRun(stored.slice(stored.indexOf('\n')))).toMatchObject({ options, inputs });
  });

  it('reaches every stop of a lesson that was made of a run', async () => {
    const lesson = lessonOf(released('dcb86e3/cloud-shop.lesson.yaml'));
    const linked = await fromPayload(payloadIn(released('dcb86e3/cloud-shop.lesson.link.txt')), 'lesson');
    expect(lessonOf(linked)).toEqual(lesson);
    const printed: string[] = [];
    expect(
      flawsOf(lesson, undefined, (_, stopRun) => printed.push(...stopRun.printed.map(({ text }) => text))),
    ).toEqual([]);
    expect(printed.join('\n')).toMatch(/pod\/shop-75fd566b55-\w{5} labeled.*pod "shop-75fd566b55-\w{5}" deleted/s);
  });
});
