import { expect, it } from 'vitest';
import { chart, deployment, object, planOf } from './test-repositories.ts';

const MANIFESTS = Object.fromEntries(
  ['api', 'web', 'db', 'canary'].map((name) => [`k8s/${name}.yaml`, deployment(name)]),
);

it.each([
  [
    'k8s/bin/start-all.sh',
    `END=''\nif [ "$1" = mesh ]; then\n END=-mesh\n kubectl apply -f ../canary.yaml\nfi\nkubectl apply -n shop \\\n -f ../api$END.yaml -f ../web.yaml -f ../db.yaml`,
  ],
  [
    'bin/deploy.sh',
    'TOP="$(cd "$(dirname "$0")/.." && pwd)"\nfor one in api web db; do\n envsubst < "$TOP/k8s/$one.yaml" | kubectl -n shop apply -f -\ndone\n# kubectl apply -f k8s',
  ],
  [
    'Makefile',
    'NS ?= shop\ndata:\n\tcd k8s && kubectl apply -n $(NS) -f db.yaml\ndeploy: data\n\t@$(KUBECTL) apply -n $(NS) -f k8s/api.yaml -f k8s/web.yaml\ncanary:\n\tkubectl apply -f k8s/canary.yaml',
  ],
])('%s says which files are applied, and where', (path, script) => {
  const { workloads } = planOf({ ...MANIFESTS, [path]: script }, { sources: [path] });
  expect(workloads.toSorted()).toEqual(['api', 'db', 'web'].map((name) => `Deployment/shop/${name}`));
});

it.each(['-f k8s/db.yaml', '-f k8s/db.yaml -f k8s/api.yaml -f k8s/web.yaml -f $MORE'])(
  'a script is not followed for a small or an unknown part: %s',
  (flags) => expect(planOf({ ...MANIFESTS, 'deploy.sh': `kubectl apply ${flags}` }).workloads).toHaveLength(4),
);

it('the plan names the servers that are expected, and the value that deploys one', () => {
  const env = 'env: [{name: CACHE, value: "redis://:6379/0"}, {name: DB_HOST, value: "<host>:5432"}]';
  const files = chart(
    'blog',
    deployment('web', env),
    'dependencies: [{name: valkey, version: 1.0.0, condition: cache.own}]',
  );
  expect(planOf({ ...files, 'blog/values.yaml': 'cache: {own: false}' }).expected).toEqual([
    { name: 'redis', variable: 'CACHE', enabledBy: 'cache.own' },
    { name: 'postgresql', variable: 'DB_HOST' },
  ]);
});

it("leaves out another platform's folder and a pipeline, and is not misled by a stray namespace", () => {
  const { manifests, chosen } = planOf({
    'k8s/web.yaml': deployment('web'),
    'k8s/home.yaml': `${object('v1', 'Namespace', 'shop')}---\n${object('v1', 'ConfigMap', 'old', '  namespace: other')}`,
    'k8s/openshift/route.yaml': object('route.openshift.io/v1', 'Route', 'web'),
    'k8s/build/task.yaml': object('tekton.dev/v1', 'Task', 'test'),
  });
  expect([manifests, chosen.namespace]).toEqual([['k8s/home.yaml', 'k8s/web.yaml'], 'shop']);
});

it('keeps a folder whole that a kustomization uses in part', () => {
  const files = {
    'k8s/web.yaml': deployment('web'),
    'k8s/api.yaml': deployment('api'),
    'small/kustomization.yaml': 'resources: [../k8s/web.yaml]',
  };
  expect(planOf(files, { sources: ['k8s'] }).workloads).toHaveLength(2);
});

it('does not call a kustomization left out whose manifests a script applies', () => {
  const plan = planOf({
    ...MANIFESTS,
    'k8s/kustomization.yaml': 'resources: [api.yaml, web.yaml]',
    'deploy.sh': 'kubectl apply -f k8s/api.yaml -f k8s/web.yaml -f k8s/db.yaml -f k8s/canary.yaml',
  });
  expect(plan).toMatchObject({ declaredBy: 'deploy.sh', omissions: [] });
  expect(plan.sources.find(({ kind }) => kind === 'kustomization')?.isIncluded).toBe(true);
});
