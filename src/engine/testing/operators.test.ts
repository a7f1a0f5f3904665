// @module-tag slow

import { describe, expect, test } from 'vitest';
import type { OperatorView } from '../../model/views/operator.ts';
import { createCluster, restore, type SimulatedCluster } from '../index.ts';
import { componentView } from '../observe/component-view.ts';
import { CONFIG_MAPS, codeMap, EVERYTHING, operator, role, widget, widgetDefinition } from './operators.ts';
import { said } from './storage.ts';

const base = createCluster({ seed: 1, workers: 1 });

function withOperator(code: string, options: Parameters<typeof operator>[1] = {}, definition = widgetDefinition()) {
  const cluster = base.fork();
  cluster.apply([definition, ...operator(code, options)]);
  cluster.advance(10_000);
  return cluster;
}

function applied(cluster: SimulatedCluster, manifests: object, ms = 3_000): void {
  expect(cluster.apply(manifests).filter((result) => 'error' in result)).toEqual([]);
  cluster.advance(ms);
}

const viewsOf = ({ kernel }: SimulatedCluster): OperatorView[] =>
  [...kernel.processes.keys()]
    .filter((address) => address.startsWith('operator:'))
    .map((address) => componentView(kernel, address)?.view as OperatorView);
const problemsOf = (cluster: SimulatedCluster) => viewsOf(cluster).flatMap(({ problems }) => problems);
const logOf = (cluster: SimulatedCluster, name = 'widgets'): string => said(cluster, `kubectl logs deploy/${name}`);
const owned = (cluster: SimulatedCluster, kind = 'ConfigMap'): string[] =>
  cluster
    .list(kind, 'default')
    .flatMap(({ metadata }) => (metadata.ownerReferences?.[0]?.kind === 'Widget' ? metadata.name : []));
// biome-ignore lint/suspicious/noExplicitAny: custom resources have no types.
const get = (cluster: SimulatedCluster, kind: string, name: string): any => cluster.get(kind, 'default', name);
const returning = (result: string, children = "'ConfigMap'"): string =>
  `const watches = { parent: 'Widget', children: [${children}] };\nfunction sync({ parent, children }) {\n  return ${result};\n}`;
const deployment = (replicas: string): string =>
  `{ kind: 'Deployment', metadata: { name: 'web' }, spec: { replicas: ${replicas}, selector: { matchLabels: { a: 'b' } }, template: { metadata: { labels: { a: 'b' } }, spec: { containers: [{ name: 'c', image: 'nginx', stdin: false, resources: { requests: { cpu: 0.01 } } }] } } } }`;

describe('children', () => {
  test('follow their parent, are repaired, and go with it', () => {
    const cluster = withOperator(CONFIG_MAPS);
    applied(cluster, widget('a', { count: 3, data: { a: '1', b: '2' } }));
    expect(owned(cluster)).toEqual(['a-0', 'a-1', 'a-2']);
    const { uid } = get(cluster, 'Widget', 'a').metadata;
    expect(get(cluster, 'ConfigMap', 'a-0').metadata.ownerReferences).toMatchObject([{ uid, controller: true }]);
    expect(get(cluster, 'Widget', 'a').status).toEqual({ made: 3 });
    applied(cluster, widget('a', { count: 2, data: { a: '3' } }));
    expect(owned(cluster)).toEqual(['a-0', 'a-1']);
    said(cluster, `kubectl delete cm a-0; kubectl patch cm a-1 -p '{"data":{"a":"x"}}'`);
    cluster.advance(2_000);
    for (const name of ['a-0', 'a-1']) expect(get(cluster, 'ConfigMap', name).data).toEqual({ a: '3' });
    expect(logOf(cluster)).toContain(
      'Widget default/a: updated ConfigMap default/a-1, which kubectl-patch had changed',
    );
    said(cluster, 'kubectl delete widget a');
    expect(cluster.settle()).toBe(true);
    expect(owned(cluster)).toEqual([]);
    expect(problemsOf(cluster)).toEqual([]);
  });

  test('are not written again because the server has added defaults or respelt a value', () => {
    const ready = 'children.Deployment.web?.status?.readyReplicas ?? 0';
    const cluster = withOperator(
      returning(`{ children: [${deployment('5')}], status: { ready: ${ready} } }`, "'Deployment'"),
    );
    applied(cluster, widget('a'), 30_000);
    expect(get(cluster, 'Widget', 'a').status).toEqual({ ready: 5 });
    const [{ syncs } = { syncs: 0 }] = viewsOf(cluster);
    cluster.advance(120_000);
    expect(viewsOf(cluster)).toMatchObject([{ syncs, problems: [] }]);
    expect(logOf(cluster)).not.toMatch(/updated|ERROR/);
  });

  test('that cannot be changed are replaced', () => {
    const pod =
      "{ kind: 'Pod', metadata: { name: 'p' }, spec: { containers: [{ name: 'c', image: 'nginx', env: [{ name: 'A', value: parent.spec.a }] }] } }";
    const cluster = withOperator(returning(`{ children: [${pod}] }`, "'Pod'"));
    applied(cluster, widget('a', { a: '1' }), 20_000);
    applied(cluster, widget('a', { a: '2' }), 20_000);
    expect(get(cluster, 'Pod', 'p').spec.containers[0].env).toEqual([{ name: 'A', value: '2' }]);
    expect(logOf(cluster).match(/created|deleted|ERROR/g)).toEqual(['created', 'deleted', 'created']);
  });

  test('never take the place of an object that somebody else has made', () => {
    const cluster = withOperator(CONFIG_MAPS);
    said(cluster, 'kubectl create cm a-0 --from-literal=mine=yes');
    applied(cluster, widget('a', { count: 1 }));
    expect(problemsOf(cluster)[0]?.text).toContain('ConfigMap default/a-0 already exists and was not made by this');
    said(cluster, 'kubectl delete cm a-0');
    cluster.advance(11_000);
    expect([owned(cluster), problemsOf(cluster)]).toEqual([['a-0'], []]);
  });

  test('of a parent without a namespace may be in any', () => {
    const child = "{ kind: 'ConfigMap', metadata: { name: 'c', namespace: 'n' } }";
    const result = `{ children: [{ kind: 'Namespace', metadata: { name: 'n' } }, ${child}], status: { has: Object.keys(children['ConfigMap.v1']) } }`;
    const cluster = withOperator(
      returning(result, "'Namespace', 'ConfigMap'"),
      {},
      widgetDefinition({ scope: 'Cluster' }),
    );
    applied(cluster, widget('a'));
    expect(cluster.get('Widget', null, 'a')).toMatchObject({ status: { has: ['n/c'] } });
  });
});

