import type { KubernetesObject } from '../../../model/api/object.ts';
import type { Feature } from '../../../model/versions/features.ts';
import { age } from './age.ts';

/** What stands in one column of one row. */
export type Cell = string | number | boolean | null;

export interface TableColumn {
  readonly name: string;
  readonly type: string;
  readonly format: string;
  readonly description: string;
  readonly priority: number;
}

export interface Columns<Object extends KubernetesObject = KubernetesObject> {
  /** `*` marks columns that only `-o wide` shows, `:i`, `:b` and `:d` integers, booleans and dates. */
  readonly names: string;
  /** Further ones, whose names may be any text. */
  readonly more?: readonly TableColumn[];
  /** `now` is what ages are relative to, and `listed` has all objects of the table. */
  cells(object: Object, now: number, version?: string, listed?: readonly Object[]): Cell[];
  /** The columns that replace these in versions with a feature. */
  readonly newer?: Columns<Object> & { readonly feature: Feature };
}

export const NONE = '<none>';

/** For kinds that the server has no columns for. */
export const CREATED_AT: Columns = {
  names: 'Name,Created At:d',
  cells: ({ metadata }) => [metadata.name, metadata.creationTimestamp ?? ''],
};

export function created(object: KubernetesObject, now: number): string {
  return age(object.metadata.creationTimestamp, now);
}

export function countOf(values: object | undefined): number {
  return values === undefined ? 0 : Object.keys(values).length;
}

/** `k=v,k2=v2` by key, or `<none>`. */
export function labelsText(labels: Readonly<Record<string, string>> | undefined): string {
  const pairs = Object.keys(labels ?? {})
    .sort()
    .map((key) => `${key}=${labels?.[key]}`);
  return pairs.join(',') || NONE;
}
