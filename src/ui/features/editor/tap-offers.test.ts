import { expect, it } from 'vitest';
import { type OfferSources, tapOffersAt } from './tap-offers.ts';

const objects = [
  {
    metadata: { name: 'a', labels: { app: 'shop', 'pod-template-hash': 'x' } },
    spec: { ports: [{ containerPort: 7070 }] },
  },
  { metadata: { name: 'b', labels: { app: 'blog' } } },
];

const linesAfter = (text: string, sources: Partial<OfferSources> = {}): string[] =>
  tapOffersAt(text, text.length, { definitions: undefined, objects, code: [], numbers: [], ...sources }).map(
    ({ line }) => line,
  );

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
});

it('offers whole labels on an empty line of a selector', () => {
  expect(linesAfter('selector:\n  ')).toEqual(['  app: blog', '  app: shop']);
  expect(linesAfter('selector:\n  # Which pods?')).toEqual(['  app: blog', '  app: shop']);
  expect(linesAfter('ports:\n  ')).toEqual([]);
});
