/** Whether a Service is meant for a workload, although its selector may name labels that the pod template lacks. */
import type { Service } from '../api/generated/types.ts';
import type { KubernetesObject } from '../api/object.ts';
import { podTemplateOf } from '../objects/references.ts';

function isAddedByController({ kind, metadata: { name } }: KubernetesObject, label: string, value: string): boolean {
  const isNumbered = value.startsWith(`${name}-`) && /^\d+$/.test(value.slice(name.length + 1));
  switch (label.replace(/^batch\.kubernetes\.io\//, '')) {
    case 'statefulset.kubernetes.io/pod-name':
      return kind === 'StatefulSet' && isNumbered;
    case 'apps.kubernetes.io/pod-index':
      return kind === 'StatefulSet';
    case 'controller-revision-hash':
      return kind === 'StatefulSet' ? value.startsWith(`${name}-`) : kind === 'DaemonSet';
    case 'job-name':
      return kind === 'Job' ? value === name : kind === 'CronJob' && isNumbered;
    case 'job-completion-index':
      return kind.endsWith('Job');
    default:
      return false;
  }
}

/**
 * The labels of the selector that the pod template lacks, and that the members of a StatefulSet may set themselves, as
 * a database does after an election. Mostly there are none.
 * Undefined if the Service is not meant for the workload.
 */
export function labelsLeftToApp(service: Service, workload: KubernetesObject): string[] | undefined {
  const lacking = labelsLacking(service, workload);
  return workload.kind === 'StatefulSet' || lacking?.length === 0 ? lacking : undefined;
}

/** Undefined if the workload's pods contradict the selector, or have none of its labels. */
export function labelsLacking({ metadata, spec }: Service, workload: KubernetesObject): string[] | undefined {
  if (spec.type === 'ExternalName' || metadata.namespace !== workload.metadata.namespace) return undefined;
  const labels = podTemplateOf(workload)?.metadata?.labels ?? {};
  const wanted = Object.entries(spec.selector ?? {});
  const lacking = wanted.filter(
    ([name, value]) => labels[name] !== value && !isAddedByController(workload, name, value),
  );
  const areAbsent = lacking.every(([name]) => !(name in labels));
  return areAbsent && lacking.length < wanted.length ? lacking.map(([name]) => name) : undefined;
}

/** Charts often give a Job the labels of the server that it prepares, so a Job counts only if nothing else is selected. */
export function serversAmong<T>(selected: T[], objectOf: (one: T) => KubernetesObject): T[] {
  const servers = selected.filter((one) => !objectOf(one).kind.endsWith('Job'));
  return servers.length > 0 ? servers : selected;
}

/** A workload whose pods have all the labels wins over one that would have to label itself. */
export function workloadsMeantBy(service: Service, workloads: readonly KubernetesObject[]): KubernetesObject[] {
  const selected = workloads.filter((one) => labelsLeftToApp(service, one));
  const meant = serversAmong(selected, (one) => one);
  const exact = meant.filter((one) => labelsLeftToApp(service, one)?.length === 0);
  return exact.length > 0 ? exact : meant;
}
