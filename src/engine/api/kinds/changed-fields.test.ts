// @module-tag slow

import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { describe, expect, test } from 'vitest';
import { groupOf, type KubernetesObject } from '../../../model/api/object.ts';
import { loadAllParts } from '../../parts.ts';
import { type FieldError, invalidStatus } from '../status.ts';
import { decode } from './decode.ts';
import { applyDefaults } from './defaults.ts';
import { kindNamed } from './index.ts';
import { prepareForCreate, prepareForUpdate } from './strategy.ts';
import { validateCreate, validateUpdate } from './validation.ts';
import { warningsOn } from './warnings.ts';

/** One field of an object changed (gone, without a value), and what upstream's own checks said: a refusal or warnings. */
interface Case {
  readonly object: string;
  readonly path: readonly (string | number)[];
  readonly value?: unknown;
  readonly isUpdate?: true;
  readonly said: string;
}

function recordOf(version: string): { objects: Record<string, KubernetesObject>; cases: Case[] } {
  const file = new URL(`../../testdata/golden/changed-fields-${version}.json.gz`, import.meta.url);
  return JSON.parse(gunzipSync(readFileSync(file)).toString());
}

loadAllParts();
const record = recordOf('v1.35');

// biome-ignore lint/suspicious/noExplicitAny: walks any object of the record.
function changed(tree: any, [key, ...rest]: Case['path'], value: unknown): any {
  const copy = Array.isArray(tree) ? [...tree] : { ...tree };
  if (rest.length > 0) copy[key as string] = changed(copy[key as string], rest, value);
  else if (value !== undefined) copy[key as string] = value;
  else if (Array.isArray(copy)) copy.splice(key as number, 1);
  else delete copy[key as string];
  return copy;
}

const SERVER_SAYS = { uid: '11111111-2222-4333-8444-555555555555', creationTimestamp: '2026-01-01T00:00:00Z' };

/** It is refused before it is an object. */
class Refused extends Error {}

function read(sent: KubernetesObject): KubernetesObject {
  const kind = kindNamed(sent.kind)!;
  const decoded = decode(kind, sent, {});
  if ('status' in decoded) throw new Refused(decoded.status.message);
  const object = applyDefaults(decoded.object);
  const metadata = { ...object.metadata, ...SERVER_SAYS };
  if (kind.namespaced) metadata.namespace ??= 'default';
  else delete metadata.namespace;
  return { ...object, metadata };
}

function sayingOf(one: Case, { objects } = record, subresource = ''): string {
  try {
    return judged(one, objects[one.object]!, subresource);
  } catch (error) {
    if (error instanceof Refused) return error.message;
    throw error;
  }
}

/** The model also warns of the profiles that it does not enforce, which a real cluster has no reason to. */
const isUpstreams = (warning: string): boolean => !warning.includes('Orrery neither loads nor enforces');

function judged({ path, value, isUpdate }: Case, base: KubernetesObject, subresource: string): string {
  const stored = { ...base, metadata: { ...base.metadata, ...SERVER_SAYS, resourceVersion: '5' } };
  const old =
    isUpdate && (base.kind === 'PersistentVolumeClaim' ? prepareForUpdate(read(stored), read(stored)) : read(stored));
  const sent = read(changed(isUpdate ? stored : base, path, value));
  const ready = old ? prepareForUpdate(sent, old, subresource) : prepareForCreate(sent);
  const errors: FieldError[] = old ? validateUpdate(ready, old, subresource) : validateCreate(ready);
  if (errors.length === 0)
    return warningsOn(ready, old || undefined)
      .filter(isUpstreams)
      .join('\n');
  return invalidStatus(ready.kind, groupOf(ready.apiVersion), ready.metadata.name ?? '', errors).message ?? '';
}

describe('an object with one field changed is refused or warned of as upstream does', () => {
  test.each(Object.keys(record.objects))('%s', (name) => {
    const cases = record.cases.filter(({ object }) => object === name);
    const said = cases.map((one) => ({ ...one, said: sayingOf(one) }));
    expect(said.filter((one, index) => one.said !== cases[index]?.said)).toEqual([]);
  });
});

test('workloads, storage and extensions are judged as a server of the version before judged them', () => {
  const older = recordOf('v1.34');
  const cases = older.cases.map((one) => ({
    ...one,
    here: sayingOf(one, older, one.path[0] === 'status' ? 'status' : ''),
  }));
  const otherwise = cases.filter(({ here, said }) => (here === '') !== (said === ''));
  expect([...new Set(otherwise.map(({ path }) => path.findLast((key) => typeof key === 'string')))]).toEqual([
    // An empty list counts as none.
    'policies',
    // v1.34 drops the field.
    'nodeAllocatableUpdatePeriodSeconds',

    // An empty text counts as none.
    'deprecationWarning',
  ]);
  expect(cases.filter(({ here, said }) => here === said).length).toBeGreaterThanOrEqual(3020);
});
