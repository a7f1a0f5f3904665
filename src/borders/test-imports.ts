/** Reads the imports of the source files, for the tests in this folder. */

import { readdirSync, readFileSync } from 'node:fs';
import { posix } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseSync } from 'vite';

const SOURCES = new URL('../', import.meta.url);

/** Says why a file may not have an import; undefined when it may. */
export type Rule = (file: string, arrow: Import) => string | undefined;

/** The imports of one file that break the rule. */
export function wrongImports(rule: Rule, file: string, source = readSource(file)): string[] {
  // A test may look at both sides of a border: it is what checks that they agree.
  if (isForTests(file)) return [];
  return importsOf(file, source).flatMap((arrow) => {
    const reason = rule(file, arrow);
    return reason === undefined ? [] : [`${file} imports ${arrow.specifier}: ${reason}`];
  });
}

/** Whether a file belongs to the page: everything that engine.test.ts has no rule for. */
export const isOfPage = (file: string): boolean =>
  !/^(model|words|languages|engine|runs|worker|headless|lessons|server|classroom|figures|own-app)\//.test(file);

export interface Import {
  /** What is written between the quotes. */
  specifier: string;
  /** Path below src/ without extension; undefined for a package. */
  target: string | undefined;
  isType: boolean;
}

export interface SyntaxNode {
  type: string;
  [field: string]: unknown;
}

export function sourceFiles(): string[] {
  const root = fileURLToPath(SOURCES);
  return readdirSync(root, { recursive: true, encoding: 'utf8' })
    .map((path) => path.replaceAll('\\', '/'))
    .filter((path) => /\.tsx?$/.test(path) && !path.endsWith('.d.ts') && !path.startsWith('borders/'))
    .sort();
}

export function readSource(file: string): string {
  return readFileSync(new URL(file, SOURCES), 'utf8');
}

export const isTest = (file: string): boolean => /\.test\.tsx?$/.test(file);

/** A test, or a helper of tests. */
export const isForTests = (file: string): boolean =>
  isTest(file) || /(^|\/)(test-[^/]*$|testing[/.]|testing$)/.test(file);

export const withoutEnding = (file: string): string => file.replace(/\.tsx?$/, '');

export function targetsOf(file: string, source: string): string[] {
  return importsOf(file, source).flatMap(({ target }) => target ?? []);
}

/** The files of an import cycle, in order; empty when there is none. */
export function circleIn(uses: ReadonlyMap<string, readonly string[]>): string[] {
  const done = new Set<string>();
  const visit = (file: string, way: readonly string[]): string[] => {
    if (way.includes(file)) return [...way.slice(way.indexOf(file)), file];
    if (done.has(file)) return [];
    for (const target of uses.get(file) ?? []) {
      const circle = visit(target, [...way, file]);
      if (circle.length > 0) return circle;
    }
    done.add(file);
    return [];
  };
  for (const file of uses.keys()) {
    const circle = visit(file, []);
    if (circle.length > 0) return circle;
  }
  return [];
}

/** The folders of an import cycle, in order; empty when there is none. */
export function folderCircle(
  files: readonly (readonly [file: string, source: string])[],
  folderOf: (path: string) => string,
): string[] {
  const uses = new Map<string, string[]>();
  for (const [file, source] of files) {
    const folder = folderOf(withoutEnding(file));
    const others = targetsOf(file, source)
      .map(folderOf)
      .filter((other) => other !== folder);
    uses.set(folder, [...(uses.get(folder) ?? []), ...others]);
  }
  return circleIn(uses);
}

export function isIn(target: string, area: string): boolean {
  return target === area || target.startsWith(`${area}/`);
}

/** Several tests ask for the imports of all files. */
const found = new Map<string, { readonly source: string; readonly imports: readonly Import[] }>();

function importsOf(file: string, source: string): readonly Import[] {
  const known = found.get(file);
  if (known?.source === source) return known.imports;
  const imports = parsedImports(file, source);
  found.set(file, { source, imports });
  return imports;
}

function parsedImports(file: string, source: string): Import[] {
  const imports: Import[] = [];
  for (const node of syntax(file, source)) {
    switch (node.type) {
      case 'ImportDeclaration':
      case 'ExportAllDeclaration':
      case 'ExportNamedDeclaration':
        // `import { type A }` still loads the module; only `import type` does not.
        if (isNode(node.source)) add(node.source, node.importKind === 'type' || node.exportKind === 'type');
        break;
      case 'ImportExpression':
        if (isNode(node.source)) add(node.source, false);
        break;
      case 'TSModuleDeclaration':
        if (isNode(node.id) && node.id.type === 'Literal') add(node.id, true);
        break;
      case 'TSImportType':
        if (isNode(node.source)) add(node.source, true);
        break;
    }
  }
  return imports;

  function add(literal: SyntaxNode, isType: boolean): void {
    const specifier = String(literal.value);
    const target = specifier.startsWith('.')
      ? posix.join(posix.dirname(file), specifier).replace(/\.(tsx?|js)$/, '')
      : undefined;
    imports.push({ specifier, target, isType });
  }
}

/** Every node of a file's syntax tree, parents before their children. */
export function syntax(file: string, source: string): SyntaxNode[] {
  const { program, errors } = parseSync(file, source);
  if (errors.length > 0) throw new Error(`${file} cannot be parsed: ${errors[0]?.message}`);
  const nodes: SyntaxNode[] = [];
  const visit = (value: unknown): void => {
    if (Array.isArray(value)) value.forEach(visit);
    else if (isNode(value)) {
      nodes.push(value);
      Object.values(value).forEach(visit);
    }
  };
  visit(program);
  return nodes;
}

export function isNode(value: unknown): value is SyntaxNode {
  return typeof value === 'object' && value !== null && 'type' in value && typeof value.type === 'string';
}

export const isAmong = (target: string | undefined, ...areas: readonly string[]): boolean =>
  target !== undefined && areas.some((area) => isIn(target, area));
