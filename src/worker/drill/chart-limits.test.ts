import { expect, it } from 'vitest';
import { deployment, imported } from '../import/test-repositories.ts';
import { chartLimitsIn } from './chart-limits.ts';

it('finds the workloads whose chart refuses a second replica', () => {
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
    'Deployment/default/timer': 'The timer supports only one replica',
  });
});
