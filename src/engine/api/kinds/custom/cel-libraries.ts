import type { Environment } from '@marcbachmann/cel-js';
import {
  addQuantities,
  compareQuantities,
  parseQuantity,
  quantityNanos,
  subtractQuantities,
} from '../../../../model/api/quantity.ts';
import { isCIDR, isIP, isIPv4, isStrictSubset } from '../../ip.ts';
import { deepEqual } from '../../share.ts';

// The functions that Kubernetes adds to CEL. Source: staging/src/k8s.io/apiserver/pkg/cel/library, github.com/google/cel-go/ext

/** What an authorization check is about; `account` is a user other than the one who asks. */
type Checked = Partial<
  Record<'account' | 'path' | 'group' | 'resource' | 'subresource' | 'namespace' | 'name', string>
>;

/** The variable `authorizer`, and each check that an expression builds from it. */
export class Authorizer {
  constructor(
    readonly decide: (verb: string, checked: Checked) => boolean,
    readonly checked: Checked,
    readonly ofRequest: Checked = {},
  ) {}

  with(more: Checked): Authorizer {
    return new Authorizer(this.decide, { ...this.checked, ...more });
  }

  get requestResource(): Authorizer {
    return this.with(this.ofRequest);
  }
}

class Decision {
  constructor(readonly isAllowed: boolean) {}
}

/** Values of one of Kubernetes' types, which are made from text. */
const textType = () =>
  class {
    constructor(readonly text: string) {}
  };
const [Quantity, Url, Ip, Cidr] = [textType(), textType(), textType(), textType()];
type Text = InstanceType<typeof Quantity>;
class Sets {}

function made(Type: typeof Quantity, text: string, isValid: boolean, what: string): Text {
  if (!isValid) throw new Error(`${JSON.stringify(text)} is not a valid ${what}`);
  return new Type(text);
}

