import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { KubernetesObject } from '../../../model/api/object.ts';
import { applyDefaults } from '../../api/kinds/defaults.ts';
import { fieldTypeOf } from '../../api/patch/field-type.ts';
import { applyStrategicMergePatch } from '../../api/patch/strategic-merge-patch.ts';
import { deployment, service } from '../../testing/arbitrary-manifests.ts';
import { withoutNulls } from './last-applied.ts';
import type { JsonMap } from './patch-type.ts';
import { threeWayPatch } from './three-way-patch.ts';

/** What upstream's own package answered; `refused`: no patch can be made, `error`: the server cannot carry it out. */
interface Recorded {
  readonly kind: string;
  readonly last: JsonMap;
  readonly modified: JsonMap;
  readonly live: JsonMap;
  readonly patch?: JsonMap;
  readonly refused?: string;
  readonly result?: JsonMap;
  readonly error?: string;
}

const record = new URL('../../testdata/golden/three-way-patches-v1.35.json.gz', import.meta.url);
const recorded = JSON.parse(gunzipSync(readFileSync(record)).toString()) as readonly Recorded[];

/** What a patch deletes from a list stands behind the rest, in an order that makes no difference. */
function tidy(value: unknown): unknown {
  if (Array.isArray(value)) {
    const isGone = (item: JsonMap | string): boolean => typeof item === 'object' && item.$patch === 'delete';
    const text = (item: JsonMap): string => String(Object.values(item).sort());
    const gone = value.filter(isGone).sort((a, b) => (text(a) < text(b) ? -1 : 1));
    return [...value.filter((item) => !isGone(item)).map(tidy), ...gone];
  }
  if (typeof value !== 'object' || value === null) return value;
  return Object.fromEntries(Object.entries(value).map(([name, inner]) => [name, tidy(inner)]));
}

const apply = (last: KubernetesObject, text: KubernetesObject, live: KubernetesObject): KubernetesObject => {
  const patch = threeWayPatch(text.kind, { ...last }, { ...text }, { ...live });
  if (patch === undefined) return live;
  const merged = applyStrategicMergePatch({ ...live }, patch, fieldTypeOf(text.kind));
  return applyDefaults(withoutNulls(merged) as unknown as KubernetesObject);
};

/** What is stored says no more of empty lists, maps and texts than of absent ones; the order of finalizers means nothing. */
function stored(value: unknown): unknown {
  if (Array.isArray(value) && typeof value[0] === 'string' && value[0].startsWith('example.org/'))
    return value.toSorted();
  if (Array.isArray(value)) return value.map((item) => stored(item) ?? {});
  if (typeof value !== 'object' || value === null) return value;
  const entries = Object.entries(value).map(([name, inner]) => [name, stored(inner)] as const);
  const kept = entries.filter(([name, inner]) => inner !== undefined || name === 'emptyDir');
  return kept.length === 0 ? undefined : Object.fromEntries(kept.filter(([, inner]) => !isEmpty(inner)));
}
const isEmpty = (value: unknown): boolean => value === '' || value === false || value === 0 || String(value) === '';

describe('the three-way patch', () => {
  it('is the one that upstream makes', () => {
    for (const { kind, last, modified, live, patch, refused } of recorded) {
      const make = () => threeWayPatch(kind, last, modified, live) ?? {};
      if (refused === undefined) expect(tidy(make())).toEqual(tidy(patch));
      else expect(make).toThrow(refused);
    }
  });

  it('does on the server what it does upstream', () => {
    for (const { kind, live, patch, result, error } of recorded) {
      if (patch === undefined) continue;
      const merge = () => applyStrategicMergePatch(live, patch, fieldTypeOf(kind));
      if (error === undefined) expect(withoutNulls(merge())).toEqual(result);
      else expect(merge).toThrow(error);
    }
  });

  it('leaves what the newer text alone would have made, order included', () => {
    for (const manifest of [deployment, service]) {
      const property = fc.property(manifest, manifest, (older, newer) => {
        const first = applyDefaults(older);
        expect(stored(apply(older, newer, first))).toEqual(stored(applyDefaults(newer)));
      });
      fc.assert(property, { seed: 13, numRuns: 100 });
    }
  });
});
