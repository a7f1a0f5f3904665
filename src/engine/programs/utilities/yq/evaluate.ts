/** As in yq, an expression takes a list of nodes and gives one, and an assignment changes the document in place. */
import { copyOf, entriesOf, isTrue, map, type Node, plain, resolved, scalar, seq } from './nodes.ts';
import { assign, compare, FUNCTIONS, fitsPattern, itemsOf, OPERATORS, unknown } from './operators.ts';
import { type Expression, Unknown } from './parse.ts';

export interface Scope {
  /** `$name`, `env(NAME)` or `strenv(NAME)`. */
  variable(name: string): readonly Node[];
  readonly documentIndex: number;
  /** Steps that are left: no expression may keep the engine busy. */
  readonly budget: { steps: number };
  /** On the left of an assignment, keys that are missing are added. */
  readonly creates?: boolean;
}

type Args = readonly [Expression, Expression];
type Form = (args: Args, node: Node, scope: Scope, text: string) => readonly Node[];

const LONGEST_LIST = 10_000;

const own = <Value>(table: Readonly<Record<string, Value>>, name: string): Value | undefined =>
  Object.hasOwn(table, name) ? table[name] : undefined;

/** Refuses an unknown function before anything has been changed, also where no document gets to it. */
export function check({ name, args }: Expression): void {
  const isKnown = /^[^a-z@]|^(as|and|or)$/i.test(name) || own(FORMS, name) || own(FUNCTIONS, name);
  if (!isKnown) throw new Unknown(name);
  args.forEach(check);
}

export function evaluate({ name, args, text = '' }: Expression, nodes: readonly Node[], scope: Scope): readonly Node[] {
  const [left, right] = args as Args;
  if (name === '|' && left.name === 'as') return nodes.flatMap((node) => withVariable(left, right, node, scope));
  if (name === '|') return evaluate(right, evaluate(left, nodes, scope), scope);
  if (name === ',') return [...evaluate(left, nodes, scope), ...evaluate(right, nodes, scope)];
  // These give a value even after a `select` that has let nothing through.
  const given = nodes.length === 0 && /^#(plain|string)$/.test(name) ? [plain(null)] : nodes;
  if (nodes.length === 0 && name === '#list') return [seq([])];
  const form = own(FORMS, name) ?? operation(name);
  const results = given.flatMap((node) => form(args as Args, node, scope, text));
  scope.budget.steps -= 1 + results.length;
  if (scope.budget.steps < 0) throw new Unknown('it takes too many steps');
  return results;
}

const read = (expression: Expression, node: Node, scope: Scope): readonly Node[] =>
  evaluate(expression, [node], { ...scope, creates: false });

const first = (expression: Expression, node: Node, scope: Scope): Node =>
  resolved(read(expression, node, scope)[0] ?? plain(null));

function withVariable({ args }: Expression, body: Expression, node: Node, scope: Scope): readonly Node[] {
  const [source, { text }] = args as Args;
  return read(source, node, scope).flatMap((value) =>
    evaluate(body, [node], { ...scope, variable: (name) => (name === text ? [value] : scope.variable(name)) }),
  );
}

function operation(name: string): Form {
  const operator = own(OPERATORS, name);
  const call = own(FUNCTIONS, name);
  if (call !== undefined)
    return ([a, b], node, scope) => [call(resolved(node), a && first(a, node, scope), b && first(b, node, scope))];
  if (operator === undefined) return assignment(name);
  return ([left, right], node, scope) => {
    const [as = [], bs = []] = [left, right].map((side) => read(side, node, scope).map(resolved));
    // A test of what is not there is false, where a calculation has no result.
    const orNull = (all: readonly Node[]) => (all.length === 0 && /^([=!]=|and|or)$/.test(name) ? [plain(null)] : all);
    return orNull(as).flatMap((a) => orNull(bs).map((b) => operator(a, b)));
  };
}

const assignment =
  (name: string): Form =>
  ([left, right], node, scope) => {
    const operator = own(OPERATORS, name.slice(0, -1));
    if (!name.endsWith('=')) throw new Unknown(name);
    const places = evaluate(left, [node], { ...scope, creates: true });
    const given = name === '|=' ? undefined : read(right, node, scope).at(-1);
    // The places may lie inside the value.
    const value = given && copyOf(given);
    for (const place of name === '|=' ? places.toReversed() : places) {
      const next = name === '|=' ? evaluate(right, [place], scope)[0] : value;
      if (next === undefined || next === place) continue;
      assign(place, operator ? operator(resolved(place), resolved(next)) : next);
      scope.budget.steps -= descend(place).length;
    }
    return [node];
  };

