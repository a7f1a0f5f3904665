/** Keys that pods need from a Secret or a ConfigMap which exists without them. A Job or a person often adds those. */

import { fieldsAt, valueAt } from '../../model/api/unvalidated.ts';
import { distinct } from '../../model/lists.ts';
import { keyIn } from '../../model/objects/keys.ts';
import { sh } from '../../model/text/shell-word.ts';
import { type App, type Assumption, allOf, keysNamedIn, placeholders, podSpecOf } from './needs.ts';

export function missingKeys(app: App): Assumption {
  const wanted = app.objects.flatMap((one) =>
    keysNamedIn(podSpecOf(one)).map((key) => ({ ...key, namespace: one.metadata.namespace })),
  );
  // The app's own object takes the place of the cluster's.
  const holders = new Map(
    ['ConfigMap', 'Secret']
      .flatMap((kind) => allOf(app, kind))
      .toReversed()
      .map((one) => [keyIn(one), one]),
  );
  const found = [...holders.values()].flatMap((holder) => {
    const {
      kind,
      metadata: { name, namespace = '' },
    } = holder;
    if (valueAt(holder, 'immutable') || valueAt(holder, 'type') === 'kubernetes.io/service-account-token') return [];
    const present = ['data', 'stringData', 'binaryData'].flatMap((field) => Object.keys(fieldsAt(holder, field)));
    const own = wanted.filter((one) => one.kind === kind && one.name === name && one.namespace === namespace);
    const keys = distinct(own.map(({ key }) => key)).filter((key) => !present.includes(key));
    return keys.length > 0 ? { kind, name, namespace, keys } : [];
  });
  return {
    kind: 'keys',
    names: distinct(found.flatMap(({ name, keys }) => keys.map((key) => `${key} (${name})`))),
    objects: [],
    patches: found.map(({ kind, name, namespace, keys }) => {
      const patch = placeholders(kind, keys);
      const line = sh`kubectl patch ${kind.toLowerCase()} ${name} -n ${namespace} -p ${JSON.stringify(patch)}`;
      return { act: 'patch', ref: { kind, name, namespace }, type: 'merge', patch, line };
    }),
  };
}
