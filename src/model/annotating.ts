import type { Act } from './act.ts';
import { splitKey } from './keys.ts';
import { quoted } from './shell-word.ts';

/** Null removes one. */
export type Annotations = Readonly<Record<string, string | null>>;

/** What `kubectl annotate --overwrite` does to the object with that key. */
export function annotating(key: string, annotations: Annotations): Act {
  const ref = splitKey(key);
  const words = Object.entries(annotations).map(([name, value]) => quoted(value ? `${name}=${value}` : `${name}-`));
  const line = `kubectl annotate ${ref.kind.toLowerCase()}/${ref.name} -n ${ref.namespace} --overwrite ${words.join(' ')}`;
  return { act: 'patch', ref, type: 'merge', patch: { metadata: { annotations } }, line };
}
