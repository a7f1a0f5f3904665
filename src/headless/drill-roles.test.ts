import { expect, it } from 'vitest';
import { adviceOf, guessesOf } from '../export/drill/advice.ts';
import { findingsOf } from '../export/drill/findings.ts';
import { asJson, asMarkdown, asText } from '../export/drill/formats.ts';
import { resultsOf } from '../export/drill/tally.ts';
import type { DrillRow } from '../model/drill-rows.ts';
import { obstacleTo, presumedRoleOf } from '../model/second-replica.ts';
import { app, CLAIM, GRACEFUL } from '../worker/drill/test-apps.ts';
import { answerOf, drilled } from './test-drills.ts';

const key = (name: string): string => `Deployment/default/${name}`;
const declared = (role: string, text: string): string =>
  text.replace('"metadata":{"name"', `"metadata":{"annotations":{"kube-orrery/role":"${role}"},"name"`);
const mounting = (source: object) => ({
  container: { volumeMounts: [{ name: 'v', mountPath: '/data' }] },
  pod: { volumes: [{ name: 'v', ...source }] },
});

it('guesses roles from settings, and lets annotations and the reader overrule them', async () => {
  const container = { env: [{ name: 'DSN', value: 'memory' }] };
  const text = [
    app('login', { container }),
    app('people', { container: { ports: [{ containerPort: 389 }] } }),
    declared('stateless', app('scheduler', { container, spec: { strategy: { type: 'Recreate' } } })),
    declared('stateful', app('wiki', { service: { type: 'NodePort' } })),
    declared('tool', app('billing')),
    declared('statefull', app('cart')),
    app('index', { kind: 'StatefulSet' }),
  ];
  const report = await drilled(text.join(''), { kinds: [], roles: { [key('billing')]: 'singleton' } });
  const { survey, say } = report;
  expect(
    survey.workloads.map((one) => `${say.name(one)} ${presumedRoleOf(survey, one)} ${obstacleTo(survey, one)}`).sort(),
  ).toEqual([
    '`billing` singleton deliberate',
    '`cart` stateless undefined',
    '`index` stateful stateful',
    '`login` stateful memory',
    '`people` stateful stateful',
    '`scheduler` stateless undefined',
    '`wiki` stateful data',
  ]);
  expect(survey.standings[key('wiki')]?.isEntrance).toBe(true);
  expect(say.warnings).toEqual([expect.stringContaining('“statefull” is not a role')]);
  expect(answerOf(report, 'data')).toContain('`login` seems to keep data only in memory (`DSN=memory`)');

  const adviceFor = (name: string): string | undefined => {
    const causes = [{ workload: key(name), why: 'all-pods-hit', replicas: 1 }];
    const row = { failure: { kind: 'node' }, causes, down: [], dataLost: [], minorities: [] } as unknown as DrillRow;
    return findingsOf({ ...report, rows: [row] }, say).find(({ weakness }) => weakness === 'single')?.result;
  };
  expect(adviceFor('cart')).toContain('assumed that `cart` keeps no state');
  expect(adviceFor('scheduler')).toMatch(/Set replicas to 2(?!.*assumed)/);
});

it('shares no storage among members, and ranks an emptyDir lower beside a database', async () => {
  const onNode = mounting({ hostPath: { path: '/srv/ring' } });
  const text = [
    app('ring', { kind: 'StatefulSet', replicas: 2, ...onNode }),
    app('shell', onNode),
    app('web', { calls: 'db', ...mounting({ emptyDir: {} }) }),
    app('db'),
  ];
  const report = await drilled(text.join(''), { kinds: [] });
  const { survey, say } = report;
  expect(survey.shared).toEqual([]);
  expect(findingsOf(report, say)[0]?.result).toContain('`ring`: Give each member a volume of its own');

  const failure = { kind: 'rollout', target: key('web') };
  const rows = [{ failure, causes: [], down: [], dataLost: [], minorities: [] } as unknown as DrillRow];
  const dataLost = Array(2).fill({ workload: key('db'), place: 'container' });
  expect(say.harm({ ...(rows[0] as DrillRow), dataLost, lost: 0, seconds: [] }).lead).toBe('`db` loses its data');
  const orderWith = (standings: typeof survey.standings): string[] =>
    findingsOf({ ...report, rows, survey: { ...survey, standings } }, say).map(({ weakness }) => weakness);
  const { [key('db')]: _, ...withoutDatabase } = survey.standings;
  expect(orderWith(survey.standings)).toEqual(['data', 'graceful', 'files']);
  expect(orderWith(withoutDatabase)).toEqual(['data', 'files', 'graceful']);
});

