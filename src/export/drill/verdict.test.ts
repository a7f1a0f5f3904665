import { describe, expect, it } from 'vitest';
import type { DrillReport } from '../../model/drill.ts';
import type { DrillRow } from '../../model/drill-rows.ts';
import type { DrillFailure, Fit, Standing, Survey } from '../../model/drill-survey.ts';
import type { Account } from '../../model/exposure.ts';
import { headlineOf } from './findings.ts';
import { fatesOf } from './outcomes.ts';
import { Sentences } from './sentences.ts';
import { resultsOf } from './tally.ts';
import { key, reportOf } from './test-reports.ts';
import { type Topic, verdictOf } from './verdict.ts';

const [web, db] = [key('web'), key('db')];
const API: DrillFailure = { kind: 'api-server', target: '' };
const NODE: DrillFailure = { kind: 'node', target: 'a' };
const DRAIN: DrillFailure = { kind: 'drain', target: 'a' };
const amount = (cpus: number) => ({ cpuMillis: cpus * 1000, memoryBytes: cpus * 2 ** 30 });
const FIT = {
  ...{ nodes: 3, nodeSize: { cpus: 4, gibs: 8 }, requested: amount(1), available: amount(12), operated: amount(0) },
  ...{ withoutRequests: [], lacking: {}, perPod: {}, heaps: [], memoryLimit: 0, onSmallNodes: 'spare' },
  small: { room: amount(2), left: amount(5) },
} as unknown as Fit;

type Rule = readonly [verbs: string, resources: string, namespace?: string];

function played(
  changed: Partial<Survey> = {},
  granted: readonly Rule[] = [],
  drain: Partial<DrillRow> = {},
): DrillReport {
  const standing: Partial<Standing> = { admits: [], bypassed: [], singletonSigns: [], replicas: 2 };
  const rules = granted.map(([verbs, resources, namespace]) => ({
    ...{ role: 'ClusterRole//own', namespace },
    ...{ verbs: verbs.split(' '), resources: resources.split(' ') },
  }));
  const account: Account = { account: key('web', 'ServiceAccount'), workloads: [web], roles: [], powers: [], rules };
  const survey: Partial<Survey> = {
    ...{
      failures: [DRAIN, API],
      fit: FIT,
      entrances: [{ service: key('web', 'Service'), how: 'chosen', isUsed: true }],
    },
    ...{ unreached: [], uncalled: [], unprobed: [], sharingVolumes: [], storage: [], shared: [], absent: [] },
    ...{ notRolledOut: [], ...changed },
  };
  const quiet = { lost: 0, seconds: [], entrances: [], dataLost: [], minorities: [], down: [], causes: [] };
  return {
    ...reportOf({ [web]: standing, [db]: { ...standing, callers: [web] } }, survey, { serviceAccounts: [account] }),
    rows: [
      { ...quiet, failure: DRAIN, ...drain },
      { ...quiet, failure: API },
    ] as DrillRow[],
  };
}

function answer(report: DrillReport, wanted: Topic): string {
  const {
    tone,
    gist,
    lead,
    rest = [],
  } = verdictOf(report, new Sentences(report)).find(({ topic }) => topic === wanted) ?? {};
  return `${tone}: ${gist}: ${lead}. ${rest.join(' ')}`;
}

const headline = (report: DrillReport): string => headlineOf(report, new Sentences(report));

describe('a stop of the API server', () => {
  it.each<[string, Partial<Survey>, Rule[], RegExp]>([
    ['has no role', {}, [], /^good: No harm/],
    ['only reads', {}, [['watch', 'pods']], /^unknown: It depends.*`web` has a role.*read from the manifests/],
    [
      'is a controller',
      { controllers: [web] },
      [['update', 'as.b.io']],
      /^warn: Work that needs the API.*`web`.*work stops.*not played/,
    ],
    [
      'renews a lease',
      {},
      [['update', 'leases.coordination.k8s.io']],
      /^warn: A leader probably exits: `web`.*exits and restarts.*not played/,
    ],
  ])('is told by the roles of a workload that %s', (_, survey, rules, told) => {
    const report = played(survey, rules);
    expect(answer(report, 'api-server')).toMatch(told);
    expect(resultsOf(report, 'api-server')).toEqual([rules.length > 0 ? 'unknown' : 'harmless']);
  });

  it('is not the only failure that a leader feels', () => {
    const report = played({ failures: [NODE] }, [['update', 'leases.coordination.k8s.io']], { failure: NODE });
    expect(answer(report, 'node')).toMatch(/^unknown: .*leader of `web` .* lease has expired/);
  });

  it('is the headline of a controller that survives everything else', () =>
    expect(headline(played({ controllers: [web] }))).toBe(
      '`web` probably cannot do all of its work while the API server is down',
    ));
});

