import type { LimitRange, LimitRangeItem } from '../../../model/api/generated/types.ts';
import { checkQualifiedName } from '../../../model/api/names.ts';
import { compareQuantities, quantityNanos } from '../../../model/api/quantity.ts';
import { fill, mapField, mapShared, put } from '../share.ts';
import { complain, duplicate, type Errors, forbidden, invalid, required } from '../validation/field.ts';
import { checkContainerResource, isExact, validateResourceName } from '../validation/resources.ts';
import { CREATED_AT } from './columns.ts';
import { kind } from './kind.ts';

export const limitRange = kind<LimitRange>('v1', 'LimitRange', {
  shortNames: ['limits'],
  isCreatedByPut: true,
  defaults: (range) =>
    put(
      range,
      'spec',
      mapField(range.spec, 'limits', (list) => mapShared(list, fillIn)),
    ),
  checks: { create: validate },
  columns: CREATED_AT,
});

/** Source: pkg/apis/core/v1/defaults.go (SetDefaults_LimitRangeItem) */
function fillIn(item: LimitRangeItem): LimitRangeItem {
  if (item.type !== 'Container') return item;
  const limit = fill(item.default ?? {}, item.max ?? {});
  const request = fill(fill(item.defaultRequest ?? {}, limit), item.min ?? {});
  const hasAny = (list: Record<string, string>) => Object.keys(list).length > 0;
  const withLimit = hasAny(limit) ? put(item, 'default', limit) : item;
  return hasAny(request) ? put(withLimit, 'defaultRequest', request) : withLimit;
}

const TYPES = ['Container', 'PersistentVolumeClaim', 'Pod'];
const BOUNDS = ['max', 'min', 'default', 'defaultRequest', 'maxLimitRequestRatio'] as const;

/** Source: pkg/apis/core/validation/validation.go (ValidateLimitRange) */
function validate(errors: Errors, range: LimitRange): void {
  const types = new Set<string>();
  for (const [index, limit] of (range.spec.limits ?? []).entries()) {
    const { type } = limit;
    const at = `spec.limits[${index}]`;
    const complaints = checkQualifiedName(type);
    complain(errors, `${at}.type`, type, complaints);
    if (complaints.length === 0 && !type.includes('/') && !TYPES.includes(type))
      invalid(errors, `${at}.type`, type, 'must be a standard limit type or fully qualified');
    if (types.has(type)) duplicate(errors, `${at}.type`, type);
    types.add(type);
    validateNames(errors, at, limit);
    validateBounds(errors, at, limit);
  }
}

function validateNames(errors: Errors, at: string, limit: LimitRangeItem): void {
  const { type } = limit;
  const check = type === 'Pod' || type === 'Container' ? checkContainerResource : validateResourceName;
  for (const bound of BOUNDS) {
    const amounts = Object.keys(limit[bound] ?? {});
    if (type === 'Pod' && bound.startsWith('default')) {
      if (amounts.length > 0) forbidden(errors, `${at}.${bound}`, "may not be specified when `type` is 'Pod'");
    } else for (const name of amounts) check(errors, `${at}.${bound}[${name}]`, name);
  }
  if (type === 'PersistentVolumeClaim' && limit.min?.storage === undefined && limit.max?.storage === undefined)
    required(errors, `${at}.limits`, 'either minimum or maximum storage value is required, but neither was provided');
}

type Bound = 'min' | 'max' | 'default' | 'defaultRequest';

/** Pairs of bounds that have to be in order: their words, and which of the two the error shows and where. */
const ORDERED: readonly [Bound, string, Bound, string, Bound, Bound][] = [
  ['min', 'min', 'max', 'max', 'min', 'min'],
  ['min', 'min', 'defaultRequest', 'default request', 'defaultRequest', 'defaultRequest'],
  ['defaultRequest', 'default request', 'max', 'max', 'defaultRequest', 'defaultRequest'],
  ['defaultRequest', 'default request', 'default', 'default limit', 'defaultRequest', 'defaultRequest'],
  ['min', 'min', 'default', 'default', 'min', 'default'],
  ['default', 'default', 'max', 'max', 'max', 'default'],
];

function validateBounds(errors: Errors, at: string, limit: LimitRangeItem): void {
  const isPod = limit.type === 'Pod';
  const names = new Set(BOUNDS.flatMap((bound) => Object.keys(limit[bound] ?? {})));
  for (const name of [...names].sort()) {
    for (const [lower, lowerWord, upper, upperWord, shown, field] of ORDERED) {
      if (isPod && (lower.startsWith('default') || upper.startsWith('default'))) continue;
      const small = limit[lower]?.[name];
      const great = limit[upper]?.[name];
      if (small === undefined || great === undefined || compareQuantities(small, great) <= 0) continue;
      const detail = `${lowerWord} value ${small} is greater than ${upperWord} value ${great}`;
      invalid(errors, `${at}.${field}[${name}]`, limit[shown]?.[name], detail);
    }
    validateRatio(errors, `${at}.maxLimitRequestRatio[${name}]`, limit, name);
    const amount = limit.default?.[name];
    const request = limit.defaultRequest?.[name];
    if (isPod || !isExact(name) || amount === undefined || request === undefined) continue;
    if (compareQuantities(amount, request) !== 0)
      invalid(
        errors,
        `${at}.defaultRequest[${name}]`,
        request,
        `default value ${amount} must equal to defaultRequest value ${request} in ${name}`,
      );
  }
}

/** How many times its request a limit may be. */
function validateRatio(errors: Errors, field: string, limit: LimitRangeItem, name: string): void {
  const ratio = limit.maxLimitRequestRatio?.[name];
  if (ratio === undefined) return;
  if (compareQuantities(ratio, '1') < 0) invalid(errors, field, ratio, `ratio ${ratio} is less than 1`);
  const min = limit.min?.[name];
  const max = limit.max?.[name];
  if (min === undefined || max === undefined) return;
  const widest = Number(quantityNanos(max)) / Number(quantityNanos(min));
  if (Number(quantityNanos(ratio)) / 1e9 > widest)
    invalid(errors, field, ratio, `ratio ${ratio} is greater than max/min = ${widest.toFixed(6)}`);
}
