import { Failure } from './failure.ts';

interface Variables {
  get(name: string): string | undefined;
  set(name: string, value: string): void;
}

/** Value of an arithmetic expression; names are variables, unset ones 0. */
export function evaluate(expression: string, scope: Variables): number {
  const tokens = expression.match(ARITHMETIC) ?? [];
  const reader = { tokens, at: 0, scope };
  if (tokens.length === 0) return 0;
  const value = assignment(reader);
  if (reader.at !== tokens.length || Number.isNaN(value)) throw new Failure('arithmetic syntax error', 2);
  return value;
}

const ARITHMETIC = /\d+#\w+|\w+|\*\*|<<|>>|&&|\|\||(?<!\d)(?:\+\+|--)(?!\d)|[-+*/%<>=!]=|[^\s"]/g;
const LEVELS = ['||', '&&', '|', '^', '&', '== !=', '< <= > >=', '<< >>', '+ -', '* / %', '**'].map((all) =>
  all.split(' '),
);

interface Reader {
  readonly tokens: readonly string[];
  at: number;
  readonly scope: Variables;
}

function assignment(reader: Reader): number {
  const name = reader.tokens[reader.at];
  const operator = reader.tokens[reader.at + 1];
  if (!name || !/^[A-Za-z_]/.test(name) || !operator || !/^[-+*/%]?=$/.test(operator)) return ternary(reader);
  reader.at += 2;
  const right = assignment(reader);
  const value = operator === '=' ? right : apply(operator.slice(0, -1), variable(reader, name), right);
  reader.scope.set(name, String(value));
  return value;
}

function ternary(reader: Reader): number {
  const condition = binary(reader, 0);
  if (reader.tokens[reader.at] !== '?') return condition;
  reader.at++;
  const yes = assignment(reader);
  if (reader.tokens[reader.at] === ':') reader.at++;
  const no = assignment(reader);
  return condition !== 0 ? yes : no;
}

function binary(reader: Reader, level: number): number {
  const operators = LEVELS[level];
  if (!operators) return unary(reader);
  let left = binary(reader, level + 1);
  for (;;) {
    const operator = reader.tokens[reader.at];
    if (operator === undefined || !operators.includes(operator)) return left;
    reader.at++;
    left = apply(operator, left, binary(reader, level + 1));
  }
}

function unary(reader: Reader): number {
  const token = reader.tokens[reader.at++];
  if (token === undefined) return Number.NaN;
  if (token === '-') return -unary(reader);
  if (token === '+') return unary(reader);
  if (token === '!') return unary(reader) === 0 ? 1 : 0;
  if (token === '(') {
    const value = assignment(reader);
    return reader.tokens[reader.at++] === ')' ? value : Number.NaN;
  }
  if (token === '++' || token === '--') {
    const name = reader.tokens[reader.at++] ?? '';
    const value = variable(reader, name) + (token === '++' ? 1 : -1);
    reader.scope.set(name, String(value));
    return value;
  }
  const [base, digits] = token.split('#');
  if (digits) return Number.parseInt(digits, Number(base));
  if (/^\d/.test(token)) return Number(token.replace(/^0(?=\d)/, '0o'));
  if (!/^[A-Za-z_]/.test(token)) return Number.NaN;
  const value = variable(reader, token);
  const after = reader.tokens[reader.at];
  if (after === '++' || after === '--') {
    reader.at++;
    reader.scope.set(token, String(value + (after === '++' ? 1 : -1)));
  }
  return value;
}

function variable(reader: Reader, name: string): number {
  return Number.parseInt(reader.scope.get(name) ?? '0', 10) || 0;
}

const OPERATIONS: Readonly<Record<string, (a: bigint, b: bigint) => bigint | boolean>> = {
  '+': (a, b) => a + b,
  '-': (a, b) => a - b,
  '*': (a, b) => a * b,
  '/': (a, b) => a / b,
  '%': (a, b) => a % b,
  '<': (a, b) => a < b,
  '<=': (a, b) => a <= b,
  '>': (a, b) => a > b,
  '>=': (a, b) => a >= b,
  '&': (a, b) => a & b,
  '|': (a, b) => a | b,
  '^': (a, b) => a ^ b,
  '**': (a, b) => a ** (b & 127n),
  '<<': (a, b) => a << (b & 63n),
  '>>': (a, b) => a >> (b & 63n),
  '==': (a, b) => a === b,
  '!=': (a, b) => a !== b,
  '&&': (a, b) => a !== 0n && b !== 0n,
  '||': (a, b) => a !== 0n || b !== 0n,
};

function apply(operator: string, a: number, b: number): number {
  if (!Number.isFinite(a) || !Number.isFinite(b)) return Number.NaN;
  if (b === 0 && '/%'.includes(operator)) throw new Failure('divide by zero', 2);
  return Number(BigInt.asIntN(64, BigInt(OPERATIONS[operator]?.(BigInt(a), BigInt(b)) ?? 0)));
}
