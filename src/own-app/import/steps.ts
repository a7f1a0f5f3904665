/** Puts an app into an order that works: the files, namespaces, definitions, assumptions, and then the rest. */

import type { SimulatedCluster } from '../../engine/cluster.ts';
import { goYaml } from '../../model/api/go-yaml.ts';
import type { KubernetesObject } from '../../model/api/object.ts';
import { valueAt } from '../../model/api/unvalidated.ts';
import type { ImportStep, SourceLine } from '../../model/import/protocol.ts';
import { namespace as namespaceObject } from '../../model/install-files/builders.ts';
import { distinct } from '../../model/lists.ts';
import { keyOf } from '../../model/objects/keys.ts';
import type { Act } from '../../model/protocol/act.ts';
import { quoted, sh } from '../../model/text/shell-word.ts';
import { listsSecrets } from '../shared/dump-files.ts';
import { baseNameOf, folderOf, MOST_FILE_BYTES, resolved, YAML_NAME } from '../shared/repository-files.ts';
import { ranksIn } from './apply-order.ts';
import { type Build, type Entry, folderAtHome } from './build.ts';
import type { App, Assumption } from './needs.ts';
import { type Candidate, fieldsOf, NAMED } from './survey.ts';

export interface Built extends Pick<Assumption, 'lastActs'> {
  readonly candidate: Candidate;
  readonly entries: readonly Entry[];
  /** For a chart, the arguments of `helm install`. */
  readonly words?: string;
  readonly release?: { readonly name: string; readonly namespace: string };
  readonly components?: readonly string[];
}

/** Kinds that others need come first, all others at the star, and last what could refuse them. */
const ORDER =
  `Namespace CustomResourceDefinition PriorityClass StorageClass ResourceQuota LimitRange ServiceAccount Secret
ConfigMap * MutatingAdmissionPolicyBinding ValidatingAdmissionPolicyBinding
MutatingWebhookConfiguration ValidatingWebhookConfiguration`.split(/\s/);

/** A client-side apply keeps the whole object in an annotation, and those may have 256 KiB. */
const MOST_CLIENT_SIDE = 250_000;
const MOST_DOCUMENTS = 2_000;
/** Files that were not chosen are in the terminal too, as long as a saved run stays small. */
const MOST_SPARE_BYTES = 400_000;
const ASSUMED = 'assumptions.yaml';

