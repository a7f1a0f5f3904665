// Source: github.com/google/cel-go/checker
import { durationMs } from '../../go-duration.ts';
import { goRegex, PatternError } from '../../regex/go.ts';
import { hasFormat } from '../custom/values.ts';
import { type Checked, costOfCall, NEW_LIST, NEW_MAP, sizeOf, widest } from './cost.ts';
import { checkedMacro } from './macros.ts';
import { commonType, overloadsOf, resultOf } from './overloads.ts';
import {
  type ASTNode,
  type Call,
  callOf,
  type Initializer,
  type Macro,
  macroOf,
  type Parsed,
  partsOf,
} from './parse.ts';
import { type CelType, DYN, PATCH_TYPE, typeText } from './types.ts';

export type Variables = ReadonlyMap<string, CelType>;
type Scope = ReadonlyMap<string, Checked>;

const TYPES = /^(bool|bytes|double|dyn|int|list|map|null_type|optional_type|string|type|uint)$/;
/** The types that are named with their package. */
const PACKAGES = /^(google\.protobuf|kubernetes|net)\.[A-Z]\w*$/;
const TYPE: CelType = { name: 'type' };
const SCALARS = /^(bool|double|duration|int|timestamp|uint)$/;
const LITERALS: Readonly<Record<string, string>> = {
  bigint: 'int',
  boolean: 'bool',
  number: 'double',
  string: 'string',
};
const OPERATORS: Readonly<Record<string, string>> = { in: '@in', '[]': '_[_]', '[?]': '_[?_]', '?:': '_?_:_' };
const UNKNOWN: Checked = { type: DYN, cost: 0 };

const LITERAL_CHECKS: Readonly<Record<string, (text: string) => boolean>> = {
  matches: (text) => !(goRegex(text) instanceof PatternError),
  duration: (text) => durationMs(text) !== undefined,
  timestamp: (text) => hasFormat(text, 'date-time'),
};

/** Finds the type and the cost of each part of an expression, and notes what is wrong with it. */
export class Checker {
  readonly issues: [at: number, message: string][] = [];

  constructor(
    private readonly expression: string,
    private readonly parsed: Parsed,
    private readonly variables: Variables,
  ) {}

  checkAll(): Checked {
    const scope = [...this.variables].map(([name, type]) => [name, { type, cost: 0, path: [name] }] as const);
    return this.check(this.parsed.root, new Map(scope));
  }

  private check(node: ASTNode, scope: Scope): Checked {
    const checked = this.checkNode(node, scope);
    const { type, path, size } = checked;
    const isScalar = SCALARS.test(type.name === 'optional_type' ? (type.inner?.name ?? '') : type.name);
    const found = (node.op === 'id' ? undefined : size) ?? this.sizeAt(path) ?? (isScalar ? 1 : size);
    return { ...checked, size: found };
  }

  /** What the schema of `self` says. The first name does not count, as it does not for a real server. */
  private sizeAt(path: readonly string[] = []): number | undefined {
    const step = (type: CelType | undefined, name: string): CelType | undefined =>
      name === '@keys' ? type?.key : /^@(items|values)/.test(name) ? type?.inner : type?.fields?.get(name);
    const found = path.length > 0 ? path.slice(1).reduce(step, this.variables.get('self')) : undefined;
    return found && (found.most ?? 0);
  }

  private checkNode(node: ASTNode, scope: Scope): Checked {
    const call = callOf(node, (name) => scope.has(name));
    if (call) return this.call(node, call, scope);
    if (node.op === 'value') return literalOf(node.args);
    if (node.op === '-_' && node.args.op === 'value' && /bigint|number/.test(typeof node.args.args))
      return literalOf(-(node.args.args as number));
    if (node.op === '.' && PACKAGES.test(this.expression.slice(node.start, node.end)))
      return { type: TYPE, cost: 1, size: 0 };
    if (node.op === 'id') {
      const known = scope.get(node.args);
      if (known) return { ...known, cost: 1, literal: undefined };
      return TYPES.test(node.args)
        ? { type: TYPE, cost: 1, path: [node.args] }
        : this.undeclared(node.start, node.args);
    }
    const initializer = this.parsed.initializerOf(node);
    if (node.op === 'map' && initializer) return this.initializer(node, initializer, scope);
    if (node.op === 'list' || node.op === 'map') return this.collection(node, scope);
    const parts = partsOf(node);
    const args = parts.map((part) => this.check(part, scope));
    const at = node.op.endsWith('_') ? node.start : this.expression.indexOf(node.op.charAt(0), parts[0]?.end);
    if (node.op === '.' || node.op === '.?') return this.field(args[0] as Checked, node.args[1], at, node.op === '.?');
    return this.apply(OPERATORS[node.op] ?? (node.op.endsWith('_') ? node.op : `_${node.op}_`), false, args, at);
  }

