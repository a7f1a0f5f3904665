// @module-tag slow

import { describe, expect, it } from 'vitest';
import type { Remedy } from '../../model/drill/protocol.ts';
import { lostIn } from '../../model/drill/rows.ts';
import { answerOf, detailsOf, drilled, wordsOf } from '../../testing/drills.ts';
import { findingsOf } from '../report/findings.ts';
import { asText } from '../report/formats.ts';
import { patchOf } from '../report/patch.ts';
import { headlineOf } from '../report/verdict.ts';
import { app, DB, GRACEFUL, SHOP } from './test-apps.ts';

describe('the changes that a drill tries', () => {
  it('blames the only replica behind a call for a lost node, and proves that a second one helps', async () => {
    const report = await drilled(SHOP, { kinds: ['node'], perSecond: 2 });
    const { rows, say, remedies } = report;
    expect(headlineOf(report, say)).toBe('2 of 2 failures harm your app');
    expect(findingsOf(report, say)).toMatchObject([
      {
        title: 'Add a replica of `cart`, if it may run twice',
        cost: 'A node dies: `cart` is down for 6 min.',
        effect: { measure: expect.stringMatching(/^Requests lost in 2 node failures: \d{3} before, \d+ after\.$/) },
      },
    ]);
    expect(wordsOf(report).why).toMatch(/^`cart` has only one replica\..* Pods on a dead node are replaced only when/);
    expect(wordsOf(report, rows[1]).why).toBe(
      'Requests still go to the dead pods of `web` until Kubernetes notices the loss.',
    );
    const [{ helps, before, after = [], changes }] = remedies as [Remedy];
    expect([helps, before.length, after.length]).toEqual([true, 2, 2]);
    expect(lostIn(after)).toBeLessThan(lostIn(before) / 3);
    expect(patchOf(changes)).toMatch(
      /^# The model assumed that cart keeps no state.*\napiVersion: apps\/v1\nkind: Deployment\nmetadata:\n {2}name: cart\n.*\nspec:\n {2}replicas: 2\n/,
    );
  });

  it('adds no probe where a container declares no port', async () => {
    const text = app('web', {
      isEntrance: true,
      container: { image: 'nginx:1.27', ports: [] },
      service: { ports: [{ port: 80 }] },
    });
    const { remedies } = await drilled(text, { kinds: ['rollout'], perSecond: 20 });
    expect(remedies[0]?.changes.map(({ kind }) => kind)).toEqual(['pre-stop']);
  });

  it('offers no second replica for a database whose volume ties it to a node', async () => {
    const text = app('web', { isEntrance: true, replicas: 2, calls: 'db', container: GRACEFUL }) + DB;
    const report = await drilled(text, { kinds: ['drain'], perSecond: 1 });
    const { worst, remedies } = report;
    expect(wordsOf(report).cost).toBe('`db` is down for over 7 min');
    expect(worst.dataLost).toEqual([]);
    expect(wordsOf(report).why).toContain('no other node can use the volume');
    expect(remedies).toEqual([]);
  });

  it('offers no patch that keeps a workload up while users lose as much as before', async () => {
    const report = await drilled(app('web', { isEntrance: true, calls: 'db' }) + DB, {
      kinds: ['drain'],
      perSecond: 1,
    });
    const [database, web] = findingsOf(report, report.say);
    expect(database).toMatchObject({ weakness: 'stateful', effect: undefined });
    expect(web?.effect).toEqual({ text: expect.stringContaining('no clear gain'), measure: '' });
    expect(asText(report, { hasDetails: true })).not.toMatch(/kubectl patch|Tested/);
  });

  it('offers no patch for a change that does not fit', async () => {
    const container = { resources: { requests: { cpu: '3', memory: '1Gi' } } };
    const text = app('web', { isEntrance: true, container, calls: 'cart' }) + app('cart', { container });
    const report = await drilled(text, { kinds: ['drain'], perSecond: 1 });
    expect(answerOf(report, 'fit')).toMatch(/^warn: .*but not if one of them is lost/);
    expect(answerOf(report, 'fit')).not.toMatch(/would do|take /);
    expect(report.remedies.map(({ helps }) => helps)).toEqual([false]);
    expect(detailsOf(report)).not.toContain('```');
  });
});
