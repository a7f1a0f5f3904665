/** Finds the line of a file that each finding is about. A line counts only while the cluster has what it says. */
import type { KubernetesObject } from '../../../model/api/object.ts';
import { matchesAll } from '../../../model/api/selectors.ts';
import type { SavedFile } from '../../../model/laptop.ts';
import { keyOf, splitKey } from '../../../model/objects/keys.ts';
import type { Finding, Repair } from '../../../model/protocol/diagnosis.ts';
import type { FindingLine, LineNote, LinesAsked } from '../../../model/protocol/finding-lines.ts';
import { isObject } from '../../api/patch/json.ts';
import { childAt, nodesOf } from '../../api/yaml-nodes.ts';
import { correctionOf, pathsChangedBy, targetOf } from './correction.ts';
import { type FaultyField, faultyFieldOf } from './fields.ts';
import { isPartOf, type Path, type Source, sourceOf, valueIn } from './sources.ts';

interface Objects {
  get(kind: string, namespace: string | null, name: string): KubernetesObject | undefined;
  list(kind: string, namespace?: string): KubernetesObject[];
}

type SourceOfKey = (key: string | undefined) => Source | undefined;

interface Place {
  readonly source: Source;
  readonly field: Path;
}

export function findingLines(objects: Objects, files: readonly SavedFile[], asked: LinesAsked): FindingLine[] {
  const known = new Map<string, Source | undefined>();
  const sourceOfKey: SourceOfKey = (key) => {
    if (key === undefined || known.has(key)) return known.get(key ?? '');
    const { kind, namespace, name } = splitKey(key);
    const live = key.includes('/') ? objects.get(kind, namespace, name) : undefined;
    known.set(key, live && sourceOf(live, files, asked));
    return known.get(key);
  };
  return asked.findings.flatMap((finding) => {
    const line = lineOf(finding, asked.repairs[finding.id], sourceOfKey);
    return line ? [line, ...evidenceOf(finding, objects, sourceOfKey)] : [];
  });
}

function lineOf(finding: Finding, repair: Repair | undefined, sourceOfKey: SourceOfKey): FindingLine | undefined {
  const { id, subject, chain, fact, changes = [], fault } = finding;
  if (fault !== undefined) return undefined;
  const faulty = faultyFieldOf(fact);
  const repaired = repair && sourceOfKey(targetOf(repair));
  const correction = repair && repaired && correctionOf(repaired, repair);
  const ofRepair =
    repair && repaired ? pathsChangedBy(repair, repaired.live).map((field) => ({ source: repaired, field })) : [];
  const ofChanges = changes.flatMap(({ object, field }) => placesIn(sourceOfKey(object), (text) => text === field));
  const ofFact = faulty ? [subject, ...chain].flatMap((key) => placesOfField(sourceOfKey(key), faulty)) : [];
  const place = [...ofRepair, ...ofChanges, ...ofFact].find(isInCluster);
  // The words fit only the field that the fact is about.
  const isOfFact = ({ source, field }: Place): boolean =>
    place?.source === source && field.every((key, i) => place.field[i] === key);
  const note: LineNote = faulty && ofFact.some(isOfFact) ? faulty.note : 'cause';
  if (place !== undefined) {
    const isCorrected = correction && place.source === repaired;
    return { finding: id, path: place.source.path, line: lineAt(place), note, ...(isCorrected && { correction }) };
  }
  const source = correction ? repaired : sourceOfKey(subject);
  if (source === undefined || !source.isAsApplied || !isPartOf(source.document.value, source.live)) return undefined;
  const line = lineAt({ source, field: ['metadata', 'name'] });
  return { finding: id, path: source.path, line, note: 'fails', ...(correction && { correction }) };
}

/** The label that a selector was probably meant to ask for. */
function evidenceOf({ id, subject, fact }: Finding, objects: Objects, sourceOfKey: SourceOfKey): FindingLine[] {
  if (fact.say !== 'selector-matches-none' || fact.near === undefined) return [];
  const [kind = '', title = ''] = fact.near.split(' ');
  const [name = '', namespace = 'default'] = title.split('/').reverse();
  const label = fact.labels?.split(',').find((one) => !fact.selector.split(',').includes(one));
  const [key = '', value = ''] = label?.split('=') ?? [];
  const source = sourceOfKey(keyOf(kind, namespace, name));
  const field = [...(kind === 'Pod' ? [] : ['spec', 'template']), 'metadata', 'labels', key];
  if (source === undefined || namespace !== splitKey(subject).namespace || !isInCluster({ source, field })) return [];
  const count = objects
    .list('Pod', namespace)
    .filter((pod) => matchesAll({ [key]: value }, pod.metadata.labels)).length;
  return [{ finding: id, path: source.path, line: lineAt({ source, field }), note: 'hasLabel', count }];
}

function placesOfField(source: Source | undefined, { paths, value, container }: FaultyField): Place[] {
  const isInContainer = (text: string): boolean => container === undefined || text.includes(`ontainers[${container}]`);
  return paths.flatMap((pattern) =>
    placesIn(
      source,
      (text, found) => pattern.test(text) && isInContainer(text) && (value ?? String(found)) === String(found),
    ),
  );
}

/** The fields of a document that pass a test, which gets their paths as text and their values. */
function placesIn(source: Source | undefined, isIt: (text: string, value: unknown) => boolean): Place[] {
  if (source === undefined) return [];
  const search = (value: unknown, field: Path, text: string): Place[] => {
    const inner = Array.isArray(value)
      ? value.flatMap((item, i) => search(item, [...field, `${i}`], `${text}[${valueIn(item, ['name']) ?? i}]`))
      : Object.entries(isObject(value) ? value : {}).flatMap(([key, item]) =>
          search(item, [...field, key], text ? `${text}.${key}` : key),
        );
    return isIt(text, value) ? [{ source, field }, ...inner] : inner;
  };
  return search(source.document.value, [], '');
}

function isInCluster({ source: { document, live }, field }: Place): boolean {
  const written = valueIn(document.value, field);
  return written !== undefined && isPartOf(written, valueIn(live, field));
}

function lineAt({ source: { document }, field }: Place): number {
  const root = nodesOf(document.text);
  const from = (root && childAt(root, field)?.from) ?? 0;
  return document.line + document.text.slice(0, Math.max(0, from)).split('\n').length - 1;
}
