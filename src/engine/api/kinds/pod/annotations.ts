import type { AppArmorProfile, Pod, SeccompProfile, Toleration } from '../../../../model/api/generated/types.ts';
import { type Errors, forbidden, invalid, validateDescendingPath } from '../../validation/field.ts';
import { type ContainerWithPath, containersWithPaths } from './containers.ts';
import { validateTolerations } from './scheduling.ts';

export const MIRROR = 'kubernetes.io/config.mirror';
const TOLERATIONS = 'scheduler.alpha.kubernetes.io/tolerations';
const DELETION_COST = 'controller.kubernetes.io/pod-deletion-cost';
export const SECCOMP_POD = 'seccomp.security.alpha.kubernetes.io/pod';
export const SECCOMP = 'container.seccomp.security.alpha.kubernetes.io/';
export const APP_ARMOR = 'container.apparmor.security.beta.kubernetes.io/';
const DEFAULTS = ['runtime/default', 'docker/default'];
const AT = 'metadata.annotations';

/** Annotations that mean something to the system. Source: pkg/apis/core/validation/validation.go (ValidatePodSpecificAnnotations) */
export function validatePodAnnotations(errors: Errors, { metadata: { annotations }, spec }: Pod): void {
  if (annotations === undefined) return;
  for (const key in annotations) {
    const value = annotations[key] as string;
    const at = `${AT}[${key}]`;
    if (key === MIRROR && !spec.nodeName)
      invalid(errors, at, value, 'must set spec.nodeName if mirror pod annotation is set');
    else if (key === TOLERATIONS && value !== '') validateTolerationsText(errors, value);
    else if (key === DELETION_COST && !isInt32(value)) invalid(errors, at, value, 'must be a 32bit integer');
    else if (key === SECCOMP_POD || key.startsWith(SECCOMP)) validateSeccomp(errors, `${AT}.${key}`, value);
    else if (key.startsWith(APP_ARMOR)) {
      const name = key.slice(APP_ARMOR.length);
      if (!containersWithPaths('spec', spec).some(({ container }) => container.name === name))
        invalid(errors, at, name, 'container not found');
      if (!['', 'runtime/default', 'unconfined'].includes(value) && !value.startsWith('localhost/'))
        invalid(errors, at, value, `invalid AppArmor profile name: ${JSON.stringify(value)}`);
    }
  }
}

/** Neither signs nor zeros in front. */
const isInt32 = (text: string): boolean =>
  /^(0|-?[1-9][0-9]*)$/.test(text) && Number(text) >= -(2 ** 31) && Number(text) < 2 ** 31;

function validateTolerationsText(errors: Errors, text: string): void {
  let tolerations: unknown;
  try {
    tolerations = JSON.parse(text);
  } catch (error) {
    invalid(errors, AT, TOLERATIONS, String((error as Error).message));
    return;
  }
  if (Array.isArray(tolerations)) validateTolerations(errors, `${AT}.${TOLERATIONS}`, tolerations as Toleration[]);
}

function validateSeccomp(errors: Errors, field: string, profile: string): void {
  if (profile === 'unconfined' || DEFAULTS.includes(profile)) return;
  if (profile.startsWith('localhost/')) validateDescendingPath(errors, field, profile.slice('localhost/'.length));
  else invalid(errors, field, profile, 'must be a valid seccomp profile');
}

/** What an annotation and a field both say has to agree. Source: the same file (ValidatePodCreate) */
export function validateProfilesAgree(errors: Errors, { metadata: { annotations }, spec }: Pod): void {
  if (annotations === undefined) return;
  const containers = containersWithPaths('spec', spec);
  const { seccompProfile, appArmorProfile } = spec.securityContext ?? {};
  compare(errors, 'spec', 'seccomp', annotations[SECCOMP_POD], seccompProfile);
  const all = (what: 'seccomp' | 'apparmor', profileOf: (of: ContainerWithPath) => Profile | undefined): void => {
    for (const of of containers) {
      const annotation = annotations[`${what === 'seccomp' ? SECCOMP : APP_ARMOR}${of.container.name}`];
      compare(errors, of.path, what, annotation, profileOf(of));
    }
  };
  all('seccomp', ({ container }) => container.securityContext?.seccompProfile);
  if (spec.os?.name !== 'windows')
    all('apparmor', ({ container }) => container.securityContext?.appArmorProfile ?? appArmorProfile);
}

/** What an annotation of old says, as the field has it now. Source: pkg/api/pod/util.go (ApparmorFieldForAnnotation) */
export function appArmorOf(annotation: string): AppArmorProfile | undefined {
  if (annotation === 'unconfined') return { type: 'Unconfined' };
  if (annotation === 'runtime/default') return { type: 'RuntimeDefault' };
  const localhostProfile = /^localhost\/(.+)/s.exec(annotation)?.[1];
  return localhostProfile === undefined ? undefined : { type: 'Localhost', localhostProfile };
}

type Profile = SeccompProfile | AppArmorProfile;

function compare(
  errors: Errors,
  at: string,
  what: 'seccomp' | 'apparmor',
  annotation: string | undefined,
  profile: Profile | undefined,
): void {
  if (annotation === undefined || profile === undefined) return;
  const path = `${at}.securityContext.${what === 'seccomp' ? 'seccompProfile' : 'appArmorProfile'}`;
  const { type, localhostProfile } = profile;
  const defaults = what === 'seccomp' ? DEFAULTS : DEFAULTS.slice(0, 1);
  const isSame =
    type === 'Unconfined'
      ? annotation === 'unconfined'
      : type === 'RuntimeDefault'
        ? defaults.includes(annotation)
        : type !== 'Localhost' || annotation.startsWith('localhost/');
  if (!isSame) forbidden(errors, `${path}.type`, `${what} type in annotation and field must match`);
  else if (type === 'Localhost' && annotation !== `localhost/${localhostProfile}`)
    forbidden(errors, `${path}.localhostProfile`, `${what} profile in annotation and field must match`);
}

/** Some annotations are settled with the Pod. Source: the same file (ValidatePodSpecificAnnotationUpdates) */
export function validateAnnotationsUpdate(errors: Errors, pod: Pod, old: Pod): void {
  if (pod.metadata.annotations === old.metadata.annotations) return;
  const now = pod.metadata.annotations ?? {};
  const before = old.metadata.annotations ?? {};
  for (const key of new Set([...Object.keys(before), ...Object.keys(now)])) {
    const what = key.startsWith(APP_ARMOR) ? 'AppArmor annotations' : key === MIRROR ? 'mirror pod annotation' : '';
    if (what === '' || now[key] === before[key]) continue;
    forbidden(errors, `${AT}[${key}]`, `may not ${key in before ? 'remove or update' : 'add'} ${what}`);
  }
}
