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

it('offers whole labels on an empty line of a selector', () => {
  expect(linesAfter('selector:\n  ')).toEqual(['  app: blog', '  app: shop']);
  expect(linesAfter('selector:\n  # Which pods?')).toEqual(['  app: blog', '  app: shop']);
  expect(linesAfter('ports:\n  ')).toEqual([]);
});
