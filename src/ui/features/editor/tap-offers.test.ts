import { describe, expect, it } from 'vitest';
import { createCluster } from '../../../engine/cluster.ts';
import { loadAllParts } from '../../../engine/parts.ts';
import type { Definitions } from './fields.ts';
import { type OfferSources, objectsIn, tapOffersAt } from './tap-offers.ts';

const objects = [
  {
    metadata: { name: 'a', labels: { app: 'shop', 'pod-template-hash': 'x' } },
    spec: { ports: [{ containerPort: 7070 }] },
  },
  { metadata: { name: 'b', labels: { app: 'blog' } } },
];

const linesAfter = (text: string, sources: Partial<OfferSources> = {}): string[] =>
  tapOffersAt(text, text.length, {
    definitions: undefined,
    objects,
    manifests: objects,
    code: [],
    numbers: [],
    ...sources,
  }).map(({ line }) => line);

it('offers the other values that a field has in the cluster', () => {
  expect(linesAfter('selector:\n  app: shop')).toEqual(['  app: blog']);
  expect(linesAfter('ports:\n  - targetPort: 80')).toContain('  - targetPort: 7070');
});

it('puts what the task names first, without its placeholders and field names', () => {
  const code = ['app: NAME', 'app=stock', 'selector'];
  expect(linesAfter('selector:\n  app: NAME', { code })).toEqual(['  app: stock', '  app: blog', '  app: shop']);
});

it('offers a word of the task only where its form suits the field', () => {
  const code = ['11', 'env', 'describe', 'shop.yaml', 'nginx:1.27'];
  expect(linesAfter('image: orrery/shop:1.0', { code })).toEqual(['image: orrery/shop:11', 'image: nginx:1.27']);
  expect(linesAfter('- name: CURRENCY', { code: ['GREETING'], objects: [] })).toEqual(['- name: GREETING']);
  expect(linesAfter('value: Euro', { code: ['GREETING', 'shop.yaml', 'Hello'] })).toEqual(['value: Hello']);
  expect(linesAfter('mountPath: /tmp', { code: [...code, '/data'] })).toEqual(['mountPath: /data']);
});

it('offers whole labels on an empty line of a selector', () => {
  expect(linesAfter('selector:\n  ')).toEqual(['  app: blog\n  ', '  app: shop\n  ']);
  expect(linesAfter('selector:\n  # Which pods?')).toEqual(linesAfter('selector:\n  '));
  expect(linesAfter('ports:\n  ')).toEqual([]);
});

describe('with the schemas of a cluster', () => {
  loadAllParts();
  const cluster = createCluster({ workers: 0 });
  const deployment = (name: string, image: string, replicas: number): string => `apiVersion: apps/v1
kind: Deployment
metadata:
  name: ${name}
spec:
  replicas: ${replicas}
  selector:
    matchLabels:
      app: ${name}
  template:
    metadata:
      labels:
        app: ${name}
    spec:
      containers:
        - name: ${name}
          image: ${image}`;
  cluster.apply(deployment('shop', 'orrery/shop:1.1', 3));
  const { definitions } = cluster.request({ method: 'GET', path: '/openapi/v2' }).body as { definitions: Definitions };
  const sources = {
    definitions,
    ...objectsIn({
      keysOfKind: (kind) => (kind === 'Deployment' ? ['Deployment/default/shop'] : []),
      object: () => cluster.list('Deployment', 'default')[0] as never,
    }),
    code: ['shop.yaml', 'baker.yaml', 'nginx:1.27', 'app: baker'],
    numbers: [],
  };
  /** A phone shows about so many without scrolling. */
  const IN_SIGHT = 3;

  it('writes a whole Deployment with offers that are in sight, and no other key', () => {
    const wanted = deployment('baker', 'nginx:1.27', 2);
    let text = wanted.slice(0, wanted.indexOf('replicas'));
    const taps = [
      'replicas, 2, selector, matchLabels, app: baker, ← template, metadata, labels, app: baker',
      '← spec, containers, name, baker, image, nginx:1.27',
    ].flatMap((line) => line.split(', '));
    for (const tap of taps) {
      const start = text.lastIndexOf('\n') + 1;
      const offers = tapOffersAt(text, text.length, sources).slice(0, IN_SIGHT);
      expect(offers.map(({ label }) => label)).toContain(tap);
      text = text.slice(0, start) + offers.find(({ label }) => label === tap)?.line;
    }
    expect(text.trimEnd()).toBe(wanted);
  });

  it('offers no field that would take the lines below it out of their mapping', () => {
    const above = 'kind: Deployment\nspec:\n  selector:\n    matchLabels:\n      app: a\n      ';
    const labels = (below: string) => tapOffersAt(above + below, above.length, sources).map(({ label }) => label);
    expect(labels('')).toContain('← template');
    expect(labels('\n      tier: web')).not.toContain('← template');
  });

  it('quotes a number that has to be a string, and begins with the kinds that resemble a mistyped one', () => {
    const pod = "kind: Pod\nspec:\n  containers:\n    - env:\n        - value: '8008'";
    expect(linesAfter(pod, { definitions, numbers: ['8080'] })).toEqual(["        - value: '8080'"]);
    expect(linesAfter('apiVersion: v1\nkind: Pot', { definitions })[0]).toBe('kind: Pod');
  });
});