function index(of: Node, key: Node, creates = false): readonly Node[] {
  const node = resolved(of);
  if (node.type === 'null' && !creates) return [plain(null)];
  if (node.type === 'null') assign(node, key.type === 'int' ? seq([]) : map([], []));
  if (node.kind === 'scalar') return [];
  if (creates && node.items.length === 0) node.style = '';
  if (node.kind === 'seq') {
    if (!/^-?\d+$/.test(key.value)) unknown(node);
    const at = Number(key.value) + (key.value.startsWith('-') ? node.items.length : 0);
    if (at < 0 || at > node.items.length + LONGEST_LIST) throw new Unknown(`the index ${key.value}`);
    while (creates && node.items.length <= at) node.items.push(plain(null));
    return [node.items[at] ?? plain(null)];
  }
  const found = entriesOf(node).flatMap(([{ value }, item]) => (fitsPattern(value, key.value) ? [item] : []));
  if (found.length > 0) return found;
  const added = plain(null);
  if (creates) {
    node.keys.push(scalar(key.value, key.type));
    node.items.push(added);
  }
  return [added];
}

const descend = (node: Node): Node[] => [node, ...node.items.flatMap(descend)];
const childrenOf = (node: Node): Node[] => (node.kind === 'map' ? entriesOf(node).map(([, item]) => item) : node.items);
const listOf = (nodes: readonly Node[]): Node => seq(nodes.map((one) => ({ ...copyOf(one), below: undefined })));
const pairsOf = (inner: Expression): readonly Expression[] =>
  inner.name === ',' ? inner.args.flatMap(pairsOf) : [inner];

const FORMS: Readonly<Record<string, Form>> = {
  '.': (_, node) => [node],
  '..': (_, node) => descend(node),
  '#plain': (_, __, ___, text) => [plain(text)],
  '#string': (_, __, ___, text) => [scalar(text)],
  '#variable': (_, __, scope, name) => scope.variable(name),
  '#joined': (parts, node, scope) => {
    const values = parts.map((part) => first(part, node, scope));
    return [scalar(values.map((one) => (one.kind === 'scalar' ? one.value : unknown(one))).join(''))];
  },
  '#list': ([items], node, scope) => [listOf(items ? read(items, node, scope) : [])],
  '#map': ([inner], node, scope) => {
    let maps = [map([], [])];
    for (const { name, args } of inner ? pairsOf(inner) : []) {
      if (name !== ':') throw new Unknown('a key without a value');
      const [key, value] = args as Args;
      const values = read(value, node, scope);
      const keyNode = copyOf(first(key, node, scope));
      scope.budget.steps -= maps.length * values.length;
      if (scope.budget.steps < 0) throw new Unknown('it takes too many steps');
      maps = maps.flatMap(({ keys, items }) => values.map((one) => map([...keys, keyNode], [...items, copyOf(one)])));
    }
    return maps;
  },
  '#index': ([of, keys], node, scope) =>
    evaluate(of, [node], scope).flatMap((found) =>
      read(keys, node, scope).flatMap((key) => index(found, resolved(key), scope.creates)),
    ),
  '#each': ([of], node, scope) => evaluate(of, [node], scope).flatMap((found) => childrenOf(resolved(found))),
  '#slice': ([of], node, scope, text) => {
    const [from, to] = text.split(':').map((bound) => (bound === '' ? undefined : Number(bound)));
    return read(of, node, scope).map((list) => listOf(itemsOf(resolved(list)).slice(from, to)));
  },
  '//': ([left, right], node, scope) => {
    const found = read(left, node, scope);
    return (found.length === 0 ? [plain(null)] : found).flatMap((one) =>
      isTrue(resolved(one)) ? [one] : read(right, node, scope),
    );
  },
  'select/1': ([test], node, scope) => (read(test, node, scope).map(resolved).some(isTrue) ? [node] : []),
  'del/1': ([which], node, scope) => {
    const gone = new Set(read(which, node, scope));
    for (const one of descend(node)) {
      one.keys = one.keys.filter((_, i) => !gone.has(one.items[i] as Node));
      one.items = one.items.filter((item) => !gone.has(item));
    }
    return gone.has(node) ? [] : [node];
  },
  'map/1': ([change], node, scope) => [
    { ...listOf(childrenOf(resolved(node)).flatMap((item) => read(change, item, scope))), style: node.style },
  ],
  'with/2': ([where, change], node, scope) => {
    for (const place of evaluate(where, [node], { ...scope, creates: true })) evaluate(change, [place], scope);
    return [node];
  },
  'with_entries/1': ([change], node, scope) => {
    const entries = evaluate({ name: 'to_entries/0', args: [] }, [copyOf(resolved(node))], scope).flatMap(itemsOf);
    return evaluate(
      { name: 'from_entries/0', args: [] },
      [seq(entries.flatMap((one) => read(change, one, scope)))],
      scope,
    );
  },
  'sort_by/1': ([key], node, scope) => [
    {
      ...seq(itemsOf(resolved(node)).toSorted((a, b) => compare(first(key, a, scope), first(key, b, scope)))),
      style: node.style,
    },
  ],
  'di/0': (_, __, { documentIndex }) => [plain(documentIndex)],
  'document_index/0': (_, __, { documentIndex }) => [plain(documentIndex)],
  'documentIndex/0': (_, __, { documentIndex }) => [plain(documentIndex)],
};
