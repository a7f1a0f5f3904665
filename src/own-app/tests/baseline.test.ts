// @module-tag slow
// @module-tag first

/** `--baseline`, as a check of pull requests uses it. */

import { expect, it } from 'vitest';
import { type DrillArguments, run } from '../../server/commands/drill.ts';
import { folderWith, type Printed, printedBy } from '../../server/commands/test-command.ts';
import { SAMPLES } from '../../server/test-released.ts';
import { app, budget, CLAIM, DB, GRACEFUL } from './test-apps.ts';

type Flags = Partial<DrillArguments>;

const USUAL = { only: 'rollout,drain', workers: 2, 'no-remedies': true };

const drilled = (text: string, flags: Flags): Promise<Printed> =>
  printedBy(() => run({ files: [folderWith({ 'app.yaml': text })('app.yaml')], ...USUAL, ...flags }));

const reports = new Map<string, string>();

async function compared(before: string, after: string, flags: Flags = {}, both: Flags = {}): Promise<Printed> {
  const id = JSON.stringify([before, both]);
  if (!reports.has(id)) reports.set(id, (await drilled(before, { ...both, format: 'json' })).out);
  const baseline = folderWith({ 'drill.json': reports.get(id) ?? '' })('drill.json');
  return drilled(after, { ...both, ...flags, baseline });
}

const service = { type: 'NodePort' };
const web = (shape: object = {}): string =>
  app('web', { replicas: 2, container: GRACEFUL, calls: 'cart', service, ...shape });
const SHOP = web() + app('cart');
const ended = (code: number, said: string | RegExp): object => ({ code, err: expect.stringMatching(said) });

it('passes an app that loses requests as it did, also with another seed, and begins with that', async () => {
  const { code, out } = await compared(SHOP, SHOP, { seed: 7, format: 'markdown' });
  expect([code, out.split('\n')[0]]).toEqual([0, '## Nothing is worse than in the baseline']);
});

it.each([
  [
    web({ spec: { strategy: { type: 'Recreate' } } }) + app('cart'),
    /web is rolled out: web is down for \d+ s instead of 0 s/,
  ],
  [SHOP + budget('cart', 1), /A node is drained: it now gets stuck on cart\. The PodDisruptionBudget/],
  [web({ container: { readinessProbe: GRACEFUL.readinessProbe } }) + app('cart'), 'web no longer has a preStop hook'],
  [web() + app('cart', { service: { ports: [{ port: 81, targetPort: 8080 }] } }), 'now fails before any failure'],
  [web(), 'leads to a Service that no longer exists'],
  [web({ service: {} }) + app('cart'), 'web is no longer published'],
  [web() + app('cart', { container: { resources: { requests: { cpu: '64' } } } }), 'cart has 0 of 1 pod ready'],
])('says what got worse: %#', { tags: 'long' }, async (after, said) => {
  expect(await compared(SHOP, after)).toMatchObject(ended(1, said));
});

it('leads with a drain that never ends, although another workload was down for a while', { tags: 'long' }, async () => {
  const { out } = await drilled(app('mail') + app('cart') + budget('cart', 1), { only: 'drain' });
  expect(out).toMatch(/A drain +The drain has not finished/);
});

it('fails if a workload is scaled to zero, unless that is confirmed', { tags: 'long' }, async () => {
  const [before, after] = [1, 0].map((replicas) => app('web') + app('mail', { replicas })) as [string, string];
  const both = { only: 'rollout', workers: 1 };
  expect(await compared(before, after, {}, both)).toMatchObject(ended(1, 'mail now has replicas: 0'));
  const { code, out } = await compared(before, after, { confirm: ['idle/mail'] }, both);
  expect([code, out.includes('Scaled to zero since'), out.includes('Gone since')]).toEqual([0, true, false]);
});

it('fails if a StatefulSet is renamed, and so gets new claims', { tags: 'long' }, async () => {
  const printed = await compared(DB, DB.replaceAll('"db"', '"store"'), {}, { only: 'rollout', workers: 1 });
  expect(printed).toMatchObject(
    ended(1, 'now mounts the claim data-store-0 at /data, where db had the claim data-db-0'),
  );
});

it('fails if a known server is given another directory of its volume, and passes if only the mount moves', {
  tags: 'long',
}, async () => {
  const postgres = (mountPath: string, directory: string): string => {
    const env = [
      { name: 'POSTGRES_PASSWORD', value: 'x' },
      { name: 'PGDATA', value: mountPath + directory },
    ];
    return app('db', {
      kind: 'StatefulSet',
      container: { image: 'postgres:17', env, volumeMounts: [{ name: 'data', mountPath }] },
      spec: { serviceName: 'db', volumeClaimTemplates: [CLAIM] },
    });
  };
  const both = { only: 'rollout', workers: 1 };
  const before = postgres('/data', '/one');
  expect(await compared(before, postgres('/data', '/two'), {}, both)).toMatchObject(
    ended(1, 'now looks for its data in /two of the claim data-db-0, and had it in /one'),
  );
  expect((await compared(before, postgres('/srv', '/one'), {}, both)).code).toBe(0);
});

