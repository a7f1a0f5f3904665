import { DEFINED, FUNCTIONS } from './functions.ts';
import { type Filter, parseFilter } from './parse.ts';
import { entriesOf, fail, index, isTrue, JqError, named, OPERATORS, type Path, withValue } from './values.ts';

/** A value, and where in the input it was found, as long as it is a part of it. */
interface Found {
  readonly value: unknown;
  readonly path?: Path;
}

/** A function, or an argument of one, with what it could see where it was written. */
interface Closure {
  readonly parameters: readonly string[];
  readonly body: Filter;
  readonly scope: Scope;
}

export interface Scope {
  /** By name and number of arguments. */
  readonly functions?: Readonly<Record<string, Closure>>;
  readonly depth?: number;
  /** Documents that nobody has read yet. */
  readonly inputs: Iterable<unknown>;
  readonly variables: Readonly<Record<string, unknown>>;
  /** Steps that are left: no program may keep the engine busy. */
  readonly budget: { steps: number };
}

/** Far less than any browser's stack takes, so that all say the same. */
const DEEPEST = 128;
const parsed = new Map<string, Filter>();

type Args = readonly [Filter, Filter, Filter, Filter];
type Form = (args: Args, input: Found, scope: Scope, value: unknown) => Iterable<Found>;

const own = <Value>(table: Readonly<Record<string, Value>>, name: string): Value | undefined =>
  Object.hasOwn(table, name) ? table[name] : undefined;
const inside = ({ path }: Found, key: unknown, value: unknown): Found => ({ value, path: path && [...path, key] });
const valuesOf = (filter: Filter, { value }: Found, scope: Scope): unknown[] =>
  [...evaluate(filter, { value }, scope)].map((one) => one.value);
const bound = (scope: Scope, name: unknown, value: unknown): Scope => ({
  ...scope,
  variables: { ...scope.variables, [String(name)]: value },
});
const pathsOf = (filter: Filter, { value }: Found, scope: Scope): Path[] =>
  [...evaluate(filter, { value, path: [] }, scope)].map(
    (one) => one.path ?? fail(`Invalid path expression with result ${named(one.value)}`),
  );

/** Refuses calls of functions that do not exist. */
export function check({ name, args, value }: Filter, defined: readonly string[] = []): void {
  const names = name === '#def' ? (value as string[]) : [];
  for (const [i, arg] of args.entries()) check(arg, [...defined, ...(i === 0 ? names : names.slice(0, 1))]);
  const key = `${name}/${args.length}`;
  const isKnown =
    /^[^\w@]/.test(name) || defined.includes(key) || DEFINED[key] || own(FORMS, name) || own(FUNCTIONS, name);
  if (!isKnown) fail(`${key} is not defined`);
}

/** All that a filter makes of one input. */
export function* evaluate({ name, args, value }: Filter, input: Found, scope: Scope): Iterable<Found> {
  const form =
    defined(`${name}/${args.length}`, scope) ??
    own(FORMS, name) ??
    (/^[-+*/|]*=$/.test(name) ? assignment(name.slice(0, -1)) : plain(name));
  for (const found of form(args as Args, input, scope, value)) {
    if (scope.budget.steps-- < 0) throw new RangeError('the program takes more steps than this model allows');
    yield found;
  }
}

/** A function that is written in jq: the program's own, or one that comes with it. */
function defined(key: string, caller: Scope): Form | undefined {
  const source = DEFINED[key];
  if (source !== undefined && !parsed.has(key)) parsed.set(key, parseFilter(source));
  const { body = parsed.get(key), parameters = ['f/0', 'g/0', 'h/0'], scope } = caller.functions?.[key] ?? {};
  if (body === undefined) return undefined;
  const depth = (caller.depth ?? 0) + 1;
  if (depth > DEEPEST) throw new RangeError('functions call each other deeper than this model allows');
  return (args, input) => {
    const given = Object.fromEntries(
      args.map((arg, i) => [parameters[i], { parameters: [], body: arg, scope: caller }]),
    );
    return evaluate(body, input, { ...(scope ?? caller), depth, functions: { ...scope?.functions, ...given } });
  };
}

/** An operator or function, for each combination of the values of its arguments. */
const plain = (name: string): Form =>
  function* (args, input, scope) {
    const lists = args.map((arg) => valuesOf(arg, input, scope));
    for (const values of combinations(lists))
      yield {
        value: own(OPERATORS, name)?.(values[0], values[1]) ?? FUNCTIONS[name]?.(input.value, ...values) ?? null,
      };
  };

function* combinations([first, ...rest]: readonly unknown[][]): Iterable<unknown[]> {
  if (first === undefined) yield [];
  else for (const value of first) for (const others of combinations(rest)) yield [value, ...others];
}

