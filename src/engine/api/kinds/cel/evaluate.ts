import { Environment, EvaluationError, type Optional } from '@marcbachmann/cel-js';
import { Authorizer, Decision } from './authorizer.ts';
import { Format, Quantity, Semver } from './formats.ts';
import { FUNCTIONS, MOST_ITEMS, OVER_BUDGET } from './libraries.ts';
import { CIDR, IP, URL } from './network.ts';
import { overloadOf } from './overloads.ts';
import { parseCel } from './parse.ts';
import { rewrite } from './rewrite.ts';
import type { CelType } from './types.ts';
import {
  CelError,
  compare,
  concatenate,
  entriesOf,
  fail,
  find,
  INITIALIZED,
  includes,
  isEqual,
  type Library,
  mapOf,
  noOverload,
  select,
  selectIfThere,
} from './values.ts';

/** The result of an expression. There is none if `unsupported` names something that the model cannot evaluate. */
export interface Outcome {
  readonly result?: unknown;
  readonly error?: string;
  readonly unsupported?: string;
}

type Pair = [unknown, unknown];

/** The items that the loops of the current evaluation have gone through. */
let items = 0;

function pairsOf(value: unknown): Pair[] {
  const pairs = Array.isArray(value)
    ? value.map((item, i): Pair => [BigInt(i), item])
    : (entriesOf(value) ?? noOverload());
  items += pairs.length;
  return items > MOST_ITEMS ? fail(OVER_BUDGET) : pairs;
}

/** What a rewritten expression calls. */
const HELPERS: Library = {
  'isEqual(A, A): bool': isEqual,
  'differs(A, A): bool': (a: unknown, b: unknown) => !isEqual(a, b),
  'isIn(A, A): bool': (item: unknown, all: unknown) =>
    Array.isArray(all) ? includes(all, item) : entriesOf(all) ? find(all, item) !== undefined : noOverload(),
  'plus(A, A): A': (a: unknown, b: unknown) =>
    Array.isArray(a) && Array.isArray(b) ? concatenate(a, b) : programOf('a + b', false)({ a, b }),
  'select(A, A): A': select,
  'selectIfThere(A, A): A': selectIfThere,
  'pair(A, A): list(A)': (a: unknown, b: unknown) => [a, b],
  'pairsOf(A): list(A)': pairsOf,
  'itemsOf(A): list(A)': (value: unknown) => pairsOf(value).map((pair) => pair[Array.isArray(value) ? 1 : 0]),
  'mapOf(A): A': (pairs: [unknown, Optional][]) =>
    mapOf(pairs.filter(([, value]) => value.hasValue()).map(([key, value]) => [key, value.value()])),
  'initialized(A, A): A': (type: string, fields: object) => {
    INITIALIZED.set(fields, type);
    return fields;
  },
  'merged(A): A': (maps: unknown[]) => mapOf(maps.flatMap(pairsOf)),
  'sortedByKey(A): list(A)': (pairs: Pair[]) => pairs.toSorted(([a], [b]) => compare(a, b)).map(([, item]) => item),
};

/** The library reads patterns and durations otherwise than Go, and its operators know nothing of Kubernetes' lists. */
const OWN_NAMES = new Map(
  Object.entries({
    '==': 'isEqual',
    '!=': 'differs',
    in: 'isIn',
    '+': 'plus',
    '.': 'select',
    '[]': 'select',
    '[?]': 'selectIfThere',
    matches: 'matchesAsInGo',
    duration: 'durationAsInGo',
  }),
);
const ownName = (name: string): string | undefined =>
  OWN_NAMES.get(name) ?? (/^(?!optional\.(of|none)$)\w+\./.test(name) ? name.replace('.', '_') : undefined);

const TYPE_NAMES: Readonly<Record<string, string>> = {
  timestamp: 'google.protobuf.Timestamp',
  duration: 'google.protobuf.Duration',
  optional_type: 'dyn',
};

let environment: Environment | undefined;

function newEnvironment(): Environment {
  const made = new Environment({
    unlistedVariablesAreDyn: true,
    enableOptionalTypes: true,
    limits: { maxDepth: 1000 },
  });
  for (const [name, ctor] of Object.entries({ Authorizer, Decision, Format, Quantity, Semver, URL, IP, CIDR }))
    made.registerType(name, ctor);
  const text = ({ name }: CelType): string => (name.length === 1 ? 'dyn' : (TYPE_NAMES[name] ?? name));
  for (const [signature, handler] of Object.entries({ ...FUNCTIONS, ...HELPERS })) {
    const { name, isMember, params, result } = overloadOf(signature);
    const types = params.map(text);
    const receiver = isMember ? `${types.shift()}.` : '';
    made.registerFunction(
      `${receiver}${ownName(name) ?? name}(${types.join(', ')}): ${text(result)}`,
      handler as never,
    );
  }
  return made;
}

type Program = (variables: Record<string, unknown>) => unknown;
const programs = new Map<string, Program>();
const PROGRAMS_MAX = 500;

function programOf(expression: string, isRewritten = true): Program {
  environment ??= newEnvironment();
  const key = `${isRewritten} ${expression}`;
  const program =
    programs.get(key) ?? environment.parse(isRewritten ? rewrite(parseCel(expression), ownName) : expression);
  if (programs.size >= PROGRAMS_MAX) programs.clear();
  programs.set(key, program);
  return program;
}

export function evaluate(expression: string, variables: Record<string, unknown>): Outcome {
  items = 0;
  try {
    const result = programOf(expression)(variables);
    return items > MOST_ITEMS ? { error: OVER_BUDGET } : { result };
  } catch (error) {
    const [line = ''] = (error as Error).message.split('\n');
    const isCertain = error instanceof CelError || (error instanceof EvaluationError && !/unknown_/.test(error.code));
    return isCertain ? { error: line } : { unsupported: line };
  }
}
