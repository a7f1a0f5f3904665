/** What the pods of a dump need in order to start, and the dump does not have. */
import type { Pod } from '../../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../../model/api/object.ts';
import { fieldsAt } from '../../../model/api/unvalidated.ts';
import { placeholderFor } from '../../../model/dump/secrets.ts';
import { podTemplateOf, referencesOf } from '../../../model/objects/references.ts';
import { keysNamedIn } from '../needs.ts';
import type { Dump } from './dump.ts';

export const ASSUMED = { 'kube-orrery/assumed': 'true' };

export function addPlaceholders(dump: Dump): void {
  const dumped = new Set(dump.objects.map(({ kind, metadata }) => `${kind}/${metadata.namespace}`));
  const made = new Set<string>();
  for (const user of dump.objects.filter(podTemplateOf)) {
    const hasStarted = (user as Pod).status?.phase === 'Running';
    for (const { kind, namespace, name, isOptional } of referencesOf(user)) {
      if (isOptional || !/^(Secret|ConfigMap|ServiceAccount)$/.test(kind) || name === 'kube-root-ca.crt') continue;
      const title = `${kind} ${namespace}/${name}`;
      const present = dump.get(kind, namespace, name);
      // Where the dump has others of its kind, the real cluster lacks this one too.
      if (present ? !made.has(title) : dumped.has(`${kind}/${namespace}`) && !hasStarted) continue;
      if (kind === 'ServiceAccount' && (present || name === 'default')) continue;
      const data = { ...fieldsAt(present, 'data'), ...valuesFor(user, kind, name) };
      if (present && Object.keys(data).length === Object.keys(fieldsAt(present, 'data')).length) continue;
      dump.add({ apiVersion: 'v1', kind, metadata: { name, namespace, annotations: ASSUMED }, data });
      dump.note('placeholders', title);
      made.add(title);
    }
  }
  for (const pod of dump.list<Pod>('Pod')) addClasses(dump, pod);
  for (const name of new Set(dump.objects.flatMap(({ metadata }) => metadata.namespace ?? [])))
    if (!dump.get('Namespace', '', name))
      dump.add({
        apiVersion: 'v1',
        kind: 'Namespace',
        metadata: { name },
        spec: { finalizers: ['kubernetes'] },
        status: { phase: 'Active' },
      });
}

const valuesFor = (user: KubernetesObject, kind: string, name: string): Record<string, string> =>
  Object.fromEntries(
    keysNamedIn(podTemplateOf(user)?.spec)
      .filter((one) => one.kind === kind && one.name === name)
      .map(({ key }) => [key, kind === 'Secret' ? placeholderFor(key) : 'placeholder']),
  );

/** Admission has written what these classes say into the pod. */
function addClasses(dump: Dump, { spec }: Pod): void {
  const { priorityClassName, priority = 0, preemptionPolicy, runtimeClassName, overhead } = spec;
  if (
    priorityClassName &&
    !priorityClassName.startsWith('system-') &&
    !dump.get('PriorityClass', '', priorityClassName)
  )
    dump.add({
      apiVersion: 'scheduling.k8s.io/v1',
      kind: 'PriorityClass',
      metadata: { name: priorityClassName },
      value: priority,
      preemptionPolicy,
    });
  if (runtimeClassName && !dump.get('RuntimeClass', '', runtimeClassName))
    dump.add({
      apiVersion: 'node.k8s.io/v1',
      kind: 'RuntimeClass',
      metadata: { name: runtimeClassName },
      handler: 'runc',
      overhead: overhead && { podFixed: overhead },
    });
}
