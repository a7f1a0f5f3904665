import type {
  DaemonSet,
  DaemonSetSpec,
  Deployment,
  DeploymentSpec,
  Job,
  ObjectMeta,
  PodTemplateSpec,
  ReplicaSet,
  ReplicaSetSpec,
  StatefulSet,
} from '../../../model/api/generated/types.ts';
import { selectorOf, selectorText, selects } from '../../../model/api/selectors.ts';
import { deepEqual } from '../share.ts';
import { type Errors, forbidden, IMMUTABLE, invalid, required, unsupported } from '../validation/field.ts';
import { isEmptySelector, validateLabelSelector } from '../validation/labels.ts';
import { type Cell, NONE } from './columns.ts';
import { internalForm } from './internal-form.ts';
import type { Checks } from './kind.ts';
import { validatePodTemplate } from './pod/validation.ts';
import { nameWarnings, templateWarnings } from './pod/warnings.ts';

/** What kinds that make pods from a template have in common. */
type Workload = Deployment | ReplicaSet | DaemonSet;

interface WithPods {
  readonly metadata: ObjectMeta;
  readonly spec: { readonly template?: PodTemplateSpec };
}

/** Checks of a spec and of a status, each only when it changed. The selector says which pods are its own: it stays for life. */
export function workloadChecks<Object extends Workload>(
  spec: (errors: Errors, object: Object) => void,
  status: (errors: Errors, object: Object) => void,
): Checks<Object> {
  const validateKept = (errors: Errors, { selector }: Object['spec'], old: Object['spec']): void => {
    if (!deepEqual(selector, old.selector))
      invalid(errors, 'spec.selector', internalForm('LabelSelector', selector), IMMUTABLE);
  };
  return {
    create: spec,
    update(errors, object, old) {
      if (object.spec === old.spec) return;
      if (object.kind === 'DaemonSet') validateKept(errors, object.spec, old.spec);
      spec(errors, object);
      if (object.kind !== 'DaemonSet') validateKept(errors, object.spec, old.spec);
    },
    status(errors, object, old) {
      if (object.status === old.status) return;
      status(errors, object);
      validateCollisions(errors, object, old);
    },
  };
}

/** Collisions of hashes are only ever counted up. */
export function validateCollisions(errors: Errors, object: Workload | StatefulSet, old: Workload | StatefulSet): void {
  const [collisions, before] = [object, old].map(({ status }) =>
    status && 'collisionCount' in status ? status.collisionCount : undefined,
  );
  if (before !== undefined && (collisions === undefined || collisions < before))
    invalid(errors, 'status.collisionCount', collisions ?? 0, 'cannot be decremented');
}

/** Warnings of the template, and of a name that pods are named after; of a change only if it makes a new generation. */
export function workloadWarnings({ metadata, spec }: WithPods, old?: WithPods): string[] {
  if (old !== undefined && old.metadata.generation === metadata.generation) return [];
  const ofTemplate = templateWarnings('spec.template', spec.template);
  return old === undefined ? [...nameWarnings(metadata.name), ...ofTemplate] : ofTemplate;
}

/** Columns that `-o wide` adds to those of a workload. */
export const WIDE = 'Containers*,Images*,Selector*';

export function wideCells({ spec }: Workload | Job): Cell[] {
  return [...containerCells(spec.template), selectorText(selectorOf(spec.selector)) || NONE];
}

/** Names and images of the containers of a template. */
export function containerCells(template: PodTemplateSpec | undefined): Cell[] {
  const containers = template?.spec?.containers ?? [];
  return [containers.map(({ name }) => name).join(','), containers.map(({ image = '' }) => image).join(',')];
}

interface Counts {
  replicas?: number;
  currentReplicas?: number;
  updatedReplicas?: number;
  fullyLabeledReplicas?: number;
  readyReplicas?: number;
  availableReplicas?: number;
}

export function validateParts(
  errors: Errors,
  status: Counts,
  parts: readonly (keyof Counts)[],
  whole: string,
  ready = 'readyReplicas',
): void {
  const replicas = status.replicas ?? 0;
  for (const key of parts) {
    const part = status[key] ?? 0;
    if (part > replicas) invalid(errors, `status.${key}`, part, `cannot be greater than ${whole}`);
  }
  if ((status.availableReplicas ?? 0) > (status.readyReplicas ?? 0))
    invalid(errors, 'status.availableReplicas', status.availableReplicas, `cannot be greater than ${ready}`);
}

type WithTemplate = DeploymentSpec | ReplicaSetSpec | DaemonSetSpec;

/**
 * The selector, and the template that it has to match.
 * Source: pkg/apis/apps/validation/validation.go (ValidateDeploymentSpec, ValidateReplicaSetSpec, ValidateDaemonSetSpec)
 */
export function validatePods(
  errors: Errors,
  spec: WithTemplate,
  kind: 'ReplicaSet' | 'DaemonSet' | 'StatefulSet',
): void {
  const field = 'spec.selector';
  const { selector } = spec;
  const isDaemonSet = kind === 'DaemonSet';
  if (selector === undefined && !isDaemonSet) required(errors, field);
  const before = errors.length;
  validateLabelSelector(errors, field, selector);
  const isSound = errors.length === before;
  if (selector !== undefined && isEmptySelector(selector))
    invalid(
      errors,
      field,
      selector,
      `empty selector is invalid for ${kind === 'ReplicaSet' ? 'deployment' : kind.toLowerCase()}`,
    );
  if (isSound || isDaemonSet) validateTemplate(errors, spec, kind, isSound);
  else
    invalid(
      errors,
      field,
      internalForm('LabelSelector', selector),
      kind === 'StatefulSet' ? '' : 'invalid label selector',
    );
}

/** A template of pods that run for ever. */
export function validateTemplate(
  errors: Errors,
  { selector, ...spec }: WithTemplate,
  kind: string,
  isSelectorSound: boolean,
): void {
  const at = 'spec.template';
  const template: PodTemplateSpec = spec.template ?? { spec: { containers: [] } };
  const labels = template.metadata?.labels;
  // No selector at all selects nothing.
  const isSelected = selector !== undefined && (isEmptySelector(selector) || selects(selector, labels));
  if (isSelectorSound && !isSelected)
    invalid(errors, `${at}.metadata.labels`, labels ?? null, '`selector` does not match template `labels`');
  validatePodTemplate(errors, at, template);
  const policy = template.spec?.restartPolicy;
  if (policy !== undefined && policy !== 'Always') unsupported(errors, `${at}.spec.restartPolicy`, policy, ['Always']);
  if (template.spec?.activeDeadlineSeconds !== undefined)
    forbidden(errors, `${at}.spec.activeDeadlineSeconds`, `activeDeadlineSeconds in ${kind} is not Supported`);
}
