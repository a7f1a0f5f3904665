/** Takes `import` and `export` out of a module's text, and lists what they said. inside/loader/es-modules.ts links it. */
import type { AnyNode, Identifier, Literal, Pattern, Program } from 'acorn';
import type { Compiled, ModuleImport } from './compiled.ts';
import type { Edit } from './edits.ts';

type Pair = readonly [string, string];

export function moduleEdits(
  program: Program,
  source: string,
): Pick<Compiled, 'imports' | 'exports'> & { edits: Edit[] } {
  const edits: Edit[] = [];
  const imports: ModuleImport[] = [];
  const exports: Pair[] = [];
  const remove = (node: AnyNode, end = node.end, text = ';'): void => {
    edits.push({ start: node.start, end, text: text.padEnd(source.slice(node.start, end).search(/\n|$/)) });
  };
  const load = (from: Literal, names: readonly Pair[], exportsAll = false): void => {
    imports.push({ from: String(from.value), line: from.loc?.start.line ?? 1, names, exportsAll });
  };
  const passOn = (imported: string, exported: string): Pair => {
    const local = `__passed${exports.length}`;
    exports.push([exported, local]);
    return [imported, local];
  };
  for (const node of program.body) {
    if (node.type === 'ImportDeclaration') {
      const names = node.specifiers.map((one): Pair => {
        if (one.type === 'ImportSpecifier') return [nameOf(one.imported), one.local.name];
        return [one.type === 'ImportDefaultSpecifier' ? 'default' : '*', one.local.name];
      });
      load(node.source, names);
      remove(node);
    } else if (node.type === 'ExportAllDeclaration') {
      load(node.source, node.exported ? [passOn('*', nameOf(node.exported))] : [], !node.exported);
      remove(node);
    } else if (node.type === 'ExportNamedDeclaration') {
      const { declaration, specifiers, source: from } = node;
      const listed = specifiers.map((one): Pair => [nameOf(one.exported), nameOf(one.local)]);
      if (from)
        load(
          from,
          listed.map(([exported, imported]) => passOn(imported, exported)),
        );
      else exports.push(...listed);
      const declared = declaration?.type === 'VariableDeclaration' ? declaration.declarations : [declaration];
      for (const name of declared.flatMap((one) => namesIn(one?.id))) exports.push([name, name]);
      remove(node, declaration?.start);
    } else if (node.type === 'ExportDefaultDeclaration') {
      const { declaration } = node;
      const isDeclaration = declaration.type === 'FunctionDeclaration' || declaration.type === 'ClassDeclaration';
      const name = isDeclaration ? declaration.id?.name : undefined;
      exports.push(['default', name ?? '__default']);
      remove(node, source.indexOf('default', node.start) + 'default'.length, name ? ';' : 'let __default=');
      if (isDeclaration && !name) edits.push({ start: node.end, end: node.end, text: ';' });
    }
  }
  return { edits, imports, exports };
}

const nameOf = (node: Identifier | Literal): string => (node.type === 'Identifier' ? node.name : String(node.value));

function namesIn(pattern: Pattern | null | undefined): string[] {
  switch (pattern?.type) {
    case 'Identifier':
      return [pattern.name];
    case 'ObjectPattern':
      return pattern.properties.flatMap((one) => namesIn(one.type === 'Property' ? one.value : one));
    case 'ArrayPattern':
      return pattern.elements.flatMap(namesIn);
    case 'AssignmentPattern':
      return namesIn(pattern.left);
    case 'RestElement':
      return namesIn(pattern.argument);
    default:
      return [];
  }
}