const NANOS = 1_000_000_000n;
const isQuantity = (text: string): boolean => typeof parseQuantity(text) !== 'string';
const urlParts = (text: string): string[] | null =>
  /^(?:([a-z][\w+.-]*):\/\/([^/?#\s]*)|(?=\/))([^?#\s]*)(?:[?#]\S*)?$/i.exec(text);
const hostOf = ({ text }: Text): string => urlParts(text)?.[2]?.replace(/^.*@/, '') ?? '';
const isWithin = (inner: string, outer: string): boolean => inner === outer || isStrictSubset(inner, outer);
const holds = (range: Text, address: string): boolean =>
  isWithin(`${address}/${isIPv4(address) ? 32 : 128}`, range.text);
const indexIn = (list: unknown[], item: unknown): number => list.findIndex((one) => deepEqual(one, item));
const hasAll = (list: unknown[], items: unknown[]): boolean => items.every((item) => indexIn(list, item) >= 0);
const sorted = (list: number[]): number[] => list.toSorted((a, b) => Number(a > b) - Number(a < b));

function extreme(list: number[], at: number): number {
  if (list.length === 0) throw new Error(`${at === 0 ? 'min' : 'max'} called on empty list`);
  return sorted(list).at(at) as number;
}

function replace(text: string, from: string, to: string, count = -1n): string {
  let done = 0n;
  return text.replaceAll(from, () => (count < 0n || done++ < count ? to : from));
}

function format(text: string, values: unknown[]): string {
  let next = 0;
  const shown = (value: unknown): string => (Array.isArray(value) ? `[${value.map(shown).join(', ')}]` : String(value));
  return text.replace(/%(?:\.(\d+))?([%sdf])/g, (_all, digits = 6, verb) => {
    if (verb === '%') return '%';
    if (next >= values.length) throw new Error(`index ${next} out of range`);
    const value = values[next++];
    return verb === 'f' ? Number(value).toFixed(Number(digits)) : shown(value);
  });
}

const FUNCTIONS: Readonly<Record<string, (...values: never[]) => unknown>> = {
  'string.charAt(int): string': (text: string, at: bigint) => [...text][Number(at)] ?? '',
  'string.replace(string, string): string': replace,
  'string.replace(string, string, int): string': replace,
  'string.format(list): string': format,

  'list.isSorted(): bool': (list: number[]) => deepEqual(sorted(list), list),
  'list.sum(): dyn': (list: number[]) => (list.length > 0 ? list.reduce((a, b) => a + b) : 0n),
  'list.min(): dyn': (list: number[]) => extreme(list, 0),
  'list.max(): dyn': (list: number[]) => extreme(list, -1),
  'list.indexOf(dyn): int': (list: unknown[], item: unknown) => BigInt(indexIn(list, item)),
  'list.lastIndexOf(dyn): int': (list: unknown[], item: unknown) =>
    BigInt(list.findLastIndex((one) => deepEqual(one, item))),
  'list.distinct(): list': (list: unknown[]) => list.filter((item, at) => indexIn(list, item) === at),
  'list.flatten(): list': (list: unknown[]) => list.flat(),
  'list.reverse(): list': (list: unknown[]) => list.toReversed(),
  'list.slice(int, int): list': (list: unknown[], from: bigint, to: bigint) => list.slice(Number(from), Number(to)),
  'list.sort(): list': sorted,

  'Sets.contains(list, list): bool': (_: Sets, a: unknown[], b: unknown[]) => hasAll(a, b),
  'Sets.equivalent(list, list): bool': (_: Sets, a: unknown[], b: unknown[]) => hasAll(a, b) && hasAll(b, a),
  'Sets.intersects(list, list): bool': (_: Sets, a: unknown[], b: unknown[]) => b.some((item) => indexIn(a, item) >= 0),

  'isQuantity(string): bool': isQuantity,
  'quantity(string): Quantity': (text: string) => made(Quantity, text, isQuantity(text), 'quantity'),
  'Quantity.compareTo(Quantity): int': (a: Text, b: Text) => BigInt(Math.sign(compareQuantities(a.text, b.text))),
  'Quantity.isGreaterThan(Quantity): bool': (a: Text, b: Text) => compareQuantities(a.text, b.text) > 0,
  'Quantity.isLessThan(Quantity): bool': (a: Text, b: Text) => compareQuantities(a.text, b.text) < 0,
  'Quantity.isInteger(): bool': ({ text }: Text) => quantityNanos(text) % NANOS === 0n,
  'Quantity.asInteger(): int': ({ text }: Text) => {
    if (quantityNanos(text) % NANOS !== 0n) throw new Error('cannot convert value to integer');
    return quantityNanos(text) / NANOS;
  },
  'Quantity.asApproximateFloat(): double': ({ text }: Text) => Number(quantityNanos(text)) / Number(NANOS),
  'Quantity.sign(): int': ({ text }: Text) => BigInt(Math.sign(compareQuantities(text, '0'))),
  'Quantity.add(Quantity): Quantity': (a: Text, b: Text) => new Quantity(addQuantities(a.text, b.text)),
  'Quantity.add(int): Quantity': (a: Text, b: bigint) => new Quantity(addQuantities(a.text, String(b))),
  'Quantity.sub(Quantity): Quantity': (a: Text, b: Text) => new Quantity(subtractQuantities(a.text, b.text)),
  'Quantity.sub(int): Quantity': (a: Text, b: bigint) => new Quantity(subtractQuantities(a.text, String(b))),

  'isURL(string): bool': (text: string) => urlParts(text) !== null,
  'url(string): Url': (text: string) => made(Url, text, urlParts(text) !== null, 'URL'),
  'Url.getScheme(): string': ({ text }: Text) => urlParts(text)?.[1]?.toLowerCase() ?? '',
  'Url.getHost(): string': hostOf,
  'Url.getHostname(): string': (url: Text) => hostOf(url).replace(/:\d*$|[[\]]/g, ''),
  'Url.getPort(): string': (url: Text) => /:(\d+)$/.exec(hostOf(url))?.[1] ?? '',
  'Url.getEscapedPath(): string': ({ text }: Text) => urlParts(text)?.[3] ?? '',

  'isIP(string): bool': isIP,
  'ip(string): Ip': (text: string) => made(Ip, text, isIP(text), 'IP address'),
  'Ip.family(): int': ({ text }: Text) => (isIPv4(text) ? 4n : 6n),
  'Ip.isLoopback(): bool': ({ text }: Text) => ['127.0.0.0/8', '::1/128'].some((range) => holds({ text: range }, text)),
  'isCIDR(string): bool': isCIDR,
  'cidr(string): Cidr': (text: string) => made(Cidr, text, isCIDR(text), 'CIDR'),
  'Cidr.containsIP(string): bool': holds,
  'Cidr.containsIP(Ip): bool': (range: Text, { text }: Text) => holds(range, text),
  'Cidr.containsCIDR(string): bool': (range: Text, text: string) => isWithin(text, range.text),
  'Cidr.containsCIDR(Cidr): bool': (range: Text, { text }: Text) => isWithin(text, range.text),
  'Cidr.ip(): Ip': ({ text }: Text) => new Ip(text.replace(/\/.*/, '')),
  'Cidr.prefixLength(): int': ({ text }: Text) => BigInt(text.replace(/.*\//, '')),

  'Authorizer.serviceAccount(string, string): Authorizer': (check: Authorizer, namespace: string, name: string) =>
    check.with({ account: `system:serviceaccount:${namespace}:${name}` }),
  'Authorizer.check(string): Decision': ({ decide, checked }: Authorizer, verb: string) =>
    new Decision(decide(verb, checked)),
  'Decision.allowed(): bool': ({ isAllowed }: Decision) => isAllowed,
  'Decision.errored(): bool': () => false,
  'Decision.error(): string': () => '',
};

export function registerLibraries(environment: Environment): void {
  for (const [name, ctor] of Object.entries({ Decision, Quantity, Url, Ip, Cidr, Sets }))
    environment.registerType(name, ctor);
  environment
    .registerType('Authorizer', { ctor: Authorizer, fields: { requestResource: 'dyn' } })
    .registerConstant('sets', 'Sets', new Sets())
    .registerOperator('Quantity == Quantity', (a: Text, b: Text) => compareQuantities(a.text, b.text) === 0);
  for (const type of ['Url', 'Ip', 'Cidr'])
    environment.registerOperator(`${type} == ${type}`, (a: Text, b: Text) => a.text === b.text);
  for (const [signature, handler] of Object.entries(FUNCTIONS))
    environment.registerFunction(signature, handler as never);
  for (const field of ['path', 'group', 'resource', 'subresource', 'namespace', 'name'])
    environment.registerFunction(`Authorizer.${field}(string): Authorizer`, (check: Authorizer, value: string) =>
      check.with({ [field]: value }),
    );
}
