// @module-tag slow

import { runInNewContext } from 'node:vm';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { dataScript } from '../../scripts/build/data-script.ts';
import { sampleInCi } from '../engine/testing/effort.ts';
import type { FromWorker, ToWorker } from '../model/channel/messages.ts';
import { Host } from './host.ts';
import { recordRun } from './recorded/record.ts';
import { RECORDED_RUN, RECORDED_STARTS, scriptOfRun } from './recorded/runs.ts';

const ENGINE = 'https://example.org/assets/engine.worker-abc.js';
const DELETE = { act: 'type', terminal: '1', text: 'kubectl delete pods -n kube-system -l k8s-app=kube-dns\n' };

afterEach(() => void vi.unstubAllGlobals());

/** Gives the scripts that the worker has asked for. */
function serveRecordings(areThere = true): string[] {
  const asked: string[] = [];
  vi.stubGlobal('engineUrl', ENGINE);
  vi.stubGlobal('importScripts', (url: string) => {
    asked.push(url);
    if (!areThere) throw new Error('The script could not be loaded.');
    const start = RECORDED_STARTS.find((_, index) => scriptOfRun(ENGINE, index) === url)!;
    runInNewContext(dataScript(RECORDED_RUN, recordRun(start)), { self: globalThis });
  });
  return asked;
}

/** All that a page learns when it acts at once, asks why every pod is there, and goes back to the first seconds. */
function heardAfter(first: readonly ToWorker[]) {
  const said: FromWorker[] = [];
  const due: (() => void)[] = [];
  const host = new Host((message) => said.push(message), { now: () => 0, after: (_, call) => void due.push(call) });
  const send = (message: object): void => {
    host.receive(message as ToWorker);
    while (due.length > 0) due.shift()!();
  };
  const ask = (query: object): void => send({ type: 'query', id: 0, query });
  for (const message of first) send(message);
  const { objects } = said.find((message) => message.type === 'frame')!.frame;
  for (const [kind, namespace, name] of objects.map(([key]) => key.split('/')))
    if (kind === 'Pod') ask({ ask: 'why', target: { kind, namespace, name } });
  send({ type: 'input', id: 1, input: DELETE });
  send({ type: 'advance', ms: 30_000 });
  ask({ ask: 'run' });
  send({ type: 'seek', at: 2_000 });
  ask({ ask: 'run' });
  expect(said.filter(({ type }) => type === 'stopped')).toEqual([]);
  expect(JSON.stringify(said.find(({ type }) => type === 'answer'))).toContain('kubelet@');
  // How the past is kept differs.
  return JSON.parse(JSON.stringify(said.filter(({ type }) => type !== 'history')));
}

describe.each(sampleInCi(RECORDED_STARTS, 1))('a run that starts with %j', ({ options: recorded, hasShop }) => {
  const options = Object.fromEntries(Object.entries(recorded).reverse());
  const create = { type: 'create', options, hasShop, playing: false, speed: 1 } as const;
  const expectation = { type: 'expect', options, hasShop, parts: [] } as const;

  it('is the same whether it was played, or recorded by the build', () => {
    const asked = serveRecordings();
    const played = heardAfter([create]);
    expect(asked).toEqual([]);
    expect(heardAfter([expectation, create])).toEqual(played);
    expect(asked).toHaveLength(1);
  });

  it('is played if its recording does not arrive', () => {
    serveRecordings(false);
    expect(heardAfter([expectation, create])).toEqual(heardAfter([create]));
  });
});

it('makes the cluster that is asked for, if another one was expected', () => {
  serveRecordings();
  const expected = RECORDED_STARTS[0]!;
  const create = { type: 'create', options: { ...expected.options, seed: 2 }, playing: false, speed: 1 } as const;
  expect(heardAfter([{ type: 'expect', ...expected, parts: [] }, create])).toEqual(heardAfter([create]));
});
