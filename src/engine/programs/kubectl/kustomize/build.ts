import type { KubernetesObject } from '../../../../model/api/object.ts';
import type { Labels } from '../../../../model/api/selectors.ts';
import { parseYaml } from '../../../api/yaml.ts';
import { absolute } from '../../laptop/paths.ts';
import { type Invocation, listDirectory, type Run, readFile } from '../../laptop/program.ts';
import { at, listAt } from '../describe/at.ts';
import { Failure, wrong } from '../failure.ts';
import { configMap, genericSecret, hashOf } from '../generate/data.ts';
import type { Configuration } from './field-specs.ts';
import {
  duplicateIn,
  type Fields,
  groupOf,
  type Item,
  idOf,
  idText,
  itemOf,
  itemsWith,
  moved,
  versionOf,
  withPairs,
} from './item.ts';
import {
  type Generator,
  isRemote,
  type Kustomization,
  type Patch,
  type Replacement,
  readKustomization,
  type Variable,
} from './kustomization.ts';
import { misconfigured, patched } from './patches.ts';
import { withReferences } from './references.ts';
import { cloned } from './remote.ts';
import { withReplacement, withVariables } from './replacements.ts';
import { withImages, withMetadata, withReplicas } from './transform.ts';
import { transformed } from './transformers.ts';

/** Kinds that others need come first, webhooks last, and all others at the star. */
const ORDER = `Namespace ResourceQuota StorageClass CustomResourceDefinition ServiceAccount Role ClusterRole RoleBinding
ClusterRoleBinding ConfigMap Secret Endpoints Service LimitRange PriorityClass PersistentVolume PersistentVolumeClaim
Deployment StatefulSet CronJob PodDisruptionBudget * MutatingWebhookConfiguration ValidatingWebhookConfiguration`.split(
  /\s/,
);

/** The folder of a kustomization. */
interface KustomizationFolder extends Invocation {
  /** Its files have to be in or below the folder. */
  readonly isRestricted: boolean;
  /** The folders that have led here. */
  readonly above: readonly string[];
  /** These two grow with every kustomization of the build. */
  readonly configuration: Configuration;
  readonly variables: Variable[];
}

/** What a folder with a kustomization stands for. Source: sigs.k8s.io/kustomize/api/krusty */
export function* kustomize(
  invocation: Invocation,
  folder: string,
  isRestricted = true,
): Run<readonly KubernetesObject[]> {
  const cwd = absolute(invocation, folder);
  if ((yield* listDirectory(cwd)) === undefined)
    throw wrong(
      `must build at directory: not a valid directory: evalsymlink failure on '${folder}' : lstat ${cwd}: no such file or directory`,
    );
  const configuration = { nameReference: [], varReference: [], namespace: [], commonLabels: [], commonAnnotations: [] };
  const err = (text: string): void => invocation.err(text);
  const place: KustomizationFolder = { ...invocation, cwd, err, isRestricted, above: [], configuration, variables: [] };
  const hashed = (yield* build(place, yield* readKustomization(place), [])).map((item) => {
    const { object, isHashed } = item;
    if (!isHashed) return item;
    return moved(item, withPairs(object, 'metadata', { name: `${object.metadata.name}-${hashOf(object, '')}` }));
  });
  const rank = ({ kind }: KubernetesObject): number => ORDER.indexOf(ORDER.includes(kind) ? kind : '*');
  const key = (object: KubernetesObject): string => {
    const id = idOf(object);
    return `${groupOf(id) || '~G'}_${versionOf(id)}_${id.kind}|${id.namespace || '~X'}|${id.name}`;
  };
  return withVariables(withReferences(hashed, configuration), place.variables, configuration.varReference)
    .map(({ object }) => object)
    .filter(({ metadata }) => (metadata.annotations?.['config.kubernetes.io/local-config'] ?? 'false') === 'false')
    .sort((a, b) => rank(a) - rank(b) || (key(a) < key(b) ? -1 : 1));
}

