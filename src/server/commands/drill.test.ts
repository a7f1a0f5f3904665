// @module-tag slow

import { describe, expect, it } from 'vitest';
import { boutique } from '../../../scripts/bench/apps.ts';
import { app, redis } from '../../own-app/tests/test-apps.ts';
import { type DrillArguments, run } from './drill.ts';
import { folderWith, type Printed, printedBy } from './test-command.ts';

const drilled = (text: string, flags: Partial<DrillArguments> = {}): Promise<Printed> => {
  const files = [folderWith({ 'k8s/app.yaml': text })('k8s')];
  return printedBy(() => run({ files, only: 'rollout', workers: 1, 'no-remedies': true, ...flags }));
};

const WEB = app('web', { service: { type: 'NodePort' } });

describe('kube-orrery drill', () => {
  it('exits with 1 only when a threshold is exceeded', async () => {
    const { code, out } = await drilled(WEB, { format: 'json' });
    const [{ lostRequests, target }] = JSON.parse(out).failures;
    expect([code, target, lostRequests > 0]).toEqual([0, 'Deployment/default/web', true]);
    expect((await drilled(WEB, { 'max-lost': lostRequests, 'start-seconds': 0.3 })).code).toBe(0);
    const exceeded = await drilled(WEB, { 'max-lost': lostRequests - 1, format: 'markdown' });
    expect(exceeded).toMatchObject({ code: 1, err: expect.stringContaining('web is rolled out') });
    expect(exceeded.out).toContain(`**A rollout:** ${lostRequests} requests fail`);
  });

  it('gives claims the disks of a cloud', async () => {
    const claim = {
      metadata: { name: 'data' },
      spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } },
    };
    const container = { volumeMounts: [{ name: 'data', mountPath: '/data' }] };
    const db = app('db', {
      kind: 'StatefulSet',
      container,
      spec: { serviceName: 'db', volumeClaimTemplates: [claim] },
    });
    const { code, out } = await drilled(db, { cloud: true, format: 'json', rate: 1 });
    expect([code, JSON.parse(out).storage[0].place]).toEqual([0, 'volume']);
  });

  it('can fail for lost data', async () => {
    const { code, err } = await drilled(redis('admin', { role: 'worker' }), { 'fail-if-data-lost': true });
    expect([code, err]).toEqual([1, expect.stringContaining('admin is rolled out: data is lost')]);
  });

  it('can fail for the shortest downtime', async () => {
    const { code, err } = await drilled(app('web', { spec: { strategy: { type: 'Recreate' } } }), { 'max-down': 0 });
    expect([code, err]).toEqual([1, expect.stringContaining('web is down for 1 s')]);
  });

  it.each([
    [{ only: 'nodes' }, '--only takes node, drain'],
    [{ memory: '8' }, 'such as 8Gi'],
    [{ cpu: 'many' }, '--cpu'],
    [{ zones: 3 }, '3 zones need at least 3 workers'],
    [{ files: ['no-such-folder'] }, 'There is no such file'],
    [{ entrance: ['shop'] }, 'Choose from: default/web'],
  ])('exits with 2 for %j', async (flags, said) => {
    expect(await drilled(app('web'), flags)).toMatchObject({ code: 2, out: '', err: expect.stringContaining(said) });
  });
});

// A report has 300 words, and 50 more with which its questions say what was found and where.
it('reports on Online Boutique in at most 350 words', { tags: 'long', timeout: 400_000 }, async () => {
  const text = boutique('default')
    .map((object) => JSON.stringify(object))
    .join('\n---\n');
  const { code, out } = await printedBy(() => run({ files: [folderWith({ 'app.yaml': text })('app.yaml')] }));
  expect(code).toBe(0);
  expect(out).toContain('redis-cart');
  expect(out.trim().split(/\s+/).length).toBeLessThanOrEqual(350);
});
