import { checkLabelValue } from '../../../model/api/names.ts';
import type { KubernetesObject } from '../../../model/api/object.ts';
import type { Run } from '../laptop/program.ts';
import { joined, wrong } from './failure.ts';
import { objectsFound, pathOf } from './found.ts';
import type { Kubectl } from './kubectl.ts';
import { parsePairs, splitPairs } from './pairs.ts';
import { recordOf } from './record.ts';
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
  if (removed.some((name) => name in set))
    throw wrong(`can not both modify and remove ${isLabel ? 'a label' : 'an annotation'} in the same command`);
  if (named.length === 0 && !flags.has('filename'))
    throw wrong('one or more resources must be specified as <resource> <name> or <resource>/<name>');
  const lists = flags.isOn('list');
  if (pairs.length === 0 && !lists) throw wrong(`at least one ${isLabel ? 'label' : 'annotation'} update is required`);
  const dryRun = dryRunOf(kubectl);
  const report = yield* reporterOf(kubectl, dryRun);
  const { list, isSingle, failure } = yield* objectsFound(kubectl, named);
  const failures = failure === undefined ? [] : [failure];
  for (const one of list) {
    const { object, name, resource } = one;
    const before: Texts = object.metadata[field] ?? {};
    if (lists) {
      if (!isSingle) kubectl.out(`Listing ${field} for ${resource.kind}.${resource.group}/${name}:\n`);
      for (const [key, value] of Object.entries(before)) kubectl.out(`${isSingle ? '' : ' '}${key}=${value}\n`);
      continue;
    }
    const taken = flags.isOn('overwrite')
      ? undefined
      : Object.keys(set).find((key) => key in before && before[key] !== set[key]);
    if (taken !== undefined) {
      failures.push(
        wrong(
          isLabel
            ? `'${taken}' already has a value (${before[taken]}), and --overwrite is false`
            : '--overwrite is false but found the following declared annotation(s): ' +
                `'${taken}' already has a value (${before[taken]})`,
        ),
      );
      continue;
    }
    for (const key of isLabel ? removed : [])
      if (!(key in before)) kubectl.out(`label ${JSON.stringify(key)} not found.\n`);
    const record = recordOf(kubectl);
    const changes = { ...set, ...Object.fromEntries(removed.map((key) => [key, null])) };
    const version = flags.has('resource-version') && { resourceVersion: flags.text('resource-version') };
    const metadata = {
      [field]: changes,
      ...version,
      ...(record && { annotations: { ...(isLabel ? {} : changes), ...record } }),
    };
    const done = isLabel ? doneTo(before, set, removed, flags.isOn('overwrite')) : 'annotated';
    if (dryRun === 'client') {
      report(changed(object, field, set, removed), done);
      continue;
    }
    const { fieldValidation: _, ...query } = writeQuery(kubectl, dryRun);
    const contentType = 'application/merge-patch+json';
    report(yield* kubectl.call({ method: 'PATCH', path: pathOf(one), query, contentType, body: { metadata } }), done);
  }
  const all = joined(failures);
  if (all !== undefined) throw all;
  return 0;
}

function doneTo(before: Texts, set: Texts, removed: readonly string[], overwrites: boolean): string {
  const isGone = removed.some((key) => key in before);
  const isNew = Object.entries(set).some(([key, value]) => before[key] !== value);
  if (!isGone && !isNew) return 'not labeled';
  return isGone && !isNew && !overwrites ? 'unlabeled' : 'labeled';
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