/** `given` is what a component works on. The order of the steps decides which names a patch sees. */
function* build(place: KustomizationFolder, own: Kustomization, given: readonly Item[]): Run<readonly Item[]> {
  let items = given;
  place.variables.push(...(own.vars ?? []));
  for (const entry of own.configurations ?? [])
    for (const [field, specs] of (yield* settingsIn(place, entry)).flatMap(Object.entries)) {
      if (!Object.hasOwn(place.configuration, field))
        throw wrong(`the field "${field}" of the configuration '${entry}' is not modelled`);
      place.configuration[field as keyof Configuration].push(...[specs ?? []].flat());
    }
  for (const entry of [...(own.resources ?? []), ...(own.bases ?? [])])
    items = yield* withResource(place, items, entry);
  for (const kind of ['ConfigMap', 'Secret'])
    for (const generator of (kind === 'Secret' ? own.secretGenerator : own.configMapGenerator) ?? [])
      items = joined(items, yield* generated(place, kind, generator, own), generator);
  for (const entry of own.components ?? []) items = yield* buildBelow(place, entry, items);
  const merges = (own.patchesStrategicMerge ?? []).map((path) => (path.includes('\n') ? { patch: path } : { path }));
  for (const patch of [...merges, ...(own.patches ?? [])]) items = patched(items, patch, yield* textOf(place, patch));
  items = withMetadata(items, own, place.configuration);
  for (const patch of own.patchesJson6902 ?? []) items = patched(items, patch, yield* textOf(place, patch));
  items = withImages(withReplicas(items, own), own);
  for (const entry of own.replacements ?? [])
    for (const replacement of entry.path ? yield* settingsIn(place, entry.path) : [entry])
      items = withReplacement(items, replacement as Replacement);
  for (const entry of own.transformers ?? [])
    for (const settings of yield* settingsIn(place, entry)) {
      const result = transformed(items, settings);
      items = Array.isArray(result) ? result : yield* build(place, result, items);
    }
  return items;
}

/** The documents of a file, of a folder with a kustomization, or of the entry's own text. */
function* settingsIn(place: KustomizationFolder, entry: string): Run<Fields[]> {
  const path = absolute(place, entry);
  if ((yield* listDirectory(path)) !== undefined)
    return (yield* buildBelow(place, entry)).map(({ object }) => ({ ...object }));
  const text = entry.includes('\n') ? entry : yield* readFile(path);
  const why = text === undefined ? missing(path) : trespass(place, entry);
  if (why) throw wrong(why);
  const { documents, error } = parseYaml(text ?? '');
  if (error !== undefined) throw wrong(`MalformedYAMLError: yaml: ${error.message} in File: ${entry}`);
  return documents.flatMap(({ value }) => [value].flat().map((one) => Object(one)));
}

/** Builds a base, or with `given` a component. */
function* buildBelow(place: KustomizationFolder, entry: string, given?: readonly Item[]): Run<readonly Item[]> {
  const below = { ...place, cwd: absolute(place, entry), above: [...place.above, place.cwd] };
  const { cwd } = below;
  const visited = below.above.findLast((one) => isInside(one, cwd));
  if (visited) throw wrong(`cycle detected: candidate root '${cwd}' contains visited root '${visited}'`);
  const own = yield* within(`couldn't make target for path '${cwd}'`, readKustomization(below));
  if (given && own.kind !== 'Component')
    throw wrong(
      `accumulating components: accumulateDirectory: "expected kind 'Component' for path '${cwd}' but got '${own.kind ?? 'Kustomization'}'"`,
    );
  if (!given && own.kind === 'Component') throw wrong(`expected kind != 'Component' for path '${cwd}'`);
  return yield* within(`recursed accumulation of path '${cwd}'`, build(below, own, given ?? []));
}

/** Says in an error where it arose. */
function* within<Result>(where: string, work: Run<Result>): Run<Result> {
  try {
    return yield* work;
  } catch (error) {
    throw error instanceof Failure ? wrong(`${where}: ${error.listed}`) : error;
  }
}

const missing = (path: string): string => `evalsymlink failure on '${path}' : lstat ${path}: no such file or directory`;

const isInside = (path: string, folder: string): boolean => `${path}/`.startsWith(folder.replace(/\/?$/, '/'));

/** Why a kustomization may not read this file. */
function trespass(place: KustomizationFolder, entry: string): string | undefined {
  const path = absolute(place, entry);
  if (!place.isRestricted || isInside(path, place.cwd)) return undefined;
  return `security; file '${path}' is not in or below '${place.cwd}'`;
}

