import type { KubernetesObject } from '../../../model/api/object.ts';
import type { Kind } from '../../api/kinds/kind.ts';
import { isWanted, type WatchFilter } from './watch-filter.ts';
import type { Write } from './write.ts';

/** A stored object in the version that was asked for. */
export function asServed({ conversion }: Kind, stored: KubernetesObject): KubernetesObject {
  return conversion?.toServed(stored) ?? stored;
}

/** What `find` gives for a filter. The fields of objects that a webhook converts are known only after it has. */
export function selected(
  { conversion }: Kind,
  filter: WatchFilter,
  find: (filter: WatchFilter) => KubernetesObject[] | undefined,
): KubernetesObject[] | undefined {
  if (!conversion?.toAllServed) return find(filter);
  const stored = find({ ...filter, fields: [] });
  return stored && conversion.toAllServed(stored).filter((object) => isWanted(filter, object));
}

/** A write whose object goes to etcd in the version for storage; the client hears of it in its own. */
export function inStoredVersion(kind: Kind, write: Write): Write {
  const { conversion, storage } = kind;
  if (conversion === undefined) return write;
  let { object } = write;
  const operations = write.operations.map((operation) => {
    if (operation.op !== 'put' || !operation.key.startsWith(storage)) return operation;
    const value = conversion.toStored(operation.value);
    if (operation.value === object) object = asServed(kind, value);
    return { ...operation, value };
  });
  return { ...write, operations, ...(object && { object }) };
}
