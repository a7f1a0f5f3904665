import { expect, it } from 'vitest';
import { ranked } from './rank.ts';
import { surveyOf } from './survey.ts';
import { chart, deployment, type Files, planOf } from './test-repositories.ts';

const several = (count: number): string => Array.from({ length: count }, (_, i) => deployment(`w${i}`)).join('---\n');

it.each<[string, Files, string]>([
  [
    'an umbrella chart',
    {
      ...chart('c/all', '', 'dependencies: [{name: a}, {name: b}]'),
      ...chart('c/a', several(3)),
      ...chart('c/b', several(3)),
      ...chart('c/other', several(4)),
    },
    'c/all',
  ],
  [
    'a chart whose subcharts share one template',
    {
      ...chart('all', several(1)),
      ...Object.assign({}, ...[...'abcdef'].map((name) => chart(`all/charts/${name}`, '{{ include "deployment" . }}'))),
      'k8s/some.yaml': several(4),
    },
    'all',
  ],
  [
    'the main chart without its neighbours',
    { ...chart('c/shop', several(4)), ...chart('c/site', several(1)), ...chart('c/agent', several(1)) },
    'c/shop',
  ],
  [
    'the larger chart, whatever the repository is called',
    { ...chart('c/shop', several(4)), ...chart('c/pro', several(5)) },
    'c/pro',
  ],
  [
    'the larger chart, whatever words its name has',
    { ...chart('c/speed-test', several(2)), ...chart('c/a', several(1)) },
    'c/speed-test',
  ],
  ['a chart before as many manifests', { ...chart('c/core', several(2)), 'a/all.yaml': several(2) }, 'c/core'],
  [
    'a chart that also supports old clusters',
    {
      ...chart(
        'c/core',
        `${several(5)}---\n{{ if .New }}\napiVersion: v1\n{{ else }}\napiVersion: extensions/v1beta1\n{{ end }}`,
      ),
      ...chart('c/other', several(4)),
    },
    'c/core',
  ],
  [
    'a chart on which only a demo and a deprecated chart build',
    {
      ...chart('c/core', several(5)),
      ...chart('c/other', several(4)),
      ...chart('examples/demo', '', 'dependencies: [{name: core}]'),
      ...chart('c/full', several(6), 'deprecated: true\ndependencies: [{name: core}]'),
    },
    'c/core',
  ],
])('the default is %s', (_what, files, path) => {
  const repository = { name: 'shop', files };
  expect(ranked(repository, surveyOf(repository))[0]?.group.parts.map((one) => one.candidate.path)).toEqual([path]);
});

it('a chart whose workloads no cluster accepts any more is not the default', () => {
  const files = {
    ...chart('shop', deployment('web').replace('apps/v1', 'apps/v1beta2')),
    'k8s/web.yaml': deployment('web'),
  };
  expect(planOf(files).chosen.sources).toEqual(['k8s']);
});

it('a workload counts as left out although the name of another ends like its own', () => {
  const restWith = (name: string): unknown =>
    planOf({ ...chart('shop', deployment(name)), 'k8s/api.yaml': deployment('api') }).rest;
  expect(restWith('admin-api')).toEqual([{ path: 'k8s', workloads: ['api'] }]);
  expect(restWith('shop-api')).toBeUndefined();
});

it('charts side by side are deployed together only if the user chooses them', () => {
  const files = { ...chart('c/api', several(2)), ...chart('c/web', deployment('web')) };
  expect(planOf(files)).toMatchObject({ chosen: { sources: ['c/api'] }, rest: [{ path: 'c/web' }] });
  expect(planOf(files, { sources: ['c/api', 'c/web'] }).workloads).toHaveLength(3);
});

it.each(['k8s/web.yaml', 'k8s/w*.yaml', 'examples/Tiltfile'])('takes %s, although it is not offered', (path) => {
  const files = {
    'k8s/web.yaml': deployment('web'),
    'k8s/db.yaml': deployment('db'),
    'examples/Tiltfile': "k8s_yaml('../k8s/web.yaml')",
  };
  expect(planOf(files, { sources: [path] })).toMatchObject({
    chosen: { sources: [path] },
    workloads: ['Deployment/default/web'],
  });
});

it('does not miss a chart that a setup script installs', () => {
  const script = 'helm upgrade --install cert-manager jetstack/cert-manager\nkubectl apply -f k8s\n';
  expect(planOf({ 'k8s/web.yaml': deployment('web'), 'setup-cluster.sh': script }).omissions).toEqual([]);
});
