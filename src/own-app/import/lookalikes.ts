/** A placeholder would hide a typo, so a missing name is compared with those that the app defines. */
import type { KubernetesObject } from '../../model/api/object.ts';
import type { Lookalike } from '../../model/import/protocol.ts';
import { type App, type Assumption, makersOf } from './needs.ts';

/** Shorter words differ in one letter on purpose, as `ro` and `rw` do. */
const SHORTEST_WORD = 4;

/** Whether two names differ only in case, in separators, or by one slip in one word. Numbers are taken to be meant. */
export function looksLike(one: string, other: string): boolean {
  const [a = [], b = []] = [one, other].map((name) => name.toLowerCase().split(/[-_.]/));
  if (a.join('') === b.join('')) return true;
  const [pair, another] = a.flatMap((word, i) => (word === b[i] ? [] : [[word, b[i] ?? ''] as const]));
  return a.length === b.length && pair !== undefined && another === undefined && isSlip(...pair);
}

/** One letter is added, changed or swapped with the next, or the word is cut short. */
function isSlip(a: string, b: string): boolean {
  if (a.length < b.length) return isSlip(b, a);
  const at = [...a].findIndex((letter, i) => letter !== b[i]);
  if (a.length < SHORTEST_WORD || /\d/.test(a.charAt(at))) return false;
  const [rest, other] = [a.slice(at + 1), b.slice(at)];
  const isSwapped = `${rest[0]}${a[at]}${rest.slice(1)}` === other;
  return rest === other || rest === other.slice(1) || isSwapped || (other === '' && at >= SHORTEST_WORD);
}

const NAMED_BY_HAND = /^(Secret|ConfigMap|Service|ServiceAccount|PersistentVolumeClaim|StorageClass|PriorityClass)$/;

export const lookalikesOf = (app: App, assumptions: readonly Assumption[]): Lookalike[] =>
  assumptions
    // An add-on brings objects that the app has not named.
    .filter(({ kind }) => kind === 'keys' || kind === 'subcharts' || NAMED_BY_HAND.test(kind))
    .flatMap(
      ({ objects, lookalikes }) => lookalikes ?? objects.flatMap((one) => lookalikeOf(app, one as KubernetesObject)),
    );

function lookalikeOf(app: App, { kind, metadata: { name, namespace } }: KubernetesObject): Lookalike[] {
  if (!NAMED_BY_HAND.test(kind) || makersOf(app, name).length > 0) return [];
  const defined = app.objects.filter((one) => one.kind === kind).map(({ metadata }) => metadata);
  const near = defined.find((one) => one.namespace === namespace && looksLike(String(one.name), String(name)));
  if (near) return [{ kind, missing: name, defined: near.name }];
  const elsewhere = defined.find((one) => one.name === name);
  return elsewhere ? [{ kind, missing: `${namespace}/${name}`, defined: `${elsewhere.namespace}/${name}` }] : [];
}
