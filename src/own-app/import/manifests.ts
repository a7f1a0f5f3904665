/** Reads plain manifests. A mistake costs only the document that has it. */
import { readManifests } from '../../engine/cluster.ts';
import { isDumped, valueAt } from '../../model/api/unvalidated.ts';
import { cleanDump } from '../../model/dump/clean.ts';
import { dropSecretValues } from '../../model/dump/secrets.ts';
import { splitKey } from '../../model/objects/keys.ts';
import { decodeFile } from '../../model/text/decode-text.ts';
import type { Build, Entry } from './build.ts';
import { isOfTool, textOf } from './skim.ts';

/** What kubectl prints where it finds nothing. */
const EMPTY_LIST = /^(?=[^-]{0,400}$).*\bitems"?: *(\[\]|null)/s;

export function entriesOfFile(build: Build, path: string): Entry[] {
  const file = build.repository.files[path] as string;
  build.used.set(path, file);
  const text = build.variables.filledIn(textOf(file));
  if (EMPTY_LIST.test(text)) return [];
  const whole = readManifests(text);
  const isWhole = !('error' in whole || whole.ended) || 'unreadable' in decodeFile(file);
  const documents = isWhole ? [] : documentsOf(text);
  const reads = documents.length === 0 ? [whole] : documents.map(readManifests);
  return reads.flatMap((read) => {
    const error = 'error' in read ? read.error : read.ended;
    if (error !== undefined) {
      const line = text.split('\n')[(error.line ?? 0) - 1] ?? '';
      const why = /\{\{|\{%|<%/.test(line) ? 'template' : 'invalid';
      build.omissions.push({ why, path, line: error.line, detail: error.message.replace(/^line [^:]*: /, '') });
    }
    if ('error' in read) return [];
    for (const { remark } of new Set(read.sources)) {
      const [line, column = 1] = remark?.match(/\d+/g)?.map(Number) ?? [];
      if (line === undefined) continue;
      const detail = /[^\s"':]+/.exec(text.split('\n')[line - 1]?.slice(column - 1) ?? '')?.[0];
      build.omissions.push({ why: 'repeated-key', path, line, detail });
    }
    return read.objects.flatMap((object, i) => {
      const { value, line, text: own } = read.sources[i] ?? {};
      return isOfTool(object) ? [] : { object, path, line, ...(value === object && { text: own }) };
    });
  });
}

/** Each has empty lines in front of it, so that its lines keep their numbers. */
function documentsOf(text: string): string[] {
  let before = 0;
  return text.split(/^---(?=\s|$).*$/m).flatMap((document) => {
    const padded = '\n'.repeat(before) + document;
    before += document.split('\n').length - 1;
    return /^\s*[^\s#]/m.test(document) ? padded : [];
  });
}

/** Leaves out the pods that only `helm test` runs, and hooks for other occasions than an installation. */
export function withoutTestHooks({ omissions }: Build, entries: readonly Entry[]): Entry[] {
  return entries.filter(({ object, path, line }) => {
    const hook = valueAt(object, 'metadata', 'annotations', 'helm.sh/hook');
    if (typeof hook !== 'string' || hook.includes('install')) return true;
    if (hook.includes('test')) omissions.push({ why: 'test-hook', path, line, detail: object.metadata.name });
    return false;
  });
}

/** Nobody writes such a pod, so it was exported, even if a script has removed its status and its UID. */
const isControlledPod = ({ kind, metadata }: Entry['object']): boolean =>
  kind === 'Pod' && Boolean(metadata.ownerReferences ?? metadata.labels?.['pod-template-hash']);

/** Turns the output of `kubectl get -o yaml` into manifests. Secrets that were listed in bulk lose their values. */
export function withoutDumps({ choice, copy, omissions, used }: Build, entries: readonly Entry[]): readonly Entry[] {
  const placed = entries.find(({ object }) => isControlledPod(object));
  if (placed && !choice.redeploys) omissions.push({ why: 'unplaced', path: placed.path });
  const paths = new Set(entries.filter(({ object }) => isDumped(object)).map(({ path }) => path));
  const [path] = paths;
  if (path === undefined) return entries;
  const listed = entries.filter(({ object, text }) => isDumped(object) && text === undefined);
  const secrets = listed.filter(({ object }) => object.kind === 'Secret');
  if (secrets.length > 0) {
    dropSecretValues(listed.map(({ object }) => object));
    for (const entry of listed) used.delete(entry.path);
    omissions.push({ why: 'secret-values', path: secrets[0]?.path ?? path });
  }
  // An owner may be in another file than what it has made, so all dumps are cleaned together.
  const { objects, leftOut } = cleanDump(
    entries.filter((entry) => paths.has(entry.path)).map(({ object }) => object),
    (key) => [splitKey(key)].some(({ kind, namespace, name }) => copy.get(kind, namespace || null, name)),
  );
  const kinds = leftOut.map(({ kind }) => kind);
  const counted = [...new Set(kinds)].map((kind) => `${kinds.filter((other) => other === kind).length} × ${kind}`);
  omissions.push({ why: 'dump', path, ...(counted.length > 0 && { detail: counted.join(', ') }) });
  const cleaned = objects.map((object) => ({ object, path }));
  return [...cleaned, ...entries.filter((entry) => !paths.has(entry.path))];
}
