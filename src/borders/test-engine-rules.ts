/** What each folder below the page may import. */

import { type Import, isAmong, isIn, type Rule, withoutEnding } from './test-imports.ts';

/**
 * The folders of src/engine from the bottom up. Each may import itself and those before it. The files beside them,
 * cluster.ts and its layers, are on top.
 */
const FLOORS = [
  'kernel',
  'api',
  'os',
  'scheduling',
  'components',
  'setup',
  'packets',
  'nodes',
  'programs',
  'inputs',
  'observe',
  'parts',
  'released',
];

/** The JavaScript that makes the interpreter behave as Node.js. It is no code of the engine, which holds it as text. */
export const GUEST = 'engine/programs/node/guest/inside';

/** The types of facts, which are the same in every language. */
const FACTS = new Set(['words/facts', 'words/beat-facts', 'words/cloud-facts', 'words/workload-facts']);

const PAGE_PACKAGES = /^(react|react-dom|zustand|codemirror|@xyflow|@codemirror|@fontsource)/;

/** The folders of src/lessons that run in the worker and in Node. The page imports none of them. */
export const LESSONS_IN_WORKER = ['mark', 'play', 'prove', 'review', 'grade', 'draft', 'playing', 'teaching'].map(
  (folder) => `lessons/${folder}`,
);

/** The worker knows lessons, imports and drills only as the parts that answer its calls. */
const SERVICES = ['lessons/playing', 'lessons/teaching', 'own-app/import/index', 'own-app/play/index'];

export const whyWrong: Rule = (file, arrow) => {
  const [area = ''] = file.split('/');
  const rule = RULES[area];
  if (rule === undefined) throw new Error(`there is no rule for the folder ${area}`);
  return rule(file, arrow);
};

const RULES: Readonly<Record<string, Rule>> = {
  words: (file, { specifier, target }) =>
    isAmong(target, 'words', 'languages/en') || (file === 'words/catalogue.ts' && specifier.startsWith('icu-minify/'))
      ? undefined
      : 'words know only words',
  languages: (_file, { target, isType }) =>
    isType || isAmong(target, 'languages', 'words', 'model') ? undefined : 'a translation knows only types of the page',
  model: (_file, { target, isType }) =>
    isAmong(target, 'model', 'words/writing') || (isType && FACTS.has(target ?? ''))
      ? undefined
      : 'the model imports only itself, the measures of text and the types of facts',
  runs(file, arrow) {
    if (!isIn(file, 'runs/schema')) return whyWrongAboveEngine(arrow, ['runs']);
    return isAmong(arrow.target, 'runs/schema', 'engine', 'model', 'words', 'languages/en')
      ? undefined
      : "the schemas know only the engine's tables, the model and words";
  },
  lessons: whyWrongInLessons,
  classroom: (_file, { target, isType }) =>
    target === undefined || isType || isAmong(target, 'classroom', 'model')
      ? undefined
      : 'a classroom knows only the types of what it carries',
  server: whyWrongWithoutPage,
  headless: whyWrongWithoutPage,
  figures: whyWrongWithoutPage,
  'own-app': whyWrongInOwnApp,
  worker: (_file, arrow) =>
    whyWrongAboveEngine(arrow, ['worker', 'runs', 'loading', ...SERVICES, ...(arrow.isType ? ['lessons/format'] : [])]),
  engine: whyWrongInEngine,
};

function whyWrongWithoutPage(_file: string, { specifier, target }: Import): string | undefined {
  return /^(react|@xyflow)/.test(specifier) || isAmong(target, 'ui') ? 'this runs without a page' : undefined;
}

/** `import` and `play` run in the worker, and the others in the page or the command. They meet only in the model and `shared`. */
function whyWrongInOwnApp(file: string, arrow: Import): string | undefined {
  const { target } = arrow;
  const [, layer = ''] = file.split('/');
  if (isAmong(target, 'own-app/shared', 'model')) return undefined;
  if (layer === 'shared') return 'what the layers share knows only the model';
  if (!['import', 'play', 'report', 'wording'].includes(layer))
    return 'a folder that is no layer: use shared, import, play, report or wording';
  if (isAmong(target, 'own-app'))
    return isAmong(target, `own-app/${layer}`)
      ? undefined
      : 'the layers of own-app meet only in the model and in shared';
  if (layer === 'import' || layer === 'play') return whyWrongAboveEngine(arrow, ['runs']);
  return isAmong(target, 'model', 'words', 'languages/en', 'replay')
    ? undefined
    : 'a report knows only the model, words and a replay';
}

function whyWrongInLessons(file: string, arrow: Import): string | undefined {
  const { target } = arrow;
  if (isAmong(withoutEnding(file), ...LESSONS_IN_WORKER)) return whyWrongAboveEngine(arrow, ['lessons', 'runs']);
  if (isAmong(target, 'engine', ...LESSONS_IN_WORKER)) return 'only what runs in the worker knows the engine';
  return target === undefined ||
    isAmong(target, 'lessons', 'runs/schema', 'model', 'words', 'languages/en', 'scene/kit', 'replay')
    ? undefined
    : 'lessons know no worker and no page';
}

