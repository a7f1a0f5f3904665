import type { Status } from '../../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../../model/api/object.ts';
import { compareQuantities, parseQuantity } from '../../../model/api/quantity.ts';
import type { Answer as Reply } from '../../api/client/messages.ts';
import { findAll, parseJsonPath } from '../../api/jsonpath.ts';
import { age } from '../../api/kinds/age.ts';
import { close, nextInWatch, open, type Run } from '../laptop/program.ts';
import { numberAt } from './describe/at.ts';
import { fullName, type Resource, singularName } from './discovery.ts';
import { Failure, joined, refusalOf, throwAll, wrong } from './failure.ts';
import { namedManifestEntries } from './files.ts';
import { type Kubectl, statusOf } from './kubectl.ts';
import { type Printer, printerOf, relaxed } from './print/printer.ts';
import { type Row, type Table, type TableOptions, TablePrinter } from './print/table.ts';
import { sendRaw } from './raw.ts';
import { pathOfTarget, type Target, type Targets, targetsOf } from './targets.ts';

export const TABLE =
  'application/json;as=Table;v=v1;g=meta.k8s.io,application/json;as=Table;v=v1beta1;g=meta.k8s.io,application/json';

/** Source: staging/src/k8s.io/kubectl/pkg/cmd/get/get.go */
export function* get(kubectl: Kubectl): Run {
  const { flags } = kubectl;
  if (flags.has('raw')) return yield* sendRaw(kubectl, 'GET');
  if (kubectl.args.length === 0 && !flags.has('filename') && !flags.has('kustomize')) {
    kubectl.err(`${kubectl.nothingNamed()}\n`);
    throw kubectl.usage(
      'Required resource not specified.\nUse "kubectl explain <resource>" for a detailed description of that resource (e.g. kubectl explain pods).',
    );
  }
  const printer = yield* printerOf(kubectl, true);
  const hasCustomColumns = flags.text('output').startsWith('custom-columns');
  if (hasCustomColumns && flags.has('label-columns') && kubectl.has('KubectlRefusesIgnoredArguments'))
    throw wrong(`--label-columns option cannot be used with ${flags.text('output')} printer`);
  if (printer !== undefined && flags.isOn('show-labels'))
    throw wrong(`--show-labels option cannot be used with ${flags.text('output')} printer`);
  const unusable: Failure[] = [];
  const targets = yield* wantedOf(kubectl, unusable);
  const isOneFile = printer !== undefined && flags.list('filename').length === 1;
  if (isOneFile || targets.list.length === 0 || flags.isOn('watch') || flags.isOn('watch-only')) throwAll(unusable);
  if (flags.isOn('watch') || flags.isOn('watch-only')) return yield* watch(kubectl, targets, printer);
  try {
    const code = yield* printer === undefined ? printTables(kubectl, targets) : printObjects(kubectl, targets, printer);
    if (unusable.length === 0) return code;
  } catch (error) {
    if (!(error instanceof Failure)) throw error;
    unusable.push(error);
  }
  throw joined(unusable);
}

/** From the command line, or from files. */
function* wantedOf(kubectl: Kubectl, unusable: Failure[]): Run<Targets> {
  const { flags } = kubectl;
  if (!flags.has('filename') && !flags.has('kustomize'))
    return yield* targetsOf(kubectl, kubectl.args, { allowsAll: true });
  const list: Target[] = [];
  for (const one of yield* namedManifestEntries(kubectl)) {
    if (one instanceof Failure) unusable.push(one);
    else list.push({ resource: one.resource, namespace: one.namespace, name: one.object.metadata.name });
  }
  return { list, isSingle: list.length === 1 && unusable.length === 0 };
}

function queryOf({ flags }: Kubectl, { name }: Target): Record<string, string> {
  const query: Record<string, string> = {};
  if (name !== undefined) return query;
  const selector = flags.text('selector');
  const fields = flags.text('field-selector');
  if (fields !== '') query.fieldSelector = fields;
  if (selector !== '') query.labelSelector = selector;
  const size = flags.number('chunk-size') ?? 0;
  if (size > 0 && !flags.has('sort-by')) query.limit = String(size);
  return query;
}

const subresourceOf = ({ flags }: Kubectl): string => {
  const subresource = flags.text('subresource');
  return subresource === '' ? '' : `/${subresource}`;
};

/** Everything that one target stands for, in as many pieces as the server likes. */
function* readAll<Answer extends { readonly metadata?: object }>(
  kubectl: Kubectl,
  target: Target,
  accept?: string,
  more: Record<string, string> = {},
): Run<Answer[]> {
  const path = pathOfTarget(target) + subresourceOf(kubectl);
  const query = { ...queryOf(kubectl, target), ...more };
  const pieces: Answer[] = [];
  for (let rest = ''; ; ) {
    const answer = yield* kubectl.ask({
      method: 'GET',
      path,
      query: rest === '' ? query : { ...query, continue: rest },
      ...(accept && kubectl.flags.isOn('server-print') && { accept }),
    });
    if (answer.status >= 400) throw listRefusal(target, query, answer);
    const piece = (
      accept === TABLE ? asTable(answer.body as ObjectList, kubectl.invocation.now()) : answer.body
    ) as Answer;
    pieces.push(piece);
    rest = target.name === undefined ? ((piece.metadata as { continue?: string } | undefined)?.continue ?? '') : '';
    if (rest === '') return pieces;
  }
}

