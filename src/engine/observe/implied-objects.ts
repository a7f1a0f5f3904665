import type { KubernetesObject } from '../../model/api/object.ts';
import { kindNamed } from '../api/kinds/index.ts';
import type { Stored } from '../components/apiserver/implied-objects.ts';
import { IMPLIED } from '../components/apiserver/serve-request.ts';
import type { KeyValue } from '../components/etcd/messages.ts';
import { keysBelow, type Store } from '../components/etcd/state.ts';
import type { Kernel } from '../kernel/kernel.ts';
import { impliedWritesIn } from '../nodes/unwritten-keys.ts';
import { objectOf } from './frames.ts';

interface Source {
  readonly kernel: Kernel;
  store(): Store | undefined;
}

/** What an API server would list of a kind that it stores only on demand; undefined for any other kind. */
export function listImplied(cluster: Source, name: string): KubernetesObject[] | undefined {
  const kind = kindNamed(name);
  const keys = kind && IMPLIED.includes(kind) && cluster.store()?.keys;
  if (!keys) return undefined;
  const stored: Stored = {
    get: (key) => keys.get(key)?.value,
    list: ({ storage }) => keysBelow(keys, storage).map((key) => objectOf(keys.get(key) as KeyValue)),
  };
  const all = new Map(stored.list(kind).map((object) => [kind.storage + object.metadata.name, object]));
  for (const write of impliedWritesIn(cluster.kernel, stored, kind)) {
    if (write.op === 'put') all.set(write.key, write.value);
    else all.delete(write.key);
  }
  return [...all.values()].sort((a, b) => (a.metadata.name < b.metadata.name ? -1 : 1));
}
