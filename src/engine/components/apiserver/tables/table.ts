import type { KubernetesObject } from '../../../../model/api/object.ts';
import { hasFeature } from '../../../../model/versions/features.ts';
import { type Cell, type Columns, CREATED_AT, type TableColumn } from '../../../api/kinds/columns.ts';
import { kindNamed } from '../../../api/kinds/index.ts';
import type { Kind } from '../../../api/kinds/kind.ts';
import { partialOf } from '../partial-metadata.ts';

export interface TableRow {
  readonly cells: readonly Cell[];
  readonly conditions?: readonly object[];
  readonly object?: object;
}

/** What `kubectl get` asks for: the server decides on columns and cells. */
export interface Table {
  readonly kind: 'Table';
  readonly apiVersion: 'meta.k8s.io/v1';
  readonly metadata: object;
  readonly columnDefinitions?: readonly TableColumn[];
  readonly rows: readonly TableRow[];
}

/** How much of the object travels with its row. */
export type IncludeObject = 'None' | 'Metadata' | 'Object';

const TYPES = { i: 'integer', b: 'boolean', d: 'date' } as const;
const SUCCEEDED = [finished('Succeeded', 'The pod has completed successfully.')];
const FAILED = [finished('Failed', 'The pod failed.')];
const known = new WeakMap<Columns, readonly TableColumn[]>();

function columnsIn({ columns }: Kind, version: string | undefined): Columns {
  return columns.newer && hasFeature(version, columns.newer.feature) ? columns.newer : columns;
}

/** The columns of a kind; descriptions are left out. */
export function columnsOf(kind: Kind, version?: string): readonly TableColumn[] {
  const own = columnsIn(kind, version);
  const found = known.get(own);
  if (found !== undefined) return found;
  const columns = own.names.split(',').map((text): TableColumn => {
    const priority = text.endsWith('*') ? 1 : 0;
    const [name = '', type] = (priority === 1 ? text.slice(0, -1) : text).split(':');
    const isName = name === 'Name' || name === 'Attacher';
    return {
      name,
      type: type === undefined ? 'string' : TYPES[type as keyof typeof TYPES],
      format: isName ? 'name' : '',
      description: '',
      priority,
    };
  });
  columns.push(...(own.more ?? []));
  known.set(own, columns);
  return columns;
}

/** One object as a row of its kind's table, with ages relative to `now`. */
export function rowOf(
  object: KubernetesObject,
  now: number,
  include: IncludeObject = 'Metadata',
  kind: Kind | undefined = kindNamed(object.kind),
  version?: string,
  listed?: readonly KubernetesObject[],
): TableRow {
  const cells = (kind ? columnsIn(kind, version) : CREATED_AT).cells(object, now, version, listed);
  const phase = object.kind === 'Pod' ? (object as { status?: { phase?: string } }).status?.phase : undefined;
  const conditions = phase === 'Succeeded' ? SUCCEEDED : phase === 'Failed' ? FAILED : undefined;
  const row = conditions === undefined ? { cells } : { cells, conditions };
  if (include === 'None') return row;
  return { ...row, object: include === 'Object' ? object : partialOf(object) };
}

/** A table of objects of one kind. `metadata` is the list's, or only the resourceVersion of a single object. */
export function tableOf(
  kind: Kind,
  objects: readonly KubernetesObject[],
  metadata: object,
  now: number,
  include: IncludeObject = 'Metadata',
  version?: string,
): Table {
  return {
    kind: 'Table',
    apiVersion: 'meta.k8s.io/v1',
    metadata,
    columnDefinitions: columnsOf(kind, version),
    rows: objects.map((object) => rowOf(object, now, include, kind, version, objects)),
  };
}

function finished(reason: string, message: string): object {
  return { type: 'Completed', status: 'True', reason, message };
}
