/**
 * Keys and certificates that an app makes for itself as it is installed. The simulated ones are of no use in a real
 * cluster, and would keep the app from making real ones there.
 */
import type { KubernetesObject } from '../api/object.ts';
import { containersOf } from '../api/pod-template.ts';
import { type Fields, fieldsAt, listAt, remove } from '../api/unvalidated.ts';
import { podTemplateOf } from '../objects/references.ts';

/** The names of a workload's executables, which client-go sends as the field manager. */
export function programsOf(object: KubernetesObject): string[] {
  const template = podTemplateOf(object);
  const paths = (template ? containersOf(template) : []).map(({ command, image = '' }) => command?.[0] ?? image);
  // What these two write may just as well have come from the user.
  return paths.map((path) => path.replace(/.*\/|[:@].*/g, '')).filter((name) => name !== 'kubectl' && name !== 'helm');
}

const writesOf = (object: KubernetesObject, programs: readonly string[]): Fields[] =>
  listAt(object.metadata, 'managedFields').filter(({ manager }) => programs.includes(String(manager)));

export const isWrittenBy = (object: KubernetesObject, programs: readonly string[]): boolean =>
  writesOf(object, programs).length > 0;

/** Whether it is a Secret that nobody but those programs has written. */
export const isGeneratedSecret = (object: KubernetesObject, programs: readonly string[]): boolean =>
  object.kind === 'Secret' &&
  isWrittenBy(object, programs) &&
  writesOf(object, programs).length === object.metadata.managedFields?.length;

/** Removes from a manifest what those programs have put into the live object: a Secret's values, and webhooks' CAs. */
export function removeGeneratedKeys(
  manifest: KubernetesObject,
  live: KubernetesObject,
  programs: readonly string[],
): void {
  for (const { fieldsV1 = {} } of writesOf(live, programs)) {
    if (manifest.kind === 'Secret') {
      const data = fieldsAt(manifest, 'data');
      remove(data, ...Object.keys(data).filter((key) => `f:${key}` in fieldsAt(fieldsV1, 'f:data')));
      if (Object.keys(data).length === 0) remove(fieldsAt(manifest), 'data');
    }
    if (!hasCaBundle(fieldsV1)) continue;
    for (const webhook of [...listAt(manifest, 'webhooks'), fieldsAt(manifest, 'spec', 'conversion', 'webhook')])
      remove(fieldsAt(webhook, 'clientConfig'), 'caBundle');
  }
}

const hasCaBundle = (managed: unknown): boolean =>
  Object.entries(fieldsAt(managed)).some(([name, inner]) => name === 'f:caBundle' || hasCaBundle(inner));