it('notices a second obstacle to a drain that is stuck already', { tags: 'long' }, async () => {
  const before = SHOP + budget('cart', 1);
  const printed = await compared(before, before + budget('web', 2), {}, { only: 'drain', workers: 1, rate: 1 });
  expect(printed).toMatchObject(ended(1, 'it now gets stuck on web'));
});

it('does not pass a new path in the probe of an unknown image', { tags: 'long' }, async () => {
  const probing = (path: string): string =>
    app('web', { container: { readinessProbe: { httpGet: { path, port: 8080 } } } });
  const printed = await compared(probing('/health'), probing('/healthz'), {}, { only: 'rollout' });
  expect(printed).toMatchObject(ended(2, 'now asks for /healthz'));
});

it('reports an improvement and a new workload, and passes', { tags: 'long' }, async () => {
  const after = web() + app('cart', { replicas: 2, container: GRACEFUL }) + app('mail', { role: 'worker' });
  const { code, out } = await compared(SHOP, after, { format: 'json' });
  const { better, notes } = JSON.parse(out).check.baseline;
  expect([code, better, notes]).toEqual([
    0,
    expect.arrayContaining([expect.stringContaining('`cart` is down for 0 s')]),
    [expect.stringContaining('`mail` is new')],
  ]);
});

it('compares a renamed workload with the one that is gone', { tags: 'long' }, async () => {
  const renamed = (shape: object): string => web({ calls: 'basket' }) + app('basket', shape);
  expect(await compared(SHOP, renamed({}))).toMatchObject({ code: 0 });
  const recreated = renamed({ spec: { strategy: { type: 'Recreate' } } });
  expect(await compared(SHOP, recreated)).toMatchObject(ended(1, 'basket is rolled out'));
});

it('does not pass a new question, or a moved port of which no file says who uses it', { tags: 'long' }, async () => {
  const withSecret = web({ container: { ...GRACEFUL, envFrom: [{ secretRef: { name: 'keys' } }] } }) + app('cart');
  expect(await compared(SHOP, withSecret)).toMatchObject(ended(2, '--confirm Secret/keys'));
  const shopOn = (port: number): string =>
    web({ calls: undefined }) + app('cart', { service: { ports: [{ port, targetPort: 8080 }] } });
  const both = { call: ['web=cart'] };
  expect(await compared(shopOn(8080), shopOn(80), {}, both)).toMatchObject(ended(2, 'no longer has port 8080'));
  expect(await compared(shopOn(8080), shopOn(80), { call: ['web=cart:80'] }, both)).toMatchObject({ code: 0 });
});

it('notices that a volume is gone, even if the star then calls the workload stateless', { tags: 'long' }, async () => {
  const before = DB.replaceAll('"kube-orrery/role":"stateful"', '');
  const after = app('db', { kind: 'StatefulSet', spec: { serviceName: 'db' } });
  const printed = await compared(before, after, {}, { only: 'rollout', role: ['*=stateless'] });
  expect(printed).toMatchObject(ended(1, 'db no longer keeps its data on a volume'));
});

it.each<[Flags, string]>([
  [{ workers: 3 }, '--workers is 2 in the baseline, and 3 here'],
  [{ 'start-seconds': 5 }, '--start-seconds is 0.3 in the baseline, and 5 here'],
  [{ cloud: true }, '--cloud is off in the baseline, and on here'],
  [{ only: undefined }, 'only the failures of --only'],
])('refuses to compare with %j', async (flags, said) => {
  expect(await compared(SHOP, SHOP, flags)).toMatchObject({ ...ended(2, said), out: '' });
});

it.each([
  ['', 'drill.json: This file is empty'],
  ['{', 'drill.json:1.*This is not valid JSON'],
  ['null', 'not the report of a drill'],
  ['{"format": "orrery-drill", "version": 2}', 'the format 2'],
  ['{"format": "orrery-drill", "version": 1, "unready": [{}]}', 'unready\\[0\\].workload is missing'],
])('refuses the baseline %j', async (text, said) => {
  const baseline = folderWith({ 'drill.json': text })('drill.json');
  expect(await drilled(SHOP, { baseline })).toMatchObject({ ...ended(2, said), out: '' });
});

it.each<[string, string, Flags]>([
  ['17140cd0', 'app', { only: 'node,rollout', workers: 2 }],
  ['c8ab79a5', 'dump.yaml', { only: 'node' }],
])('passes an unchanged app against its report from %s', async (release, path, flags) => {
  const given = { files: [`${SAMPLES}${release}/${path}`], baseline: `${SAMPLES}${release}/drill.json` };
  expect(await printedBy(() => run({ ...given, ...flags, 'no-remedies': true }))).toMatchObject({ code: 0 });
});
