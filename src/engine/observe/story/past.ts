import type { KubernetesObject } from '../../../model/api/object.ts';
import type { EtcdEvent } from '../../components/etcd/messages.ts';

interface Version {
  readonly at: number;
  readonly revision: number;
  /** Undefined once it is deleted. */
  readonly object: KubernetesObject | undefined;
}

const nameOf = ({ metadata }: KubernetesObject): string => `${metadata.namespace}/${metadata.name}`;

/**
 * The objects of one kind at any moment of a story. The copy of the cluster has to run ahead of a step to know that it is
 * complete, but the step's sentence must count what the reader sees when the step ends.
 */
export class PastObjects {
  private readonly initial: readonly KubernetesObject[];
  private readonly revision: number;
  private readonly versions = new Map<string, Version[]>();

  constructor(initial: readonly KubernetesObject[], revision: number) {
    this.initial = initial;
    this.revision = revision;
  }

  /** Records a write that etcd committed at that time. Each API server hears of it, so it may come more than once. */
  record({ type, kv }: EtcdEvent, at: number): void {
    const name = nameOf(kv.value as KubernetesObject);
    const versions = this.versions.get(name) ?? [];
    if (kv.modRevision <= (versions.at(-1)?.revision ?? this.revision)) return;
    versions.push({ at, revision: kv.modRevision, object: type === 'put' ? kv.value : undefined });
    this.versions.set(name, versions);
  }

  /** Without an object's writes from the revision on that `hiddenFrom` gives. */
  at(time: number, hiddenFrom: (name: string) => number | undefined): readonly KubernetesObject[] {
    const changed = new Map<string, KubernetesObject | undefined>();
    for (const [name, versions] of this.versions) {
      const hidden = hiddenFrom(name) ?? Number.POSITIVE_INFINITY;
      const version = versions.findLast(({ at, revision }) => at <= time && revision < hidden);
      if (version !== undefined) changed.set(name, version.object);
    }
    const unchanged = this.initial.filter((object) => !changed.has(nameOf(object)));
    return [...unchanged, ...[...changed.values()].filter((object) => object !== undefined)];
  }
}
