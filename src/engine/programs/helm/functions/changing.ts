import { decodeBase64 } from '../../../api/base64.ts';
import { durationMs } from '../../../api/go-duration.ts';
import { EPOCH_SECONDS, NO_TIME } from '../../../api/time.ts';
import { isTimeZone } from '../../../api/time-zones.ts';
import { pem } from '../../../os/node/credentials.ts';
import { refuse } from '../../go-template/builtins.ts';
import { quote, sprint } from '../../go-template/format.ts';
import { checkLength, countWork, type GoFunction, type GoFunctions, Struct } from '../../go-template/values.ts';
import { base64Of } from '../encoding.ts';
import { formatDuration, formatTime, parseTime, RFC3339_NANO, TIME_STRING, unixSeconds } from '../time.ts';
import { MAX_ITEMS } from './collections.ts';

/** The cluster's clock, and randomness that comes from its seed. */
export interface Chance {
  readonly now: number;
  /** In [0, 1). */
  random(): number;
}

const LETTERS = 'abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ';
const DIGITS = '0123456789';
const PRINTABLE = String.fromCharCode(...Array.from({ length: 95 }, (_, i) => 32 + i));
const KEY_TYPES: Readonly<Record<string, string>> = { rsa: 'RSA ', dsa: 'DSA ', ecdsa: 'EC ', ed25519: '' };

/** Random values. Keys, certificates and password hashes have the form of real ones, and no cryptography. */
export function randomFunctions({ random }: Chance): GoFunctions {
  const below = (limit: number): number => Math.floor(random() * limit);
  const several = <Item>(count: bigint | number, draw: () => Item): Item[] => {
    checkLength(Number(count), MAX_ITEMS);
    countWork(Math.max(0, Number(count)));
    return Array.from({ length: Number(count) }, draw);
  };
  const text = (count: bigint | number, from: string): string =>
    several(count, () => from.charAt(below(from.length))).join('');
  const hex = (count: number): string => text(count, `${DIGITS}abcdef`);
  /** @translate nothing */
  const key = (type = 'RSA '): string => pem(`${type}PRIVATE KEY`, `This is a model, and no key. ${hex(16)}`);
  const bcrypt = (): string => `$2a$10$${text(53, `./${LETTERS}${DIGITS}`)}`;
  const pair = (Cert: string, Key: string): Struct => new Struct('sprig.certificate', { fields: { Cert, Key } });
  const certificate = (parameters: string): GoFunction => [
    parameters,
    (name, addresses, hosts) => {
      const names = (kind: string, list: unknown): string[] =>
        Array.isArray(list) ? list.map((one) => `${kind}:${sprint(one)}`) : [];
      return pair(
        pem('CERTIFICATE', [`CN=${name}`, ...names('DNS', hosts), ...names('IP', addresses)].join('\n')),
        key(),
      );
    },
  ];
  return {
    randAlphaNum: ['i', (count) => text(count, LETTERS + DIGITS)],
    randAlpha: ['i', (count) => text(count, LETTERS)],
    randNumeric: ['i', (count) => text(count, DIGITS)],
    randAscii: ['i', (count) => text(count, PRINTABLE)],
    randBytes: ['i', (count) => base64Of(Uint8Array.from(several(count, () => below(256))))],
    randInt: [
      'ii',
      (least, limit) =>
        limit > least ? least + BigInt(below(Number(limit - least))) : refuse('invalid argument to Intn'),
    ],
    shuffle: [
      's',
      (given: string) =>
        Array.from(given, (c) => [random(), c] as const)
          .sort(([a], [b]) => a - b)
          .map(([, c]) => c)
          .join(''),
    ],
    uuidv4: ['', () => `${hex(8)}-${hex(4)}-4${hex(3)}-${text(1, '89ab')}${hex(3)}-${hex(12)}`],
    bcrypt: ['s', bcrypt],
    htpasswd: ['ss', (user) => (user.includes(':') ? `invalid username: ${user}` : `${user}:${bcrypt()}`)],
    genPrivateKey: ['s', (type) => (Object.hasOwn(KEY_TYPES, type) ? key(KEY_TYPES[type]) : `Unknown type ${type}`)],
    buildCustomCert: ['ss', (cert, secret) => pair(decodeBase64(cert), decodeBase64(secret))],
    genCA: certificate('si'),
    genCAWithKey: certificate('sis'),
    genSelfSignedCert: certificate('saai'),
    genSelfSignedCertWithKey: certificate('saais'),
    genSignedCert: certificate('saaia'),
    genSignedCertWithKey: certificate('saaias'),
  };
}

class Time extends Struct {
  constructor(readonly ms: number) {
    const [Year, Day, Hour, Minute, Second] = formatTime(ms, '2006 2 15 4 5').split(' ').map(BigInt);
    const Unix = BigInt(unixSeconds(ms));
    const UnixMilli = BigInt(EPOCH_SECONDS * 1000 + Math.floor(ms));
    const text = formatTime(ms, TIME_STRING);
    super('time.Time', {
      text,
      json: formatTime(ms, RFC3339_NANO),
      fields: { Year, Day, Hour, Minute, Second, Unix, UnixMilli, UnixNano: UnixMilli * 1_000_000n, String: text },
      methods: {
        Format: ['s', (layout) => formatTime(ms, layout)],
        UTC: ['', () => new Time(ms)],
        Before: ['a', (other) => ms < other?.ms],
        After: ['a', (other) => ms > other?.ms],
      },
    });
  }
}

const ROUND_UNITS = Object.entries({ y: 31_536_000, mo: 2_592_000, d: 86_400, h: 3600, m: 60, s: 1 });

/** The laptop's time zone is UTC. Source: github.com/Masterminds/sprig (date.go) */
export function dateFunctions({ now }: Chance): GoFunctions {
  const msOf = (value: unknown): number =>
    value instanceof Time ? value.ms : typeof value === 'bigint' ? (Number(value) - EPOCH_SECONDS) * 1000 : now;
  const inZone = (layout: string, value: unknown, zone: string): string =>
    formatTime(msOf(value), layout, isTimeZone(zone) ? zone : undefined);
  return {
    now: ['', () => new Time(now)],
    date: ['sa', (layout, value) => formatTime(msOf(value), layout)],
    dateInZone: ['sas', inZone],
    htmlDate: ['a', (value) => formatTime(msOf(value), '2006-01-02')],
    htmlDateInZone: ['as', (value, zone) => inZone('2006-01-02', value, zone)],
    unixEpoch: ['a', (value) => String(unixSeconds(msOf(value)))],
    dateModify: ['sa', (change, value) => new Time(msOf(value) + (durationMs(change) ?? 0))],
    ago: ['a', (value) => formatDuration(Math.round((now - msOf(value)) / 1000))],
    duration: ['a', (seconds) => formatDuration(typeof seconds === 'number' ? 0 : Number(seconds) || 0)],
    durationRound: [
      'a',
      (value) => {
        const seconds = Math.abs(value instanceof Time ? now - value.ms : (durationMs(sprint(value)) ?? 0)) / 1000;
        const [unit, size] = ROUND_UNITS.find(([, length]) => seconds > length) ?? ['s', Infinity];
        return `${Math.floor(seconds / size)}${unit}`;
      },
    ],
    toDate: ['ss', (layout, text) => new Time([parseTime(layout, text)].find(Number.isFinite) ?? NO_TIME)],
    mustToDate: [
      'ss',
      (layout, text) =>
        new Time(
          [parseTime(layout, text)].find(Number.isFinite) ?? refuse(`parsing time ${quote(text)} as ${quote(layout)}`),
        ),
    ],
  };
}
