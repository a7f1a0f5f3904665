/** The calls in a ConfigMap that no pod mounts, and that Spring Cloud Kubernetes reads through the API by its name. */

import { fieldsAt } from '../../model/api/unvalidated.ts';
import { serviceNamed } from '../../model/apps/calls.ts';
import { mentionsIn } from '../../model/apps/mentions.ts';
import { type Entry, entriesOf } from '../../model/apps/setting-paths.ts';
import { keyOf } from '../../model/objects/keys.ts';
import type { ObjectStore } from '../../model/objects/object-store.ts';
import type { Address } from './code-addresses.ts';
import type { SourceFile } from './programs.ts';

const NAMES_CONFIG_MAP = /^spring\.cloud\.kubernetes\.config\.(sources\.\d+\.)?name$/;

const entriesIn = (name: string, value: unknown): Entry[] => entriesOf({ name, value: String(value), in: 'file' });

/** A ConfigMap that several programs read does not say which of them makes a call. */
export function inFetchedSettings(store: ObjectStore, files: readonly SourceFile[]): Address[] {
  const readers = files
    .filter(({ path }) => /(^|\/)(application|bootstrap)[^/]*\.(ya?ml|properties)$/.test(path))
    .flatMap(({ path, text, callers }) =>
      entriesIn(path, text)
        .filter((entry) => NAMES_CONFIG_MAP.test(entry.path.join('.')))
        .flatMap(({ value }) => callers.map((caller) => ({ caller, path, name: value.replace(/["']/g, '') }))),
    );
  return readers.flatMap(({ caller, path, name }) => {
    const { namespace = 'default' } = caller.metadata;
    const isShared = readers.some((one) => one.name === name && one.caller !== caller);
    return Object.entries(fieldsAt(store.get('ConfigMap', namespace, name), 'data'))
      .flatMap(([file, text]) => entriesIn(file, text))
      .flatMap(({ value, setting }) => [...mentionsIn(value, setting.name, 'file')])
      .flatMap(({ host, port }) => {
        const named = serviceNamed(store, host, namespace);
        return named && store.get('Service', ...named)
          ? { caller: isShared ? undefined : caller, service: keyOf('Service', ...named), port, path }
          : [];
      });
  });
}
