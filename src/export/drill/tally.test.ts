import { expect, it } from 'vitest';
import type { DrillRow } from '../../model/drill-rows.ts';
import type { DrillFailure } from '../../model/drill-survey.ts';
import { tellingFirst } from './order.ts';
import { Sentences } from './sentences.ts';
import { resultsOf } from './tally.ts';
import { key, reportOf } from './test-reports.ts';

const [tool, db, web] = [key('tool'), key('db'), key('web')];
const failures: DrillFailure[] = [
  ...(['node', 'drain'] as const).flatMap((kind) => ['a', 'b'].map((target) => ({ kind, target }))),
  ...[tool, db, web].map((target) => ({ kind: 'rollout', target }) as const),
  { kind: 'api-server', target: '' },
];
const entrances = [{ service: key('web', 'Service'), how: 'chosen', isUsed: true }] as const;
const report = reportOf(
  { [tool]: {}, [db]: { isStandIn: true }, [web]: { isEntrance: true } },
  { failures, entrances },
);

it('plays one failure of each kind first, and the entrance before other rollouts', () => {
  expect(tellingFirst(report.survey).map(({ kind, target }) => `${kind} ${target}`)).toEqual([
    ...['node a', 'drain a', `rollout ${web}`, 'node b', 'drain b', `rollout ${tool}`, `rollout ${db}`, 'api-server '],
  ]);
});

it('counts neither unplayed failures nor the outages of stand-ins as harm', () => {
  const rowOf = (at: number, ...keys: string[]): DrillRow => {
    const down = keys.map((workload) => ({ workload, seconds: 9, weight: 1 }));
    return {
      failure: { ...failures[at] },
      down,
      lost: 0,
      causes: [],
      dataLost: [],
      minorities: [],
    } as unknown as DrillRow;
  };
  const rows = [rowOf(0, db, web), rowOf(4), rowOf(5, db)];
  expect(resultsOf({ ...report, rows }, 'node')).toEqual(['grave', 'unplayed']);
  expect(resultsOf({ ...report, rows }, 'rollout')).toEqual(['unknown', 'harmless', 'unplayed']);
  const survey = { ...report.survey, unreached: [tool], uncalled: [tool] };
  expect(resultsOf({ ...report, survey, rows }, 'rollout')).toEqual(['unknown', 'unknown', 'unplayed']);
});

it.each([
  ['route', true],
  ['LoadBalancer', false],
] as const)('says whether requests to an entrance of the kind %s skip a proxy', (how, isSkipped) => {
  const report = reportOf({}, { perSecond: 20, entrances: [{ service: key('web', 'Service'), how, isUsed: true }] });
  expect(new Sentences(report).traffic.includes('skip the ingress controller')).toBe(isSkipped);
});