it('reads object stores, hostPorts and DaemonSets, and says which roles are only guesses', async () => {
  const kept = { kind: 'StatefulSet', spec: { volumeClaimTemplates: [CLAIM] } };
  const volumeMounts = [{ name: 'data', mountPath: '/data' }];
  const ports = [
    { containerPort: 8080, hostPort: 25 },
    { containerPort: 81, hostPort: 81, hostIP: '127.0.0.1' },
  ];
  const sidecar = { name: 'attacher', image: 'acme/attacher', args: ['--leader-election'] };
  const env = [{ name: 'ARCHIVE_STORAGE', value: 'filesystem' }];
  const text = [
    app('mail', { calls: 'controller', container: { ports } }),
    app('controller', { kind: 'StatefulSet' }),
    app('scheduler', { container: { env } }),
    app('memcached-controller', {
      service: { externalIPs: ['203.0.113.9'] },
      pod: { containers: [{ name: 'driver', image: 'acme/driver' }, sidecar] },
    }),
    app('archive', { ...kept, container: { volumeMounts, args: ['--objstore.config=x'] } }),
    app('agent', {
      kind: 'DaemonSet',
      spec: { replicas: undefined },
      ...mounting({ hostPath: { path: '/srv/agent' } }),
    }),
  ];
  const report = await drilled(text.join(''), { kinds: [] });
  expect(answerOf(report, 'network')).toContain(
    'Published outside the cluster: `mail` (hostPort 25) and `memcached-controller` (externalIPs).',
  );
  expect(obstacleTo(report.survey, key('memcached-controller'))).toBeUndefined();
  expect(report.say.assumptions[0]).toContain('Users call `mail` on the ports of its node.');
  expect(answerOf(report, 'data')).toMatch(
    /^warn: `archive` has .*object store \(`--objstore.config`\).*`agent` can write to `.srv.agent`/,
  );
  const adviceFor = (workload: string, weakness: 'stateful' | 'singleton'): string =>
    [adviceOf, guessesOf].flatMap((sayOf) => sayOf(report.survey, [{ workload, weakness }], report.say)).join(' ');
  expect(adviceFor('StatefulSet/default/archive', 'stateful')).toMatch(/^An object store is configured/);
  expect(adviceFor('StatefulSet/default/controller', 'stateful')).toContain('may just need stable names');
  expect(adviceFor(key('scheduler'), 'singleton')).toContain('only a guess from its name');
});

it('reports the lost data of an unknown database, and says what a second replica assumes', async () => {
  const on = (port: number) => ({ container: { ports: [{ containerPort: port }] }, service: { ports: [{ port }] } });
  const env = [
    { name: 'ORDERS', value: 'jdbc:acme://ledger:7000/orders' },
    { name: 'RIDDLE_ADDR', value: 'riddle:7777' },
  ];
  const text = app('web', { replicas: 2, container: { env } }) + app('ledger', on(7000)) + app('riddle', on(7777));
  const report = await drilled(text, { kinds: ['drain'], calls: { [`${key('web')}>Service/default/ledger`]: false } });
  const [data, opaque] = ['data', 'maybeState'].map((wanted) =>
    findingsOf(report, report.say).find(({ weakness }) => weakness === wanted),
  );
  expect(data?.why).toContain('Judging by `jdbc:acme://`, `ledger` is a data store.');
  expect(report.remedies.flatMap(({ changes }) => changes).map(({ workload }) => workload)).not.toContain(
    key('ledger'),
  );
  expect(opaque?.result).toMatch(/^`riddle` could be a data store/);
  expect(answerOf(report, 'data')).toContain('`riddle` may keep data');
  for (const format of [asText, asMarkdown, asJson])
    expect(format(report)).toContain('# The model assumed that riddle keeps no state');
});

it('finds a scheduler that a rollout doubles, unless it may hold a Lease or is recreated', async () => {
  const rules = [{ apiGroups: ['coordination.k8s.io'], resources: ['leases'], verbs: ['update'] }];
  const metadata = { name: 'leader' };
  const rights = [
    { apiVersion: 'v1', kind: 'ServiceAccount', metadata },
    { apiVersion: 'rbac.authorization.k8s.io/v1', kind: 'Role', metadata, rules },
    {
      ...{ apiVersion: 'rbac.authorization.k8s.io/v1', kind: 'RoleBinding', metadata },
      roleRef: { apiGroup: 'rbac.authorization.k8s.io', kind: 'Role', ...metadata },
      subjects: [{ kind: 'ServiceAccount', namespace: 'default', ...metadata }],
    },
  ];
  const text = [
    ...rights.map((one) => `${JSON.stringify(one)}\n---\n`),
    app('beat', { container: GRACEFUL }),
    app('cron', { spec: { strategy: { type: 'Recreate' } } }),
    app('operator', { container: GRACEFUL, pod: { serviceAccountName: 'leader' } }),
  ];
  const report = await drilled(text.join(''), { kinds: ['rollout'] });
  const doubled = findingsOf(report, report.say).find(({ weakness }) => weakness === 'doubled');
  expect(doubled).toMatchObject({ workloads: [key('beat')], result: expect.stringContaining('strategy: Recreate') });
  expect(answerOf(report, 'rollout')).toContain('`beat` briefly runs twice');
  // No harm is seen in the rollout of the operator, but no request reaches it either.
  expect(resultsOf(report).filter((one) => one === 'unknown')).toHaveLength(1);
  expect(report.remedies).toEqual([]);
});
