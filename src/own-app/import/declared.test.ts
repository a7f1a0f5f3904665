import { expect, it } from 'vitest';
import { declarationsIn } from './declared.ts';

it.each([
  ['queue: "base-kafka:9092"', 'base'],
  ['dbHost: base-mysql', 'base'],
  ['# queue: base-kafka:9092', undefined],
  ['image: base-tools:1.2', undefined],
])('takes the release name from the README if the values rely on it (%s)', (values, release) => {
  const files = { 'README.md': 'helm install -n shop base shop/servers', 'shop/values.yaml': values };
  expect(declarationsIn(files)[0]?.targets).toMatchObject([{ chart: 'servers', release }]);
});
