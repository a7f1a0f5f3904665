import type {
  DownwardAPIVolumeFile,
  KeyToPath,
  ServiceAccountTokenProjection,
  VolumeProjection,
} from '../../../../model/api/generated/types.ts';
import { complain, type Errors, forbidden, invalid, required, validateDescendingPath } from '../../validation/field.ts';
import { validateFieldRef, validateResourceRef } from './env.ts';

const DOWNWARD_FIELDS = [
  'metadata.annotations',
  'metadata.labels',
  'metadata.name',
  'metadata.namespace',
  'metadata.uid',
];
const MAX_FILE_MODE = 0o777;

/**
 * What a projected volume is put together from. `at` is the path of the volume.
 * Source: pkg/apis/core/validation/validation.go (validateProjectionSources)
 */
export function validateProjected(errors: Errors, at: string, sources: readonly VolumeProjection[]): void {
  const taken = new Set<string>();
  /** Two files cannot have one path; what is named as wrong depends on who finds it. */
  const take = (path: string, value = path): void => {
    if (taken.has(path)) invalid(errors, at, value, 'conflicting duplicate paths');
    taken.add(path);
  };
  for (const [index, source] of sources.entries()) {
    const path = `${at}.sources[${index}]`;
    for (const kind of ['secret', 'configMap'] as const) {
      const projection = source[kind];
      if (projection === undefined) continue;
      if (!projection.name) required(errors, `${path}.${kind}.name`);
      validateItems(errors, `${path}.${kind}.items`, projection.items, (item) => take(item, projection.name ?? ''));
    }
    if (source.downwardAPI !== undefined)
      validateDownwardItems(errors, `${path}.downwardAPI`, source.downwardAPI.items, take);
    if (source.serviceAccountToken !== undefined) validateToken(errors, at, path, source.serviceAccountToken);
    if (Object.keys(source).length > 1) forbidden(errors, path, 'may not specify more than 1 volume type per source');
  }
}

/** Faults of the token's path are said of the whole volume, as upstream does. */
function validateToken(errors: Errors, volume: string, source: string, token: ServiceAccountTokenProjection): void {
  const field = `${source}.serviceAccountToken.expirationSeconds`;
  const seconds = token.expirationSeconds ?? 0;
  if (seconds < 600) invalid(errors, field, seconds, 'may not specify a duration less than 10 minutes');
  if (seconds > 2 ** 32) invalid(errors, field, seconds, 'may not specify a duration larger than 2^32 seconds');
  if (token.path === '') required(errors, `${volume}.path`);
  else validateLocalPath(errors, `${volume}.path`, token.path);
}

/** These faults have no index upstream: they are said of the volume. */
export function validateDownwardItems(
  errors: Errors,
  at: string,
  items: readonly DownwardAPIVolumeFile[] | undefined,
  take?: (path: string) => void,
): void {
  for (const { path, mode, fieldRef, resourceFieldRef } of items ?? []) {
    if (path === '') required(errors, `${at}.path`);
    validateLocalPath(errors, `${at}.path`, path);
    if (fieldRef !== undefined) {
      validateFieldRef(errors, `${at}.fieldRef`, fieldRef, DOWNWARD_FIELDS);
      if (resourceFieldRef !== undefined)
        invalid(errors, at, 'resource', 'fieldRef and resourceFieldRef can not be specified simultaneously');
    } else if (resourceFieldRef !== undefined)
      validateResourceRef(errors, `${at}.resourceFieldRef`, resourceFieldRef, true);
    else required(errors, at, 'one of fieldRef and resourceFieldRef is required');
    validateMode(errors, `${at}.mode`, mode);
    if (path !== '') take?.(path);
  }
}

export function validateItems(
  errors: Errors,
  field: string,
  items: readonly KeyToPath[] | undefined,
  take?: (path: string) => void,
): void {
  for (const [index, { key, path, mode }] of (items ?? []).entries()) {
    const at = `${field}[${index}]`;
    if (key === '') required(errors, `${at}.key`);
    if (path === '') required(errors, `${at}.path`);
    validateLocalPath(errors, `${at}.path`, path);
    validateMode(errors, `${at}.mode`, mode);
    if (path !== '') take?.(path);
  }
}

/** Source: the same file (ValidateLocalNonReservedPath) */
function validateLocalPath(errors: Errors, field: string, path: string): void {
  validateDescendingPath(errors, field, path);
  if (path.startsWith('..') && !path.startsWith('../')) invalid(errors, field, path, "must not start with '..'");
}

export function validateMode(errors: Errors, field: string, mode: number | undefined): void {
  if (mode !== undefined && (mode < 0 || mode > MAX_FILE_MODE))
    complain(errors, field, mode, ['must be a number between 0 and 0777 (octal), both inclusive']);
}
