// @module-tag slow

import { describe, expect, it } from 'vitest';
import { inReplay } from '../../headless/pictures.ts';
import { IN_CLOUD } from '../../model/drill/protocol.ts';
import { type DrillRow, LEAD_SECONDS, lostIn, runOfRow } from '../../model/drill/rows.ts';
import { mainUsers } from '../../model/traffic/requests.ts';
import { unansweredOf } from '../../model/traffic/tallies.ts';
import { answerOf, type Drilled, detailsOf, drilled, wordsOf } from '../../testing/drills.ts';
import { assumptionsOf } from '../report/assumptions.ts';
import { largerSize } from '../report/capacity.ts';
import { type Finding, findingsOf } from '../report/findings.ts';
import { asText } from '../report/formats.ts';
import { headlineOf } from '../report/verdict.ts';
import { warningsOf } from '../report/warnings.ts';
import { app, budget, DB, GRACEFUL, SHOP } from './test-apps.ts';

describe('a drill', () => {
  it('finds what a rollout loses, gives the same result twice, and opens that very run', async () => {
    const order = { kinds: ['rollout'], perSecond: 20, startMs: 4000 } as const;
    const report = await drilled(SHOP, order);
    const { rows, worst, remedies, base } = report;
    expect(rows.map((row) => wordsOf(report, row).why)).toEqual([
      expect.stringContaining('`cart` has no readiness probe, so a new pod counts as ready before it listens.'),
      '',
    ]);
    expect(worst.lost).toBeGreaterThan(40);
    expect(remedies.map(({ changes, after = [] }) => [changes.map(({ kind }) => kind), lostIn(after)])).toEqual([
      [['readiness', 'pre-stop'], 0],
    ]);
    expect(detailsOf(await drilled(SHOP, order))).toBe(detailsOf(report));
    await inReplay(async (replay) => {
      expect((await replay.load(runOfRow(base, worst, 'watched'))).differsAt).toBeUndefined();
      const lost = (): number => replay.state.users.reduce((sum, { total }) => sum + unansweredOf(total), 0);
      expect(lost()).toBe(0);
      await Promise.all([
        ...worst.script.acts.map((act) => replay.input(act)),
        replay.pass(worst.script.until.at + (worst.seconds.length - LEAD_SECONDS) * 1000),
      ]);
      expect(lost()).toBe(worst.lost);
    });
  });

  it('reports a drain that a budget blocks, although it loses no request', { tags: 'long' }, async () => {
    const text = app('web', { isEntrance: true, replicas: 2, container: GRACEFUL }) + budget('web', 2);
    const report = await drilled(text, { kinds: ['drain'], perSecond: 1 });
    const { worst, say, remedies } = report;
    expect(findingsOf(report, say)[0]?.why.join(' ')).toContain('has `minAvailable: 2`, and `web` has 2 replicas');
    expect([worst.lost, wordsOf(report).cost]).toEqual([0, 'The drain has not finished after 7 min']);
    expect(wordsOf(report).why).toBe('The PodDisruptionBudget `web` does not allow the eviction of `web`.');
    expect(remedies.map(({ helps, changes }) => [helps, changes[0]?.kind])).toEqual([[true, 'loosen']]);
  });

  it('lets a disk follow its pod in a cloud', async () => {
    const { worst } = await drilled(DB, { kinds: ['drain'], entrances: [] }, IN_CLOUD);
    expect(worst.down).toMatchObject([{ workload: 'StatefulSet/default/db', isLasting: false }]);
  });

  it('does not pass off the outage of a stand-in as a result', async () => {
    const standIn = DB.replaceAll('"annotations":{', '$&"kube-orrery/assumed":"true",');
    const order = { kinds: ['node'], perSecond: 1, entrances: ['Service/default/web'] } as const;
    const report = await drilled(app('web', { isEntrance: true, replicas: 2, container: GRACEFUL }) + standIn, order);
    expect(answerOf(report, 'node')).toContain('`db` is down for over 7 min (partly assumed)');
    expect(findingsOf(report, report.say).map(({ weakness, effect }) => [weakness, effect])).toEqual([
      ['standIn', undefined],
    ]);
    expect(answerOf(report, 'data')).toMatch(/^unknown: The manifests do not show what `web` and `db` store/);
    expect(answerOf(report, 'fit')).toMatch(/^unknown: .*lack a CPU or memory request/);
    expect(warningsOf(report.survey, report.say)).toEqual([expect.stringContaining('`db` is a stand-in')]);
  });

  it('does not blame the new pod when a run ends within the initial delay of its probe', async () => {
    const readinessProbe = { tcpSocket: { port: 8080 }, initialDelaySeconds: 180 };
    const text = app('slow', { container: { readinessProbe } }) + app('quick');
    const report = await drilled(text, { kinds: ['node'], entrances: [], skipsRemedies: true });
    const [{ cost, why }] = findingsOf(report, report.say) as [Finding];
    expect(cost).toBe('A node dies: `slow` is down for over 7 min.');
    expect(why.join(' ')).toMatch(/only one replica each\. Pods on a dead node [^.]*\.$/);
  });

  it('says what the API server refuses while a webhook is down', async () => {
    const hook = (name: string, failurePolicy: string) => ({
      name: `${name}.example.com`,
      failurePolicy,
      sideEffects: 'None',
      admissionReviewVersions: ['v1'],
      clientConfig: { service: { namespace: 'default', name: 'guard', port: 80 } },
      rules: [{ apiGroups: ['example.com'], apiVersions: ['v1'], operations: ['CREATE'], resources: [name] }],
    });
    const webhooks = JSON.stringify({
      apiVersion: 'admissionregistration.k8s.io/v1',
      kind: 'ValidatingWebhookConfiguration',
      metadata: { name: 'guard' },
      webhooks: [hook('widgets', 'Fail'), hook('gadgets', 'Ignore')],
    });
    const report = await drilled(app('guard') + webhooks, { kinds: ['drain'], entrances: [], skipsRemedies: true });
    expect(wordsOf(report).facts.join(' ')).toMatch(
      /While `guard` is down.*failurePolicy: Fail.*failurePolicy: Ignore/,
    );
    expect(findingsOf(report, report.say)[0]?.why.join(' ')).toMatch(
      /refuses changes to `widgets` that.*`gadgets` are admitted without/,
    );
  });

  it.each([
    ['200m', 'spare', 'good'],
    ['1', 'yes', 'good'],
    ['2', 'no', 'warn'],
  ])('says whether three pods of %s CPUs fit', { tags: 'long' }, async (cpu, onSmallNodes, tone) => {
    const container = { resources: { requests: { cpu, memory: '64Mi' } } };
    const report = await drilled(app('web', { replicas: 3, container }), { kinds: [] }, { workers: 3 });
    expect(report.survey.fit.onSmallNodes).toBe(onSmallNodes);
    expect(answerOf(report, 'fit').split(':')[0]).toBe(tone);
  });

  it('says what is broken beforehand, and does not count it against a failure', async () => {
    const huge = app('cart', { container: { resources: { requests: { cpu: '64', memory: '1Gi' } } } });
    const text = app('web', { isEntrance: true, calls: 'cart', container: GRACEFUL }) + huge;
    const report = await drilled(text, { kinds: ['api-server'], perSecond: 1 });
    const { say, rows } = report;
    expect(warningsOf(report.survey, report.say)).toEqual([
      expect.stringMatching(/^Before any failure, `cart` has 0 of 1 pod ready \(Pending: .*Insufficient cpu/),
      'This call fails before any failure, so the drill leaves it out: `web` → `cart` (no ready pod answers).',
    ]);
    expect(headlineOf(report, say)).toBe('Your app does not fit on 2 nodes of 4 CPUs and 8 GiB');
    expect(answerOf(report, 'fit')).toMatch(/^bad: .*`web` lacks a CPU.*no room for `cart`.*request 64 CPUs/);

    expect(asText(report)).toMatch(/--cpu\s+96 .*the app was incomplete/s);
    expect(assumptionsOf(report.survey, say)).toContain(
      'No loss of a zone was played, because the cluster has no zones.',
    );
    expect(rows.map(({ lost }) => lost)).toEqual([0]);
    expect(await drilled(huge, {})).toMatchObject({ survey: { obstacle: 'failing' }, rows: [] });
  });

  it('names a size of node on which the app does fit, and counts the replicas that were never created', {
    tags: 'long',
  }, async () => {
    const container = { resources: { requests: { cpu: '5', memory: '1Gi' } } };
    const text = app('web') + app('db', { kind: 'StatefulSet', replicas: 3, container, spec: { serviceName: 'db' } });
    const { survey } = await drilled(text, { kinds: [] });
    expect([survey.fit.requested.cpuMillis, largerSize(survey)]).toEqual([15_000, { cpus: 16, gibs: 32 }]);
    const larger = await drilled(text, { kinds: [] }, { nodeResources: { cpu: '16', memory: '32Gi' } });
    expect(larger.survey.unready).toEqual([]);
  });

  it('counts every gap of a rollout, however short and without requests, and says the same finding once', {
    tags: 'long',
  }, async () => {
    const spec = { strategy: { type: 'Recreate' } };
    const text = [
      ...[app('a', { spec }), app('mail-worker', { spec }), app('unprobed'), app('fine', { container: GRACEFUL })],
      app('single', { kind: 'StatefulSet', spec: { serviceName: 'single' } }),
    ].join('');
    const order = { kinds: ['rollout'], entrances: [], skipsRemedies: true } as const;
    const gapsIn = ({ rows }: Drilled) =>
      Object.fromEntries(rows.flatMap(({ down }) => down.map((one) => [one.workload.split('/')[2], one.seconds])));
    const quick = await drilled(text, order);
    expect(Object.keys(gapsIn(quick)).sort()).toEqual(['a', 'mail-worker', 'single']);
    expect(answerOf(quick, 'rollout')).toMatch(/^bad: .*in the model.*With the strategy Recreate/);
    expect(answerOf(quick, 'drain')).toMatch(/^unknown: Not played/);
    expect(
      findingsOf(quick, quick.say)
        .map(({ weakness }) => weakness)
        .sort(),
    ).toEqual(['deliberate', 'stateful']);
    const slow = gapsIn(await drilled(text, { ...order, startMs: 20_000 }));
    expect(
      Object.keys(slow)
        .filter((name) => slow[name] >= 18)
        .sort(),
    ).toEqual(['a', 'mail-worker', 'single', 'unprobed']);
    expect(slow.fine).toBeUndefined();
  });

  it('warns of a Service that nobody is known to call, until the reader adds the call', { tags: 'long' }, async () => {
    const text = app('web') + app('cart');
    const order = { kinds: [], entrances: ['Service/default/web'] };
    expect((await drilled(text, order)).survey.uncalled).toEqual(['Deployment/default/cart']);
    const addedCalls = [{ from: 'Deployment/default/web', to: 'Service/default/cart' }];
    expect((await drilled(text, { ...order, addedCalls })).survey).toMatchObject({ uncalled: [], unreached: [] });
  });

  it('plays the loss of each zone, without a call that is turned off', { tags: 'long' }, async () => {
    const calls = { 'Deployment/default/web>Service/default/cart': false };
    const order = { kinds: ['zone'], perSecond: 2, calls, skipsRemedies: true } as const;
    const report = await drilled(SHOP, order, { zones: ['a', 'b'] });
    const { rows, worst } = report;
    expect(rows.map(({ causes }) => causes.map(({ why }) => why))).toEqual([
      ['all-pods-hit', 'unnoticed'],
      ['unnoticed'],
    ]);
    // Its return is timed, although requests have recovered long before.
    expect(wordsOf(report).facts).toEqual(['`cart` is down for 6 min.']);
    expect(worst.seconds.length).toBeLessThan(100);
  });

  it('ranks lost data first, also without users, and only where the run has lost it', { tags: 'long' }, async () => {
    const mounted = (path: string, volume: object, image?: string) => ({
      container: { volumeMounts: [{ name: 'files', mountPath: path }], ...(image && { image }) },
      pod: { volumes: [{ name: 'files', ...volume }] },
    });
    const text = [
      app('uploads', mounted('/files', { hostPath: { path: '/srv/files' } })),
      app('agent', mounted('/host', { hostPath: { path: '/var/log' } })),
      app('orders', mounted('/data', { emptyDir: {} }, 'redis:7')),
      app('queue', { role: 'stateful' }),
      app('db-api', mounted('/data', { emptyDir: {} })),
    ].join('');
    const report = await drilled(text, { kinds: ['drain'], entrances: [], skipsRemedies: true });
    const { rows, say } = report;
    const lost = rows.flatMap(({ dataLost }) => dataLost).map(({ workload, place }) => [workload.split('/')[2], place]);
    expect(Object.fromEntries(lost)).toEqual({ uploads: 'hostPath', orders: 'emptyDir', queue: 'container' });
    expect(findingsOf(report, say)[0]).toMatchObject({ weakness: 'data', source: 'played' });
    expect(answerOf(report, 'data')).toContain('the hostPath `/srv/files`, which stays behind');
    const alone = await drilled(text, { kinds: ['rollout'], entrances: [], skipsRemedies: true }, { workers: 1 });
    expect(alone.rows.map(({ dataLost }) => dataLost[0]?.place)).toEqual(['emptyDir', 'container', ...Array(3)]);
  });

  it('does not charge the app for DNS pods that have started on one node', { tags: 'long' }, async () => {
    const text =
      app('web', { isEntrance: true, kind: 'DaemonSet', spec: { replicas: undefined }, calls: 'cart' }) +
      app('cart', { replicas: 2 });
    const { rows } = await drilled(text, { kinds: ['node'], perSecond: 1, skipsRemedies: true }, IN_CLOUD);
    expect(rows.map(({ seconds }) => seconds.length < 120)).toEqual([true, true]);
  });

  it('leaves side tools aside, and opens a run with the users whose requests fail', { tags: 'long' }, async () => {
    const service = { type: 'LoadBalancer' };
    const text =
      app('web', { service, calls: 'scanner' }) +
      app('api', { service }) +
      app('mailhog', { service, role: 'tool' }) +
      app('scanner', { role: 'tool' });
    const { survey, rows, remedies, base } = await drilled(text, { kinds: ['rollout'], startMs: 3000 });
    expect(survey.unreached).toEqual(['Deployment/default/mailhog', 'Deployment/default/scanner']);
    expect(remedies.flatMap(({ changes }) => changes.map(({ workload }) => workload)).join()).not.toMatch(/mail|scan/);
    const row = rows.find(({ failure }) => failure.target.endsWith('/api')) as DrillRow;
    expect(row.entrances.map(({ service, lost }) => [service, lost > 0])).toEqual([
      ['Service/default/api', true],
      ['Service/default/web', false],
    ]);
    await inReplay(async (replay) => {
      await replay.load(runOfRow(base, row, 'watched'));
      expect(replay.state.users[0]?.service).toBe('Service/default/web');
      expect(mainUsers(replay.state.users)?.service).toBe('Service/default/api');
    });
  });
});
