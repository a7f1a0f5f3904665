import { readdirSync, readFileSync } from 'node:fs';
import { posix } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseSync } from 'vite';
import { describe, expect, it } from 'vitest';

/** Which way imports may point, and what the engine may not know: see ARCHITECTURE.md. */

interface Import {
  /** What is written between the quotes. */
  specifier: string;
  /** Path below src/ without extension; undefined for a package. */
  target: string | undefined;
  isType: boolean;
}

interface SyntaxNode {
  type: string;
  [field: string]: unknown;
}

const COMPONENTS = [
  'etcd',
  'etcdctl',
  'apiserver',
  'scheduler',
  'kubelet',
  'runtime',
  'kube-proxy',
  'kubectl',
  'controllers',
  'kubeadm',
  'load-balancer',
  'machine',
  'cloud',
  'cni',
  'kindnet',
  'coredns',
  'ingress-nginx',
  'metrics-server',
];

/** What several components share stands here. */
const NEUTRAL = ['cri', 'network', 'shell', 'laptop'];

/** What can be said, whatever the language. */
const FACTS = new Set(['words/facts', 'words/beat-facts', 'words/cloud-facts', 'words/workload-facts']);

/** The wall clock, chance, and everything that answers later or outside the engine. */
const FORBIDDEN_NAMES = new Set([
  'Date',
  'Promise',
  'console',
  'fetch',
  'globalThis',
  'performance',
  'queueMicrotask',
  'setImmediate',
  'setInterval',
  'setTimeout',
]);

/** Members that are a function of their arguments alone. */
const PURE_DATE_MEMBERS = new Set(['UTC', 'parse']);

const PAGE_PACKAGES = /^(react|react-dom|zustand|codemirror|@xyflow|@codemirror|@fontsource)/;

describe('imports', () => {
  it('point one way', () => {
    expect(sourceFiles().flatMap((file) => wrongArrows(file, readSource(file)))).toEqual([]);
  });

  it.each([
    ['ui/features/terminal.tsx', "import { createCluster } from '../../engine';", 'types'],
    ['ui/features/terminal.tsx', "export { createCluster } from '../../engine/index.ts';", 'types'],
    ['ui/features/acts/runs.ts', "import { TEXT } from '../../pages/full/text.ts';", 'arranges'],
    ['ui/session/mirror.ts', "const host = import('../../worker/host');", 'worker/host'],
    ['worker/host.ts', "import { view } from '../ui/session/view';", 'ui'],
    ['worker/host.ts', "import { etcd } from '../engine/components/etcd/step';", 'engine/cluster'],
    ['worker/host.ts', "import { createCluster } from '../engine/index';", 'engine/cluster'],
    ['worker/host.ts', "import { createStore } from 'zustand';", 'zustand'],
    ['engine/kernel/queue.ts', "import { post } from '../../worker/protocol';", 'engine'],
    ['engine/kernel/queue.ts', "import { inflate } from 'fflate';", 'fflate'],
    ['engine/components/kubectl/step.ts', "import { load } from 'js-yaml';", 'js-yaml'],
    ['engine/components/kubelet/step.ts', "import { start } from '../runtime/step.ts';", 'components'],
    ['engine/components/kubelet/step.ts', "type Start = import('../runtime/state').Start;", 'components'],
    ['engine/components/kubelet/step.ts', "import '../index';", 'components'],
    ['engine/components/apiserver/step.ts', "import { txn } from '../etcd/messages';", 'components'],
    ['engine/api/client/informer.ts', "import type { Put } from '../../components/etcd/state';", 'client'],
    ['engine/kernel/queue.ts', "import type { Pod } from '../api/object';", 'Kubernetes'],
    ['engine/components/network/addresses.ts', "import { step } from '../kube-proxy/step';", 'knows none'],
    ['engine/observe/health.ts', "import { say } from '../../words';", 'itself'],
    ['engine/observe/health.ts', "import { frame } from '../sentences';", 'facts'],
    ['worker/host.ts', "import { say } from '../words/index.ts';", 'sentences'],
    ['words/en/news.ts', "import type { Message } from '../../engine/kernel/types.ts';", 'words'],
    ['engine/api/lists.ts', "import { informer } from './client/informer';", 'api'],
    ['engine/api/lists.ts', "import { KINDS } from './kinds';", 'no kind'],
    [
      'engine/api/kinds/job.ts',
      "import { reconcile } from '../../components/controllers/job/reconcile';",
      'functions on objects',
    ],
    ['engine/api/kinds/job.ts', "import type { Call } from '../client/messages';", 'functions on objects'],
  ])('a wrong arrow in %s is seen: %s', (file, source, reason) => {
    const found = wrongArrows(file, source);
    expect(found).toHaveLength(1);
    expect(found[0]).toContain(reason);
  });

  it.each([
    ['ui/features/terminal.tsx', "import type { Frame } from '../../engine';"],
    ['ui/features/terminal.tsx', "import { connect } from '../../worker/client';"],
    ['main.tsx', "import './ui/styles/base.css';"],
    ['ui/features/terminal.tsx', "import { commandLineOf } from '../../engine/inputs/acts/acts.ts';"],
    ['worker/host.ts', "import { createCluster } from '../engine/cluster.ts';"],
    ['engine/components/index.ts', "import { step } from './etcd/step';"],
    ['engine/components/apiserver/step.ts', "import type { Txn } from '../etcd/messages';"],
    ['engine/api/yaml.ts', "import { load } from 'js-yaml';"],
    [
      'engine/components/kubelet/sync-pod.ts',
      "import { produce } from 'immer'; import { key } from '../../api/object';",
    ],
    ['engine/components/controllers/job/reconcile.ts', "import { owned } from '../owners';"],
    ['engine/components/controllers/job/reconcile.ts', "import { KINDS } from '../../../api/kinds';"],
    ['engine/api/kinds/job.ts', "import { fill } from '../share';"],
  ])('a right arrow in %s is let through: %s', (file, source) => {
    expect(wrongArrows(file, source)).toEqual([]);
  });
});

