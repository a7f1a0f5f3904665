import { type ASTNode, Environment } from '@marcbachmann/cel-js';
import { goRegex, PatternError } from '../../regex/go.ts';
import type { Regex } from '../../regex/matcher.ts';
import { registerLibraries } from './cel-libraries.ts';

export type { ASTNode };

/** The library's own `matches` uses JavaScript's expressions and cannot be replaced, so calls to it are renamed. */
const MATCHES = 'matchesAsInGo';

let environment: Environment | undefined;

function compiled(pattern: string): Regex {
  const regex = goRegex(pattern);
  if (regex instanceof PatternError) throw regex;
  return regex;
}

const matches = (text: string, pattern: string): boolean => compiled(pattern).test(text);

/** Source: staging/src/k8s.io/apiserver/pkg/cel/library/regex.go */
function findAll(text: string, pattern: string, limit = -1n): string[] {
  const all = compiled(pattern).all(text);
  return all.slice(0, limit < 0 ? undefined : Number(limit)).map(({ start, end }) => text.slice(start, end));
}

/** Throws the library's error for what is no expression. */
export function parseCel(expression: string): ReturnType<Environment['parse']> {
  return celEnvironment().parse(expression);
}

export function celEnvironment(): Environment {
  if (environment) return environment;
  environment = new Environment({ unlistedVariablesAreDyn: true, enableOptionalTypes: true })
    .registerFunction(`string.${MATCHES}(string): bool`, matches)
    .registerFunction(`${MATCHES}(string, string): bool`, matches)
    .registerFunction(
      'string.find(string): string',
      (text: string, pattern: string) => compiled(pattern).find(text)?.groups[0] ?? '',
    )
    .registerFunction('string.findAll(string): list<string>', findAll)
    .registerFunction('string.findAll(string, int): list<string>', findAll);
  registerLibraries(environment);
  return environment;
}

/** The expressions directly inside one. */
export function partsOf({ op, args }: ASTNode): ASTNode[] {
  return op === 'value' ? [] : ([args].flat(3).filter((part) => typeof part === 'object') as ASTNode[]);
}

function renameMatches(node: ASTNode): void {
  if ((node.op === 'call' || node.op === 'rcall') && node.args[0] === 'matches') node.args[0] = MATCHES;
  partsOf(node).forEach(renameMatches);
}

/** `failure` is whatever went wrong. It is an `error` too where a real server certainly fails in the same way. */
export function evaluate(
  expression: string,
  variables: Record<string, unknown>,
): { result?: unknown; error?: string; failure?: string } {
  try {
    const run = parseCel(expression);
    renameMatches(run.ast);
    return { result: run(variables) };
  } catch (error) {
    if (error instanceof PatternError) return { error: error.message, failure: error.message };
    const missing = /^No such key: (\S+)/.exec((error as Error).message)?.[1];
    return { error: missing && `no such key: ${missing}`, failure: (error as Error).message.split('\n')[0] };
  }
}
