/**
 * Prepares an app's file for QuickJS. An ES module becomes the body of a function, because the interpreter has no loader.
 * Each `catch` first hands its error to the layer, which gives it V8's words.
 */
import { type AnyNode, type Options, type Program, parse, tokenizer } from 'acorn';
import type { Compiled, SyntaxProblem } from './compiled.ts';
import { type Edit, edited } from './edits.ts';
import { moduleEdits } from './module-edits.ts';

export function compile(file: string, kind: 'commonjs' | 'module'): Compiled {
  const source = file.replace(/^\uFEFF/, '').replace(/^#!/, '//');
  const options: Options = { ecmaVersion: 2025, sourceType: kind, locations: true };
  let program: Program;
  try {
    program = parse(source, options);
  } catch (error) {
    if (!(error instanceof SyntaxError)) throw error;
    return { code: '', imports: [], exports: [], isAsync: false, error: problemOf(error as ParseError, source) };
  }
  const { edits, imports, exports } = moduleEdits(program, source);
  let isAsync = false;
  const visit = (node: AnyNode, isInFunction: boolean): void => {
    const waits = node.type === 'AwaitExpression' || (node.type === 'ForOfStatement' && node.await);
    if (waits && !isInFunction) isAsync = true;
    edits.push(...editsOf(node));
    for (const child of Object.values(node).flat())
      if (typeof child?.type === 'string') visit(child, isInFunction || node.type.includes('Function'));
  };
  visit(program, false);
  return { code: edited(source, edits), imports, exports, isAsync };
}

function editsOf(node: AnyNode): Edit[] {
  const { start, end } = node;
  if (node.type === 'ImportExpression') return [{ start, end: start + 'import'.length, text: '__load' }];
  if (node.type === 'MetaProperty' && node.meta.name === 'import') return [{ start, end, text: '__moduleMeta' }];
  if (node.type !== 'CatchClause') return [];
  const inside = node.body.start + 1;
  const error = node.param?.type === 'Identifier' ? node.param.name : '';
  return [{ start: inside, end: inside, text: `__orrery.caught(${error});` }];
}

interface ParseError extends SyntaxError {
  readonly pos: number;
  readonly loc: { readonly line: number; readonly column: number };
}

/** The commonest mistakes get V8's words (src/common/message-template.h). */
function problemOf({ message, pos, loc }: ParseError, source: string): SyntaxProblem {
  const rest = source.slice(pos);
  const said = message.replace(/ \(\d+:\d+\)$/, '');
  const problem = (text: string, needsModule = false): SyntaxProblem => ({
    message: text,
    line: loc.line,
    column: loc.column + 1,
    needsModule,
  });
  if (said.startsWith("'import' and 'export' may appear only with"))
    return problem(
      rest.startsWith('import') ? 'Cannot use import statement outside a module' : "Unexpected token 'export'",
      true,
    );
  if (said.includes("'import.meta' outside")) return problem(said, true);
  if (/\bawait\s*$/.test(source.slice(Math.max(0, pos - 20), pos)) || /^await\b/.test(rest))
    return problem('await is only valid in async functions and the top level bodies of modules', true);
  if (/^(Unterminated (string|comment)|Unexpected character)/.test(said)) return problem('Invalid or unexpected token');
  if (said.startsWith('Unterminated template')) return problem('Unexpected end of input');
  return problem(said === 'Unexpected token' ? unexpected(rest) : said);
}

function unexpected(rest: string): string {
  const { type, end } = tokenizer(rest.replace(/^\//, '%'), { ecmaVersion: 2025 }).getToken();
  if (type.label === 'eof') return 'Unexpected end of input';
  if (type.label === 'string') return 'Unexpected string';
  if (type.label === 'num') return 'Unexpected number';
  return `Unexpected ${type.label === 'name' ? 'identifier' : 'token'} '${rest.slice(0, end)}'`;
}
