import { expect, it } from 'vitest';
import type { DrillRow } from '../../model/drill-rows.ts';
import { outagesOf } from './outages.ts';
import { Sentences } from './sentences.ts';
import { key, reportOf } from './test-reports.ts';

const [web, db] = [key('web'), key('db', 'StatefulSet')];

it.each([
  ['unready', 'Init:0/1', 'its new pod is still waiting for an init container'],
  ['unready', 'Running', 'for a reason that the drill does not know'],
  ['restarted', undefined, 'it has only one replica'],
])('explains a pod that is %s (%s), and names the stand-in that it leaves out', (fate, status, reason) => {
  const failure = { kind: 'drain', target: 'a' } as const;
  const row = {
    ...{ failure, lost: 0, seconds: [], dataLost: [], minorities: [] },
    down: [web, db].map((workload) => ({ workload, seconds: 420, isLasting: true, weight: 1 })),
    causes: [{ workload: web, why: 'all-pods-hit', replicas: 1, fate, report: status }],
  } as unknown as DrillRow;
  const survey = { failures: [failure], unready: [], unreached: [], uncalled: [], storage: [] };
  const standings = { [web]: { admits: [], bypassed: [] }, [db]: { isStandIn: true } };
  const report = { ...reportOf(standings, survey), rows: [row] };
  const { lead, caveat, rest } = outagesOf(report, 'drain', new Sentences(report));
  expect(lead).toContain(reason);
  expect(caveat).toBe('The stand-in `db` went down and is not counted here, so the app may be down for longer.');
  expect(rest).toContain(caveat);
});