export function stepsOf(
  build: Build,
  app: App,
  built: readonly Built[],
  assumptions: readonly Assumption[],
  namespace: string,
  notes: readonly Act[],
): ImportStep[] {
  const home = folderAtHome(build.repository);
  const isOnlyNamed = build.repository.name === '' && built.every(({ candidate }) => candidate.path === NAMED);
  const terminal = freeTerminal(app.cluster);
  const type = (line: string): Act => ({ act: 'type', terminal, text: `${line}\n` });
  const plain = built.filter(({ words }) => words === undefined);
  const assumed = inOrder(
    assumptions.flatMap(({ objects }) => objects.map((object) => ({ object: marked(object), path: ASSUMED }))),
  );
  // Assumptions, other files and custom resources may need these before their own file has its turn.
  const all = plain.flatMap(({ entries }) => entries);
  const isEarly = ({ object: { kind } }: Entry): boolean =>
    kind === 'CustomResourceDefinition' || (kind === 'Namespace' && (assumed.length > 0 || groups.length > 1));
  const groups = plain.flatMap((one) => groupsOf(one));
  const ranks = groups.some(isSortedByName) ? ranksIn(app) : undefined;
  const early = all.filter(isEarly);
  const wanted = [...app.objects, ...assumed.map(({ object }) => object)].flatMap(
    ({ metadata }) => metadata.namespace ?? [],
  );
  const defined = [...all, ...assumed].flatMap(({ object }) =>
    object.kind === 'Namespace' ? object.metadata.name : [],
  );
  const created = distinct(wanted).filter(
    (name) => !defined.includes(name) && !app.cluster.get('Namespace', null, name),
  );
  const late = all
    .filter(
      ({ object, line }, i) =>
        object.kind === 'Namespace' &&
        (assumed.some((one) => one.object.metadata.namespace === object.metadata.name) || (line && i > 0)),
    )
    .map(({ object }) => String(object.metadata.name));
  const patches = assumptions.flatMap((one) => one.patches ?? []);
  const files = filesFor(build, assumed);
  const steps: ImportStep[] = [
    {
      acts: isOnlyNamed ? [] : [{ act: 'copyFiles', terminal, files }, type(`cd ~/${home}`)],
      commands: [],
    },
    ...applies(
      created.map((name) => ({ object: namespaceObject(name) as KubernetesObject, path: '' })),
      {},
    ).map(({ acts }) => ({ acts, commands: created.map((name) => sh`kubectl create namespace ${name}`) })),
    // kubectl takes files in the order of their names, and would come to these too late.
    { acts: [], commands: late.map((name) => sh`kubectl create namespace ${name}`) },
    ...applies(inOrder(early), {}),
    // The custom resources among the assumptions need their definitions to be established.
    ...[true, false].flatMap((isDefinition) =>
      applies(
        assumed.filter(({ object }) => (object.kind === 'CustomResourceDefinition') === isDefinition),
        {},
      ).map(({ acts }) => ({ acts, commands: [] })),
    ),
    {
      acts: assumptions.flatMap(({ acts = [] }) => acts),
      commands: [
        ...(assumed.length > 0 ? [sh`kubectl apply -f ${ASSUMED}`] : []),
        ...assumptions.flatMap(({ acts = [] }) => acts.map(({ line }) => line)),
      ],
    },
    ...groups.flatMap((group) => {
      const [{ path = '' } = {}] = group.entries;
      const title = group.candidate.path === NAMED && YAML_NAME.test(path) ? baseNameOf(path) : undefined;
      const entries = ranks && isSortedByName(group) ? byRank(group.entries, ranks, namespace) : group.entries;
      const some = applies(inOrder(entries.filter((entry) => !isEarly(entry))), {
        ...(namespace !== 'default' && { namespace }),
        ...(title && { title }),
      });
      return [{ acts: [], commands: commandsOf(build, group, namespace) }, ...some];
    }),
    ...built.flatMap(({ candidate: { path }, entries, words, release }) => {
      if (release === undefined) return [];
      // A namespace that the chart defines may be there already, for the release and the assumptions.
      const adopts = entries.some(({ object }) => object.kind === 'Namespace');
      const line = `helm upgrade --install ${words}${adopts ? ' --take-ownership' : ''}`;
      const undo = type(sh`helm uninstall ${release.name} -n ${release.namespace} --no-hooks`);
      return { acts: [type(line)], commands: [line], places: [{ path }], undo };
    }),
    { acts: patches, commands: patches.map(({ line }) => line), isOptional: true, isEager: true },
    {
      acts: [...[...built, ...assumptions].flatMap(({ lastActs = [] }) => lastActs), ...notes],
      commands: [],
      isOptional: true,
    },
  ];
  return steps.filter(({ acts, commands }) => acts.length + commands.length > 0);
}

/** Files that were named one by one are applied one by one. */
const groupsOf = (built: Built): Built[] =>
  built.candidate.path === NAMED
    ? distinct(built.entries.map(({ path }) => path)).map((path) => ({
        candidate: { ...built.candidate, files: [path] },
        entries: built.entries.filter((entry) => entry.path === path),
      }))
    : [built];

/** The first terminal, unless it is busy or logged in to a node. */
function freeTerminal(cluster: SimulatedCluster): string {
  for (let number = 1; ; number++) {
    const { id, all, waitsFor, host, isClosed } = cluster.terminal(String(number), Number.MAX_SAFE_INTEGER);
    if (!all.includes(id) || isClosed || (waitsFor === 'command' && host === undefined)) return id;
  }
}

function marked(given: object): KubernetesObject {
  const object = given as KubernetesObject;
  const annotations = { ...object.metadata.annotations, 'kube-orrery/assumed': 'true' };
  return { ...object, metadata: { ...object.metadata, annotations } };
}

const isSortedByName = ({ candidate, entries }: Built): boolean =>
  candidate.kind === 'kustomization' || entries.some(({ path }) => path !== entries[0]?.path);

function byRank(entries: readonly Entry[], ranks: ReadonlyMap<string, number>, namespace: string): Entry[] {
  const rankOf = ({ object: { kind, metadata } }: Entry): number =>
    ranks.get(keyOf(kind, metadata.namespace || namespace, metadata.name)) ?? 0;
  return entries.toSorted((a, b) => rankOf(a) - rankOf(b));
}

function inOrder(entries: readonly Entry[]): Entry[] {
  const rank = ({ object: { kind } }: Entry): number => ORDER.indexOf(ORDER.includes(kind) ? kind : '*');
  return entries.toSorted((a, b) => rank(a) - rank(b));
}

const textOf = ({ text, object }: Entry): string =>
  text === undefined ? goYaml(object, { sortKeys: false }) : `${text.replace(/^---.*/, '').trimEnd()}\n`;

const isLarge = ({ object }: Entry): boolean => JSON.stringify(object).length > MOST_CLIENT_SIDE;

