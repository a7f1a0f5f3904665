import { expect, it } from 'vitest';
import type { KubernetesObject } from '../api/object.ts';
import type { ObjectStore } from '../objects/object-store.ts';
import type { Annotations } from '../protocol/annotating.ts';
import { annotationsFor, type Caller, callersIn } from './edit-calls.ts';

function storeWith(apps: Record<string, Record<string, string>>): ObjectStore {
  const objects: KubernetesObject[] = Object.entries(apps).flatMap(([name, variables]) => {
    const metadata = { name, namespace: 'default' };
    const labels = { app: name };
    const env = Object.entries(variables).map(([key, value]) => ({ name: key, value }));
    const template = { metadata: { labels }, spec: { containers: [{ name, image: 'app', env }] } };
    return [
      { apiVersion: 'apps/v1', kind: 'Deployment', metadata, spec: { template } },
      { apiVersion: 'v1', kind: 'Service', metadata, spec: { selector: labels, ports: [{ port: 80 }] } },
    ].slice(0, name === 'worker' ? 1 : 2);
  });
  return {
    get: (kind, _, name) => objects.find((one) => one.kind === kind && one.metadata.name === name),
    list: (kind) => objects.filter((one) => one.kind === kind),
  };
}

const shown = ({ calls }: Caller): string[] =>
  calls.map(({ target, isGuess }) => target.replace(/.*\//, '') + (isGuess ? '?' : ''));

it('calls are added and hidden, and an edit that is taken back leaves no annotation', () => {
  const store = storeWith({
    api: { DB_HOST: 'db', PAY_URL: 'https://pay.example.com' },
    db: {},
    cache: {},
    'api-redis': {},
  });
  let edits: Annotations = {};
  const api = (): Caller => callersIn(store, { 'Deployment/default/api': edits })[0] as Caller;
  const change = (target: string, isMade: boolean): void => {
    edits = annotationsFor(store, api().workload, target.includes('.') ? target : `Service/default/${target}`, isMade);
  };
  expect(shown(api())).toEqual(['db', 'pay.example.com?']);
  expect(api().others).toEqual(['Service/default/cache', 'Service/default/api-redis']);
  change('cache', true);
  for (const target of ['db', 'pay.example.com', 'api-redis']) change(target, false);
  expect(shown(api())).toEqual(['cache']);
  change('cache', false);
  for (const target of ['db', 'pay.example.com', 'api-redis']) change(target, true);
  expect(edits).toEqual({ 'kube-orrery/calls': 'api-redis', 'kube-orrery/hide-calls': null });
  expect(shown(api())).toEqual(['api-redis', 'db', 'pay.example.com?']);
});

it('a feature that is turned off, and telemetry that is not deployed, make no call', () => {
  const api = {
    SEARCH_ENABLED: 'false',
    SEARCH_HOST: 'search',
    OTEL_EXPORTER_OTLP_ENDPOINT: 'http://tempo:4317',
    DB_HOST: 'db',
  };
  expect(shown(callersIn(storeWith({ api, search: {} }), {})[0] as Caller)).toEqual(['db']);
  expect(shown(callersIn(storeWith({ api, tempo: {} }), {})[0] as Caller)).toEqual(['tempo', 'db']);
});

it('a call to a workload without a Service is added, survives another edit, and is taken back', () => {
  const store = storeWith({ api: {}, worker: {}, cache: {} });
  let edits: Annotations = {};
  const api = (): Caller => callersIn(store, { 'Deployment/default/api': edits })[0] as Caller;
  expect(api().others).toEqual(['Service/default/cache', 'Deployment/default/worker']);
  for (const target of api().others.toReversed())
    edits = { ...edits, ...annotationsFor(store, api().workload, target, true) };
  expect(edits).toMatchObject({ 'kube-orrery/pod-calls': 'worker', 'kube-orrery/calls': 'cache' });
  expect(shown(api())).toEqual(['cache', 'worker']);
  edits = { ...edits, ...annotationsFor(store, api().workload, 'Deployment/default/worker', false) };
  expect(shown(api())).toEqual(['cache']);
});