const assignment = (sign: string): Form =>
  function* ([place, source], input, scope) {
    for (const given of sign === '|' ? [null] : valuesOf(source, input, scope)) {
      const change = (old: unknown): unknown =>
        sign === '|'
          ? valuesOf(source, { value: old }, scope)[0]
          : sign === '//' && isTrue(old)
            ? old
            : (OPERATORS[sign]?.(old, given) ?? given);
      const put = (whole: unknown, path: Path): unknown => withValue(whole, path, change(path.reduce(index, whole)));
      yield { value: pathsOf(place, input, scope).reduceRight(put, input.value) ?? null };
    }
  };

/** `or` is decided by a left side that is true, `and` by one that is not. */
const logic =
  (decides: boolean): Form =>
  ([a, b], input, scope) =>
    valuesOf(a, input, scope)
      .flatMap((left) => (isTrue(left) === decides ? [left] : valuesOf(b, input, scope)))
      .map((value) => ({ value: isTrue(value) }));

function* descend(found: Found): Iterable<Found> {
  yield found;
  if (typeof found.value === 'object' && found.value !== null)
    for (const [key, value] of entriesOf(found.value)) yield* descend(inside(found, key, value));
}

const FORMS: Readonly<Record<string, Form>> = {
  '.': (_args, input) => [input],
  '#literal': (_args, _input, _scope, value) => [{ value }],
  '#list': ([items], input, scope) => [{ value: valuesOf(items, input, scope) }],
  '#variable': (_args, _input, { variables }, name) =>
    String(name) in variables ? [{ value: variables[String(name)] }] : fail(`${name} is not defined`),
  and: logic(false),
  or: logic(true),
  empty: () => [],
  path: ([of], input, scope) => pathsOf(of, input, scope).map((value) => ({ value })),
  recurse: (_args, input) => descend(input),
  *inputs(_args, _input, { inputs }) {
    for (const value of inputs) yield { value };
  },
  *limit([count, source], input, scope) {
    let left = Number(valuesOf(count, input, scope)[0]);
    for (const found of left > 0 ? evaluate(source, input, scope) : []) {
      yield found;
      if (--left <= 0) return;
    }
  },
  '#def'([body, rest], input, outer, names) {
    const [key = '', ...parameters] = names as string[];
    const scope = { ...outer, functions: { ...outer.functions } };
    scope.functions[key] = { parameters, body, scope };
    return evaluate(rest, input, scope);
  },
  *'#foreach'([source, start, step, shown], input, scope, name) {
    for (let value of valuesOf(start, input, scope))
      for (const item of evaluate(source, input, scope)) {
        const inner = bound(scope, name, item.value);
        for (value of valuesOf(step, { value }, inner)) yield* evaluate(shown, { value }, inner);
      }
  },
  *range([from, to], input, scope) {
    const end = Number(valuesOf(to, input, scope)[0]);
    for (let value = Number(valuesOf(from, input, scope)[0]); value < end; value++) yield { value };
  },
  *'|'([a, b], input, scope) {
    for (const found of evaluate(a, input, scope)) yield* evaluate(b, found, scope);
  },
  *','(both, input, scope) {
    for (const one of both) yield* evaluate(one, input, scope);
  },
  '//'([a, b], input, scope) {
    const found = [...evaluate({ name: '#try', args: [a] }, input, scope)].filter(({ value }) => isTrue(value));
    return found.length > 0 ? found : evaluate(b, input, scope);
  },
  *'#index'([of, keys], input, scope) {
    for (const found of evaluate(of, input, scope))
      for (const key of valuesOf(keys, input, scope)) yield inside(found, key, index(found.value, key));
  },
  *'#each'([of], input, scope) {
    for (const found of evaluate(of, input, scope))
      for (const [key, value] of entriesOf(found.value)) yield inside(found, key, value);
  },
  *'#if'([test, then, otherwise], input, scope) {
    for (const value of valuesOf(test, input, scope)) yield* evaluate(isTrue(value) ? then : otherwise, input, scope);
  },
  *'#as'([source, body], input, scope, name) {
    for (const value of valuesOf(source, input, scope)) yield* evaluate(body, input, bound(scope, name, value));
  },
  '#reduce'([source, start, step], input, scope, name) {
    const fold = (value: unknown, item: unknown): unknown =>
      valuesOf(step, { value }, bound(scope, name, item)).at(-1) ?? null;
    return valuesOf(start, input, scope).map((first) => ({
      value: valuesOf(source, input, scope).reduce(fold, first),
    }));
  },
  *'#try'([body, handler], input, scope) {
    try {
      yield* evaluate(body, input, scope);
    } catch (error) {
      if (!(error instanceof JqError)) throw error;
      if (handler) yield* evaluate(handler, { value: error.message }, scope);
    }
  },
};
