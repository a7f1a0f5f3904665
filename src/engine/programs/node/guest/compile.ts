/**
 * Prepares an app's file for QuickJS. An ES module becomes the body of a function, because the interpreter has no loader.
 * QuickJS reports no unhandled rejections, so the promises that the app makes are handed to inside/core/rejections.ts.
 */
import { type AnyNode, type Function as FunctionNode, type Options, type Program, parse, tokenizer } from 'acorn';
import { type Edit, edited, insertion } from './edits.ts';
import type { Compiled, SyntaxProblem } from './compiled.ts';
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
  const visit = (node: AnyNode, parent: AnyNode | undefined, isInFunction: boolean): void => {
    const waits = node.type === 'AwaitExpression' || (node.type === 'ForOfStatement' && node.await);
    if (waits && !isInFunction) isAsync = true;
    const { before = [], after = [] } = editsOf(node, parent, source);
    edits.push(...before);
    for (const child of Object.values(node).flat())
      if (typeof child?.type === 'string') visit(child, node, isInFunction || node.type.includes('Function'));
    edits.push(...after);
  };
  visit(program, undefined, false);
  return { code: edited(source, edits), imports, exports, isAsync };
}

/** The edits of a node's children come between these, which matters where several are at one place. */
interface Edits {
  readonly before?: readonly Edit[];
  readonly after?: readonly Edit[];
}

function editsOf(node: AnyNode, parent: AnyNode | undefined, source: string): Edits {
  switch (node.type) {
    case 'ImportExpression':
      return { before: [{ start: node.start, end: node.start + 'import'.length, text: '__load' }] };
    case 'MetaProperty':
      return node.meta.name === 'import' ? { before: [{ start: node.start, end: node.end, text: '__moduleMeta' }] } : {};
    case 'CatchClause': {
      const error = node.param?.type === 'Identifier' ? node.param.name : '';
      return { before: [insertion(node.body.start + 1, `__orrery.caught(${error});`)] };
    }
    case 'NewExpression':
      return node.callee.type === 'Identifier' && node.callee.name === 'Promise'
        ? { before: [insertion(node.start, '__orrery.track(')], after: [insertion(node.end, ')', true)] }
        : {};
    case 'ArrowFunctionExpression':
    case 'FunctionDeclaration':
    case 'FunctionExpression':
      return node.async && !node.generator ? trackedFunction(node, parent, source) : {};
    default:
      return {};
  }
}

/** An async function becomes a plain one of the same name and length, which calls it and tracks its promise. */
function trackedFunction(node: FunctionNode, parent: AnyNode | undefined, source: string): Edits {
  const optional = node.params.findIndex(({ type }) => type === 'AssignmentPattern' || type === 'RestElement');
  const named = node.params.slice(0, optional < 0 ? undefined : optional).map((_, index) => `__${index}`);
  if (node.type === 'ArrowFunctionExpression') {
    const all = [...named, '...__rest'].join();
    return {
      before: [insertion(node.start, `(${all})=>__orrery.track((`)],
      after: [insertion(node.end, `)(${all}));`.slice(0, endsStatement(node, source) ? undefined : -1), true)],
    };
  }
  const isMethod = parent?.type === 'MethodDefinition' || (parent?.type === 'Property' && parent.method);
  const head = isMethod ? parent.start : node.start;
  const keyword = head + source.slice(head).search(/\basync\b/);
  const parameters = isMethod ? node.start : source.indexOf('(', node.id?.end ?? node.start);
  return {
    before: [
      { start: keyword, end: keyword + 'async'.length, text: '     ' },
      insertion(parameters, `(${named.join()}){return __orrery.track((async`),
      // No line break may come before an arrow.
      insertion(source.lastIndexOf(')', node.body.start) + 1, '=>'),
    ],
    after: [insertion(node.end, ')(...arguments))}', true)],
  };
}

/** After the brace of an arrow function such a line starts a new statement, but after a call it would not. */
const endsStatement = (node: FunctionNode, source: string): boolean =>
  node.body.type === 'BlockStatement' && /^\s*(\/\/.*\s*)*[([`]/.test(source.slice(node.end, node.end + 1000));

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
