import { expect, it } from 'vitest';
import type { Exposure } from '../../model/drill/exposure.ts';
import { Namer } from './names.ts';
import { networkOf } from './network.ts';
import { key, reportOf } from './test-reports.ts';

const web = key('web');
const api = key('api');
const db = key('db');
const policy = key('rules', 'NetworkPolicy');
const service = (name: string): string => key(name, 'Service');
const STANDINGS = {
  [web]: { chartValues: {} },
  [api]: { chartValues: {} },
  [db]: { isDatabase: true, callers: [api], chartValues: {} },
};
const CALLS = [{ from: api, to: service('db'), source: 'DB=db' }];
const OPEN = { unprotected: [web, api, db], unconfined: [web, api, db] };
const GUARDED = { allowed: [{ workload: db, callers: [api] }] };
const blocking = (because: 'policy' | 'dns') => ({
  blocked: [web, api].map((from) => ({ from, to: service('db'), because, policy })),
});

it.each<[string, Partial<Exposure>, string, string]>([
  [
    'a hostPort',
    { ...OPEN, hostPorts: [{ workload: web, ports: [25, 993] }] },
    'warn',
    'Published outside the cluster: `web` (hostPort 25 and 993).',
  ],
  [
    'hostNetwork without ports',
    { ...OPEN, hostPorts: [{ workload: web, ports: [] }], onHostNetwork: [web] },
    'warn',
    '`web` uses hostNetwork, so any port',
  ],
  [
    'a database with a hostPort',
    { ...OPEN, hostPorts: [{ workload: db, ports: [5432] }] },
    'bad',
    '`db` stores data, and is published',
  ],
  ['a database behind a route', { ...GUARDED, routedWorkloads: [db] }, 'warn', '`db` stores data, and is published'],
  ['an external IP', { ...OPEN, externalIps: [service('web')] }, 'warn', '`web` (externalIPs)'],
  ['a guarded database', GUARDED, 'good', 'only `api` may connect to `db`'],
  [
    'a database that nobody may call',
    { allowed: [{ workload: db, callers: [] }] },
    'warn',
    'No running workload of the app may connect to `db`',
  ],
  [
    'a database whose own port is open',
    { admitting: [{ workload: db, ports: [5432] }] },
    'warn',
    'Any pod can connect to `db`',
  ],
  [
    'policies of other kinds',
    { ...GUARDED, otherPolicies: ['CiliumNetworkPolicy'] },
    'unknown',
    'Not checked: the app’s CiliumNetworkPolicy',
  ],
  ['several blocked calls', blocking('policy'), 'bad', '`rules` blocks 2 calls: `web` → `db` and `api` → `db`.'],
  ['blocked lookups', blocking('dns'), 'bad', '`rules` allows no DNS lookups, which stops 2 calls'],
  [
    'a caller from outside the app',
    { ...GUARDED, outsiders: [{ name: 'monitoring', workloads: [db] }] },
    'good',
    '`monitoring` may connect to `db`',
  ],
  [
    'one port to the internet',
    { reachingInternet: [api], internetPorts: [{ workload: api, ports: [443] }] },
    'good',
    'let `api` connect to the internet only on port 443.',
  ],
  ['no way out', GUARDED, 'good', 'let no running workload connect to the internet'],
])('judges %s', (_, exposure, tone, sentence) => {
  const report = reportOf(STANDINGS, { calls: CALLS }, exposure);
  const { answer, items } = networkOf(report, new Namer(report.survey));
  expect(answer.tone).toBe(tone);
  expect(items.join(' ')).toContain(sentence);
});

it('does not call a database open whose policy admits everybody only to its metrics', () => {
  const report = reportOf(STANDINGS, {}, { admitting: [{ workload: db, ports: [9187] }] });
  expect(networkOf(report, new Namer(report.survey)).items.join(' ')).not.toContain('Any pod can connect');
});

it('gives no tick where no call was found to check', () => {
  const report = reportOf(STANDINGS, {}, GUARDED);
  expect(networkOf(report, new Namer(report.survey)).answer.tone).toBe('unknown');
});

it('does not count a lookup among the calls that the app is configured to make', () => {
  const lookup = { from: db, to: service('kube-dns'), because: 'policy', policy, isLookup: true } as const;
  const report = reportOf(STANDINGS, { calls: CALLS }, { blocked: [...blocking('dns').blocked, lookup] });
  const { answer, items } = networkOf(report, new Namer(report.survey));
  expect(answer.lead).toContain('block 2 calls');
  expect(items).toContain('The NetworkPolicy `rules` allows no DNS lookups from `db`.');
});