  private field({ type: given, cost, path = [] }: Checked, name: string, at: number, isOptional = false): Checked {
    const owner = given.name === 'optional_type' ? (given.inner ?? DYN) : given;
    const isOpen = owner.name === 'map' || owner.name === 'dyn' || PATCH_TYPE.test(owner.name);
    if (!owner.fields && !isOpen) return this.report(at, `type '${typeText(owner)}' does not support field selection`);
    const inner = isOpen ? (owner.inner ?? DYN) : owner.fields?.get(name);
    if (inner === undefined) return this.report(at, `undefined field '${name}'`);
    const type = isOptional || owner !== given ? { name: 'optional_type', inner } : inner;
    if (isOptional) return { type, cost: cost + 1 };
    return { type, cost: cost + Number(owner === given && owner.name !== 'dyn'), path: [...path, name] };
  }

  /** The fields of an `Object` are checked only when it is applied. Source: staging/src/k8s.io/apiserver/pkg/cel/mutation */
  private initializer(node: ASTNode & { op: 'map' }, { type, fields }: Initializer, scope: Scope): Checked {
    if (fields.length !== node.args.length)
      return this.report(node.start, 'Syntax error: the name of a field must be an identifier');
    if (!this.variables.has('Object') || !PATCH_TYPE.test(type)) return this.undeclared(node.start, type);
    const values = node.args.map(([key, value], index) => {
      const checked = this.check(value, scope);
      const name = fields[index] as string;
      if (type !== 'JSONPatch' || name === 'value') return checked;
      const given = this.parsed.isOptional(key) ? (checked.type.inner ?? DYN) : checked.type;
      const colon = this.expression.indexOf(':', key.end);
      if (!/^(op|path|from)$/.test(name)) return this.report(colon, `undefined field '${name}'`);
      if (commonType(given, { name: 'string' })) return checked;
      return this.report(
        colon,
        `expected type of field '${name}' is 'string' but provided type is '${typeText(given)}'`,
      );
    });
    return { type: { name: type }, cost: total(values) + NEW_MAP };
  }

  /** The items of a literal have to be of one type, unless they are what `format` prints. */
  private collection(node: ASTNode & { op: 'list' | 'map' }, scope: Scope, mayBeMixed = false): Checked {
    const column = (parts: readonly ASTNode[], marks = parts): Checked & { size: number } => {
      const all = parts.map((part) => this.check(part, scope));
      const types = all.map(({ type }, i) => (this.parsed.isOptional(marks[i] ?? node) ? (type.inner ?? DYN) : type));
      const [first = DYN] = types;
      const odd = types.findIndex((type) => commonType(first, type) === undefined);
      if (odd >= 0 && !mayBeMixed)
        this.report(
          parts[odd]?.start ?? 0,
          `expected type '${typeText(first)}' but found '${typeText(types[odd] ?? DYN)}'`,
        );
      const type = types.reduce((a, b) => commonType(a, b) ?? DYN, first);
      return { type, cost: total(all), size: Math.max(0, ...all.map(sizeOf)) };
    };
    const size = node.args.length;
    if (node.op === 'list') {
      const items = column(node.args);
      const entry = { key: 1, value: items.size };
      return { type: { name: 'list', inner: items.type }, cost: items.cost + NEW_LIST, size, entry };
    }
    const keyNodes = node.args.map(([key]) => key);
    const valueNodes = node.args.map(([, value]) => value);
    const keys = column(keyNodes, []);
    const values = column(valueNodes, keyNodes);
    const type = { name: 'map', key: keys.type, inner: values.type };
    return { type, cost: keys.cost + values.cost + NEW_MAP, size, entry: { key: keys.size, value: values.size } };
  }

