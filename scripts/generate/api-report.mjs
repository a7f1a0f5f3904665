// The package's public API as one text: what lib/types/ exports, and every declaration that those exports refer to.
// It has no comments, private members or file names, so it changes only when programs can notice.
import { readFileSync, writeFileSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { parseSync } from 'vite';

export const REPORT = 'docs/api-report.txt';

/** The field in which each kind of node names another declaration. */
const REFERENCES = {
  TSTypeReference: 'typeName',
  TSTypeQuery: 'exprName',
  TSInterfaceHeritage: 'expression',
  TSClassImplements: 'expression',
  ClassDeclaration: 'superClass',
};

const modules = new Map();

export function apiReport(entry = 'lib/types/engine/index.d.ts') {
  const exported = [...exportsOf(moduleAt(resolve(entry)))].map(([name, find]) => [name, find()]);
  const reached = new Set(exported.map(([, declaration]) => declaration));
  // A set may grow while it is walked.
  for (const { module, nodes } of reached) for (const used of usedBy(module, nodes)) if (used) reached.add(used);
  const names = exported.map(([name, own]) => `  ${own.name === name ? name : `${own.name} as ${name}`},`).sort();
  const texts = [...reached].map((declaration) => `${declaration.name}\0${textOf(declaration)}`).sort();
  const parts = [`export {\n${names.join('\n')}\n};`, ...texts.map((text) => text.split('\0')[1])];
  return `// The public API of kube-orrery. \`npm run api\` writes this file.\n\n${parts.join('\n\n')}\n`;
}

function moduleAt(file) {
  if (!modules.has(file)) modules.set(file, readModule(file));
  return modules.get(file);
}

const moduleNamed = ({ file }, source) => moduleAt(resolve(dirname(file), source.value.replace(/\.[jt]s$/, '.d.ts')));

/** A file's statements, and for each name in its scope a function that finds the declaration. */
function readModule(file) {
  const text = readFileSync(file, 'utf8');
  const { program, comments } = parseSync(file, text);
  const module = { file, text, comments, body: program.body, scope: new Map() };
  for (const statement of program.body) {
    if (statement.type === 'ImportDeclaration' && statement.source.value.startsWith('.'))
      // Of `import * as name`, the member that follows the dot is wanted.
      for (const { local, imported } of statement.specifiers)
        module.scope.set(local.name, (member) =>
          exportOf(moduleNamed(module, statement.source), imported?.name ?? member),
        );
    const node = statement.declaration ?? statement;
    for (const name of namesOf(node)) {
      // Overloads, and a type and a value, share a name.
      const declaration = module.scope.get(name)?.() ?? { name, module, nodes: [] };
      declaration.nodes.push(node);
      module.scope.set(name, () => declaration);
    }
  }
  return module;
}

const namesOf = (node) => (node.declarations ?? [node]).flatMap(({ id }) => id?.name ?? []);

const exportOf = (module, name) => exportsOf(module).get(name)();

function exportsOf(module) {
  const all = module.body.filter(({ type }) => type === 'ExportAllDeclaration');
  const found = new Map(
    all.flatMap(({ source, exportKind }) =>
      [...exportsOf(moduleNamed(module, source))].filter(([, find]) => exportKind !== 'type' || isType(find())),
    ),
  );
  for (const { type, declaration, specifiers, source } of module.body) {
    if (type !== 'ExportNamedDeclaration') continue;
    for (const name of declaration ? namesOf(declaration) : []) found.set(name, module.scope.get(name));
    for (const { local, exported } of specifiers)
      found.set(
        exported.name,
        source ? () => exportOf(moduleNamed(module, source), local.name) : module.scope.get(local.name),
      );
  }
  return found;
}

/** `export type *` passes on no constant and no function that a program could use. */
const isType = ({ nodes }) => nodes.some(({ type }) => !['VariableDeclaration', 'TSDeclareFunction'].includes(type));

function* usedBy(module, node) {
  if (typeof node !== 'object' || node === null) return;
  const named = node[REFERENCES[node.type]];
  if (named) yield module.scope.get(firstName(named))?.(named.right?.name);
  if (node.type === 'TSImportType' && node.source.value.startsWith('.') && node.qualifier)
    yield exportOf(moduleNamed(module, node.source), firstName(node.qualifier));
  for (const child of Object.values(node)) yield* usedBy(module, child);
}

const firstName = (name) => (name.left ? firstName(name.left) : name.name);

function textOf({ module: { text, comments }, nodes }) {
  const withoutComments = ({ start, end }) =>
    comments
      .filter((comment) => comment.start >= start && comment.end <= end)
      .reduceRight(
        (rest, comment) => rest.slice(0, comment.start - start) + rest.slice(comment.end - start),
        text.slice(start, end),
      );
  return nodes
    .flatMap((node) => withoutComments(node).split(/\r?\n/))
    .filter((line) => !/^\s*($|private |#private)/.test(line))
    .join('\n')
    .replaceAll(/import\(["'][^"']+["']\)\./g, '');
}

if (process.argv[1] === import.meta.filename) writeFileSync(REPORT, apiReport());