describe('the status', () => {
  test('is written to the object itself if its kind has no subresource, also after that changes', () => {
    const cluster = withOperator(CONFIG_MAPS, {}, widgetDefinition({ hasStatus: false }));
    applied(cluster, widget('a', { count: 1 }));
    expect(get(cluster, 'Widget', 'a').status).toEqual({ made: 1 });
    for (const [count, hasStatus] of [
      [2, true],
      [3, false],
    ] as const) {
      applied(cluster, widgetDefinition({ hasStatus }));
      applied(cluster, widget('a', { count }), 12_000);
      expect(get(cluster, 'Widget', 'a').status).toEqual({ made: count });
    }
  });

  test('says which fields the schema drops, and is written once the schema has them', () => {
    const cluster = withOperator(CONFIG_MAPS, {}, widgetDefinition({ status: { type: 'object' } }));
    applied(cluster, widget('a', { count: 1 }));
    expect(problemsOf(cluster)).toMatchObject([
      { cause: 'status', text: expect.stringContaining('dropped status.made') },
    ]);
    applied(cluster, widgetDefinition(), 12_000);
    expect([get(cluster, 'Widget', 'a').status, problemsOf(cluster)]).toEqual([{ made: 1 }, []]);
  });
});

describe('the process', () => {
  test('names each missing permission, and goes on when it is granted', () => {
    const cluster = withOperator(CONFIG_MAPS, { rules: [], reloads: false });
    applied(cluster, widget('a', { count: 1 }));
    const rules: object[] = [];
    const denied: string[] = [];
    for (let problem = problemsOf(cluster)[0]; problem?.denied; problem = problemsOf(cluster)[0]) {
      const { verb, resource, group } = problem.denied;
      expect(denied).not.toContain(`${verb} ${resource}`);
      denied.push(`${verb} ${resource}`);
      rules.push({ apiGroups: [group], resources: [resource], verbs: [verb] });
      applied(cluster, role(rules), 11_000);
    }
    expect(denied.sort()).toEqual([
      ...['create configmaps', 'list configmaps', 'list widgets', 'patch configmaps', 'patch widgets/status'],
      ...['watch configmaps', 'watch widgets'],
    ]);
    expect(logOf(cluster)).toContain(
      'missing permission (apiGroups: ["example.com"], resources: [widgets], verbs: [list])',
    );
    expect(get(cluster, 'Widget', 'a').status).toEqual({ made: 1 });
  });

  test('waits for its definition', () => {
    const cluster = base.fork();
    applied(cluster, operator(CONFIG_MAPS), 10_000);
    expect(problemsOf(cluster)).toMatchObject([{ cause: 'kind', line: 1 }]);
    applied(cluster, widgetDefinition());
    applied(cluster, widget('a', { count: 1 }), 6_000);
    expect([owned(cluster), problemsOf(cluster)]).toEqual([['a-0'], []]);
  });

  test('catches up on what happened while it was away', () => {
    const cluster = withOperator(CONFIG_MAPS);
    applied(cluster, [widget('a', { count: 2 }), widget('b', { count: 1 })]);
    said(cluster, 'kubectl scale deploy widgets --replicas=0');
    cluster.advance(5_000);
    expect(viewsOf(cluster)).toEqual([]);
    said(cluster, 'kubectl delete cm b-0');
    applied(cluster, [widget('a', { count: 1 }), widget('c', { count: 1 })]);
    expect(owned(cluster)).toEqual(['a-0', 'a-1']);
    said(cluster, 'kubectl scale deploy widgets --replicas=1');
    cluster.advance(10_000);
    expect(owned(cluster)).toEqual(['a-0', 'b-0', 'c-0']);
  });

  test('is restarted after a crash, and after the loss of its node', () => {
    const cluster = withOperator(CONFIG_MAPS);
    const [{ pod } = { pod: '' }] = viewsOf(cluster);
    cluster.inject({ kind: 'container-crash', target: `default/${pod}` });
    applied(cluster, widget('a', { count: 1 }), 20_000);
    expect(get(cluster, 'Pod', pod).status.containerStatuses[0].restartCount).toBe(1);
    expect(owned(cluster)).toEqual(['a-0']);
    cluster.inject({ kind: 'node-power-off', target: 'kind-worker' });
    applied(cluster, widget('a', { count: 2 }));
    expect(owned(cluster)).toEqual(['a-0']);
    cluster.heal();
    cluster.advance(90_000);
    expect(owned(cluster)).toEqual(['a-0', 'a-1']);
  });

  test('backs off after an error, which fails only that parent', { tags: 'long' }, () => {
    const code = CONFIG_MAPS.replace(
      '  const maps',
      "  console.log('count', parent.spec);\n  while (parent.spec.loops) parent.spec.loops++;\n$&",
    );
    const cluster = withOperator(code);
    applied(cluster, [widget('bad', { loops: 1 }), widget('good', { count: 1 })], 20_000);
    expect(owned(cluster)).toEqual(['good-0']);
    const log = logOf(cluster);
    expect(log).toContain('INFO Widget default/good: controller.js:3: count {"count":1}');
    // QuickJS names the line before a loop if it stops the loop at its jump back, which depends on all earlier steps.
    const times = [...log.matchAll(/^(\S+) ERROR Widget default\/bad: controller.js:[34]: the code was stopped/gm)];
    const gaps = times.slice(1).map(([, at], i) => Date.parse(at ?? '') - Date.parse(times[i]?.[1] ?? ''));
    expect(gaps.map((ms) => Math.round(ms / 1000))).toEqual([2, 2, 4, 8]);
  });

  test.each([
    [true, 1_000],
    [false, 100_000],
  ])('takes changed code without a restart (--reload-from: %s)', (reloads, ms) => {
    const cluster = withOperator(CONFIG_MAPS, { reloads });
    applied(cluster, widget('a', { count: 1 }));
    applied(cluster, codeMap('const watches = {\n  parent Widget'), ms);
    expect(problemsOf(cluster)).toMatchObject([
      { cause: 'code', line: 2, text: expect.stringContaining('SyntaxError') },
    ]);
    applied(
      cluster,
      codeMap(returning("{ children: [{ kind: 'Secret', metadata: { name: 's' } }] }", "'Secret', 'ConfigMap'")),
      ms,
    );
    expect([owned(cluster), owned(cluster, 'Secret'), problemsOf(cluster)]).toEqual([[], ['s'], []]);
  });

  test('ends with a reason if it has no code', () => {
    const cluster = base.fork();
    said(cluster, 'kubectl run bare --image=orrery/controller:1.0');
    cluster.advance(8_000);
    expect(said(cluster, 'kubectl logs bare')).toContain('there is no /code/controller.js; mount a ConfigMap');
    expect(said(cluster, 'kubectl get pod bare')).toMatch(/Error|CrashLoopBackOff/);
  });

  test('continues from a snapshot, and in a copy, as the original does', () => {
    const cluster = withOperator(returning('{ status: { at: Date.now(), dice: Math.random() }, children: [] }'));
    applied(cluster, widget('a'), 20);
    const copies = [restore(JSON.parse(JSON.stringify(cluster.snapshot()))), cluster.fork()];
    for (const one of [cluster, ...copies]) one.advance(20_000);
    expect(get(cluster, 'Widget', 'a').status.at).toBeGreaterThan(Date.UTC(2026, 0, 1));
    for (const copy of copies) expect(copy.digest()).toBe(cluster.digest());
  });
});

