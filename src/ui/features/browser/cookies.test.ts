import { expect, it } from 'vitest';
import { cookiesFor, withCookies } from './cookies.ts';

const LOGIN = new URL('http://shop.test/account/login');
const jar = withCookies(
  [],
  LOGIN,
  [
    'Date: Mon, 01 Jan 2024 00:00:00 GMT',
    'Set-Cookie: id=a=b; Path=/; HttpOnly',
    'set-cookie: brief=1; Expires=Mon, 01 Jan 2024 00:01:00 GMT, wide=2; Domain=.shop.test; Path=/',
    'Set-Cookie: secret=3; Secure; Path=/',
    'Set-Cookie: foreign=4; Domain=other.test',
  ].join('\n'),
  0,
);

it.each([
  ['http://shop.test/account/orders', 0, 'brief=1; id=a=b; wide=2'],
  ['http://shop.test/account/orders', 60_000, 'id=a=b; wide=2'],
  ['https://shop.test/accounts', 0, 'id=a=b; wide=2; secret=3'],
  ['http://www.shop.test/', 0, 'wide=2'],
  ['http://other.test/account', 0, ''],
])('sends to %s after %i ms: %s', (address, now, expected) => {
  expect(cookiesFor(jar, new URL(address), now)).toBe(expected);
});

it('replaces and deletes cookies', () => {
  const headers =
    'Set-Cookie: id=new; Path=/\nSet-Cookie: brief=; Max-Age=0\nSet-Cookie: wide=; Path=/; Expires=Thu, 01 Jan 1970 00:00:00 GMT';
  expect(cookiesFor(withCookies(jar, LOGIN, headers, 0), LOGIN, 0)).toBe('id=new');
});