/** Source: staging/src/k8s.io/cli-runtime/pkg/resource/helper.go (EnhanceListError), selector.go */
function listRefusal({ resource, name }: Target, query: Record<string, string>, answer: Reply): Failure {
  const status = statusOf(answer);
  if (name !== undefined || (answer.status !== 400 && answer.status !== 404)) return refusalOf(status);
  const { labelSelector = '', fieldSelector = '' } = query;
  const what = `"${resource.group}/${resource.version}, Resource=${resource.plural}"`;
  const doing =
    labelSelector || fieldSelector
      ? `find ${what} that match label selector ${JSON.stringify(labelSelector)}, field selector ${JSON.stringify(fieldSelector)}`
      : `list ${what}`;
  const asked = typeof answer.body === 'string' ? ` (get ${fullName(resource)})` : '';
  return refusalOf({ ...status, message: `Unable to ${doing}: ${status.message}${asked}` });
}

/** For what a server sends as it is, though a table was asked for. */
function asTable(answer: ObjectList, now: number): unknown {
  if (answer.kind === 'Table') return answer;
  const isScale = answer.kind === 'Scale';
  const rows = (answer.items ?? [answer]).map((object) => {
    const { name, creationTimestamp } = object.metadata ?? {};
    const more = isScale
      ? [numberAt(object, 'spec.replicas'), numberAt(object, 'status.replicas')]
      : [age(creationTimestamp, now)];
    return { object, cells: [name, ...more] };
  });
  const names = isScale ? ['Name', 'Desired', 'Available'] : ['Name', 'Age'];
  return {
    kind: 'Table',
    rows,
    columnDefinitions: names.map((name, i) => ({ name, priority: 0, format: i === 0 ? 'name' : '' })),
  };
}

function* printTables(kubectl: Kubectl, { list }: Targets): Run {
  const { flags } = kubectl;
  const sortBy = flags.text('sort-by');
  const failures: Failure[] = [];
  const found: { resource: Resource; tables: Table[] }[] = [];
  for (const target of list) {
    try {
      const tables = yield* readAll<Table>(kubectl, target, TABLE, sortBy === '' ? {} : { includeObject: 'Object' });
      const before = found.at(-1);
      if (before?.resource === target.resource) before.tables.push(...tables);
      else found.push({ resource: target.resource, tables });
    } catch (error) {
      if (!(error instanceof Failure) || error.status === undefined) throw error;
      if (!(error.isNotFound && flags.isOn('ignore-not-found'))) failures.push(error);
    }
  }
  const withKind = new Set(found.map(({ resource }) => resource)).size > 1 || flags.isOn('show-kind');
  let isFirst = true;
  for (const { resource, tables } of found) {
    const printer = new TablePrinter(tableOptions(kubectl, resource, withKind));
    const whole = { ...(tables[0] as Table), rows: tables.flatMap(({ rows }) => rows) };
    const text = printer.print(sortBy === '' ? whole : { ...whole, rows: sorted(whole.rows, sortBy) });
    if (text === '') continue;
    kubectl.out(isFirst || flags.isOn('no-headers') ? text : `\n${text}`);
    isFirst = false;
  }
  if (isFirst && failures.length === 0 && !flags.isOn('ignore-not-found')) {
    const isWithin = !flags.isOn('all-namespaces') && list.every(({ resource }) => resource.namespaced);
    kubectl.err(isWithin ? `No resources found in ${yield* kubectl.namespace()} namespace.\n` : 'No resources found\n');
  }
  const failure = joined(failures);
  if (failure !== undefined) throw failure;
  return 0;
}

function tableOptions({ flags }: Kubectl, resource: Resource, withKind: boolean): TableOptions {
  return {
    noHeaders: flags.isOn('no-headers'),
    wide: flags.text('output') === 'wide',
    withNamespace: flags.isOn('all-namespaces') && resource.namespaced,
    ...(withKind && { kind: singularName(resource) }),
    labelColumns: flags.list('label-columns'),
    showLabels: flags.isOn('show-labels'),
  };
}

/** Source: pkg/cmd/get/sorter.go */
function sorted(rows: readonly Row[], by: string): Row[] {
  const path = parseJsonPath(relaxed(by));
  const keyed = rows.map((row) => ({ row, key: findAll(path, row.object)[0]?.[0] }));
  if (rows.length > 0 && keyed.every(({ key }) => key === undefined)) {
    const field = JSON.stringify(relaxed(by));
    throw wrong(`couldn't find any field with path ${field} in the list of objects`);
  }
  return keyed.sort((a, b) => compare(a.key, b.key)).map(({ row }) => row);
}