test.each([
  ['undefined', 'sync must return an object such as { children: [], status: {} }, not undefined'],
  ['[]', 'not a list'],
  ['{ childs: [] }', 'the result of sync has no field "childs"'],
  ['{ children: {} }', 'children must be a list of objects, not an object'],
  ['{ children: [[]] }', 'children[0] must be an object, not a list'],
  ["{ children: [{ kind: 'Secret' }] }", 'children[0] has the kind Secret, which is not in watches.children'],
  ["{ children: [{ kind: 'ConfigMap', metadata: {} }] }", 'children[0].metadata.name is missing'],
  ["{ children: [{ kind: 'ConfigMap', metadata: { name: '../x' } }] }", 'children[0].metadata.name cannot be "../x"'],
  ["{ children: [{ kind: 'ConfigMap', apiVersion: 'apps/v1' }] }", 'children[0].apiVersion must be "v1"'],
  [
    "{ children: [{ kind: 'ConfigMap', metadata: { name: 'a', namespace: 'b' } }] }",
    'must be in the namespace default',
  ],
  [
    "{ children: [1, 2].map(() => ({ kind: 'ConfigMap', metadata: { name: 'a' } })) }",
    'children[1] is ConfigMap default/a for the second',
  ],
  ["{ children: [{ kind: 'ConfigMap', metadata: { name: 'A b' } }] }", 'cannot create ConfigMap default/A b: '],
  ["{ children: [{ kind: 'ConfigMap', metadata: { name: 'a' }, data: { n: 1 } }] }", 'ConfigMap.data of type string'],
  ["{ status: 'ok' }", 'status must be an object, not "ok"'],
  ['Promise.resolve({})', 'must not be async'],
])('returning %s is explained', (result, text) => {
  const cluster = withOperator(returning(result));
  applied(cluster, widget('a'));
  expect(problemsOf(cluster)).toMatchObject([{ parent: 'Widget/default/a', text: expect.stringContaining(text) }]);
});

