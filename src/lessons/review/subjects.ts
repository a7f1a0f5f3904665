import type { KubernetesObject } from '../../model/api/object.ts';
import { type Conditions, leavesOf } from '../../model/steps/conditions.ts';
import type { Step } from '../../model/steps/steps.ts';
import { asWritten } from '../../model/text/as-written.ts';
import { pairsAt } from '../../runs/steps/fields.ts';

export function textsOf(step: Step): string[] {
  if (typeof step === 'string') return [step];
  if ('apply' in step) return [step.apply];
  return 'write' in step ? Object.values(step.write) : [];
}

export function nameOf(step: Step): string {
  if (typeof step === 'string') return step.split('\n')[0] ?? '';
  if ('write' in step) return `write: ${Object.keys(step.write).join(', ')}`;
  return asWritten(step).slice(0, 80);
}

/** The steps on one line, without the middle of a long manifest. */
export const commandsOf = (steps: readonly Step[]): string =>
  steps.map((step) => nameOf(step).replace(/^(.{120}).{60,}(.{40})$/, '$1…$2')).join('; ');

/** The steps with each command of a simple line by itself. */
export const singleSteps = (steps: readonly Step[]): Step[] =>
  steps.flatMap((step): Step[] =>
    typeof step === 'string' && !/['"\n$]/.test(step) ? step.split(/ *(?:&&|;) +/) : [step],
  );

/** The name has to be whole: `web-cache` does not name `web`. */
export const isNamedIn = (text: string, { metadata: { name = '' } }: KubernetesObject): boolean =>
  new RegExp(`(?<![\\w-])${name.replace(/[^\w-]/g, '\\$&')}(?![\\w-])`, 'i').test(text);

/** The keys of a manifest and of labels are no names, and neither is an image with its tag. */
export const isUsedBy = (steps: readonly Step[], object: KubernetesObject): boolean =>
  steps.flatMap(textsOf).some((text) => isNamedIn(text.replace(/[\w.-]+(=|:(?!\d+(?![\w.])))/g, ' '), object));

/** Whether conditions look at an object, or at the pods of a workload. */
export function isCountedBy(conditions: Conditions, object: KubernetesObject): boolean {
  const { kind, metadata } = object;
  const pairs = pairsAt(object, `${kind === 'Pod' ? '' : 'spec.template.'}metadata.labels`);
  const selects = (pods = ''): boolean =>
    (kind === 'Pod' && pods === metadata.name) ||
    (kind === 'StatefulSet' && pods.replace(/-\d+$/, '') === metadata.name) ||
    pods.split(',').every((pair) => pairs.includes(pair.trim()));
  return leavesOf(conditions).some((one) => {
    const target = one.reaches ?? one.connects ?? '';
    const [, targetKind, namespace, which] = /^(Service|Pod)\/([^/]+)\/([^/:]+)/.exec(target) ?? [];
    if (namespace === metadata.namespace && targetKind === 'Pod' && selects(which)) return true;
    if (kind === 'Service' && targetKind !== 'Pod' && isNamedIn(which ?? target, object)) return true;
    if (isUsedBy([one.succeeds ?? one.ran ?? ''], object)) return true;
    if (!['*', metadata.namespace].includes(one.namespace ?? 'default')) return false;
    return (
      (one.objects ?? one.writes) === `${kind}/${metadata.name}` ||
      (kind === 'Service' && (one.endpoints ?? one.rules) === metadata.name) ||
      [one.pods, one.restarts, one.containers, one.logs, one.queued, one.throttled, one.in, one.from].some(selects)
    );
  });
}