  private call(node: ASTNode, call: Call, scope: Scope): Checked {
    const { name, receiver, args } = call;
    const [first, second, third] = args;
    const at = this.expression.indexOf('(', receiver ? this.expression.indexOf(name, receiver.end) : node.start);
    const macro = macroOf(call);
    if (macro) return this.macro(macro, scope, at);
    if (name === 'has' && !receiver && first && !second) {
      if (first.op !== '.') return this.report(first.start, 'invalid argument to has() macro');
      const owner = this.check(first.args[0], scope);
      this.field(owner, first.args[1], at);
      return { type: { name: 'bool' }, cost: owner.cost };
    }
    // Only the selectors of devices have this macro.
    if (name === 'cel.bind' && this.variables.has('device') && first?.op === 'id' && second && third) {
      const value = this.check(second, scope);
      const result = this.check(third, new Map(scope).set(first.args, value));
      return { ...result, cost: NEW_LIST + value.cost + result.cost };
    }
    const checked = [...(receiver ? [receiver] : []), ...args].map((arg) =>
      name === 'format' && arg.op === 'list' ? this.collection(arg, scope, true) : this.check(arg, scope),
    );
    const { literal } = checked.at(-1) ?? {};
    if (typeof literal === 'string' && Object.hasOwn(LITERAL_CHECKS, name) && !LITERAL_CHECKS[name]?.(literal))
      this.report(args.at(-1)?.start ?? at, `invalid ${name} argument`);
    return this.apply(name, receiver !== undefined, checked, at);
  }

  private apply(name: string, isMember: boolean, args: readonly Checked[], at: number): Checked {
    const overloads = overloadsOf(name);
    if (overloads.length === 0) return this.undeclared(at, name);
    const types = args.map(({ type }) => type);
    const fitting = overloads.flatMap((overload) => {
      const type = overload.isMember === isMember && resultOf(overload, types);
      return type ? { overload, type } : [];
    });
    const [best] = fitting;
    if (best === undefined) return this.noOverload(at, name, types, isMember);
    const type = fitting.every((one) => typeText(one.type) === typeText(best.type)) ? best.type : DYN;
    const [first = UNKNOWN, second = UNKNOWN, third = UNKNOWN] = args;
    if (name === '_?_:_') {
      const size = Math.max(sizeOf(second), sizeOf(third));
      const entry = widest(second.entry, third.entry);
      return { type, cost: first.cost + Math.max(second.cost, third.cost), size, entry };
    }
    if (name === '_[_]' && first.type.name !== 'optional_type')
      return { type, cost: total(args) + 1, size: first.entry?.value, path: [...(first.path ?? []), '@items'] };
    const itemSize = sizeOf({ size: first.path && this.sizeAt([...first.path, '@items']) });
    const costs = fitting.map(({ overload }) => costOfCall(overload, args, itemSize));
    const sizes = costs.flatMap(({ size }) => size ?? []);
    const cost = total(args) + Math.max(...costs.map((one) => one.cost));
    return { type, cost, size: sizes.length > 0 ? Math.max(...sizes) : undefined, entry: costs[0]?.entry };
  }

  private macro(macro: Macro, outer: Scope, at: number): Checked {
    const over = this.check(macro.over, outer);
    const check = (node: ASTNode, bound: readonly Checked[]): Checked =>
      this.check(node, new Map([...outer, ...macro.variables.map((name, i) => [name, bound[i] ?? UNKNOWN] as const)]));
    const checked = checkedMacro(macro, over, check);
    if ('type' in checked) return checked;
    if ('range' in checked) {
      const rule = 'cannot be range of a comprehension (must be list, map, or dynamic)';
      return this.report(macro.over.start, `expression of type '${typeText(checked.range)}' ${rule}`);
    }
    return this.noOverload(at, checked.name, checked.args, checked.isMember);
  }

  private noOverload(at: number, name: string, types: readonly CelType[], isMember = false): Checked {
    const texts = types.map(typeText);
    const applied = `${isMember ? `${texts.shift()}.` : ''}(${texts.join(', ')})`;
    return this.report(at, `found no matching overload for '${name}' applied to '${applied}'`);
  }

  private undeclared(at: number, name: string): Checked {
    return this.report(at, `undeclared reference to '${name}' (in container '')`);
  }

  private report(at: number, message: string): Checked {
    this.issues.push([at, message]);
    return UNKNOWN;
  }
}

const total = (all: readonly Checked[]): number => all.reduce((sum, { cost }) => sum + cost, 0);

function literalOf(literal: unknown): Checked {
  const isBytes = literal instanceof Uint8Array;
  const name = LITERALS[typeof literal] ?? (literal === null ? 'null' : isBytes ? 'bytes' : 'uint');
  return { type: { name }, cost: 0, literal, size: typeof literal === 'string' || isBytes ? [...literal].length : 1 };
}