function compare(a: unknown, b: unknown): number {
  if (a === undefined || b === undefined) return a === b ? 0 : a === undefined ? -1 : 1;
  if (typeof a === 'number' && typeof b === 'number') return a - b;
  if ([a, b].every((one) => typeof parseQuantity(String(one)) !== 'string'))
    return compareQuantities(String(a), String(b));
  return String(a) < String(b) ? -1 : String(a) > String(b) ? 1 : 0;
}

interface ObjectList extends KubernetesObject {
  readonly items?: readonly KubernetesObject[];
}

function* printObjects(kubectl: Kubectl, { list, isSingle }: Targets, print: Printer): Run {
  const { flags } = kubectl;
  const failures: Failure[] = [];
  const found: KubernetesObject[] = [];
  for (const target of list) {
    try {
      for (const answer of yield* readAll<ObjectList>(kubectl, target))
        found.push(...(answer.items === undefined ? [answer] : answer.items.map((item) => typed(item, answer))));
    } catch (error) {
      if (!(error instanceof Failure) || error.status === undefined) throw error;
      if (!(error.isNotFound && flags.isOn('ignore-not-found'))) failures.push(error);
    }
  }
  const failure = joined(failures);
  if (failure !== undefined && isSingle) throw failure;
  if (found.length > 0 || !flags.isOn('ignore-not-found')) {
    const items = flags.has('sort-by')
      ? sorted(
          found.map((object) => ({ cells: [], object })),
          flags.text('sort-by'),
        )
      : undefined;
    const all = items?.map(({ object }) => object as KubernetesObject) ?? found;
    const [only] = all;
    const whole = { apiVersion: 'v1', items: all, kind: 'List', metadata: { resourceVersion: '' } };
    kubectl.out(print(isSingle && only !== undefined ? only : (whole as unknown as KubernetesObject)));
  }
  if (failure !== undefined) throw failure;
  return 0;
}

/** Items of a list do not say what they are; the list does. */
const typed = (item: KubernetesObject, { apiVersion, kind }: ObjectList): KubernetesObject =>
  item.kind === undefined ? { ...item, apiVersion, kind: kind.replace(/List$/, '') } : item;

/** `-w`: what there is, and then every change, until somebody presses Ctrl-C. */
function* watch(kubectl: Kubectl, { list }: Targets, print: Printer | undefined): Run {
  const { flags } = kubectl;
  const [target, ...others] = list;
  if (target === undefined || others.some(({ resource }) => resource !== target.resource))
    throw wrong('you may only specify a single resource type');
  const accept = print === undefined ? TABLE : undefined;
  const pieces = yield* readAll<Table & ObjectList>(kubectl, target, accept);
  const table = new TablePrinter(tableOptions(kubectl, target.resource, false));
  const withEvents = flags.isOn('output-watch-events');
  const show = (object: KubernetesObject, event: string): void => {
    if (print === undefined) kubectl.out(table.print(object as unknown as Table, withEvents ? event : undefined));
    else if (withEvents) kubectl.out(print({ object, type: event } as unknown as KubernetesObject));
    else kubectl.out(print(object));
  };
  if (!flags.isOn('watch-only'))
    for (const piece of pieces)
      for (const item of piece.items?.map((one) => typed(one, piece)) ?? [piece]) show(item, 'ADDED');
  const collection = { resource: target.resource, namespace: target.namespace };
  const query = {
    ...queryOf(kubectl, target),
    ...(target.name !== undefined && { fieldSelector: `metadata.name=${target.name}` }),
    resourceVersion: pieces.at(-1)?.metadata?.resourceVersion ?? '',
    watch: 'true',
  };
  const call = { method: 'GET', path: pathOfTarget(collection), query, ...(accept && { accept }) } as const;
  let stream = yield* open(call, yield* kubectl.reach());
  // A Lease's own version is too old if renewals were skipped under it. The watch then begins with the Lease as it is.
  const isOfOneLease = target.name !== undefined && target.resource.kind === 'Lease';
  let isFromNow = false;
  let isShown = false;
  for (;;) {
    const happening = yield* nextInWatch();
    if (happening.type === 'events')
      for (const { type, object } of happening.events) {
        if (type === 'ERROR') {
          if (!isOfOneLease || isFromNow || (object as Status).code !== 410) throw refusalOf(object as never);
          yield* close(stream);
          stream = yield* open({ ...call, query: { ...query, resourceVersion: '0' } }, yield* kubectl.reach());
          isFromNow = true;
          isShown = true;
          continue;
        }
        if (!isShown || type !== 'ADDED') show(object, type);
        isShown = false;
      }
    else if (happening.type === 'end') {
      if (happening.answer !== undefined && happening.answer.status >= 400) throw refusalOf(statusOf(happening.answer));
      yield* close(stream);
      return 0;
    }
  }
}
