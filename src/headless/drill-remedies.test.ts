import { describe, expect, it } from 'vitest';
import { findingsOf, headlineOf } from '../export/drill/findings.ts';
import { asMarkdown, asText } from '../export/drill/formats.ts';
import { fatesOf } from '../export/drill/outcomes.ts';
import { patchOf } from '../export/drill/patch.ts';
import type { Remedy } from '../model/drill.ts';
import { type DrillRow, lostIn } from '../model/drill-rows.ts';
import { app, DB, GRACEFUL, SHOP } from '../worker/drill/test-apps.ts';
import { answerOf, drilled } from './test-drills.ts';

describe('the changes that a drill tries', () => {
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
      ['`web`', 'Up, but without cart'],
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
      /^# The model assumed that cart keeps no state.*\napiVersion: apps\/v1\nkind: Deployment\nmetadata:\n {2}name: cart\n.*\nspec:\n {2}replicas: 2\n/,
    );
  });

  it('probes the port of the Service where a container declares none', async () => {
    const text = app('web', { container: { image: 'nginx:1.27', ports: [] }, service: { ports: [{ port: 80 }] } });
    const { remedies } = await drilled(text, { kinds: ['rollout'], perSecond: 20 });
    expect(patchOf(remedies[0]?.changes ?? [])).toMatch(/readinessProbe:.*port: 80\n/s);
  });

  it('offers no second replica for a database whose volume ties it to a node', async () => {
    const text = app('web', { replicas: 2, calls: 'db', container: GRACEFUL }) + DB;
    const { worst, say, remedies } = await drilled(text, { kinds: ['drain'], perSecond: 1 });
    expect(say.harm(worst).lead).toBe('`db` is still down after 7 min');
    expect(worst.dataLost).toEqual([]);
    expect(say.why(worst)).toContain('no other node can use the volume');
    expect(remedies).toEqual([]);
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

  it('offers no patch for a change that does not fit', async () => {
    const container = { resources: { requests: { cpu: '3', memory: '1Gi' } } };
    const text = app('web', { container, calls: 'cart' }) + app('cart', { container });
    const report = await drilled(text, { kinds: ['drain'], perSecond: 1 });
    expect(answerOf(report, 'fit')).toMatch(/^warn: .*no room when `kind-worker` or `kind-worker2` is gone/);
    expect(answerOf(report, 'fit')).not.toMatch(/would do|take /);
    expect(report.remedies.map(({ helps }) => helps)).toEqual([false]);
    expect(asMarkdown(report)).not.toContain('```');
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
      deliberate: ['beat'],
      singleton: ['sync-controller'],
    });
    expect(report.survey.calls).toMatchObject([{ off: 'queue' }]);
    expect(answerOf(report, 'data')).toMatch(/only in memory \(`--store memory`\).*Not checked: `postgresql`/);
  });
});
