import { expect, it } from 'vitest';
import { variablesOf } from './variation.ts';

const nodes = ['a', 'b', 'c'];
const vary = {
  node: nodes,
  other: nodes,
  port: '8000..8009',
  site: [
    { app: 'shop', typo: 'shpo' },
    { app: 'blog', typo: 'bolg' },
  ],
};
const drawn = Array.from({ length: 100 }, (_, seed) => variablesOf({ vary }, seed));

it('takes every value, keeps those of one row together, and gives equal lists different values', () => {
  expect([...new Set(drawn.map(({ port }) => port))].sort()).toEqual([...Array(10).keys()].map((i) => 8000 + i));
  expect(new Set(drawn.map(({ app, typo }) => `${app} ${typo}`))).toEqual(new Set(['shop shpo', 'blog bolg']));
  expect(drawn.filter(({ node, other }) => node === other)).toEqual([]);
});

it('chooses as it did when work was handed in', () => {
  expect(drawn[7]).toMatchInlineSnapshot(`
    {
      "app": "shop",
      "node": "c",
      "other": "b",
      "port": 8001,
      "typo": "shpo",
    }
  `);
});
