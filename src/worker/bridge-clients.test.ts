import { expect, it } from 'vitest';
import type { RestRequest } from '../engine/cluster.ts';
import { readRun } from '../runs/file/run-file.ts';
import { TestHost } from './test-host.ts';

const MAPS = '/api/v1/namespaces/default/configmaps';
const WATCH = { method: 'GET', path: MAPS, query: { watch: 'true' } };

function visit(host: TestHost, id: number, request: RestRequest): void {
  host.send({ type: 'visit', visit: { do: 'open', id, request } });
  host.pass(1_000);
}

const heard = (host: TestHost, id: number) =>
  host.said.flatMap((one) => (one.type === 'visited' && one.id === id ? one.piece : []));

it('time goes on at 1× for a client of a page that is paused and hidden, and stops when it has gone', () => {
  const host = new TestHost({ seed: 1 }, { playing: false });
  host.send({ type: 'visible', visible: false });
  visit(host, 1, WATCH);
  host.pass(200_000);
  const { now } = host;
  expect(now).toBe(host.realMs);
  host.send({ type: 'visit', visit: { do: 'close', id: 1 } });
  expect(host.pass(600_000)).toBeLessThan(600_000);
  expect(host.now).toBe(now);
});

it('all requests fly, only writes are acts, and the run replays exactly; that ends the watches', () => {
  const host = new TestHost();
  visit(host, 1, WATCH);
  visit(host, 2, { method: 'POST', path: MAPS, body: { metadata: { name: 'a' } } });
  visit(host, 3, { method: 'GET', path: `${MAPS}/a` });
  expect(heard(host, 3)).toMatchObject([{ response: { status: 200 } }]);
  const flown = host.said.flatMap((one) => (one.type === 'frame' ? one.frame.inFlight : []));
  expect(flown.map(({ label }) => label)).toEqual(expect.arrayContaining(['POST configmaps', 'GET configmaps/a']));

  const run = readRun(JSON.stringify(host.ask({ ask: 'run' })));
  expect(run.inputs).toMatchObject([{ input: { act: 'request', request: { method: 'POST' } } }]);
  host.send({ type: 'load', run });
  host.pass(3_000);
  expect(host.said.findLast(({ type }) => type === 'loaded')).toEqual({ type: 'loaded', name: 'main' });
  expect(heard(host, 1).at(-1)).toMatchObject({ response: { status: 0 } });
});

it('a read of Endpoints is no act', () => {
  const host = new TestHost();
  for (const id of [1, 2]) {
    visit(host, id, { method: 'GET', path: '/api/v1/namespaces/default/endpoints/kubernetes' });
    expect(heard(host, id)).toMatchObject([{ response: { status: 200 } }]);
  }
  expect(readRun(JSON.stringify(host.ask({ ask: 'run' }))).inputs).toEqual([]);
});
