/** Copies values from one object into others: `replacements`, and the `vars` that came before them. */
import { isObject } from '../../../api/patch/json.ts';
import { wrong } from '../failure.ts';
import { changedIn, type FieldSpec } from './field-specs.ts';
import { groupOf, type Item, idsOf, moved, namespaceOf, versionOf } from './item.ts';
import type { FieldOptions, Replacement, Target, Variable } from './kustomization.ts';
import { selectorOf } from './patches.ts';

/** Source: sigs.k8s.io/kustomize/api/filters/replacement */
export function withReplacement(
  items: readonly Item[],
  { source, sourceValue, targets }: Replacement,
): readonly Item[] {
  if (!(source || sourceValue !== undefined) || !Array.isArray(targets))
    throw wrong('replacements must specify a source and at least one target');
  const value = source ? refined(valueIn(items, source, source.fieldPath), source.options) : sourceValue;
  return (targets as NonNullable<Replacement['targets']>).reduce((before, target) => {
    const { select, reject = [], fieldPaths = ['metadata.name'], options = {} } = target;
    if (!select) throw wrong('target must specify resources to select');
    const isSelected = selectorOf(select);
    const rejections = reject.map(selectorOf);
    return before.map((item) => {
      if (!isSelected(item) || rejections.some((isRejected) => isRejected(item))) return item;
      const object = fieldPaths.reduce((whole, path) => {
        let isFound = false;
        const changed = changedAt(whole, partsOf(path), options.create === true, (old) => {
          isFound = true;
          return replaced(old, value, options);
        });
        if (isFound) return changed as typeof whole;
        throw wrong(`unable to find ${options.create ? 'or create ' : ''}field "${path}" in replacement target`);
      }, item.object);
      return object.metadata.name === item.object.metadata.name ? { ...item, object } : moved(item, object);
    });
  }, items);
}

function valueIn(items: readonly Item[], { kind, name, namespace, group, version }: Target, path = ''): unknown {
  const [item, ...more] = items.filter((one) =>
    idsOf(one).some((id) =>
      [
        [kind, id.kind],
        [name, id.name],
        [namespace, namespaceOf(id)],
        [group, groupOf(id)],
        [version, versionOf(id)],
      ].every(([wanted, own]) => !wanted || wanted === own),
    ),
  );
  const text = `${kind ?? '[noKind]'}.${version ?? '[noVer]'}.${group || '[noGrp]'}/${name ?? '[noName]'}.${namespace ?? '[noNs]'}`;
  if (item === undefined) throw wrong(`nothing selected by ${text}`);
  if (more.length > 0) throw wrong(`multiple matches for selector ${text}`);
  let found: unknown;
  changedAt(item.object, partsOf(path || 'metadata.name'), false, (value) => {
    found ??= value;
  });
  if (found === undefined || found === null)
    throw wrong(`fieldPath \`${path}\` is missing for replacement source ${text}`);
  return found;
}

function refined(value: unknown, { delimiter, index = 0 }: FieldOptions = {}): unknown {
  const part = delimiter ? String(value).split(delimiter)[index] : value;
  if (part === undefined) throw wrong(`options.index ${index} is out of bounds for value ${value}`);
  return part;
}

/** A scalar keeps its type. */
function replaced(old: unknown, value: unknown, { delimiter, index = 0 }: FieldOptions): unknown {
  if (delimiter) {
    const parts = String(old ?? '').split(delimiter);
    return parts.toSpliced(Math.max(index, 0), index < 0 ? 0 : 1, String(value)).join(delimiter);
  }
  if (typeof value === 'object') return value;
  if (typeof old === 'number' && /^-?\d+(\.\d+)?$/.test(String(value))) return Number(value);
  if (typeof old === 'boolean' && /^(true|false)$/.test(String(value))) return String(value) === 'true';
  return typeof old === 'string' ? String(value) : value;
}

/** `[name=web]` and `[example.com/key]` are one part each. */
const partsOf = (path: string): string[] =>
  (String(path).match(/\[[^\]]*\]|(?:\\\.|[^.[])+/g) ?? []).map((part) =>
    part.replace(/^\[([^=]*)\]$/, '$1').replaceAll('\\.', '.'),
  );

function changedAt(
  value: unknown,
  path: readonly string[],
  creates: boolean,
  change: (old: unknown) => unknown,
): unknown {
  const [part, ...rest] = path;
  if (part === undefined) return change(value);
  const inner = (one: unknown): unknown => changedAt(one, rest, creates, change);
  const [, key, wanted] = /^\[(.*?)=(.*)\]$/.exec(part) ?? [];
  const whole = value ?? (key !== undefined || /^\d+$/.test(part) ? [] : {});
  if (Array.isArray(whole)) {
    const fits = (one: unknown, i: number): boolean =>
      key === undefined ? part === '*' || part === String(i) : String(key ? Object(one)[key] : one) === wanted;
    const isNew = creates && !whole.some(fits) && (key !== undefined || part === String(whole.length));
    return isNew
      ? [...whole, inner(key && { [key]: wanted })]
      : whole.map((one, i) => (fits(one, i) ? inner(one) : one));
  }
  if (!isObject(whole)) return value;
  const isThere = Object.hasOwn(whole, part);
  return isThere || creates ? { ...whole, [part]: inner(isThere ? whole[part] : undefined) } : value;
}

/** Source: sigs.k8s.io/kustomize/api/internal/konfig/builtinpluginconsts/varreference.go */
const WITH_VARIABLES: readonly FieldSpec[] = [
  ...Object.entries({
    Pod: 'spec',
    CronJob: 'spec/jobTemplate/spec/template/spec',
    ...Object.fromEntries(
      ['Deployment', 'DaemonSet', 'Job', 'ReplicaSet', 'StatefulSet'].map((kind) => [kind, 'spec/template/spec']),
    ),
  }).flatMap(([kind, spec]) =>
    ['containers', 'initContainers']
      .flatMap((list) => ['args', 'command', 'env/value', 'volumeMounts/mountPath'].map((one) => `${list}/${one}`))
      .concat('volumes/nfs/server')
      .map((path) => ({ kind, path: `${spec}/${path}` })),
  ),
  { kind: 'Deployment', path: 'spec/template/metadata/annotations' },
  ...['rules/host', 'tls/hosts', 'tls/secretName'].map((path) => ({ kind: 'Ingress', path: `spec/${path}` })),
  { kind: 'PersistentVolume', path: 'spec/nfs/server' },
  { path: 'metadata/labels' },
  { path: 'metadata/annotations' },
];

/** Fills in `$(NAME)` at the very end, when every name is final. An unknown one stays. */
export function withVariables(
  items: readonly Item[],
  all: readonly Variable[],
  more: readonly FieldSpec[],
): readonly Item[] {
  if (all.length === 0) return items;
  const values = new Map(
    all.map(({ name, objref = {}, fieldref }) => [
      name,
      valueIn(items, objref, fieldref?.fieldPath ?? fieldref?.fieldpath),
    ]),
  );
  const filled = (value: unknown): unknown => {
    if (Array.isArray(value)) return value.map(filled);
    if (isObject(value)) return Object.fromEntries(Object.entries(value).map(([key, one]) => [key, filled(one)]));
    if (typeof value !== 'string') return value;
    const whole = values.get(/^\$\(([^)]*)\)$/.exec(value)?.[1] ?? '');
    return whole ?? value.replace(/\$\(([^)]*)\)/g, (text, name) => String(values.get(name) ?? text));
  };
  return items.map((item) => ({ ...item, object: changedIn(item.object, [...WITH_VARIABLES, ...more], filled) }));
}
