/** What is left standing of a forecast when the reader does something. */
import type { KubernetesObject } from '../../../model/api/object.ts';
import type { Mark } from '../../../model/cluster.ts';
import { keyOf } from '../../../model/objects/keys.ts';
import type { Forecast } from '../../../model/protocol/blame.ts';
import type { Finding, Repair } from '../../../model/protocol/diagnosis.ts';

/** The index of the last mark that may have changed the cluster. A typed line counts once the shell has recorded a write. */
export const lastChangeAmong = (marks: readonly Mark[], typedWriteAt = Number.NEGATIVE_INFINITY): number =>
  marks.findLastIndex(({ at, isTyped }) => !isTyped || at <= typedWriteAt);

interface Tested {
  readonly repair: Repair;
  /** The keys of the finding's subject and of the objects that the repair changes, and what was asked of them then. */
  readonly keys: readonly string[];
  readonly asked: string;
}

/** A finding keeps its repair until a forecast says otherwise, or one of the objects that it concerns is changed. */
export class StandingRepairs {
  readonly #objectOf: (key: string) => KubernetesObject | undefined;
  readonly #tested = new Map<string, Tested>();

  constructor(objectOf: (key: string) => KubernetesObject | undefined) {
    this.#objectOf = objectOf;
  }

  forget(): void {
    this.#tested.clear();
  }

  /** A forecast that is under way may not have come to a finding's repair yet. */
  learn({ obvious, prognoses, isDone }: Forecast & { readonly isDone: boolean }, findings: readonly Finding[]): void {
    if (isDone) this.forget();
    if (obvious?.repair && !(obvious.id in this.of(findings))) this.#keep(obvious.id, obvious.repair, findings);
    for (const { id, outlook, repair } of prognoses) {
      if (outlook.heals === 'fully') this.#tested.delete(id);
      if (repair) this.#keep(id, repair, findings);
    }
  }

  /** By the ids of the findings. */
  of(findings: readonly Finding[]): Record<string, Repair> {
    const standing = [...this.#tested].filter(
      ([id, { keys, asked }]) => findings.some((one) => one.id === id) && asked === this.#askedOf(keys),
    );
    return Object.fromEntries(standing.map(([id, { repair }]) => [id, repair]));
  }

  #keep(id: string, repair: Repair, findings: readonly Finding[]): void {
    const keys = [
      ...findings.flatMap((one) => (one.id === id ? one.subject : [])),
      ...repair.acts.flatMap((act) => ('ref' in act ? keyOf(act.ref.kind, act.ref.namespace, act.ref.name) : [])),
    ];
    this.#tested.set(id, { repair, keys, asked: this.#askedOf(keys) });
  }

  #askedOf(keys: readonly string[]): string {
    const objects = keys.map((key) => this.#objectOf(key));
    return JSON.stringify(objects.map((one) => one && { ...one, metadata: one.metadata.labels, status: undefined }));
  }
}