/** As few acts as the size of an apply allows. */
function applies(entries: readonly Entry[], options: { namespace?: string; title?: string }): ImportStep[] {
  const batches: { texts: string[]; places: SourceLine[]; size: number; lines: number; isServerSide: boolean }[] = [];
  for (const entry of entries) {
    const text = textOf(entry);
    const isServerSide = isLarge(entry);
    let batch = batches.at(-1);
    const isFull = batch && (batch.size + text.length > MOST_FILE_BYTES / 2 || batch.texts.length >= MOST_DOCUMENTS);
    if (batch === undefined || isFull || batch.isServerSide !== isServerSide) {
      batch = { texts: [], places: [], size: 0, lines: 0, isServerSide };
      batches.push(batch);
    }
    batch.texts.push(text);
    batch.places.push({
      path: entry.file ?? entry.path,
      line: entry.line,
      object: { kind: entry.object.kind, name: entry.object.metadata.name },
      ...(entry.text !== undefined && { start: batch.lines + 1 }),
    });
    batch.size += text.length;
    batch.lines += text.split('\n').length;
  }
  return batches.map(({ texts, places, isServerSide }) => ({
    acts: [{ act: 'apply', text: texts.join('---\n'), ...options, ...(isServerSide && { isServerSide }) }],
    commands: [],
    places,
  }));
}

function filesFor({ repository, used }: Build, assumed: readonly Entry[]): Record<string, string> {
  const spare = Object.entries(repository.files).filter(([path, text]) => !used.has(path) && !listsSecrets(text));
  const fits = spare.reduce((sum, [, text]) => sum + text.length, 0) <= MOST_SPARE_BYTES;
  const own = assumed.length > 0 ? [[ASSUMED, assumed.map(textOf).join('---\n')] as const] : [];
  const all = [...(fits ? spare : []), ...used, ...own];
  return Object.fromEntries(all.map(([path, text]) => [`${folderAtHome(repository)}/${path}`, text]));
}

function commandsOf(
  { variables, repository, choice }: Build,
  { candidate, entries, components = [] }: Built,
  namespace: string,
): string[] {
  const { kind, path, files } = candidate;
  const named = distinct(entries.map(({ object }) => object.metadata.namespace));
  const isNeeded =
    namespace !== 'default' &&
    entries.some(
      ({ object }) => !object.metadata.namespace && 'spec' in object && object.kind !== 'CustomResourceDefinition',
    );
  // With -n, kubectl refuses objects that name another namespace.
  const isMixed = named.some((one) => one && one !== namespace);
  const apply = `kubectl apply${entries.some(isLarge) ? ' --server-side' : ''}${isNeeded && !isMixed ? ` -n ${quoted(namespace)}` : ''}`;
  const pairs = Object.entries(variables.values);
  const isFolder = path !== NAMED && files[0] !== path && !candidate.isDeclared;
  const isDeep = isFolder && files.some((file) => folderOf(file) !== path);
  const tops = distinct(files.map((file) => file.split('/')[0] as string));
  const targets = (!isFolder ? files : path === '.' ? tops : [path]).map(quoted);
  const filter = `envsubst '${pairs.map(([name]) => `$${name}`).join(' ')}' | ${apply} -f -`;
  const up = path === '.' ? '' : '../'.repeat(path.split('/').length);
  const own = ['yaml', 'yml']
    .map((ending) => fieldsOf(repository.files[resolved(path, `kustomization.${ending}`)]).namespace)
    .find(Boolean);
  const edits = [
    ...(own && choice.namespace && own !== namespace ? [`set namespace ${quoted(namespace)}`] : []),
    ...components.map((one) => `add component ${quoted(up + one)}`),
  ];
  const defined = entries.flatMap(({ object }) => valueAt(object, 'spec', 'names', 'kind') ?? []);
  const twice = entries.some(({ object }) => defined.includes(object.kind)) ? ' # twice, for the custom resources' : '';
  return [
    ...(isNeeded && isMixed ? [sh`kubectl config set-context --current --namespace ${namespace}`] : []),
    ...edits.map((edit) => `(cd ${quoted(path)} && kustomize edit ${edit})`),
    ...(pairs.length === 0
      ? [
          kind === 'kustomization'
            ? `${apply} -k ${quoted(path)}${twice}`
            : `${apply}${isDeep ? ' -R' : ''} ${targets.map((one) => `-f ${one}`).join(' ')}${twice}`,
        ]
      : [
          `export ${pairs.map(([name, value]) => `${name}=${quoted(value)}`).join(' ')}`,
          kind === 'kustomization'
            ? `kubectl kustomize ${quoted(path)} | ${filter}`
            : `find ${targets.join(' ')} -name '*.y*ml' | while read -r f; do cat "$f" | ${filter}; done`,
        ]),
  ];
}
