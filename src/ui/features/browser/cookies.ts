/** The Browser's cookies. Source: RFC 6265, sections 5.1.3 to 5.4 */

export interface Cookie {
  readonly name: string;
  readonly value: string;
  readonly domain: string;
  readonly isForSubdomains: boolean;
  readonly path: string;
  readonly isSecure: boolean;
  /** In virtual time. */
  readonly expiresAt: number;
}

const MOST_COOKIES = 50;
const MOST_LENGTH = 4096;

const isWithin = (host: string, domain: string): boolean => `.${host}`.endsWith(`.${domain}`);

/** The jar after an answer with these header lines. */
export function withCookies(jar: readonly Cookie[], url: URL, headers: string, now: number): readonly Cookie[] {
  const serverNow = Date.parse(/^date: *(.*)/im.exec(headers)?.[1] ?? '');
  // A proxy may have joined several headers with commas, and a date has a comma too.
  const lines = [...headers.matchAll(/^set-cookie: *(.*)/gim)].flatMap(([, line = '']) =>
    line.split(/, *(?=[^;,=\s]+=)/),
  );
  let kept = jar;
  for (const line of lines) {
    const cookie = cookieOf(line, url, now, serverNow);
    if (cookie === undefined) continue;
    const isOther = ({ name, domain, path }: Cookie): boolean =>
      name !== cookie.name || domain !== cookie.domain || path !== cookie.path;
    kept = [...kept.filter(isOther), cookie];
  }
  return kept.filter(({ expiresAt }) => expiresAt > now).slice(-MOST_COOKIES);
}

function cookieOf(line: string, url: URL, now: number, serverNow: number): Cookie | undefined {
  const pairs = line.split(';').map((pair) => pair.split(/=(.*)/).map((part) => part.trim()));
  const [[name, value] = [], ...rest] = pairs;
  const attributes = new Map(rest.map(([key = '', text = '']) => [key.toLowerCase(), text]));
  const domain = attributes.get('domain')?.replace(/^\./, '').toLowerCase();
  if (!name || value === undefined || line.length > MOST_LENGTH) return undefined;
  if (domain && !isWithin(url.hostname, domain)) return undefined;
  const path = attributes.get('path');
  // Without the server's own date, only a date as early as the usual 1970 is known to be past.
  const untilExpiry = Date.parse(attributes.get('expires') ?? '') - (serverNow || Date.UTC(2000, 0));
  const lifetimes = [1000 * Number.parseInt(attributes.get('max-age') ?? '', 10), untilExpiry];
  return {
    name,
    value,
    domain: domain || url.hostname,
    isForSubdomains: Boolean(domain),
    path: path?.startsWith('/') ? path : url.pathname.replace(/\/[^/]*$/, '') || '/',
    isSecure: attributes.has('secure'),
    expiresAt: now + (lifetimes.find((ms) => !Number.isNaN(ms)) ?? Number.POSITIVE_INFINITY),
  };
}

/** The value of a request's Cookie header, which may be empty. */
export function cookiesFor(jar: readonly Cookie[], { hostname, pathname, protocol }: URL, now: number): string {
  return jar
    .filter(({ domain, isForSubdomains }) => (isForSubdomains ? isWithin(hostname, domain) : hostname === domain))
    .filter(({ path }) => `${pathname}/`.startsWith(path.replace(/\/?$/, '/')))
    .filter(
      ({ isSecure, expiresAt }) => expiresAt > now && (!isSecure || protocol === 'https:' || hostname === 'localhost'),
    )
    .toSorted((one, other) => other.path.length - one.path.length)
    .map(({ name, value }) => `${name}=${value}`)
    .join('; ');
}
