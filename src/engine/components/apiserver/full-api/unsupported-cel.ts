import { type ASTNode, celEnvironment, parseCel, partsOf } from '../../../api/kinds/custom/cel.ts';

const verdicts = new Map<string, string | undefined>();

const VERDICTS_MAX = 500;

/** What an expression uses that cannot be evaluated here, such as `function sortBy`; undefined if there is nothing. */
export function unsupportedIn(expression: string): string | undefined {
  if (verdicts.size >= VERDICTS_MAX) verdicts.clear();
  if (!verdicts.has(expression)) verdicts.set(expression, findUnsupported(expression));
  return verdicts.get(expression);
}

function findUnsupported(expression: string): string | undefined {
  let root: ASTNode;
  try {
    root = parseCel(expression).ast;
  } catch (error) {
    return `syntax at column ${((error as { range?: { start: number } }).range?.start ?? 0) + 1}`;
  }
  const { functions } = celEnvironment().getDefinitions();
  const known = new Set(functions.map(({ name, params }) => `${name} ${params.length}`)).add('matches 2');
  const search = (node: ASTNode): string | undefined => {
    const isCall = node.op === 'call' || node.op === 'rcall';
    const count = isCall ? (node.args.at(-1) as ASTNode[]).length : 0;
    if (isCall && !known.has(`${node.args[0]} ${count}`))
      return `function ${node.args[0]} with ${count} argument${count === 1 ? '' : 's'}`;
    return partsOf(node).map(search).find(Boolean);
  };
  return search(root);
}