/** For code that runs beside the engine, in the worker. It may import the model, the engine and those `folders`. */
function whyWrongAboveEngine({ specifier, target, isType }: Import, folders: readonly string[]): string | undefined {
  if (target === undefined)
    return PAGE_PACKAGES.test(specifier) ? `${specifier} belongs to the page, not to the worker` : undefined;
  if (isAmong(target, 'model', ...folders) || FACTS.has(target)) return undefined;
  if (isAmong(target, 'words', 'languages')) return 'the worker sends facts; the page makes sentences of them';
  if (!isIn(target, 'engine')) return `it may import only the model, the engine and ${folders.join(', ')}`;
  // Each part is a script of its own, loaded when it is needed.
  return isType || isAmong(target, 'engine/cluster', 'engine/parts', 'engine/kernel/parts')
    ? undefined
    : 'the worker uses the engine only through engine/cluster';
}

function whyWrongInEngine(file: string, { specifier, target, isType }: Import): string | undefined {
  if (isIn(file, GUEST))
    return target === undefined || isType || isIn(target, GUEST)
      ? undefined
      : 'what runs inside the interpreter knows only types of the engine';
  if (target !== undefined && isIn(target, GUEST) && !isType && !target.endsWith('&guest'))
    return 'the engine has what runs inside the interpreter only as text';
  if (target === undefined) {
    if (specifier === 'acorn' && isIn(file, 'engine/programs/node/guest')) return undefined;
    if (specifier === 'immer' || (specifier === 'js-yaml' && /^engine\/api\/yaml(-nodes)?\.ts$/.test(file)))
      return undefined;
    if (specifier === 'js-yaml' && file === 'engine/programs/utilities/yq/nodes.ts') return undefined;
    if (specifier.startsWith('@marcbachmann/cel-js') && file.startsWith('engine/api/kinds/cel/')) return undefined;
    if (
      specifier.startsWith('@noble/hashes/') &&
      /^engine\/(kernel\/sha256|programs\/utilities\/hashes)\.ts$/.test(file)
    )
      return undefined;
    if (/^(fflate|@noble\/hashes)\//.test(specifier) && isIn(file, 'engine/programs/helm')) return undefined;
    if (specifier.startsWith('@jitl/quickjs-') && file === 'engine/os/javascript/quickjs.ts') return undefined;
    if (specifier.startsWith('fflate/') && file === 'engine/programs/node/machine/pages.ts') return undefined;
    return `the engine imports immer, js-yaml in api/yaml.ts, yaml-nodes.ts and yq/nodes.ts, CEL in kinds/cel/, hashes in sha256.ts, utilities/hashes.ts and Helm, fflate in Helm and machine/pages.ts, acorn in node/guest/, QuickJS in javascript/quickjs.ts, and no other package: not ${specifier}`;
  }
  if (FACTS.has(target)) return isType ? undefined : 'facts are types';
  // Only the entry for Node adds English sentences to the facts.
  if (isIn(target, 'words') && file === 'engine/sentences.ts') return undefined;
  if (target === 'engine/sentences' && file !== 'engine/index.ts') return 'the engine emits facts, not sentences';
  if (!isAmong(target, 'engine', 'model')) return 'the engine imports only itself and the model';
  if (isIn(file, 'engine/kernel'))
    return isIn(target, 'engine/kernel') ||
      [
        'model/machines/address',
        'model/protocol/choices',
        'model/text/utf8',
        'model/runs/sizes',
        'model/work',
      ].includes(target)
      ? undefined
      : 'the kernel knows no Kubernetes';
  return isIn(target, 'model') ? undefined : whyWrongBetweenFolders(file, target, isType);
}

function whyWrongBetweenFolders(file: string, target: string, isType: boolean): string | undefined {
  const [, from = '', fromInner] = file.split('/');
  const [, to = '', toInner] = target.split('/');
  const height = (name: string, inner?: string): number => (inner === undefined ? FLOORS.length : FLOORS.indexOf(name));
  if (height(from, fromInner) < 0 || height(to, toInner) < 0)
    return `a folder that is no floor: use ${FLOORS.join(', ')}`;
  if (height(from, fromInner) < height(to, toInner)) return `${from} may not import ${to}, which lies above it`;
  if (from !== to || fromInner === toInner) return undefined;
  // A component's messages are its interface: others may know their types, and nothing else.
  if (from === 'components' && !(isType && target.endsWith('/messages')))
    return 'components do not import each other; they meet through messages';
  if (from !== 'api' || fromInner === 'client') return undefined;
  if (toInner === 'client') return 'api is objects and functions on objects; it knows no client';
  return toInner === 'kinds' ? 'api is what kinds are made of; it knows no kind' : undefined;
}
