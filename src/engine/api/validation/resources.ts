import type { ContainerResourceClaim, ResourceRequirements } from '../../../model/api/generated/types.ts';
import { checkLabel, checkQualifiedName } from '../../../model/api/names.ts';
import { compareQuantities, parseQuantity, quantityNanos } from '../../../model/api/quantity.ts';
import { complain, duplicate, type Errors, forbidden, invalid, NEGATIVE, required } from './field.ts';

const CONTAINER_RESOURCES: ReadonlySet<string> = new Set(['cpu', 'memory', 'ephemeral-storage']);
/** Resources with a name of their own in the system, beside huge pages; those that are counted come first. */
const COUNTED =
  'pods resourcequotas services replicationcontrollers secrets configmaps persistentvolumeclaims services.nodeports services.loadbalancers'.split(
    ' ',
  );
const STANDARD: ReadonlySet<string> = new Set([
  ...COUNTED,
  ...CONTAINER_RESOURCES,
  'requests.storage',
  ...[...CONTAINER_RESOURCES].flatMap((name) => [`requests.${name}`, `limits.${name}`]),
]);

/** Whether a quota can limit it by this name. Source: pkg/apis/core/helper/helpers.go (IsStandardQuotaResourceName) */
export const isQuotaResource = (name: string): boolean => STANDARD.has(name) || /^(requests\.)?hugepages-/.test(name);

type CheckName = (errors: Errors, field: string, name: string) => void;

/**
 * What a container asks for and may use; `claims` are the names that its pod gives to claims.
 * Source: pkg/apis/core/validation/validation.go (validateResourceRequirements)
 */
export function validateResources(
  errors: Errors,
  at: string,
  resources: ResourceRequirements | undefined,
  claims: readonly string[] = [],
  checkName: CheckName = checkContainerResource,
): void {
  if (resources === undefined) return;
  const { limits, requests } = resources;
  for (const name in limits) validateNamed(errors, `${at}.limits[${name}]`, name, limits[name] as string, checkName);
  for (const name in requests) {
    const request = requests[name] as string;
    validateNamed(errors, `${at}.requests[${name}]`, name, request, checkName);
    const limit = limits?.[name];
    if (limit !== undefined) {
      const difference = compareQuantities(request, limit);
      if (isExact(name) && difference !== 0)
        invalid(errors, `${at}.requests`, request, `must be equal to ${name} limit of ${limit}`);
      else if (difference > 0)
        invalid(errors, `${at}.requests`, request, `must be less than or equal to ${name} limit of ${limit}`);
    } else if (isExact(name)) required(errors, `${at}.limits`, 'Limit must be set for non overcommitable resources');
  }
  const names = Object.keys({ ...limits, ...requests });
  if (names.some(isHugePages) && !names.includes('cpu') && !names.includes('memory'))
    forbidden(errors, at, 'HugePages require cpu or memory');
  if (resources.claims !== undefined) validateClaims(errors, `${at}.claims`, resources.claims, claims);
}

/** Each claim, or each request in one, once. Source: the same file (validateContainerResourceClaimNames) */
function validateClaims(
  errors: Errors,
  field: string,
  uses: readonly ContainerResourceClaim[],
  claims: readonly string[],
): void {
  const seen = new Set<string>();
  for (const [index, { name, request }] of uses.entries()) {
    const at = `${field}[${index}]`;
    if (name === '') {
      required(errors, at);
      continue;
    }
    const key = request === undefined ? name : `${name}/${request}`;
    if (request !== undefined && !seen.has(name)) complain(errors, `${at}.request`, request, checkLabel(request));
    const isTaken = request === undefined && [...seen].some((other) => other.startsWith(`${name}/`));
    if (seen.has(name) || isTaken) duplicate(errors, at, name);
    else if (seen.has(key)) duplicate(errors, at, key);
    seen.add(key);
    if (claims.includes(name)) continue;
    const known = claims.length === 0 ? ' which is empty' : `: ${[...claims].sort().join(', ')}`;
    const detail = `must be one of the names in pod.spec.resourceClaims${known}`;
    errors.push({ type: 'NotFound', field: at, value: name, detail });
  }
}

const HUGE_PAGES = 'hugepages-';
export const isHugePages = (name: string): boolean => name.startsWith(HUGE_PAGES);

function validateNamed(errors: Errors, field: string, name: string, amount: string, checkName: CheckName): void {
  checkName(errors, field, name);
  validateAmount(errors, field, name, amount);
  if (isHugePages(name) && !isWholePages(amount, name.slice(HUGE_PAGES.length)))
    invalid(errors, field, amount, `${amount} is not positive integer multiple of ${name}`);
}

/** Source: the same file (validateResourceName) */
export function validateResourceName(errors: Errors, field: string, name: string): void {
  const complaints = checkQualifiedName(name);
  complain(errors, field, name, complaints);
  if (complaints.length === 0 && !name.includes('/') && name !== 'storage' && !isQuotaResource(name))
    invalid(errors, field, name, 'must be a standard resource type or fully qualified');
}

/** Source: the same file (validateContainerResourceName) */
export function checkContainerResource(errors: Errors, field: string, name: string): void {
  if (CONTAINER_RESOURCES.has(name)) return;
  validateResourceName(errors, field, name);
  if (!name.includes('/')) {
    if (!isHugePages(name)) invalid(errors, field, name, 'must be a standard resource for containers');
  } else if (!isNative(name) && !isExtended(name))
    invalid(errors, field, name, "doesn't follow extended resource name standard");
}

/** Source: the same file (ValidateResourceQuantityValue) */
export function validateAmount(errors: Errors, field: string, name: string, amount: string): void {
  if (amount.startsWith('-')) invalid(errors, field, amount, NEGATIVE);
  if ((COUNTED.includes(name) || isExtended(name)) && quantityNanos(amount) % 1_000_000_000n !== 0n)
    invalid(errors, field, amount, 'must be an integer');
}

/** Source: pkg/apis/core/helper/helpers.go (IsHugePageResourceValueDivisible) */
function isWholePages(amount: string, size: string): boolean {
  const page = parseQuantity(size);
  if (typeof page === 'string' || page.nanos <= 0n || page.nanos % 1_000_000_000n !== 0n) return false;
  return quantityNanos(amount) % page.nanos === 0n;
}

const isNative = (name: string): boolean => !name.includes('/') || name.includes('kubernetes.io/');

/** Nobody can be promised more of it than there is. Source: pkg/apis/core/helper/helpers.go (IsOvercommitAllowed) */
export const isExact = (name: string): boolean => !isNative(name) || isHugePages(name);

/** `nvidia.com/gpu` and the like: whole pieces that cannot be overcommitted. Source: IsExtendedResourceName */
export function isExtended(name: string): boolean {
  return !isNative(name) && !name.startsWith('requests.') && checkQualifiedName(`requests.${name}`).length === 0;
}
