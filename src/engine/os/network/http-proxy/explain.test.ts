import { expect, it } from 'vitest';
import type { ProxyConfig, ProxyRule } from '../proxy-config.ts';
import { explain } from './explain.ts';

const rule = (value: string): ProxyRule => ({
  source: 'Ingress/default/shop',
  name: value,
  hostname: '',
  filters: [],
  match: { path: { type: 'PathPrefix', value } },
  backends: [{ service: 'default/shop', weight: 1 }],
});
const server = { hostname: 'shop.test', rules: [rule('/api'), rule('/')] };
const CONFIG: ProxyConfig = {
  software: 'ingress-nginx',
  servers: [
    { ...server, port: 80, publicPort: 80 },
    { ...server, port: 443, publicPort: 443, certificates: ['any'] },
  ],
};

it.each([
  ['shop.test', '/api/items', false, ['wins', 'matches']],
  ['SHOP.test', '/api', true, ['wins', 'matches']],
  ['shop.test', '/apiary', false, ['misses', 'wins']],
  ['news.test', '/api', false, ['other-host', 'other-host']],
])('judges each rule once for %s%s', (host, path, isTls, verdicts) => {
  expect(explain(CONFIG, { host, path, isTls }).map(({ verdict }) => verdict)).toEqual(verdicts);
});

it('lists the rules without a request', () => {
  const listed = explain(CONFIG, undefined).map(({ match, verdict }) => [match.path?.value, verdict]);
  expect(listed).toEqual([
    ['/api', undefined],
    ['/', undefined],
  ]);
});
