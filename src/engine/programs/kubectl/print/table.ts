import type { KubernetesObject, ObjectMeta } from '../../../../model/api/object.ts';
import { align, GET_TABS } from './tab-writer.ts';

interface Column {
  readonly name: string;
  readonly type: string;
  readonly format?: string;
  readonly priority?: number;
}

/** What the server answers to somebody who wants to read: columns and cells. */
export interface Table {
  readonly kind: 'Table';
  readonly metadata?: { readonly resourceVersion?: string; readonly continue?: string };
  readonly columnDefinitions?: readonly Column[];
  readonly rows: readonly Row[];
}

export interface Row {
  readonly cells: readonly unknown[];
  readonly object?: { readonly metadata?: ObjectMeta } & Partial<KubernetesObject>;
}

export interface TableOptions {
  readonly noHeaders?: boolean;
  readonly wide?: boolean;
  readonly withNamespace?: boolean;
  /** `deployment.apps`, before each name. */
  readonly kind?: string;
  readonly labelColumns?: readonly string[];
  readonly showLabels?: boolean;
}

/** Prints tables of one kind under one line of headers. Source: staging/src/k8s.io/cli-runtime/pkg/printers/tableprinter.go */
export class TablePrinter {
  private columns: readonly Column[] = [];
  private hasHeaders = false;
  /** Columns keep the width that they had: of a watch, rows come one by one. */
  private readonly widths: number[] = [];

  constructor(private readonly options: TableOptions) {}

  /** `event`: what happened to it, as a column of its own. */
  print({ columnDefinitions, rows }: Table, event?: string): string {
    const text = this.rowsOf(columnDefinitions ?? [], rows, event);
    return align(text, GET_TABS, this.widths);
  }

  private rowsOf(columns: readonly Column[], rows: readonly Row[], event: string | undefined): string {
    if (columns.length > 0) {
      this.hasHeaders &&= JSON.stringify(columns) === JSON.stringify(this.columns);
      this.columns = columns;
    }
    const { noHeaders, wide, withNamespace, labelColumns = [], showLabels } = this.options;
    const shown = this.columns.map(({ priority }) => wide || !priority);
    const nameAt = this.columns.findIndex(({ format }) => format === 'name');
    const lines: string[] = [];
    if (!noHeaders && !this.hasHeaders && rows.length > 0) {
      const names = this.columns.filter((_column, i) => shown[i]).map(({ name }) => name.toUpperCase());
      const labels = labelColumns.map((label) => label.slice(label.lastIndexOf('/') + 1).toUpperCase());
      lines.push(
        [
          ...(event === undefined ? [] : ['EVENT']),
          ...(withNamespace ? ['NAMESPACE'] : []),
          ...names,
          ...labels,
          ...(showLabels ? ['LABELS'] : []),
        ].join('\t'),
      );
    }
    if (rows.length > 0) this.hasHeaders = true;
    for (const row of rows) {
      const metadata = row.object?.metadata;
      const labels = metadata?.labels ?? {};
      const cells = row.cells.flatMap((cell, i) => (shown[i] ? [this.cell(cell, i === nameAt)] : []));
      lines.push(
        [
          ...(event === undefined ? [] : [event]),
          ...(withNamespace ? [metadata?.namespace ?? ''] : []),
          ...cells,
          ...labelColumns.map((label) => labels[label] ?? ''),
          ...(showLabels ? [labelText(labels)] : []),
        ].join('\t'),
      );
    }
    return lines.map((line) => `${line}\n`).join('');
  }

  private cell(value: unknown, isName: boolean): string {
    const text = value === null || value === undefined ? '' : String(value);
    const { kind } = this.options;
    if (kind !== undefined && isName) return `${kind}/${text}`;
    const end = text.search(/[\f\n\r]/);
    return end < 0 ? text : `${text.slice(0, end)}...`;
  }
}

/** `app=web,tier=front`. */
export function labelText(labels: Readonly<Record<string, string>> | undefined): string {
  const pairs = Object.entries(labels ?? {}).sort(([a], [b]) => (a < b ? -1 : 1));
  return pairs.length === 0 ? '<none>' : pairs.map(([name, value]) => `${name}=${value}`).join(',');
}