describe('an app that is not whole', () => {
  it.each<[Partial<Survey>, RegExp]>([
    [{ undeployed: ['auth.yaml: refused'] }, /^Part of your app was not deployed\. Only a part/],
    [{ unready: [{ workload: db, ready: 0, wanted: 1, status: 'Error' }] }, /^`db` is down before any failure\./],
    [{ operated: ['Cluster pg'] }, /^Only a part was drilled/],
  ])('says so first, and passes no failure: %j', (survey, told) => {
    const report = played(survey);
    expect(headline(report)).toMatch(told);
    expect(resultsOf(report)).toEqual(['unknown', 'unknown']);
    for (const topic of ['drain', 'api-server'] as const) expect(answer(report, topic)).toMatch(/^unknown: Only part/);
  });

  it('does not simply fit', () => {
    expect(answer(played(), 'fit')).toMatch(/^good: It fits/);
    expect(answer(played({ undeployed: ['auth.yaml: refused'] }), 'fit')).toMatch(
      /^unknown: Only a part.*not deployed/,
    );
  });
});

it.each(['maybe', 'yes'] as const)('cautions about a tight fit (%s)', (onSmallNodes) =>
  expect(answer(played({ fit: { ...FIT, onSmallNodes } }), 'fit')).toMatch(/^warn: A tight fit/),
);

describe('an outage', () => {
  const drained = (heldUp?: DrillRow['causes'][number]['heldUp']): DrillReport =>
    played({}, [], {
      down: [{ workload: db, seconds: 120, after: 0, isLasting: false, weight: 1 }],
      causes: [{ workload: db, why: 'all-pods-hit', replicas: 1, fate: 'restarted', heldUp }],
    });

  it('does not pass the start of an unknown image off as a measured time', () => {
    const down = [{ workload: db, seconds: 1, after: 0, isLasting: false, weight: 1 }];
    expect(answer(played({}, [], { down }), 'drain')).toMatch(/^bad: Down until a new pod has started: /);
  });

  it('is named for the callers that stay up', () => {
    const report = drained();
    expect(answer(report, 'drain')).toContain('An outage of `db` also affects the caller `web`.');
    expect(fatesOf(report, new Sentences(report)).find(({ names }) => names === '`web`')?.outcomes).toMatchObject([
      { tone: 'warn', text: 'Up, but without db' },
    ]);
  });

  it.each([
    [110, 'because its new pod waits for an init container.'],
    [40, 'because it has only one replica and its new pod waits for an init container.'],
  ])('is blamed on what has held up the new pod for %i s', (seconds, reason) =>
    expect(answer(drained({ by: 'init', seconds }), 'drain')).toContain(reason),
  );
});

it('does not repeat for a namespace what holds in the whole cluster', () => {
  const report = played({}, [
    ['patch', 'as.b.io'],
    ['patch', 'as.b.io', 'shop'],
  ]);
  expect(answer(report, 'permissions')).toContain('`b.io` in the whole cluster. ');
});

it.each<[Rule, RegExp]>([
  [
    ['*', '*.b.io', 'shop'],
    /^warn: .*may do anything with every resource of the API group `b.io` in the namespace `shop`/,
  ],
  [
    ['patch', 'as.b.io cs.d.io'],
    /^warn: .*may change resources of the API groups `b.io` and `d.io` in the whole cluster/,
  ],
  [['*', '*'], /^warn: .*API group `core`, including Secrets and pods, in the whole cluster/],
  [['patch', 'as.b.io', 'shop'], /^good: .*may change resources of the API group `b.io` in the namespace/],
  [['list', '*.apps'], /^good: .*may read every resource of the API group `apps`/],
  [['create', 'events leases.coordination.k8s.io as/status.b.io'], /^good: (?!.* may )/],
])('sums up the rule %j', (rule, told) => expect(answer(played({}, [rule]), 'permissions')).toMatch(told));
