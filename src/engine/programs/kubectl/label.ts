import { checkLabelValue } from '../../../model/api/names.ts';
import type { KubernetesObject } from '../../../model/api/object.ts';
import { deepEqual } from '../../api/share.ts';
import type { Run } from '../laptop/program.ts';
import { throwAll, visitAll, wrong } from './failure.ts';
import { objectsFound, pathOf } from './found.ts';
import type { Kubectl } from './kubectl.ts';
import { parsePairs, splitPairs } from './pairs.ts';
import { CHANGE_CAUSE, recordOf } from './record.ts';
import { dryRunOf, reporterOf, writeQuery } from './writing.ts';

type Texts = Readonly<Record<string, string>>;

/** `label` and `annotate`. Source: staging/src/k8s.io/kubectl/pkg/cmd/label/label.go, annotate/annotate.go */
export function* label(kubectl: Kubectl): Run {
  const { flags, command } = kubectl;
  const isLabel = command === 'label';
  const field = isLabel ? 'labels' : 'annotations';
  const { named, pairs } = splitPairs(kubectl.args, isLabel ? 'label' : 'annotation');
  const { set, removed } = parsePairs(pairs, isLabel ? 'label' : 'annotation');
  for (const [name, value] of isLabel ? Object.entries(set) : []) {
    const problems = checkLabelValue(value);
    if (problems.length > 0)
      throw wrong(`invalid label value: ${JSON.stringify(`${name}=${value}`)}: ${problems.join(';')}`);
  }
  const both = removed.filter((name) => Object.hasOwn(set, name)).join(', ');
  if (both !== '')
    throw wrong(
      `can not both modify and remove ${isLabel ? 'a label in the same command' : `the following annotation(s) in the same command: ${both}`}`,
    );
  if (named.length === 0 && !flags.has('filename') && !flags.has('kustomize'))
    throw wrong('one or more resources must be specified as <resource> <name> or <resource>/<name>');
  for (const other of flags.isOn('all') ? ['selector', 'field-selector'] : [])
    if (flags.has(other)) throw wrong(`cannot set --all and --${other} at the same time`);
  const lists = flags.isOn('list');
  if (lists && flags.has('output') && (isLabel || kubectl.has('KubectlRefusesIgnoredArguments')))
    throw wrong('--list and --output may not be specified together');
  if (pairs.length === 0 && !lists) throw wrong(`at least one ${isLabel ? 'label' : 'annotation'} update is required`);
  const dryRun = dryRunOf(kubectl);
  const report = yield* reporterOf(kubectl, dryRun);
  const { entries, isSingle } = yield* objectsFound(kubectl, named);
  if (!isSingle && flags.has('resource-version'))
    throw wrong('--resource-version may only be used with a single resource');
  yield* visitAll(entries, function* (one) {
    const { object, name, resource } = one;
    const before: Texts = object.metadata[field] ?? {};
    for (const key of isLabel && !lists && dryRun !== 'client' ? removed : [])
      if (!(key in before)) kubectl.out(`label ${JSON.stringify(key)} not found.\n`);
    if (!flags.isOn('overwrite')) checkNotTaken(before, set, isLabel);
    const after = changed(object, field, set, removed);
    if (lists) {
      if (!isSingle) kubectl.out(`Listing ${field} for ${resource.kind}.${resource.group}/${name}:\n`);
      for (const [key, value] of Object.entries(after.metadata[field] ?? {}))
        kubectl.out(`${isSingle ? '' : ' '}${key}=${value}\n`);
      return;
    }
    const record = recordOf(kubectl);
    const changes = { ...set, ...Object.fromEntries(removed.map((key) => [key, null])) };
    const version = flags.has('resource-version') && { resourceVersion: flags.text('resource-version') };
    const metadata = {
      [field]: changes,
      ...version,
      ...(record && { annotations: { ...(isLabel ? {} : changes), ...record } }),
    };
    const done = isLabel ? doneTo(kubectl, before, after.metadata.labels ?? {}) : 'annotated';
    if (dryRun === 'client' || (done === 'not labeled' && kubectl.has('KubectlLabelModified'))) {
      report(after, done);
      return;
    }
    const { fieldValidation: _, ...query } = writeQuery(kubectl, dryRun);
    const contentType = 'application/merge-patch+json';
    report(yield* kubectl.call({ method: 'PATCH', path: pathOf(one), query, contentType, body: { metadata } }), done);
  });
  return 0;
}

/** The annotation with the cause of a change may always be replaced. */
function checkNotTaken(before: Texts, set: Texts, isLabel: boolean): void {
  const taken = Object.keys(set)
    .filter((key) => Object.hasOwn(before, key) && before[key] !== set[key] && (isLabel || key !== CHANGE_CAUSE))
    .map((key) => `'${key}' already has a value (${before[key]})`);
  if (isLabel) throwAll(taken.map((text) => wrong(`${text}, and --overwrite is false`)));
  else if (taken.length > 0)
    throw wrong(`--overwrite is false but found the following declared annotation(s): ${taken.join('; ')}`);
}

function doneTo(kubectl: Kubectl, before: Texts, after: Texts): string {
  if (deepEqual(before, after)) return 'not labeled';
  if (kubectl.has('KubectlLabelModified')) {
    if (Object.keys(before).every((key) => Object.hasOwn(after, key))) return 'labeled';
    return Object.keys(after).every((key) => after[key] === before[key]) ? 'unlabeled' : 'modified';
  }
  // Older versions say `unlabeled` when the object has become shorter.
  const overwrites = kubectl.flags.isOn('overwrite');
  return !overwrites && JSON.stringify(after).length < JSON.stringify(before).length ? 'unlabeled' : 'labeled';
}

function changed(
  object: KubernetesObject,
  field: 'labels' | 'annotations',
  set: Texts,
  removed: readonly string[],
): KubernetesObject {
  const kept = Object.entries({ ...object.metadata[field], ...set }).filter(([key]) => !removed.includes(key));
  return { ...object, metadata: { ...object.metadata, [field]: Object.fromEntries(kept) } };
}
