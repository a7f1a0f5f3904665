import type { KubernetesObject } from '../../../../model/api/object.ts';
import { type Labels, matches, parseSelector } from '../../../../model/api/selectors.ts';
import { fieldTypeOf } from '../../../api/patch/field-type.ts';
import { applyJsonPatch } from '../../../api/patch/json-patch.ts';
import { applyStrategicMergePatch } from '../../../api/patch/strategic-merge-patch.ts';
import { goRegex, PatternError } from '../../../api/regex/go.ts';
import { parseYaml } from '../../../api/yaml.ts';
import { absolute } from '../../laptop/paths.ts';
import { type Invocation, listDirectory, type Run, readFile } from '../../laptop/program.ts';
import { at } from '../describe/at.ts';
import { wrong } from '../failure.ts';
import { configMap, genericSecret, hashOf } from '../generate/data.ts';
import { type Generator, type Kustomization, type Patch, readKustomization } from './kustomization.ts';
import { type Item, renamed, transformed, withPairs } from './transform.ts';

/** Kinds that others need come first, webhooks last, and all others at the star. */
const ORDER = `Namespace ResourceQuota StorageClass CustomResourceDefinition ServiceAccount Role ClusterRole RoleBinding
ClusterRoleBinding ConfigMap Secret Endpoints Service LimitRange PriorityClass PersistentVolume PersistentVolumeClaim
Deployment StatefulSet CronJob PodDisruptionBudget * MutatingWebhookConfiguration ValidatingWebhookConfiguration`.split(
  /\s/,
);

/** What a folder with a kustomization stands for. Source: sigs.k8s.io/kustomize/api/krusty */
export function* kustomize(invocation: Invocation, folder: string): Run<readonly KubernetesObject[]> {
  const cwd = absolute(invocation, folder);
  if ((yield* listDirectory(cwd)) === undefined)
    throw wrong(
      `must build at directory: not a valid directory: evalsymlink failure on '${folder}' : lstat ${cwd}: no such file or directory`,
    );
  const items = yield* build({ ...invocation, cwd, err: (text) => invocation.err(text) }, [], []);
  const rank = ({ kind }: KubernetesObject): number => ORDER.indexOf(ORDER.includes(kind) ? kind : '*');
  const id = ({ apiVersion, kind, metadata }: KubernetesObject): string =>
    `${apiVersion} ${kind}|${metadata.namespace ?? '~'}|${metadata.name}`;
  return renamed(items, (name, { object, isHashed }) => (isHashed ? `${name}-${hashOf(object, '')}` : name))
    .map(({ object }) => object)
    .sort((a, b) => rank(a) - rank(b) || (id(a) < id(b) ? -1 : 1));
}

/** `given` is what a component works on, `above` the folders that have led here. */
function* build(place: Invocation, given: readonly Item[], above: readonly string[]): Run<Item[]> {
  if (above.includes(place.cwd)) throw wrong(`accumulating resources: cycle detected at '${place.cwd}'`);
  const own = yield* readKustomization(place);
  const below = (entry: string, items: readonly Item[]): Run<Item[]> =>
    build({ ...place, cwd: absolute(place, entry) }, items, [...above, place.cwd]);
  let items = [...given];
  for (const entry of [...(own.resources ?? []), ...(own.bases ?? [])]) {
    const isFolder = (yield* listDirectory(absolute(place, entry))) !== undefined;
    items.push(...(yield* isFolder ? below(entry, []) : itemsIn(place, entry)));
  }
  for (const kind of ['ConfigMap', 'Secret'])
    for (const generator of (kind === 'Secret' ? own.secretGenerator : own.configMapGenerator) ?? [])
      items = joined(items, yield* generated(place, kind, generator, own), generator);
  for (const entry of own.components ?? []) items = yield* below(entry, items);
  const merges = (own.patchesStrategicMerge ?? []).map((path) => (path.includes('\n') ? { patch: path } : { path }));
  for (const patch of [...merges, ...(own.patches ?? []), ...(own.patchesJson6902 ?? [])])
    items = yield* patched(place, items, patch);
  return transformed(items, own);
}

