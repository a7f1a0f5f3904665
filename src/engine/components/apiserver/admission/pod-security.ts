import type { Namespace, Pod } from '../../../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../../../model/api/object.ts';
import { minorOf } from '../../../../model/versions/releases.ts';
import { forbidden, invalidStatus } from '../../../api/status.ts';
import { type Errors, invalid } from '../../../api/validation/field.ts';
import { part } from '../../../kernel/parts.ts';
import { current, type Handling } from '../server.ts';
import type { Admission, Plugin } from './plugin.ts';
import type { Standard } from './pod-security-standards.ts';

const NAMESPACES = '/registry/namespaces/';
const LABEL = 'pod-security.kubernetes.io/';

/**
 * Checks pods against the standard that their namespace's labels name. Workloads only get a warning.
 * Source: staging/src/k8s.io/pod-security-admission/admission/admission.go
 */
export const podSecurity: Plugin = (handling, _verb, object, old) => {
  const { info, warnings, env } = handling;
  if (object.kind === 'Namespace') return checkNamespace(handling, object, old);
  const isPod = object.kind === 'Pod';
  const { templateOf } = info.resource;
  if ((!isPod && templateOf === undefined) || !/^(ephemeralcontainers)?$/.test(info.subresource)) return { object };
  const labels = current(handling, NAMESPACES + info.namespace)?.metadata.labels as Namespace['metadata']['labels'];
  if (labels === undefined) return { object };
  const enforce = isPod ? levelOf(labels, 'enforce') : undefined;
  const warn = levelOf(labels, labels[`${LABEL}warn`] === undefined ? 'enforce' : 'warn');
  if (enforce === undefined && warn === undefined) return { object };
  const spec = isPod ? (object as Pod).spec : templateOf?.(object)?.spec;
  if (spec === undefined || (old !== undefined && isPod && imagesOf((old as Pod).spec) === imagesOf(spec)))
    return { object };
  if (enforce !== undefined) {
    const found = part('rare-requests').violations(enforce, spec, env.version);
    if (found.length > 0) {
      const detail = `violates PodSecurity ${JSON.stringify(enforce.text)}: ${found.join(', ')}`;
      return { status: forbidden(info.resource, object.metadata.name, detail) };
    }
  }
  if (warn !== undefined) {
    const found = part('rare-requests').violations(warn, spec, env.version);
    if (found.length > 0) warnings.push(`would violate PodSecurity ${JSON.stringify(warn.text)}: ${found.join(', ')}`);
  }
  return { object };
};

/** A pod is looked at again only when these change. */
const imagesOf = ({ initContainers = [], containers, ephemeralContainers = [] }: Pod['spec']): string =>
  [...initContainers, ...containers, ...ephemeralContainers].map(({ image }) => image).join();

/** Checks a namespace's labels. If they become stricter, it warns about the existing pods that violate them. */
function checkNamespace(
  { state, warnings, env }: Handling,
  object: KubernetesObject,
  old: KubernetesObject | undefined,
): Admission {
  const { name, labels = {} } = object.metadata;
  const errors: Errors = [];
  const check = (key: string, form: RegExp, detail: string): void => {
    if (labels[key] !== undefined && !form.test(labels[key]))
      invalid(errors, `metadata.labels[${key}]`, labels[key], detail);
  };
  for (const mode of ['enforce', 'audit', 'warn']) {
    check(LABEL + mode, /^(privileged|baseline|restricted)$/, 'must be one of privileged, baseline, restricted');
    check(`${LABEL}${mode}-version`, /^(latest|v1\.(0|[1-9]\d*))$/, 'must be "latest" or "v1.x"');
  }
  if (errors.length > 0) return { status: invalidStatus('Namespace', '', name, errors) };
  const [now, before] = [labels, old?.metadata.labels ?? {}].map((given) => levelOf(given, 'enforce'));
  if (now === undefined || now.text === before?.text || (now.level === 'baseline' && before?.level === 'restricted'))
    return { object };
  const lines = offenders(now, env.version, state.objects.by('collection', `/registry/pods/${name}/`) as Pod[]);
  if (lines.length > 0)
    warnings.push(
      `existing pods in namespace "${name}" violate the new PodSecurity enforce level "${now.text}"`,
      ...lines,
    );
  return { object };
}

/** One line for all pods that break the same rules. */
function offenders(standard: Standard, version: string | undefined, pods: readonly Pod[]): string[] {
  const byReasons = new Map<string, string[]>();
  for (const { spec, metadata } of pods) {
    const reasons = part('rare-requests')
      .violations(standard, spec, version)
      .map((text) => text.split(' (')[0])
      .join(', ');
    if (reasons !== '' && !byReasons.get(reasons)?.push(metadata.name)) byReasons.set(reasons, [metadata.name]);
  }
  const others = (count: number): string => (count === 0 ? '' : ` (and ${count} other pod${count === 1 ? '' : 's'})`);
  return [...byReasons].map(([reasons, names]) => `${names.sort()[0]}${others(names.length - 1)}: ${reasons}`).sort();
}

/** The level of a mode, and how messages name it; undefined for `privileged`, which allows everything. */
function levelOf(
  labels: Readonly<Record<string, string>>,
  mode: 'enforce' | 'warn',
): (Standard & { text: string }) | undefined {
  const level = labels[LABEL + mode];
  if (level === undefined || level === 'privileged') return undefined;
  const version = labels[`${LABEL}${mode}-version`] ?? 'latest';
  const minor = version.startsWith('v1.') ? minorOf(version) : Number.POSITIVE_INFINITY;
  // An unknown level counts as the strictest.
  return { level: level === 'baseline' ? 'baseline' : 'restricted', minor, text: `${level}:${version}` };
}
