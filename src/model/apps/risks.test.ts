import { expect, it } from 'vitest';
import { type Risk, risksOf } from './risks.ts';

it.each<[Risk, boolean]>([
  [{ power: 'configMaps' }, true],
  [{ power: 'configMaps', namespace: 'kube-system' }, true],
  [{ power: 'configMaps', namespace: 'shop' }, false],
  [{ power: 'configMaps', isByName: true }, false],
  [{ power: 'secrets', namespace: 'shop', isByName: true }, false],
  [{ power: 'namespaces' }, true],
])('says whether %j is dangerous', (power, isDangerous) =>
  expect(risksOf({ roles: [], rules: [], powers: [power] })).toEqual(isDangerous ? [power] : []),
);
