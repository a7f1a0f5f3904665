import type { KubernetesObject } from '../../model/api/object.ts';
import { isFields } from '../../model/api/unvalidated.ts';
import type { ManifestOutline } from '../../model/channel/query.ts';
import type { ApplyResult } from '../../model/cluster.ts';
import { messageOf } from '../../model/text/mistake.ts';
import { readYaml } from './read-yaml.ts';
import { badRequest } from './status.ts';
import { linesOfItems, type YamlDocument } from './yaml.ts';

/** What is wrong with a text, and where (from 1), when that is known. */
export interface ManifestError {
  readonly message: string;
  readonly line?: number;
  readonly column?: number;
}

export type Manifests =
  | {
      readonly objects: readonly KubernetesObject[];
      /** For each object, the document that it stands in. */
      readonly sources: readonly YamlDocument[];
      /** Why nothing behind the last object was read. */
      readonly ended?: ManifestError;
    }
  | { readonly error: ManifestError };

/**
 * Reads manifests: YAML or JSON, one document or many, Lists taken apart. As for kubectl, the objects before a mistake
 * count, and what follows it is not read.
 * Source of the sentences: staging/src/k8s.io/cli-runtime/pkg/resource/{builder,mapper,visitor}.go
 */
export function readManifests(text: string): Manifests {
  const { documents, mistake } = readYaml(text);
  const objects: KubernetesObject[] = [];
  const sources: YamlDocument[] = [];
  let ended: ManifestError | undefined = mistake && {
    message: messageOf(mistake),
    line: mistake.line,
    column: mistake.column,
  };
  for (const document of documents) {
    const { value, line } = document;
    const entries = itemsIn(value);
    const problem = entries.map(whatIsMissing).find((missing) => missing !== undefined);
    if (problem !== undefined) {
      ended = { message: problem, line, column: 1 };
      break;
    }
    objects.push(...(entries as KubernetesObject[]));
    for (const _ of entries) sources.push(document);
  }
  if (objects.length === 0) return { error: ended ?? { message: 'no objects passed to apply' } };
  return ended === undefined ? { objects, sources } : { objects, sources, ended };
}

export function outlineOf(text: string): ManifestOutline {
  const read = readManifests(text);
  if ('error' in read) return { objects: [], lines: [], isWhole: false };
  const lines = [...new Set(read.sources)].flatMap((document) => {
    const { value, line } = document;
    if (itemsIn(value)[0] === value) return line;
    // An item may be a list itself.
    const starts = linesOfItems(document);
    return (value as { items: unknown[] }).items.flatMap((item, i) => itemsIn(item).map(() => starts[i] ?? line));
  });
  return { objects: read.objects, lines, isWhole: read.ended === undefined };
}

/** The results of applying a manifest's objects, together with the warnings about its text. */
export function withRemarks(read: Manifests, results: readonly ApplyResult[]): ApplyResult[] {
  if ('error' in read) return [{ verb: 'failed', status: badRequest(read.error.message) }];
  const told = results.map((result, i) => {
    const remark = read.sources[i]?.remark;
    return remark === undefined ? result : { ...result, warnings: [remark, ...(result.warnings ?? [])] };
  });
  return read.ended === undefined ? told : [...told, { verb: 'failed', status: badRequest(read.ended.message) }];
}

/** The items of a list, or else the value alone. Those of a `RoleList` need not say that they are Roles. */
function itemsIn(value: unknown): unknown[] {
  if (!isFields(value) || typeof value.kind !== 'string') return [value];
  const { apiVersion, kind, items } = value;
  if (!kind.endsWith('List') || !Array.isArray(items)) return [value];
  const given = kind === 'List' ? {} : { apiVersion, kind: kind.slice(0, -'List'.length) };
  return items.flatMap((item) => itemsIn(isFields(item) ? { ...given, ...item } : item));
}

/** kubectl needs to know what an object is before it can ask the server for it. */
function whatIsMissing(entry: unknown): string | undefined {
  if (!isFields(entry)) return 'a manifest is a mapping with apiVersion, kind and metadata; this is none';
  if (typeof entry.kind !== 'string' || entry.kind === '') return "Object 'Kind' is missing";
  if (typeof entry.apiVersion !== 'string' || entry.apiVersion === '') return "Object 'apiVersion' is missing";
  return isFields(entry.metadata) ? undefined : `metadata of ${entry.kind} is missing: an object needs a name`;
}
