import { part } from '../../../engine/kernel/parts.ts';
// This declares the part.
import type {} from '../../../engine/setup/bootstrap.ts';
import type { KubernetesObject } from '../../../model/api/object.ts';
import { COPY_NOTES, type CopyNote } from '../../../model/dump/copy.ts';
import type { Omission } from '../../../model/import/protocol.ts';
import { keyIn, keyOf } from '../../../model/objects/keys.ts';

/** The valid objects of a dump while they are being made into a copy, and what is to be said about that. */
export class Dump {
  readonly omissions: Omission[] = [];
  readonly #byKind = new Map<string, Map<string, KubernetesObject>>();
  readonly #notes = new Map<CopyNote['about'], Set<string>>();
  readonly #version: string | undefined;

  /** Objects are checked as an API server of this version would. */
  constructor(version: string | undefined) {
    this.#version = version;
  }

  /** Returns the object with its defaults, or undefined if the API server would refuse it. */
  add<T extends KubernetesObject>(given: T, path = ''): T | undefined {
    const object = part('cluster-copy').storable(given, this.#version);
    if (typeof object === 'string') return void this.omissions.push({ why: 'refused', path, detail: object });
    this.replace(object);
    return object as T;
  }

  replace<T extends KubernetesObject>(object: T): void {
    this.#byKind.set(object.kind, (this.#byKind.get(object.kind) ?? new Map()).set(keyIn(object), object));
  }

  annotate(object: KubernetesObject, added: Readonly<Record<string, string>>): void {
    const annotations = { ...object.metadata.annotations, ...added };
    this.replace({ ...object, metadata: { ...object.metadata, annotations } });
  }

  remove(object: KubernetesObject): void {
    this.#byKind.get(object.kind)?.delete(keyIn(object));
  }

  get<T extends KubernetesObject>(kind: string, namespace: string | undefined, name: string): T | undefined {
    return this.#byKind.get(kind)?.get(keyOf(kind, namespace, name)) as T | undefined;
  }

  list<T extends KubernetesObject>(kind: string): T[] {
    return [...(this.#byKind.get(kind)?.values() ?? [])] as T[];
  }

  get objects(): KubernetesObject[] {
    return [...this.#byKind.keys()].flatMap((kind) => this.list(kind));
  }

  note(about: CopyNote['about'], name: string): void {
    this.#notes.set(about, (this.#notes.get(about) ?? new Set<string>()).add(name));
  }

  get notes(): CopyNote[] {
    const order = Object.keys(COPY_NOTES);
    return [...this.#notes]
      .map(([about, names]) => ({ about, names: [...names] }))
      .sort((a, b) => order.indexOf(a.about) - order.indexOf(b.about));
  }
}

export const fullNameOf = ({ metadata: { namespace, name } }: KubernetesObject): string =>
  namespace ? `${namespace}/${name}` : name;