/** Kustomize tries an entry as a file and then as a folder, and its errors tell of both attempts. */
function* withResource(place: KustomizationFolder, items: readonly Item[], entry: string): Run<readonly Item[]> {
  const path = absolute(place, entry);
  const refusal = (asFile: string, asFolder = `must build at directory: '${path}': file is not directory`): Error =>
    wrong(`accumulating resources: accumulation err='${asFile}': ${asFolder}`);
  const from = `accumulating resources from '${entry}'`;
  const twiceIn = (some: readonly Item[]): string | undefined => {
    const id = duplicateIn(some);
    return id && `may not add resource with an already registered id: ${idText(id)}`;
  };
  if ((yield* listDirectory(path)) !== undefined) {
    try {
      const all = [...items, ...(yield* buildBelow(place, entry))];
      if (twiceIn(all)) throw wrong(`recursed merging from path '${path}': ${twiceIn(all)}`);
      return all;
    } catch (error) {
      throw error instanceof Failure ? refusal(`${from}: '${path}' must resolve to a file`, error.listed) : error;
    }
  }
  if (isRemote(entry)) return yield* withResource(place, items, yield* cloned(entry));
  const text = yield* readFile(path);
  if (text === undefined)
    throw refusal(`${from}: ${missing(path)}`, `must build at directory: not a valid directory: ${missing(path)}`);
  if (trespass(place, entry)) throw refusal(`${from}: ${trespass(place, entry)}`);
  const { documents, error } = parseYaml(text);
  if (error !== undefined)
    throw wrong(`accumulating resources: ${from}: MalformedYAMLError: yaml: ${error.message} in File: ${entry}`);
  const added = documents
    .flatMap(({ value }) =>
      /List$/.test(at(value, 'kind') ?? '') && at(value, 'items') ? listAt(value, 'items') : [value],
    )
    .map((value) => {
      const lacking = ['kind', 'metadata.name'].find((field) => !at(value, field));
      if (lacking) throw refusal(`${from}: missing ${lacking} in object`);
      return itemOf(value as KubernetesObject);
    });
  if (twiceIn(added)) throw refusal(`${from}: ${twiceIn(added)}`);
  const all = [...items, ...added];
  if (twiceIn(all)) throw refusal(`merging resources from '${entry}': ${twiceIn(all)}`);
  return all;
}

function* generated(place: KustomizationFolder, kind: string, from: Generator, own: Kustomization): Run<Item> {
  const { name, namespace, type = 'Opaque', files = [] } = from;
  const literals = (from.literals ?? []).map((pair) => pair.replace(/^([^=]*=)(["'])(.*)\2$/s, '$1$3'));
  const envs = [...(from.envs ?? []), ...(from.env ? [String(from.env)] : [])];
  for (const [what, entries] of Object.entries({ 'env source files': envs, 'file sources': files }))
    for (const entry of entries.map((one) => one.replace(/^[^=]*=/, ''))) {
      const path = absolute(place, entry);
      const isFolder = (yield* listDirectory(path)) !== undefined;
      const why = isFolder
        ? `'${path}' must resolve to a file`
        : (yield* readFile(path)) === undefined
          ? missing(path)
          : trespass(place, entry);
      if (why) throw wrong(`loading KV pairs: ${what}: [${entries.join(' ')}]: ${why}`);
    }
  // A key without a value is empty, whereas `kubectl create` takes it from the environment.
  const bare = { ...place, env: {} };
  const sources = { literals, files, envs };
  const twice = literals.map((pair) => pair.split('=')[0]).find((key, i, keys) => keys.indexOf(key) < i);
  if (twice) throw wrong(`configmap ${name} illegally repeats the key \`${twice}\``);
  const plain = yield* kind === 'Secret' ? genericSecret(bare, name, type, sources) : configMap(bare, name, sources);
  const options = [own.generatorOptions, from.options];
  const object = options.reduce(
    (marked, some) => ({
      ...withPairs(withPairs(marked, 'metadata.labels', some?.labels), 'metadata.annotations', some?.annotations),
      ...(some?.immutable && { immutable: true }),
    }),
    namespace ? withPairs(plain, 'metadata', { namespace }) : plain,
  );
  return { ...itemOf(object), isHashed: !options.some((some) => some?.disableNameSuffixHash) };
}

/** A generated object is new, or goes into one of a base that has or had its name and namespace. */
function joined(items: readonly Item[], made: Item, { behavior }: Generator): Item[] {
  const id = idOf(made.object);
  const [old, ...more] = itemsWith(items, id);
  const refusal = (why: string): Error => wrong(`merging from generator: id ${idText(id)} ${why}`);
  if (more.length > 0) throw refusal('is ambiguous: found multiple objects that could accept merge');
  if ((behavior === 'merge' || behavior === 'replace') !== (old !== undefined))
    throw refusal(old ? 'exists; behavior must be merge or replace' : 'does not exist; cannot merge or replace');
  if (old === undefined) return [...items, made];
  const base = { ...made.object, metadata: old.object.metadata };
  const object = ['data', 'metadata.labels', 'metadata.annotations'].reduce(
    (merged, path) => withPairs(merged, path, at<Labels>(made.object, path)),
    behavior === 'merge' ? { ...base, ...old.object } : base,
  );
  return items.with(items.indexOf(old), { ...old, object, isHashed: Boolean(old.isHashed && made.isHashed) });
}

function* textOf(place: KustomizationFolder, entry: Patch): Run<string> {
  const { path, patch } = entry;
  if (path && patch) throw misconfigured(entry, "patch and path can't be set at the same time");
  if (!path && !patch) throw misconfigured(entry, 'must specify one of patch and path');
  if (!path) return String(patch);
  const whole = absolute(place, String(path));
  const text = yield* readFile(whole);
  const why = trespass(place, whole);
  if (text !== undefined && why === undefined) return text;
  throw misconfigured(entry, `failed to get the patch file from path(${path}): ${why ?? missing(whole)}`);
}
