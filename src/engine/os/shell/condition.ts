import { evaluate } from './arithmetic.ts';
import { isAssumed } from './assumptions.ts';
import { matchesPattern, regex } from './regex.ts';
import { writtenAt } from './tools/io.ts';
import type { Io } from './world.ts';

/** `test EXPRESSION`: 0 true, 1 false, 2 not an expression. Knows the operators of `[` and of bash's `[[`. */
export function runTest(args: readonly string[], io: Io, hasPatterns: boolean): number {
  const reader = { args, at: 0, io, hasPatterns, bad: false };
  if (args.length === 0) return 1;
  const value = or(reader);
  if (reader.bad || reader.at < args.length) {
    io.err(`sh: ${args[Math.min(reader.at, args.length - 1)]}: unknown operand`);
    return 2;
  }
  return value ? 0 : 1;
}

interface Reader {
  readonly args: readonly string[];
  at: number;
  readonly io: Io;
  readonly hasPatterns: boolean;
  bad: boolean;
}

const BINARY = new Set(['=', '==', '!=', '=~', '<', '>', '-eq', '-ne', '-lt', '-le', '-gt', '-ge', '-nt', '-ot']);

function or(reader: Reader): boolean {
  let value = and(reader);
  while (reader.args[reader.at] === '-o' || reader.args[reader.at] === '||') {
    reader.at++;
    const right = and(reader);
    value = value || right;
  }
  return value;
}

function and(reader: Reader): boolean {
  let value = not(reader);
  while (reader.args[reader.at] === '-a' || reader.args[reader.at] === '&&') {
    reader.at++;
    const right = not(reader);
    value = value && right;
  }
  return value;
}

function not(reader: Reader): boolean {
  if (reader.args[reader.at] !== '!' || reader.at === reader.args.length - 1) return primary(reader);
  reader.at++;
  return !not(reader);
}

function primary(reader: Reader): boolean {
  const { args } = reader;
  const first = args[reader.at];
  if (first === undefined) {
    reader.bad = true;
    return false;
  }
  const operator = args[reader.at + 1];
  if (operator !== undefined && BINARY.has(operator) && args[reader.at + 2] !== undefined) {
    const right = args[reader.at + 2] as string;
    reader.at += 3;
    return compare(first, operator, right, reader);
  }
  if (first === '(') {
    reader.at++;
    const value = or(reader);
    if (args[reader.at++] !== ')') reader.bad = true;
    return value;
  }
  if (/^-[a-zA-Z]$/.test(first) && operator !== undefined) {
    reader.at += 2;
    return unary(first, operator, reader.io);
  }
  reader.at++;
  return first !== '';
}

function unary(operator: string, value: string, io: Io): boolean {
  const { world, path, get } = io;
  if (operator === '-v') return get(value) !== undefined;
  if (operator === '-n' || operator === '-z') return (value === '') === (operator === '-z');
  if (/[Lh]/.test(operator)) return world.readLink(path(value)) !== undefined;
  if (value === '' || /[tpSbkgu]/.test(operator)) return false;
  if (isAssumed(io, value)) return true;
  const text = world.peekFile(path(value));
  const isDirectory = world.list(path(value)) !== undefined;
  if (operator === '-d') return isDirectory;
  if (operator === '-f') return text !== undefined;
  if (operator === '-s') return isDirectory || Boolean(text);
  if (operator === '-w' && world.refusal(path(value))) return false;
  if (operator === '-r' && !world.isReadable(path(value))) return false;
  if (operator === '-x' && text !== undefined) return (world.stat(path(value)).mode & 0o111) !== 0;
  return text !== undefined || isDirectory || (operator === '-x' && world.has?.(value) === true);
}

function compare(left: string, operator: string, right: string, reader: Reader): boolean {
  switch (operator) {
    case '-nt':
    case '-ot':
      return Math.sign(writtenAt(reader.io, left) - writtenAt(reader.io, right)) === (operator === '-nt' ? 1 : -1);
    case '=':
    case '==':
    case '!=':
      return (left === right || (reader.hasPatterns && matchesPattern(left, right))) !== (operator === '!=');
    case '<':
      return left < right;
    case '>':
      return left > right;
    case '=~':
      return matches(left, right, reader.io);
    default:
      return compareNumbers(left, operator, right, reader);
  }
}

function compareNumbers(left: string, operator: string, right: string, reader: Reader): boolean {
  const numberIn = (text: string): number =>
    reader.hasPatterns && /^([a-z_]\w*)?$/i.test(text) ? evaluate(text, reader.io) : Number(text.trim() || Number.NaN);
  const a = numberIn(left);
  const b = numberIn(right);
  if (Number.isNaN(a) || Number.isNaN(b)) {
    reader.bad = true;
    return false;
  }
  switch (operator) {
    case '-eq':
      return a === b;
    case '-ne':
      return a !== b;
    case '-lt':
      return a < b;
    case '-le':
      return a <= b;
    case '-gt':
      return a > b;
    default:
      return a >= b;
  }
}

function matches(text: string, pattern: string, io: Io): boolean {
  const found = regex(pattern).find(text);
  for (const [n, group] of found?.groups.entries() ?? []) io.set(`BASH_REMATCH[${n}]`, group);
  return found !== undefined;
}