test('a mistake in the result is shown at the line that returns it', () => {
  const code = `const watches = { parent: 'Widget', children: ['ConfigMap'] };
function sync({ parent }) {
  const isOpen = parent.spec.count > 5;
  return { children: [isOpen && {}] };
}`;
  const cluster = withOperator(code);
  applied(cluster, widget('a', { count: 1 }));
  expect(problemsOf(cluster)).toMatchObject([{ line: 4, text: expect.stringContaining('.filter(Boolean)') }]);
});

test('a finalizer holds a parent until the code has finalized it, and while nobody runs the code', () => {
  const finalize = `function finalize({ children }) {
    const left = Object.values(children.ConfigMap);
    return { children: left.slice(0, -1), finalized: left.length === 0 };
  }`;
  const cluster = withOperator(`${CONFIG_MAPS}\n${finalize}`);
  applied(cluster, widget('a', { count: 3 }));
  expect(get(cluster, 'Widget', 'a').metadata.finalizers).toEqual(['orrery.local/widgets']);
  said(cluster, 'kubectl scale deploy widgets --replicas=0; sleep 5; kubectl delete widget a --wait=false');
  cluster.advance(60_000);
  expect(owned(cluster)).toHaveLength(3);
  said(cluster, 'kubectl scale deploy widgets --replicas=1');
  cluster.advance(10_000);
  expect(get(cluster, 'Widget', 'a')).toBeUndefined();
  expect(logOf(cluster).match(/deleted.*|removed.*/g)).toEqual([
    ...[2, 1, 0].map((i) => `deleted ConfigMap default/a-${i}`),
    'removed the finalizer orrery.local/widgets',
  ]);
});

test('two controllers on one node fight, name each other, and stop when one is gone', () => {
  const cluster = withOperator(returning(`{ children: [${deployment('1')}] }`, "'Deployment'"));
  applied(
    cluster,
    operator(returning(`{ children: [${deployment('3')}] }`, "'Deployment'"), { name: 'rival', rules: EVERYTHING }),
    10_000,
  );
  applied(cluster, widget('a'), 10_000);
  const seen = Array.from({ length: 20 }, () => {
    cluster.advance(1_000);
    return get(cluster, 'Deployment', 'web').spec.replicas;
  });
  expect(seen.filter((replicas) => replicas === 1)).toHaveLength(10);
  expect(problemsOf(cluster).map(({ text }) => text)).toEqual(
    ['rival', 'widgets'].map(
      (other) => `Deployment default/web does not come to rest: ${other} keeps changing it back`,
    ),
  );
  said(cluster, 'kubectl delete deploy rival');
  cluster.advance(15_000);
  expect([get(cluster, 'Deployment', 'web').spec.replicas, problemsOf(cluster)]).toEqual([1, []]);
});
