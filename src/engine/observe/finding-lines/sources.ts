/** Finds the file, and the document in it, from which an object was applied. */
import type { KubernetesObject } from '../../../model/api/object.ts';
import { compareQuantities, parseQuantity } from '../../../model/api/quantity.ts';
import { valueAt } from '../../../model/api/unvalidated.ts';
import { lastApplied } from '../../../model/dump/written.ts';
import type { SavedFile } from '../../../model/laptop.ts';
import type { LinesAsked } from '../../../model/protocol/finding-lines.ts';
import { isObject } from '../../api/patch/json.ts';
import { parseYaml, type YamlDocument } from '../../api/yaml.ts';

export type Path = readonly string[];

export interface Source {
  readonly live: KubernetesObject;
  readonly path: string;
  /** The whole text as the editor shows it, and the object's document in it. */
  readonly text: string;
  readonly document: YamlDocument;
  /** The text is saved, and the object was applied from it just as it stands there. */
  readonly isAsApplied: boolean;
}

/**
 * The files come in the order in which they are preferred. Of those that are not as applied, only open ones count,
 * and the one that kustomizations take the object from.
 */
export function sourceOf(live: KubernetesObject, files: readonly SavedFile[], asked: LinesAsked): Source | undefined {
  const candidates = files.flatMap(({ path, text }) => {
    const document = documentOf(live, text);
    return document ? { path, text, document, isAsApplied: isApplied(live, document.value) } : [];
  });
  const found =
    candidates.find(({ isAsApplied }) => isAsApplied) ??
    candidates.find(({ path }) => asked.open.includes(path) && hasLastApplied(live)) ??
    kustomized(live, candidates, files);
  if (found === undefined) return undefined;
  if (!Object.hasOwn(asked.drafts, found.path)) return { ...found, live };
  const text = asked.drafts[found.path] as string;
  const document = documentOf(live, text);
  return document && { live, path: found.path, text, document, isAsApplied: false };
}

/** The only file with the object that is a resource of a kustomization, if the object has all that the file says. */
function kustomized<File extends Pick<Source, 'path' | 'document'>>(
  live: KubernetesObject,
  candidates: readonly File[],
  files: readonly SavedFile[],
): File | undefined {
  if (candidates.length === 0) return undefined;
  const resources = files.filter(({ path }) => /(^|\/)kustomization\.ya?ml$/.test(path)).flatMap(resourcesOf);
  const [only, another] = candidates.filter(
    ({ path, document }) => resources.includes(path) && isPartOf(document.value, lastApplied(live)),
  );
  return another === undefined ? only : undefined;
}

function resourcesOf({ path, text }: SavedFile): string[] {
  const resources = valueAt(parseYaml(text).documents[0]?.value, 'resources');
  const folder = path.slice(0, path.lastIndexOf('/') + 1);
  return Array.isArray(resources) ? resources.map((one) => folder + String(one).replace(/^\.\//, '')) : [];
}

export const hasLastApplied = (live: KubernetesObject): boolean => lastApplied(live) !== undefined;

function documentOf({ kind, metadata: { name, namespace } }: KubernetesObject, text: string): YamlDocument | undefined {
  if (!text.includes(name) || !text.includes(kind)) return undefined;
  return parseYaml(text).documents.findLast(
    ({ value }) =>
      valueAt(value, 'kind') === kind &&
      valueAt(value, 'metadata', 'name') === name &&
      (!namespace || (valueAt(value, 'metadata', 'namespace') || namespace) === namespace),
  );
}

/** What Kustomize makes of a file has more in it than the file, so the comparison goes both ways. */
function isApplied(live: KubernetesObject, written: unknown): boolean {
  if (!hasLastApplied(live)) return isPartOf(written, live);
  const applied = lastApplied(live);
  if (!isObject(applied) || !isObject(applied.metadata)) return false;
  const { namespace: _, ...metadata } = applied.metadata;
  return isPartOf(written, applied) && isPartOf({ ...applied, metadata }, written);
}

/** Whether all that `part` says is also in `whole`, which may have more fields, and quantities in another form. */
export function isPartOf(part: unknown, whole: unknown): boolean {
  if (part === null || part === undefined) return true;
  if (Array.isArray(part)) return part.every((item, i) => isPartOf(item, Array.isArray(whole) ? whole[i] : undefined));
  if (isObject(part)) return Object.entries(part).every(([key, inner]) => isPartOf(inner, valueIn(whole, [key])));
  // The API server leaves out empty values.
  if (whole === undefined) return !part;
  const texts = [String(part), String(whole)] as const;
  return (
    part === whole ||
    (texts.every((one) => typeof parseQuantity(one) !== 'string') && compareQuantities(...texts) === 0)
  );
}

/** Unlike `valueAt`, it also goes into lists. */
export function valueIn(value: unknown, [key, ...rest]: Path): unknown {
  if (key === undefined) return value;
  const isThere = typeof value === 'object' && value !== null && Object.hasOwn(value, key);
  return isThere ? valueIn((value as Record<string, unknown>)[key], rest) : undefined;
}
