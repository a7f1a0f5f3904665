import { describe, expect, it } from 'vitest';
import { largerSize } from '../export/drill/capacity.ts';
import { type Finding, findingsOf, headlineOf } from '../export/drill/findings.ts';
import { asMarkdown, asText } from '../export/drill/formats.ts';
import { fatesOf } from '../export/drill/outcomes.ts';
import { patchOf } from '../export/drill/patch.ts';
import { IN_CLOUD, type Remedy } from '../model/drill.ts';
import { type DrillRow, LEAD_SECONDS, lostIn, runOfRow } from '../model/drill-rows.ts';
import { mainUsers } from '../model/requests.ts';
import { unansweredOf } from '../model/tallies.ts';
import { app, budget, DB, GRACEFUL, SHOP } from '../worker/drill/test-apps.ts';
import { inReplay } from './pictures.ts';
import { answerOf, type Drilled, drilled } from './test-drills.ts';

describe('a drill', () => {
  it('blames the only replica behind a call for a lost node, and proves that a second one helps', async () => {
    const report = await drilled(SHOP, { kinds: ['node'], perSecond: 2 });
    const { rows, worst, say, remedies } = report;
    expect(headlineOf(report, say)).toBe('A dead node can take `cart` down for 6 min');
    expect(findingsOf(report, say)).toMatchObject([
      {
        title: 'Run a second replica of `cart`',
        result: expect.stringMatching(/`cart` stays up in every node failure\. Some requests still fail/),
        cost: 'It is down for 6 min after a node failure.',
        measure: expect.stringMatching(/^Requests lost in 2 node failures: \d{3} before, \d+ after\.$/),
      },
    ]);
    expect(fatesOf(report, say).map(({ names, outcomes }) => [names, outcomes[0]?.text])).toEqual([
      ['`cart`', 'Down for 6 min'],
      ['`web`', 'Up, but drops requests'],
    ]);
    expect(say.harm(worst)).toEqual({
      lead: '`cart` is down for 6 min',
      facts: ['It is called by `web`.'],
      estimate: expect.stringMatching(
        /`web` fails all requests for 6 min\. That is about \d\d0 requests, if users send 2 a second and each needs every known call\.$/,
      ),
    });
    expect(say.why(worst)).toMatch(/^`cart` has only one replica\. Pods on a dead node are replaced only when/);
    expect(say.why(rows[1] as DrillRow)).toBe(
      'Requests still go to the dead pods of `web` until Kubernetes notices the loss.',
    );
    const [{ helps, before, after = [], changes }] = remedies as [Remedy];
    expect([helps, before.length, after.length]).toEqual([true, 2, 2]);
    expect(lostIn(after)).toBeLessThan(lostIn(before) / 3);
    expect(patchOf(changes)).toMatch(
      /^apiVersion: apps\/v1\nkind: Deployment\nmetadata:\n {2}name: cart\n.*\nspec:\n {2}replicas: 2\n/,
    );
  });

  it('finds what a rollout loses, gives the same result twice, and opens that very run', async () => {
    const order = { kinds: ['rollout'], perSecond: 20, startMs: 4000 } as const;
    const report = await drilled(SHOP, order);
    const { rows, worst, say, remedies, base } = report;
    expect(rows.map((row) => say.why(row))).toEqual([
      expect.stringContaining('`cart` has no readiness probe, so a new pod counts as ready before it listens.'),
      '',
    ]);
    expect(worst.lost).toBeGreaterThan(40);
    expect(remedies.map(({ changes, after = [] }) => [changes.map(({ kind }) => kind), lostIn(after)])).toEqual([
      [['readiness', 'pre-stop'], 0],
    ]);
    expect(asMarkdown(await drilled(SHOP, order))).toBe(asMarkdown(report));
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

  it('probes the port of the Service where a container declares none', async () => {
    const text = app('web', { container: { image: 'nginx:1.27', ports: [] }, service: { ports: [{ port: 80 }] } });
    const { remedies } = await drilled(text, { kinds: ['rollout'], perSecond: 20 });
    expect(patchOf(remedies[0]?.changes ?? [])).toMatch(/readinessProbe:.*port: 80\n/s);
  });

  it('reports a drain that a budget blocks, although it loses no request', async () => {
    const text = app('web', { replicas: 2, container: GRACEFUL }) + budget('web', 2);
    const report = await drilled(text, { kinds: ['drain'], perSecond: 1 });
    const { worst, say, remedies } = report;
    expect(findingsOf(report, say)[0]?.why[0]).toContain('has `minAvailable: 2`, and `web` has 2 replicas');
    expect([worst.lost, say.harm(worst).lead]).toEqual([0, 'The drain has not finished after 7 min']);
    expect(say.why(worst)).toBe('The PodDisruptionBudget `web` does not allow the eviction of `web`.');
    expect(remedies.map(({ helps, changes }) => [helps, changes[0]?.kind])).toEqual([[true, 'loosen']]);
  });

  it('offers no second replica for a database whose volume ties it to a node', async () => {
    const text = app('web', { replicas: 2, calls: 'db', container: GRACEFUL }) + DB;
    const { worst, say, remedies } = await drilled(text, { kinds: ['drain'], perSecond: 1 });
    expect(say.harm(worst).lead).toBe('`db` is still down after 7 min');
    expect(worst.dataLost).toEqual([]);
    expect(say.why(worst)).toContain('no other node can use the volume');
    expect(remedies).toEqual([]);
  });

  it('lets a disk follow its pod in a cloud', async () => {
    const { worst } = await drilled(DB, { kinds: ['drain'], entrances: [] }, IN_CLOUD);
    expect(worst.down).toMatchObject([{ workload: 'StatefulSet/default/db', isLasting: false }]);
  });

  it('does not pass off the outage of a stand-in as a result', async () => {
    const standIn = DB.replaceAll(
      '"metadata":{"name":"db"}',
      '"metadata":{"name":"db","annotations":{"kube-orrery/assumed":"true"}}',
    );
    const order = { kinds: ['node'], perSecond: 1, entrances: ['Service/default/web'] } as const;
    const report = await drilled(app('web', { replicas: 2, container: GRACEFUL }) + standIn, order);
    expect(headlineOf(report, report.say)).toBe(
      'What a failure costs depends on `db`, whose chart is not in the repository',
    );
    expect(answerOf(report, 'node')).toMatch(
      /^warn: Some of the users’ requests fail .*dead pods of `web`.*Not known: `db`/,
    );
    expect(findingsOf(report, report.say).map(({ weakness, fix }) => [weakness, fix])).toEqual([
      ['standIn', undefined],
    ]);
    expect(answerOf(report, 'data')).toMatch(/^unknown: The storage of `db` depends on a chart/);
    expect(answerOf(report, 'fit')).toMatch(/^unknown: The app requests no CPU/);
    expect(report.say.gaps).toEqual([expect.stringContaining('`db` is a stand-in')]);
  });

  it('offers no patch that keeps a workload up while users lose as much as before', async () => {
    const report = await drilled(app('web', { calls: 'db' }) + DB, { kinds: ['drain'], perSecond: 1 });
    const [database, web] = findingsOf(report, report.say);
    expect([database?.title, database?.fix]).toEqual(['Replicate `db`', undefined]);
    expect(answerOf(report, 'drain')).toMatch(/^bad: `db` is down until the node is uncordoned, because its volume/);
    expect(web?.result).toMatch(/`web` stays up in every drain, but users gain little while `db` goes down/);
    expect(web).toMatchObject({ fix: undefined, measure: expect.stringMatching(/: 4\d0 before, 4\d0 after/) });
    expect(asText(report)).not.toMatch(/kubectl patch|Tested/);
    expect(asText(report).match(/no other node can use/g)).toHaveLength(1);
  });

  it('blames the initial delay of a probe, and not the new pod, when a run ends within it', async () => {
    const readinessProbe = { tcpSocket: { port: 8080 }, initialDelaySeconds: 180 };
    const text = app('slow', { container: { readinessProbe } }) + app('quick');
    const report = await drilled(text, { kinds: ['node'], entrances: [], skipsRemedies: true });
    const [{ cost, why }] = findingsOf(report, report.say) as [Finding];
    expect(cost).toBe('Each is down for 6 min or more after a node failure.');
    expect(why.join(' ')).toMatch(
      /^Each has only one replica\. Pods on a dead node [^.]*\. The probes of `slow` .* 3 min/,
    );
  });

  it('says what the API server refuses while a webhook is down', async () => {
    const hook = (name: string, failurePolicy: string) => ({
      ...{ name: `${name}.example.com`, failurePolicy, sideEffects: 'None', admissionReviewVersions: ['v1'] },
      clientConfig: { service: { namespace: 'default', name: 'guard', port: 80 } },
      rules: [{ apiGroups: ['example.com'], apiVersions: ['v1'], operations: ['CREATE'], resources: [name] }],
    });
    const webhooks = JSON.stringify({
      ...{ apiVersion: 'admissionregistration.k8s.io/v1', kind: 'ValidatingWebhookConfiguration' },
      ...{ metadata: { name: 'guard' }, webhooks: [hook('widgets', 'Fail'), hook('gadgets', 'Ignore')] },
    });
    const report = await drilled(app('guard') + webhooks, { kinds: ['drain'], entrances: [], skipsRemedies: true });
    expect(answerOf(report, 'drain')).toMatch(/While `guard` is down.*failurePolicy: Fail.*failurePolicy: Ignore/);
    expect(findingsOf(report, report.say)[0]?.victims.join(' ')).toMatch(
      /refuses changes to `widgets` that.*`gadgets` are admitted without/,
    );
  });

  it.each([
    ['200m', 'fit, even if one node is lost'],
    ['1', 'fit, but there may be no room'],
    ['2', 'do not fit'],
  ])(
    'says whether three pods of %s CPUs fit on small nodes, and offers no size while a node can be spared',
    async (cpu, said) => {
      const container = { resources: { requests: { cpu, memory: '64Mi' } } };
      const answer = answerOf(
        await drilled(app('web', { replicas: 3, container }), { kinds: [] }, { workers: 3 }),
        'fit',
      );
      expect(answer).toContain(`On 3 small nodes of 2 CPUs and 4 GiB, its requests ${said}`);
      expect(answer.includes('The largest pod is that of `web`')).toBe(said === 'do not fit');
      expect(answer).toMatch(cpu === '2' ? /^warn: .*but not without one of them/ : /^good: (?!.*room to spare)/);
    },
  );

  it('offers no patch for a change that does not fit', async () => {
    const container = { resources: { requests: { cpu: '3', memory: '1Gi' } } };
    const text = app('web', { container, calls: 'cart' }) + app('cart', { container });
    const report = await drilled(text, { kinds: ['drain'], perSecond: 1 });
    expect(answerOf(report, 'fit')).toMatch(/^warn: .*no room when `kind-worker` or `kind-worker2` is gone/);
    expect(answerOf(report, 'fit')).not.toMatch(/would do|take /);
    expect(report.remedies.map(({ helps }) => helps)).toEqual([false]);
    expect(asMarkdown(report)).not.toContain('```');
  });

  it('says what is broken beforehand, and does not count it against a failure', async () => {
    const huge = app('cart', { container: { resources: { requests: { cpu: '64', memory: '1Gi' } } } });
    const text = app('web', { calls: 'cart', container: GRACEFUL }) + huge;
    const report = await drilled(text, { kinds: ['api-server'], perSecond: 1 });
    const { say, rows } = report;
    expect(say.warnings).toEqual([
      expect.stringMatching(/^Before any failure, `cart` has 0 of 1 pod ready \(Pending\): .*Insufficient cpu/),
      'This call fails before any failure, so the drill leaves it out: `web` → `cart`.',
    ]);
    expect(headlineOf(report, say)).toBe('Your app does not fit on 2 nodes of 4 CPUs and 8 GiB');
    expect(answerOf(report, 'fit')).toMatch(/^bad: .*no room for `cart`.*`web` lacks a request.*request 64 CPUs/);
    expect(answerOf(report, 'fit')).toContain('`cart` (a pod requests 64 CPUs and 1 GiB; `Insufficient cpu`)');
    expect(asText(report)).toMatch(/run again with --cpu 96 .*part of the app\s+never\s+started/s);
    expect(say.assumptions).toContain('No loss of a zone was played, because the cluster has no zones.');
    expect(rows.map(({ lost }) => lost)).toEqual([0]);
    expect(await drilled(huge, {})).toMatchObject({ survey: { obstacle: 'failing' }, rows: [] });
  });

  it('names a size of node on which the app does fit, and counts the replicas that were never created', async () => {
    const container = { resources: { requests: { cpu: '5', memory: '1Gi' } } };
    const text = app('web') + app('db', { kind: 'StatefulSet', replicas: 3, container, spec: { serviceName: 'db' } });
    const { survey } = await drilled(text, { kinds: [] });
    expect([survey.fit.requested.cpuMillis, largerSize(survey)]).toEqual([15_000, { cpus: 16, gibs: 32 }]);
    const larger = await drilled(text, { kinds: [] }, { nodeResources: { cpu: '16', memory: '32Gi' } });
    expect(larger.survey.unready).toEqual([]);
  });

  it('counts every gap of a rollout, however short and without requests, and says the same finding once', async () => {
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
    expect(answerOf(quick, 'rollout')).toMatch(
      /^bad: (?=.*because they use the strategy Recreate)(?=.*`single` is down [^.]*a StatefulSet).*`unprobed` has no readiness/,
    );
    expect(answerOf(quick, 'drain')).toMatch(/^unknown: Not played/);
    expect(asMarkdown(quick)).toContain('| 2 rollouts, one at a time | **`mail-worker` and `a` are down for');
    expect(asText(quick)).not.toMatch(/no request is lost|mail-worker is a tool/);
    const slow = gapsIn(await drilled(text, { ...order, startMs: 20_000 }));
    expect(
      Object.keys(slow)
        .filter((name) => slow[name] >= 18)
        .sort(),
    ).toEqual(['a', 'mail-worker', 'single', 'unprobed']);
    expect(slow.fine).toBeUndefined();
  });

  it('warns of a Service that nobody is known to call, until the reader adds the call', async () => {
    const [text, order] = [app('web') + app('cart'), { kinds: [], entrances: ['Service/default/web'] }];
    expect((await drilled(text, order)).say.blindSpot).toContain('no call to `cart`');
    const addedCalls = [{ from: 'Deployment/default/web', to: 'Service/default/cart' }];
    expect((await drilled(text, { ...order, addedCalls })).survey).toMatchObject({ uncalled: [], unreached: [] });
  });

  it('plays the loss of each zone, without a call that is turned off', async () => {
    const calls = { 'Deployment/default/web>Service/default/cart': false };
    const order = { kinds: ['zone'], perSecond: 2, calls, skipsRemedies: true } as const;
    const { rows, worst, say } = await drilled(SHOP, order, { zones: ['a', 'b'] });
    expect(rows.map(({ causes }) => causes.map(({ why }) => why))).toEqual([
      ['all-pods-hit', 'unnoticed'],
      ['unnoticed'],
    ]);
    // Its return is timed, although requests have recovered long before.
    expect(say.harm(worst).lead).toBe('`cart` is down for 6 min');
    expect(worst.seconds.length).toBeLessThan(100);
  });

  it('ranks lost data first, also without users, and only where the run has lost it', async () => {
    const mounted = (path: string, volume: object, image?: string) => ({
      container: { volumeMounts: [{ name: 'files', mountPath: path }], ...(image && { image }) },
      pod: { volumes: [{ name: 'files', ...volume }] },
    });
    const text = [
      app('uploads', mounted('/files', { hostPath: { path: '/srv/files' } })),
      app('agent', mounted('/host', { hostPath: { path: '/var/log' } })),
      app('orders', mounted('/data', { emptyDir: {} }, 'acme/orders-db:1')),
      app('queue', { container: { image: 'acme/rabbitmq:1' } }),
      app('db-api', mounted('/data', { emptyDir: {} })),
    ].join('');
    const report = await drilled(text, { kinds: ['drain'], entrances: [], skipsRemedies: true });
    const { rows, say } = report;
    const lost = rows.flatMap(({ dataLost }) => dataLost).map(({ workload, place }) => [workload.split('/')[2], place]);
    expect(Object.fromEntries(lost)).toEqual({ uploads: 'hostPath', orders: 'emptyDir', queue: 'container' });
    expect(headlineOf(report, say)).toMatch(/^`queue`, `orders` and `uploads` lose their data/);
    expect(rows.flatMap((row) => say.harm(row).facts).join(' ')).toMatch(
      /hostPath `\/srv\/files`\. The data stays on `(kind-worker2?)`, and the new pod starts without it on `(?!\1`)/,
    );
    const alone = await drilled(text, { kinds: ['rollout'], entrances: [], skipsRemedies: true }, { workers: 1 });
    expect(alone.rows.map(({ dataLost }) => dataLost[0]?.place)).toEqual(['emptyDir', 'container', ...Array(3)]);
  });

  it('advises a second replica only where it would try one, and names what it has not played', async () => {
    const env = Object.entries({ NATS_URL: 'http://nats', DB_URI: 'postgresql://:5432/shop' }).map(([name, value]) => ({
      name,
      value,
    }));
    const text = [
      app('web', { service: { type: 'NodePort' }, container: { env } }),
      app('nats', { container: { image: 'acme/nats-streaming:1', args: ['--store', 'memory'] } }),
      app('elected-controller', { container: { args: ['--leader-elect'] } }),
      ...['memcached', 'registry', 'sync-controller', 'beat'].map((name) => app(name)),
    ].join('');
    const report = await drilled(text, { kinds: ['drain'], skipsRemedies: true });
    const found = findingsOf(report, report.say).map(({ weakness, workloads }) => [
      weakness,
      workloads.map((key) => key.split('/')[2]).sort(),
    ]);
    expect(Object.fromEntries(found)).toMatchObject({
      absent: ['web'],
      data: ['nats'],
      single: ['elected-controller', 'web'],
      stateful: ['registry'],
      dispensable: ['memcached'],
      singleton: ['beat', 'sync-controller'],
    });
    expect(report.survey.calls).toMatchObject([{ off: 'queue' }]);
    expect(answerOf(report, 'data')).toMatch(/only in memory \(`--store memory`\).*Not checked: `postgresql`/);
  });

  it('does not charge the app for DNS pods that have started on one node', async () => {
    const text =
      app('web', { kind: 'DaemonSet', spec: { replicas: undefined }, calls: 'cart' }) + app('cart', { replicas: 2 });
    const { rows } = await drilled(text, { kinds: ['node'], perSecond: 1, skipsRemedies: true }, IN_CLOUD);
    expect(rows.map(({ seconds }) => seconds.length < 120)).toEqual([true, true]);
  });

  it('leaves side tools aside, and opens a run with the users whose requests fail', async () => {
    const service = { type: 'LoadBalancer' };
    const text =
      app('web', { service, calls: 'scanner' }) +
      app('api', { service }) +
      app('mailhog', { service }) +
      app('scanner');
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
