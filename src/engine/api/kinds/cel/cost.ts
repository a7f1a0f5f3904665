/**
 * The most that a call can cost, in the units of CEL. A server refuses a definition whose rules could cost too much.
 * Source: github.com/google/cel-go/{checker/cost.go,ext}, staging/src/k8s.io/apiserver/pkg/cel/library/cost.go
 */
import type { Overload } from './overloads.ts';
import type { CelType } from './types.ts';

export const UNBOUNDED = 2 ** 64;
export const NEW_LIST = 10;
export const NEW_MAP = 30;

/** What is known of an expression. */
export interface Checked {
  readonly type: CelType;
  readonly cost: number;
  /** The most items or bytes of its value. */
  readonly size?: number;
  /** The same for the keys and the values inside it, where no schema says so. */
  readonly entry?: { readonly key: number; readonly value: number };
  /** The variable, and the fields and items that lead from there to the value. */
  readonly path?: readonly string[];
  readonly literal?: unknown;
}

export const sizeOf = (one: Pick<Checked, 'size'> | undefined): number => one?.size ?? UNBOUNDED;

export function widest(a: Checked['entry'], b: Checked['entry']): Checked['entry'] {
  return a && b && { key: Math.max(a.key, b.key), value: Math.max(a.value, b.value) };
}

/** A pass over a string. */
const pass = (size: number, times = 1): number => Math.ceil(size * (0.1 * times));
const listOf = (size: number, each = 1): Own => ({ cost: Math.ceil(size * each) + 1 + NEW_LIST, size });
const isText = (type: CelType | undefined): boolean => type?.name === 'string' || type?.name === 'bytes';
const number = (one: Checked | undefined, otherwise: number): number =>
  typeof one?.literal === 'bigint' ? Math.max(0, Number(one.literal)) : otherwise;

export const costOfSorting = (size: number, by: CelType | undefined): Own =>
  listOf(size * size, isText(by) || by?.name === 'dyn' ? 2.1 : 2);

type Own = Pick<Checked, 'cost' | 'size' | 'entry'>;

/** Without its arguments, of which the receiver is the first. `itemSize` is that of the receiver's items. */
export function costOfCall({ name, params, isMember }: Overload, args: readonly Checked[], itemSize: number): Own {
  const [first, second, third] = args;
  const size = sizeOf(first);
  const other = sizeOf(second);
  const [param] = params;
  const search = (): number => pass(size + 1) * Math.ceil(other / 4);
  switch (name) {
    case '_&&_':
    case '_||_':
      return { cost: 0 };
    case '_==_':
    case '_!=_': {
      const isQuick = name === '_==_' && /^(IP|CIDR|Quantity|Semver|URL)$/.test(first?.type.name ?? '');
      return { cost: isQuick ? 1 : first?.type.name === 'Format' ? 7 : pass(Math.min(size, other)) };
    }
    case '_<_':
    case '_<=_':
    case '_>_':
    case '_>=_':
      return { cost: isText(param) ? pass(Math.min(size, other)) : 1 };
    case '_+_':
      if (param?.name === 'list') return { cost: 1, size: size + other, entry: widest(first?.entry, second?.entry) };
      return isText(param) ? { cost: pass(size + other), size: size + other } : { cost: 1 };
    case '@in':
      return { cost: params[1]?.name === 'list' ? other : 1 };
    case 'dyn':
      return { cost: 1, size: first?.size, entry: first?.entry };
    case 'bytes':
      return param?.name === 'string' ? { cost: pass(size), size: size * 4 } : { cost: 1 };
    case 'string':
      return param?.name === 'bytes' ? { cost: pass(size), size } : { cost: 1 };
    case 'strings.quote':
      return { cost: pass(size), size: size * 2 + 2 };
    case 'startsWith':
    case 'endsWith':
      return { cost: pass(other) };
    case 'contains':
      return { cost: pass(size) * pass(other) };
    case 'matches':
      return { cost: isMember ? search() : 1 };
    case 'find':
    case 'findAll':
      return { cost: search(), size };
    case 'url':
    case 'jsonpatch.escapeKey':
    case 'lowerAscii':
    case 'upperAscii':
    case 'substring':
    case 'trim':
      return { cost: pass(size), size };
    case 'replace': {
      const least = typeof second?.literal === 'string' ? other : 0;
      const grown = least === 0 ? (size + 1) * sizeOf(third) + size : Math.ceil(size / least) * sizeOf(third);
      return { cost: pass(size, 2), size: least > 0 && sizeOf(third) <= least ? size : grown };
    }
    case 'split':
      return { cost: pass(size, 2), size: number(third, size) };
    case 'join': {
      const joined = size * itemSize + (second ? other * Math.max(0, size - 1) : 0);
      return { cost: pass(joined), size: joined };
    }
    case 'isSorted':
    case 'sum':
    case 'min':
    case 'max':
    case 'indexOf':
    case 'lastIndexOf':
      return { cost: first?.type.inner ? size * (1 + (isText(first.type.inner) ? pass(itemSize) : 0)) : pass(size) };
    case 'slice':
      return listOf(number(third, size) - number(second, 0));
    case 'lists.range':
      return listOf(number(first, UNBOUNDED));
    case 'reverse':
    case 'flatten':
      return listOf(size, second ? number(second, UNBOUNDED) : 1);
    case 'distinct':
      return listOf(size * size, 2);
    case 'sort':
      return costOfSorting(size, first?.type.inner);
    case 'sets.contains':
    case 'sets.intersects':
      return { cost: size * other + 1 };
    case 'sets.equivalent':
      return { cost: size * other * 2 + 1 };
    case 'format':
    case 'cidr':
    case 'isIP':
    case 'isCIDR':
    case 'quantity':
    case 'isQuantity':
    case 'semver':
    case 'isSemver':
      return { cost: pass(size) };
    case 'ip':
      return { cost: isMember ? 1 : pass(size) };
    case 'ip.isCanonical':
      return { cost: pass(size, 2) };
    case 'containsIP':
    case 'containsCIDR':
      return { cost: (name === 'containsIP' ? 4 : 7) + (isText(params[1]) ? pass(other) : 0) };
    case 'validate':
      return { cost: pass(other) * 32 };
    default:
      return { cost: 1 };
  }
}