describe('files of the engine and the worker', () => {
  it('build on each other, and never in a circle', () => {
    const files = sourceFiles().filter((file) => /^(engine|worker)\//.test(file) && !isForTests(file));
    const uses = new Map(files.map((file) => [withoutEnding(file), targetsOf(file, readSource(file))]));
    expect(circleIn(uses)).toEqual([]);
  });

  it('a circle is seen, and named', () => {
    const uses = { a: ['b', 'd'], b: ['c'], c: ['b'], d: [] };
    expect(circleIn(new Map(Object.entries(uses)))).toEqual(['b', 'c', 'b']);
  });
});

describe('the engine', () => {
  it('knows no clock, no dice and no promises', () => {
    const files = sourceFiles().filter((file) => file.startsWith('engine/') && !isForTests(file));
    const found = files.flatMap((file) => impureWords(file, readSource(file)).map((word) => `${file}: ${word}`));
    expect(found).toEqual([]);
  });

  it.each([
    'const now = Date.now();',
    'const today = new Date(0);',
    'const chance = Math.random();',
    'const { random } = Math;',
    'setTimeout(next, 0);',
    'setInterval(next, 0);',
    'let answer: Promise<void>;',
    'async function answer() {}',
    'const answer = async () => 1;',
    'async function read() { for await (const line of lines) {} }',
    "console.log('here');",
    "globalThis['setTimeout'](next, 0);",
  ])('would not get away with: %s', (source) => {
    expect(impureWords('engine/kernel/queue.ts', source).length).toBeGreaterThan(0);
  });

  it.each([
    "// Not Date.now(): a node's clock may be wrong.",
    "const help = 'a Promise to await, a Date, console';",
    'const at = Date.UTC(2026, 0, 1);',
    'const { Date: date } = pod.async.Promise; const labels = { console: 1 };',
    'const root = Math.sqrt(2);',
  ])('may say: %s', (source) => {
    expect(impureWords('engine/kernel/queue.ts', source)).toEqual([]);
  });
});

function sourceFiles(): string[] {
  const root = fileURLToPath(new URL('.', import.meta.url));
  return readdirSync(root, { recursive: true, encoding: 'utf8' })
    .map((path) => path.replaceAll('\\', '/'))
    .filter((path) => /\.tsx?$/.test(path) && !path.endsWith('.d.ts') && path !== 'borders.test.ts')
    .sort();
}

function readSource(file: string): string {
  return readFileSync(new URL(file, import.meta.url), 'utf8');
}

function isForTests(file: string): boolean {
  return /\.test\.tsx?$|\/test-[^/]*\.ts$/.test(file) || file.startsWith('engine/testing/');
}

function wrongArrows(file: string, source: string): string[] {
  // A test may look at both sides of a border: it is what checks that they agree.
  if (isForTests(file)) return [];
  return importsOf(file, source).flatMap((arrow) => {
    const reason = whyWrong(file, arrow);
    return reason === undefined ? [] : [`${file} imports ${arrow.specifier}: ${reason}`];
  });
}

function whyWrong(file: string, { specifier, target, isType }: Import): string | undefined {
  const [area = ''] = file.split('/');
  if (area === 'model' || target === 'model/address') return undefined;
  if (target?.startsWith('languages/en/') && area !== 'engine' && area !== 'worker') return undefined;
  if (file === 'words/catalogue.ts' && specifier.startsWith('icu-minify/')) return undefined;
  if (target !== undefined && isIn(target, 'model') && area !== 'words' && !file.startsWith('engine/kernel/'))
    return undefined;
  if (area === 'words') return target !== undefined && isIn(target, 'words') ? undefined : 'words know only words';
  if (area === 'engine') return whyWrongInEngine(file, specifier, target, isType);
  if (area === 'languages')
    return isType || /^(languages|words)\//.test(target ?? '')
      ? undefined
      : 'a translation knows only types of the page';
  if (area === 'lessons')
    return target !== undefined && /^(lessons|engine|words)\//.test(target)
      ? undefined
      : 'lessons know no worker and no page';
  if (target !== undefined && isIn(target, 'lessons')) return undefined;
  if (area === 'server') return target !== undefined && isIn(target, 'ui') ? 'a server does not know ui' : undefined;
  if (area === 'classroom')
    return target === undefined || isType || isIn(target, area)
      ? undefined
      : 'a classroom knows only the types of what it carries';
  if (area === 'worker') {
    if (target === undefined)
      return PAGE_PACKAGES.test(specifier) ? `${specifier} belongs to the page, not to the worker` : undefined;
    if (isIn(target, 'worker') || FACTS.has(target)) return undefined;
    // Digests of saved runs have English in them.
    if (target === 'words/en/faults' && file === 'worker/digest.ts') return undefined;
    if (isIn(target, 'words')) return 'the worker says facts, the page sentences';
    if (!isIn(target, 'engine')) return 'the worker does not know ui';
    // The terminal is a script of its own, loaded when it is needed.
    return isType || target === 'engine/cluster' || target === 'engine/terminal'
      ? undefined
      : 'the only door of the worker into the engine is engine/cluster';
  }
  // What is left is the page: ui/ and the entries beside it. A student's page has the whole page inside it.
  if (
    target !== undefined &&
    isIn(target, 'ui/pages/full') &&
    /^ui\/(?!pages\/|features\/teach\/StudentPage)/.test(file)
  )
    return 'parts do not know the page that arranges them';
  if (target === undefined || isIn(target, 'ui') || isIn(target, 'words')) return undefined;
  if (['worker/client', 'worker/protocol', 'worker/run-file', 'worker/payload'].includes(target)) return undefined;
  if (isIn(target, 'classroom') || target === 'worker/lead') return undefined;
  if (isIn(target, 'worker')) return `the page knows worker/client, worker/protocol and worker/run-file, not ${target}`;
  // A button says which command line it stands for.
  if (target === 'engine/inputs/acts/acts') return undefined;
  if (isIn(target, 'engine'))
    return isType ? undefined : 'the page may import only types from the engine (import type)';
  return 'the page may import ui, worker/client, worker/protocol and worker/run-file';
}

function whyWrongInEngine(
  file: string,
  specifier: string,
  target: string | undefined,
  isType: boolean,
): string | undefined {
  if (target === undefined) {
    if (specifier === 'immer' || (specifier === 'js-yaml' && file === 'engine/api/yaml.ts')) return undefined;
    if (specifier === '@marcbachmann/cel-js' && file === 'engine/api/kinds/custom/rules.ts') return undefined;
    return `the engine imports immer, js-yaml in api/yaml.ts, CEL in kinds/custom/rules.ts, and no other package: not ${specifier}`;
  }
  // Below the engine lies what can be said. How it is said is not the engine's, but for programs that go by its index.
  if (FACTS.has(target)) return isType ? undefined : 'facts are types';
  if (isIn(target, 'words') && file === 'engine/sentences.ts') return undefined;
  if (target === 'engine/sentences' && file !== 'engine/index.ts') return 'the engine says facts, no sentences';
  if (!isIn(target, 'engine')) return 'the engine imports only itself';
  const from = partOf(file);
  const to = partOf(target);
  const isComponent = COMPONENTS.includes(from);
  // What a component says and hears is its public face: others may know the types of its messages, and nothing else.
  if (isComponent && isType && COMPONENTS.includes(to) && target.endsWith('/messages')) return undefined;
  if (isComponent && to !== from && (COMPONENTS.includes(to) || to === 'components' || isDoor(target)))
    return 'components do not import each other; they meet through messages';
  if (from === 'kernel' && to !== from) return 'kernel knows no Kubernetes';
  if (NEUTRAL.includes(from) && COMPONENTS.includes(to))
    return `${from} is shared by components; it knows none of them`;
  if (from === 'client' && COMPONENTS.includes(to)) return 'client is what components use; it knows none of them';
  if (from === 'kinds' && to !== 'kinds' && to !== 'api')
    return 'a kind is data and functions on objects; it knows api and no more';
  if (from === 'api' && to === 'kinds') return 'api is what kinds are made of; it knows no kind';
  if (from === 'api' && (to === 'client' || COMPONENTS.includes(to)))
    return 'api is objects and functions on them; it knows no client and no component';
  return undefined;
}

/** The folder that a rule is about: `kubelet` for a file in engine/components/kubelet, `api` for a helper in engine/api. */
function partOf(path: string): string {
  const [, group = '', inner = '', file] = path.split('/');
  if (group === 'api') return inner === 'kinds' || inner === 'client' ? inner : group;
  return (group === 'components' || group === 'programs') && file !== undefined ? inner : group;
}

const withoutEnding = (file: string): string => file.replace(/\.tsx?$/, '');

function targetsOf(file: string, source: string): string[] {
  return importsOf(file, source).flatMap(({ target }) => target ?? []);
}

/** The way round of a circle, of types too; empty when there is none. */
function circleIn(uses: ReadonlyMap<string, readonly string[]>): string[] {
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

function isIn(target: string, area: string): boolean {
  return target === area || target.startsWith(`${area}/`);
}

function isDoor(target: string): boolean {
  return ['engine', 'engine/index', 'engine/cluster'].includes(target);
}

function importsOf(file: string, source: string): Import[] {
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

function impureWords(file: string, source: string): string[] {
  const words: string[] = [];
  const ignored = new Set<unknown>();
  for (const node of syntax(file, source)) {
    const { object, property, key, computed } = node;
    if (node.type === 'MemberExpression' && isNode(property) && computed !== true) {
      ignored.add(property);
      if (isNode(object) && object.name === 'Date' && PURE_DATE_MEMBERS.has(String(property.name))) ignored.add(object);
      if (property.name === 'random' && isNode(object) && object.name === 'Math') words.push('Math.random');
    }
    if (node.type === 'VariableDeclarator' && isNode(node.init) && node.init.name === 'Math') words.push('Math');
    if (isNode(key) && computed !== true) ignored.add(key);
    if (node.type === 'Identifier' && !ignored.has(node) && FORBIDDEN_NAMES.has(String(node.name)))
      words.push(String(node.name));
    if (node.async === true) words.push('async');
    if (node.type === 'AwaitExpression' || node.await === true) words.push('await');
  }
  return words;
}

/** Every node of a file's syntax tree, parents before their children. */
function syntax(file: string, source: string): SyntaxNode[] {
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

function isNode(value: unknown): value is SyntaxNode {
  return typeof value === 'object' && value !== null && 'type' in value && typeof value.type === 'string';
}
