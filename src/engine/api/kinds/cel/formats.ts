// Source: staging/src/k8s.io/apiserver/pkg/cel/library/{format,semverlib,quantity}.go
import { Optional } from '@marcbachmann/cel-js';
import {
  type Complaints,
  checkLabel,
  checkLabel1035,
  checkLabelValue,
  checkQualifiedName,
  checkSubdomain,
} from '../../../../model/api/names.ts';
import { addQuantities, parseQuantity, quantityNanos, subtractQuantities } from '../../../../model/api/quantity.ts';
import { compareVersions, parseVersion, type Version } from '../../../../model/helm/versions.ts';
import { hasFormat } from '../custom/values.ts';
import { isURL } from './network.ts';
import { compare, fail, type Library, Opaque } from './values.ts';

export class Format extends Opaque {}
export class Semver extends Opaque {}
export class Quantity extends Opaque {}

type Check = (text: string) => Complaints;
/** A prefix may end with a dash, because more will follow. */
const asPrefix =
  (check: Check): Check =>
  (text) =>
    check(text.replace(/(?<=.)-$/, 'a'));
const ofSchema =
  (format: string, complaint: string): Check =>
  (text) =>
    hasFormat(text, format) ? [] : [complaint];

const CHECKS = new Map<string, Check>(
  Object.entries({
    dns1123Label: checkLabel,
    dns1123Subdomain: checkSubdomain,
    dns1035Label: checkLabel1035,
    dns1123LabelPrefix: asPrefix(checkLabel),
    dns1123SubdomainPrefix: asPrefix(checkSubdomain),
    dns1035LabelPrefix: asPrefix(checkLabel1035),
    qualifiedName: checkQualifiedName,
    labelValue: checkLabelValue,
    uri: (text: string) => (isURL(text) ? [] : [`parse ${JSON.stringify(text)}: invalid URI for request`]),
    uuid: ofSchema('uuid', 'does not match the UUID format'),
    byte: ofSchema('byte', 'invalid base64'),
    date: ofSchema('date', 'invalid date'),
    datetime: ofSchema('date-time', 'invalid datetime'),
  }),
);

const NUMBER = '(?:0|[1-9]\\d*)';
const IDENTIFIER = `(?:${NUMBER}|\\d*[a-z-][a-z\\d-]*)`;
const VERSION = new RegExp(
  `^${NUMBER}\\.${NUMBER}\\.${NUMBER}(?:-${IDENTIFIER}(?:\\.${IDENTIFIER})*)?(?:\\+[a-z\\d-]+(?:\\.[a-z\\d-]+)*)?$`,
  'i',
);

/** `v1.02` becomes `1.2.0`. */
function normalized(text: string): string {
  const [, numbers = '', rest = ''] = /^v?(\d+(?:\.\d+){0,2})(.*)$/s.exec(text) ?? [];
  const parts = numbers.split('.').map((part) => part.replace(/^0+(?=\d)/, ''));
  return rest ? parts.join('.') + rest : [...parts, 0, 0].slice(0, 3).join('.');
}

const isSemver = (text: string, isLenient = false): boolean => VERSION.test(isLenient ? normalized(text) : text);

function semver(given: string, isLenient = false): Semver {
  const text = isLenient ? normalized(given) : given;
  return isSemver(text)
    ? new Semver(text, text.split('+')[0])
    : fail(`${JSON.stringify(given)} is no semantic version`);
}

const numberAt =
  (place: number) =>
  ({ key }: Semver) =>
    BigInt(key.split(/[.-]/)[place] as string);

const versionOf = ({ text }: Semver): Version => parseVersion(text) as Version;

const NANOS = 1_000_000_000n;
const nanosOf = ({ key }: Quantity): bigint => BigInt(key);
const isWhole = (quantity: Quantity): boolean =>
  nanosOf(quantity) % NANOS === 0n && BigInt.asIntN(64, nanosOf(quantity) / NANOS) === nanosOf(quantity) / NANOS;

function quantity(text: string): Quantity {
  const parsed = parseQuantity(text);
  return typeof parsed === 'string' ? fail(parsed) : new Quantity(text, String(quantityNanos(text)));
}

const ordered = <T>(type: string, order: (a: T, b: T) => number): Library => ({
  [`${type}.compareTo(${type}): int`]: (a: T, b: T) => BigInt(order(a, b)),
  [`${type}.isGreaterThan(${type}): bool`]: (a: T, b: T) => order(a, b) > 0,
  [`${type}.isLessThan(${type}): bool`]: (a: T, b: T) => order(a, b) < 0,
});

export const FORMATS: Library = {
  ...Object.fromEntries([...CHECKS.keys()].map((name) => [`format.${name}(): Format`, () => new Format(name)])),
  'format.named(string): optional_type(Format)': (name: string) =>
    CHECKS.has(name) ? Optional.of(new Format(name)) : Optional.none(),
  'Format.validate(string): optional_type(list(string))': ({ text: name }: Format, text: string) => {
    const complaints = CHECKS.get(name)?.(text) ?? [];
    return complaints.length > 0 ? Optional.of(complaints) : Optional.none();
  },

  'isSemver(string): bool': isSemver,
  'isSemver(string, bool): bool': isSemver,
  'semver(string): Semver': semver,
  'semver(string, bool): Semver': semver,
  'Semver.major(): int': numberAt(0),
  'Semver.minor(): int': numberAt(1),
  'Semver.patch(): int': numberAt(2),
  ...ordered('Semver', (a: Semver, b: Semver) => Math.sign(compareVersions(versionOf(a), versionOf(b)))),

  'isQuantity(string): bool': (text: string) => typeof parseQuantity(text) !== 'string',
  'quantity(string): Quantity': quantity,
  ...ordered('Quantity', (a: Quantity, b: Quantity) => compare(nanosOf(a), nanosOf(b))),
  'Quantity.isInteger(): bool': isWhole,
  'Quantity.asInteger(): int': (one: Quantity) =>
    isWhole(one) ? nanosOf(one) / NANOS : fail('cannot convert value to integer'),
  'Quantity.asApproximateFloat(): double': (one: Quantity) => Number(`${nanosOf(one)}e-9`),
  'sign(Quantity): int': (one: Quantity) => BigInt(compare(nanosOf(one), 0n)),
  'Quantity.add(Quantity): Quantity': (a: Quantity, b: Quantity) => quantity(addQuantities(a.text, b.text)),
  'Quantity.add(int): Quantity': (a: Quantity, b: bigint) => quantity(addQuantities(a.text, String(b))),
  'Quantity.sub(Quantity): Quantity': (a: Quantity, b: Quantity) => quantity(subtractQuantities(a.text, b.text)),
  'Quantity.sub(int): Quantity': (a: Quantity, b: bigint) => quantity(subtractQuantities(a.text, String(b))),
};