function* itemsIn(place: Invocation, entry: string): Run<Item[]> {
  const path = absolute(place, entry);
  const refusal = (why: string): Error =>
    wrong(`accumulating resources: accumulation err='accumulating resources from '${entry}': ${why}'`);
  const text = yield* readFile(path);
  if (text === undefined) throw refusal(`open ${path}: no such file or directory`);
  const { documents, error } = parseYaml(text);
  if (error !== undefined) throw refusal(`MalformedYAMLError: yaml: ${error.message} in File: ${entry}`);
  return documents.map(({ value }) => {
    const name = at(value, 'metadata.name');
    if (name === undefined) throw refusal('missing metadata.name in object');
    return { object: value as KubernetesObject, names: [String(name)] };
  });
}

function* generated(place: Invocation, kind: string, from: Generator, own: Kustomization): Run<Item> {
  const { name, namespace, type = 'Opaque' } = from;
  const literals = (from.literals ?? []).map((pair) => pair.replace(/^([^=]*=)(["'])(.*)\2$/s, '$1$3'));
  const sources = { literals, files: from.files ?? [], envs: from.envs ?? [] };
  const plain = yield* kind === 'Secret' ? genericSecret(place, name, type, sources) : configMap(place, name, sources);
  const options = [own.generatorOptions, from.options];
  const object = options.reduce(
    (marked, some) =>
      withPairs(withPairs(marked, 'metadata.labels', some?.labels), 'metadata.annotations', some?.annotations),
    namespace ? withPairs(plain, 'metadata', { namespace }) : plain,
  );
  return { object, names: [name], isHashed: !options.some((some) => some?.disableNameSuffixHash) };
}

/** A generated object is new, or goes into one of a base. */
function joined(items: readonly Item[], made: Item, { name, behavior }: Generator): Item[] {
  const { kind } = made.object;
  const old = items.find(({ object, names }) => object.kind === kind && names.includes(name));
  if ((behavior === 'merge' || behavior === 'replace') !== (old !== undefined)) {
    const why = old ? 'exists; behavior must be merge or replace' : 'does not exist; cannot merge or replace';
    throw wrong(`merging from generator: ${kind} "${name}" ${why}`);
  }
  if (old === undefined) return [...items, made];
  const object = ['data', 'metadata.labels', 'metadata.annotations'].reduce(
    (merged, path) => withPairs(merged, path, at<Labels>(made.object, path)),
    behavior === 'merge' ? old.object : { ...made.object, metadata: old.object.metadata },
  );
  return items.with(items.indexOf(old), { ...old, object, isHashed: old.isHashed && made.isHashed });
}

function* patched(place: Invocation, items: Item[], { path, patch, target }: Patch): Run<Item[]> {
  const text = path === undefined ? patch : yield* readFile(absolute(place, String(path)));
  if (typeof text !== 'string') throw wrong(`failed to get the patch file from path(${path}): file does not exist`);
  const { documents, error } = parseYaml(text);
  if (error !== undefined) throw wrong(`unable to parse SM or JSON patch from [${path ?? text}]: ${error.message}`);
  return documents.reduce((before, { value: change }) => {
    const meant = target ?? { kind: at(change, 'kind') ?? '', name: at(change, 'metadata.name') ?? '' };
    if (!target && !before.some((item) => isMeant(item, meant)))
      throw wrong(`no resource matches strategic merge patch "${meant.kind}/${meant.name}"`);
    return before.flatMap((item) => {
      if (!isMeant(item, meant)) return item;
      return at(change, '$patch') === 'delete' ? [] : { ...item, object: changed(item.object, change) };
    });
  }, items);
}

function isMeant(
  { object, names }: Item,
  { kind = '.*', name = '.*', labelSelector = '' }: NonNullable<Patch['target']>,
): boolean {
  const read = parseSelector(String(labelSelector));
  if ('error' in read) throw wrong(read.error);
  const fits = (pattern: string, text: string): boolean => {
    const regex = goRegex(`^(?:${pattern})$`);
    if (regex instanceof PatternError) throw wrong(regex.message);
    return regex.test(text);
  };
  return (
    fits(kind, String(object.kind)) &&
    names.some((one) => fits(name, one)) &&
    matches(read.selector, object.metadata.labels)
  );
}

function changed(object: KubernetesObject, change: unknown): KubernetesObject {
  if (Array.isArray(change)) return applyJsonPatch(object, change) as KubernetesObject;
  const { apiVersion, kind, metadata } = object;
  const meant = withPairs({ ...(change as KubernetesObject), apiVersion, kind }, 'metadata', { name: metadata.name });
  return applyStrategicMergePatch(object as never, meant as never, fieldTypeOf(kind)) as never;
}
