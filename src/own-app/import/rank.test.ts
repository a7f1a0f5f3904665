import { expect, it } from 'vitest';
import { ranked } from './rank.ts';
import { surveyOf } from './survey.ts';
import { chart, deployment, type Files } from './test-repositories.ts';

const several = (count: number): string => Array.from({ length: count }, (_, i) => deployment(`w${i}`)).join('---\n');
const VARIANTS = {
  'db/mysql.yaml': deployment('orders', '', '', 'mysql:8.4'),
  'a/web.yaml': deployment('web'),
  'b/web.yaml': deployment('web'),
};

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
    'what the README installs, however small',
    { ...chart('c/small', several(1)), 'k8s/all.yaml': several(30), 'README.md': 'helm install a repo/small' },
    'c/small',
  ],
  [
    'one of two charts that define the same workload',
    { ...chart('c/one', several(1)), ...chart('c/two', several(2)) },
    'c/two',
  ],
  [
    'one of two charts that run the same image of their own',
    {
      ...chart('c/one', deployment('{{ .Release.Name }}', '', '', 'acme/shop:1')),
      ...chart('c/other', deployment('{{ .Release.Name }}', '', '', '{{ .Values.image.repository }}')),
      'c/other/values.yaml': 'image: {repository: acme/shop}',
    },
    'c/one',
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
      ...chart('c/core-example', '', 'dependencies: [{name: core}]'),
      ...chart('c/full', several(6), 'description: DEPRECATED, use core\ndependencies: [{name: core}]'),
    },
    'c/core',
  ],
  [
    'the app before its database',
    {
      ...VARIANTS,
      'README.md':
        'git clone https://example.com/shop.git\n## First\nkubectl apply -f db/mysql.yaml\n## Then\nkubectl apply -f shop/b/web.yaml',
    },
    'b',
  ],
  [
    'what the README applies before what a script does',
    { ...VARIANTS, 'README.md': 'kubectl apply -f b', 'deploy.sh': 'kubectl apply -f a' },
    'b',
  ],
])('the default is %s', (_what, files, path) => {
  const repository = { name: 'shop', files };
  expect(ranked(repository, surveyOf(repository))[0]?.group.parts.map((one) => one.candidate.path)).toEqual([path]);
});
