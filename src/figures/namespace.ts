/** The namespace that a figure's parts, conditions and `$pod` refer to. */
import type { KubernetesObject } from '../model/api/object.ts';
import type { Fields } from '../model/api/unvalidated.ts';
import { type KubectlCall, kubectlCalls, valuesOfFlag } from '../model/figures/parsed.ts';
import type { Files } from '../model/steps/steps.ts';
import { isCommandLine, objectsIn, writtenTexts } from './files.ts';
import { parseStep } from './parse.ts';

type Objects = readonly Partial<KubernetesObject>[];

const CREATED = /^(-f|deploy|deployment|job|cronjob|cj|service|svc|configmap|cm|secret|quota|sa|serviceaccount)$/;
const CLUSTER_WIDE =
  /^(Namespace|PersistentVolume|Cluster\w+|\w+Class|\w+AdmissionPolicy\w*|CustomResourceDefinition)$/;

/** That of the `objects` in its manifests. A figure of `parts` that creates nothing in `default` follows its actions. */
export function namespaceOf(fields: Fields, parts: readonly string[], objects: Objects, files: Files): string {
  const hasObjects = objects.some(({ kind = '' }) => !CLUSTER_WIDE.test(kind));
  const named = namedIn(objects);
  if (named !== undefined || hasObjects || 'view' in fields) return named ?? 'default';
  const shown = parts.flatMap((part) => /^(?:ns|namespace)\/(.+)/.exec(part)?.[1] ?? []);
  const used = usedBy(fields, files);
  return ['default', ...shown].find((one) => used.includes(one)) ?? used[0] ?? 'default';
}

const namedIn = (objects: Objects): string | undefined =>
  objects.find(({ metadata }) => metadata?.namespace)?.metadata?.namespace?.toString();

const creates = ({ verb, args: [first = ''] }: KubectlCall): boolean =>
  verb === 'run' || verb === 'apply' || (verb === 'create' && CREATED.test(first));

/** The namespaces in which a figure's actions create objects. */
function usedBy(fields: Fields, files: Files): string[] {
  const used: string[] = [];
  let current = 'default';
  const ofFiles = (paths: readonly string[]): string =>
    namedIn(paths.flatMap((path) => (Object.hasOwn(files, path) ? objectsIn(files[path] ?? '') : []))) ?? current;
  for (const written of writtenTexts(fields)) {
    if (written.key === 'apply') used.push(ofFiles([written.text]));
    if (!isCommandLine(written)) continue;
    for (const call of kubectlCalls(parseStep(written.text))) {
      // A variable has no value yet.
      const flag = call.namespace?.includes('$') ? undefined : call.namespace;
      if (call.args[0] === 'set-context') current = flag ?? current;
      if (creates(call)) used.push(flag ?? ofFiles(valuesOfFlag(call.args, '-f', '--filename')));
    }
  }
  return used;
}
