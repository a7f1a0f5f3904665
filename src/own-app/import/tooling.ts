/** Some manifests are not meant for a plain `kubectl apply`. This does what their authors' tools would do first. */

import type { KubernetesObject } from '../../model/api/object.ts';
import { type Fields, nestedFieldsOf } from '../../model/api/unvalidated.ts';
import { podTemplateOf } from '../../model/objects/references.ts';
import { YAML_NAME } from '../shared/repository-files.ts';
import { type Build, type Entry, isDeclined } from './build.ts';

/** Replaces the values of a field that begin with `start`. */
interface Rewrite {
  readonly name: string;
  readonly field: string;
  readonly start: string;
  instead(value: string): string;
}

/** ko builds its images and fills in their names. An image that may never be pulled is loaded onto the nodes by hand. */
const REWRITES: readonly Rewrite[] = [
  {
    name: 'ko://',
    field: 'image',
    start: 'ko://',
    instead: (image) => image.replace('ko://', 'ko.local/').toLowerCase(),
  },
  { name: 'imagePullPolicy: Never', field: 'imagePullPolicy', start: 'Never', instead: () => 'IfNotPresent' },
];

const placesOf = ({ field, start }: Rewrite, object: KubernetesObject): Fields[] =>
  nestedFieldsOf(object).filter((fields) => String(fields[field]).startsWith(start));

export const afterTooling = ({ choice, lacking }: Build, entries: readonly Entry[]): Entry[] =>
  entries.map((entry, i) => {
    if (podTemplateOf(entry.object) === undefined) return entry;
    const { name, generateName } = entry.object.metadata;
    const rewrites = REWRITES.filter((rewrite) => placesOf(rewrite, entry.object).length > 0);
    const isNameless = !name && typeof generateName === 'string';
    const names = [...rewrites.map((rewrite) => rewrite.name), ...(isNameless ? ['generateName'] : [])];
    lacking.tooling.push(...names);
    if (names.length === 0 || isDeclined(choice, 'tooling')) return entry;
    const object = structuredClone(entry.object);
    for (const rewrite of rewrites)
      for (const fields of placesOf(rewrite, object))
        fields[rewrite.field] = rewrite.instead(String(fields[rewrite.field]));
    const number = entries.slice(0, i + 1).filter((one) => one.object.metadata.generateName === generateName).length;
    const metadata = { ...object.metadata, ...(isNameless && { name: `${generateName}${number}` }) };
    return { path: entry.path, line: entry.line, object: { ...object, metadata } };
  });

/** The same for the values and templates of a chart, which it changes in place. */
export function allowPulls({ choice, lacking }: Build, files: Map<string, string>): void {
  for (const [path, text] of files) {
    const changed = YAML_NAME.test(path)
      ? text.replace(/^( *(?:imageP|p)ullPolicy: *["']?)Never\b/gm, '$1IfNotPresent')
      : text;
    if (changed === text) continue;
    lacking.tooling.push('imagePullPolicy: Never');
    if (!isDeclined(choice, 'tooling')) files.set(path, changed);
  }
}
