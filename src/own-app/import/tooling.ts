/** Some manifests are not meant for a plain `kubectl apply`. This does what their authors' tools would do first. */
import type { KubernetesObject } from '../../model/api/object.ts';
import { podTemplateOf } from '../../model/objects/references.ts';
import { YAML_NAME } from '../shared/repository-files.ts';
import { type Build, type Entry, isDeclined } from './build.ts';

/** ko builds its images and fills in their names. An image that may never be pulled is loaded onto the nodes by hand. */
const REWRITES: readonly (readonly [name: string, found: RegExp, instead: (found: string) => string])[] = [
  ['ko://', /(?<="image":")ko:\/\/[^"]+/g, (image) => image.replace('ko://', 'ko.local/').toLowerCase()],
  ['imagePullPolicy: Never', /(?<="imagePullPolicy":")Never/g, () => 'IfNotPresent'],
];

export const afterTooling = ({ choice, lacking }: Build, entries: readonly Entry[]): Entry[] =>
  entries.map((entry, i) => {
    if (podTemplateOf(entry.object) === undefined) return entry;
    const { name, generateName } = entry.object.metadata;
    const given = JSON.stringify(entry.object);
    const rewrites = REWRITES.filter(([, found]) => given.search(found) >= 0);
    const isNameless = !name && typeof generateName === 'string';
    const names = [...rewrites.map(([one]) => one), ...(isNameless ? ['generateName'] : [])];
    lacking.tooling.push(...names);
    if (names.length === 0 || isDeclined(choice, 'tooling')) return entry;
    const object: KubernetesObject = JSON.parse(
      rewrites.reduce((text, [, found, instead]) => text.replace(found, instead), given),
    );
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
