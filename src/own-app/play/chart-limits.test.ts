import { expect, it } from 'vitest';
import { chart, deployment, imported } from '../import/test-repositories.ts';
import { chartLimitsIn } from './chart-limits.ts';

it('finds the workloads whose chart refuses a second replica, but not by a word in the message', () => {
  const refusing = (message: string): string => `{{ if .Values.wrong }}{{ fail "${message}" }}{{ end }}\n`;
  const { cluster } = imported({
    'Chart.yaml': 'apiVersion: v2\nname: talk\nversion: 1.0.0',
    'templates/bridge.yaml': refusing('replicaCount must be 1') + deployment('bridge'),
    'templates/web.yaml': refusing('replicas must be >= 1') + deployment('web'),
    'templates/timer.yaml': deployment('timer'),
    'templates/api.yaml': deployment('api').replace('spec:', 'spec:\n  replicas: {{ 1 }}'),
    'templates/focus.yaml': deployment('focus').replace('spec:', 'spec:\n  replicas: 1'),
    'templates/checks.yaml': refusing('The timer supports only one replica'),
  });
  expect(Object.fromEntries(chartLimitsIn(cluster))).toEqual({
    'Deployment/default/bridge': 'replicaCount must be 1',
    'Deployment/default/focus': 'replicas: 1',
  });
});

it('finds the limits of a schema, and of a subchart with an alias', () => {
  const { cluster } = imported({
    ...chart(
      'shop',
      `${deployment('clock')}  replicas: {{ .Values.count }}`,
      'dependencies: [{name: inner, alias: other, version: 1.0.0}]',
    ),
    'shop/values.yaml': 'count: 1',
    'shop/values.schema.json': '{"properties": {"count": {"maximum": 1}}}',
    ...chart(
      'shop/charts/inner',
      `{{ if .Values.wrong }}{{ fail "\\nUse only 1 replica" }}{{ end }}\n${deployment('index')}`,
    ),
  });
  expect(Object.fromEntries(chartLimitsIn(cluster))).toEqual({
    'Deployment/default/clock': 'count: maximum 1',
    'Deployment/default/index': 'Use only 1 replica',
  });
});
