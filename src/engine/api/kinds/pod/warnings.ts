import type {
  Affinity,
  Container,
  ObjectMeta,
  Pod,
  PodSpec,
  PodTemplateSpec,
  Volume,
} from '../../../../model/api/generated/types.ts';
import { checkLabel } from '../../../../model/api/names.ts';
import { quantityNanos } from '../../../../model/api/quantity.ts';
import { addressWarnings } from '../../ip.ts';
import { deepEqual } from '../../share.ts';
import { OLD_NODE_LABELS, oldWords, termWarnings } from '../node-labels.ts';
import { APP_ARMOR, appArmorOf, SECCOMP, SECCOMP_POD } from './annotations.ts';
import { type ContainerWithPath, containersWithPaths } from './containers.ts';
import { pathWarnings } from './path-warnings.ts';
import { portWarnings } from './port-warnings.ts';
import { unenforcedProfiles } from './unenforced-profiles.ts';

const OLD_ANNOTATIONS: Readonly<Record<string, string>> = {
  'scheduler.alpha.kubernetes.io/critical-pod': 'non-functional in v1.16+; use the "priorityClassName" field instead',
  'security.alpha.kubernetes.io/sysctls': 'non-functional in v1.11+; use the "sysctls" field instead',
  'security.alpha.kubernetes.io/unsafe-sysctls': 'non-functional in v1.11+; use the "sysctls" field instead',
};
const OLD_VOLUMES: Readonly<Record<string, string>> = {
  photonPersistentDisk: 'deprecated in v1.11, non-functional in v1.16+',
  gitRepo: 'deprecated in v1.11, and disabled by default in v1.33+',
  scaleIO: 'deprecated in v1.16, non-functional in v1.22+',
  flocker: 'deprecated in v1.22, non-functional in v1.25+',
  storageos: 'deprecated in v1.22, non-functional in v1.25+',
  quobyte: 'deprecated in v1.22, non-functional in v1.25+',
  glusterfs: 'deprecated in v1.25, non-functional in v1.26+',
  cephfs: 'deprecated in v1.28, non-functional in v1.31+',
  rbd: 'deprecated in v1.28, non-functional in v1.31+',
};
const MUST = 'requiredDuringSchedulingIgnoredDuringExecution';
const SHOULD = 'preferredDuringSchedulingIgnoredDuringExecution';
const NO_SELECTOR = 'labelSelector: a null labelSelector results in matching no pod';

/** Of a new Pod; nobody is warned when one is changed. Source: pkg/registry/core/pod/strategy.go (WarningsOnCreate) */
export function podWarnings({ metadata, spec }: Pod, old?: Pod): string[] {
  if (old !== undefined) return [];
  return [...nameWarnings(metadata.name, "the Pod's hostname"), ...specWarnings('', metadata, spec)];
}

/** A name that becomes part of host names. */
export function nameWarnings(name = '', use = 'Pod names and hostnames'): string[] {
  const why = checkLabel(name);
  if (why.length === 0) return [];
  const result = 'which can result in surprising behavior; a DNS label is recommended';
  return [`metadata.name: this is used in ${use}, ${result}: [${why.join(' ')}]`];
}

export const templateWarnings = (at: string, { metadata, spec }: PodTemplateSpec = {}): string[] =>
  spec === undefined ? [] : specWarnings(`${at}.`, metadata, spec);

/** The warnings about a pod or a template. Source: pkg/api/pod/warnings.go */
function specWarnings(at: string, { annotations = {} }: Partial<ObjectMeta> = {}, spec: PodSpec): string[] {
  const path = `${at}spec`;
  const containers = containersWithPaths(path, spec);
  const annotationPath = (key: string): string => `${at}metadata.annotations[${key}]`;
  const { securityContext: context, volumes = [], dnsConfig, hostAliases = [], imagePullSecrets = [] } = spec;
  return [
    ...oldWords(OLD_NODE_LABELS, spec.nodeSelector, (key) => `${path}.nodeSelector[${key}]`),
    ...(spec.affinity?.nodeAffinity?.[MUST]?.nodeSelectorTerms ?? []).flatMap((term, i) =>
      termWarnings(`${path}.affinity.nodeAffinity.${MUST}.nodeSelectorTerms[${i}]`, term, false),
    ),
    ...(spec.affinity?.nodeAffinity?.[SHOULD] ?? []).flatMap(({ preference }, i) =>
      termWarnings(`${path}.affinity.nodeAffinity.${SHOULD}[${i}].preference`, preference, true),
    ),
    ...spreadWarnings(`${path}.topologySpreadConstraints`, spec),
    ...oldWords(OLD_ANNOTATIONS, annotations, annotationPath),
    ...volumes.flatMap((volume, i) => [
      // One is spelled differently here.
      ...oldWords(OLD_VOLUMES, volume, (type) => `${path}.volumes[${i}].${type === 'storageos' ? 'storageOS' : type}`),
      ...claimWarnings(`${path}.volumes[${i}].ephemeral.volumeClaimTemplate.spec`, volume),
    ]),
    ...volumes.flatMap(pathWarnings),
    ...repeated(`${path}.hostAliases`, 'ip', hostAliases),
    ...repeated(`${path}.imagePullSecrets`, 'name', imagePullSecrets),
    ...imagePullSecrets.flatMap(({ name }, i) =>
      name ? [] : [`${path}.imagePullSecrets[${i}].name: invalid empty name ""`],
    ),
    ...fractions(`${path}.overhead`, spec.overhead),
    ...(context?.seccompProfile === undefined && annotations[SECCOMP_POD] !== undefined
      ? [`${annotationPath(SECCOMP_POD)}: ${SECCOMP_GONE}`]
      : []),
    ...containers.flatMap((one) => [
      ...profileWarnings(one, annotations, spec, at !== '').map(([key, why]) => `${annotationPath(key)}: ${why}`),
      ...fractions(`${one.path}.resources.limits`, one.container.resources?.limits),
      ...fractions(`${one.path}.resources.requests`, one.container.resources?.requests),
      ...hiddenVariables(one),
    ]),
    ...portWarnings(containers),
    ...((spec.terminationGracePeriodSeconds ?? 0) < 0
      ? [`${path}.terminationGracePeriodSeconds: must be >= 0; negative values are invalid and will be treated as 1`]
      : []),
    ...blindTerms(`${path}.affinity`, spec.affinity),
    ...(dnsConfig?.nameservers ?? []).flatMap((ip, i) => addressWarnings(`${path}.dnsConfig.nameservers[${i}]`, ip)),
    ...hostAliases.flatMap(({ ip }, i) => addressWarnings(`${path}.hostAliases[${i}].ip`, ip)),
    ...(spec.resourceClaims ?? []).flatMap(({ resourceClaimTemplateName }, i) =>
      resourceClaimTemplateName ? `${path}.resourceClaims[${i}]: Orrery makes no ResourceClaim from a template` : [],
    ),
    ...unenforcedProfiles(path, context),
    ...volumes.flatMap(({ projected }, i) =>
      projected?.sources?.some((source) => source.clusterTrustBundle ?? source.podCertificate)
        ? `${path}.volumes[${i}].projected: Orrery writes no files for clusterTrustBundle and podCertificate sources`
        : [],
    ),
    ...containers.flatMap((one) => unenforcedProfiles(one.path, one.container.securityContext)),
  ];
}

const SECCOMP_GONE = 'non-functional in v1.27+; use the "seccompProfile" field instead';
const APP_ARMOR_OLD = 'deprecated since v1.30; use the "appArmorProfile" field instead';

/** Annotations that say what a field says today. The server has written AppArmor's into the field of a pod by now. */
function profileWarnings(
  { container }: ContainerWithPath,
  annotations: Readonly<Record<string, string>>,
  spec: PodSpec,
  isTemplate: boolean,
): [key: string, why: string][] {
  const { seccompProfile, appArmorProfile } = container.securityContext ?? {};
  const found: [string, string][] = [];
  const seccomp = `${SECCOMP}${container.name}`;
  if (seccompProfile === undefined && annotations[seccomp] !== undefined) found.push([seccomp, SECCOMP_GONE]);
  const key = `${APP_ARMOR}${container.name}`;
  const annotation = annotations[key];
  if (annotation === undefined) return found;
  const own = appArmorOf(annotation);
  const isSaid = isTemplate
    ? appArmorProfile !== undefined
    : appArmorProfile !== undefined && !deepEqual(appArmorProfile, own);
  const isOfPod = own !== undefined && deepEqual(own, spec.securityContext?.appArmorProfile);
  if (!isSaid && !isOfPod) found.push([key, APP_ARMOR_OLD]);
  return found;
}

function blindTerms(at: string, affinity: Affinity | undefined): string[] {
  return (['podAffinity', 'podAntiAffinity'] as const).flatMap((side) => [
    ...(affinity?.[side]?.[MUST] ?? []).flatMap(({ labelSelector }, i) =>
      labelSelector === undefined ? [`${at}.${side}.${MUST}[${i}].${NO_SELECTOR}`] : [],
    ),
    ...(affinity?.[side]?.[SHOULD] ?? []).flatMap(({ podAffinityTerm: { labelSelector } }, i) =>
      labelSelector === undefined ? [`${at}.${side}.${SHOULD}[${i}].podAffinityTerm.${NO_SELECTOR}`] : [],
    ),
  ]);
}

const spreadWarnings = (at: string, spec: PodSpec): string[] =>
  (spec.topologySpreadConstraints ?? []).flatMap(({ topologyKey, labelSelector }, i) => [
    ...oldWords(OLD_NODE_LABELS, { [topologyKey]: '' }, () => `${at}[${i}].topologyKey: ${topologyKey} is`).map(
      (sentence) => sentence.replace(' is: ', ' is '),
    ),
    ...(labelSelector === undefined ? [`${at}[${i}].${NO_SELECTOR}`] : []),
  ]);

function repeated(at: string, key: string, list: readonly object[]): string[] {
  const values = list.map((item) => (item as Record<string, unknown>)[key]);
  return values.flatMap((value, i) =>
    values.indexOf(value) < i ? [`${at}[${i}].${key}: duplicate ${key} ${JSON.stringify(value)}`] : [],
  );
}

function claimWarnings(at: string, { ephemeral }: Volume): string[] {
  const { requests, limits } = ephemeral?.volumeClaimTemplate?.spec.resources ?? {};
  const storage = ['storage'];
  return [
    ...fractions(`${at}.resources.requests`, requests, storage),
    ...fractions(`${at}.resources.limits`, limits, storage),
  ];
}

/** Bytes cannot be parted. */
export function fractions(at: string, amounts: Readonly<Record<string, string>> = {}, names = BYTES): string[] {
  return names.flatMap((name) => {
    const amount = amounts[name];
    // As upstream counts: in thousandths, rounded up.
    if (amount === undefined || ((quantityNanos(amount) + 999_999n) / 1_000_000n) % 1000n === 0n) return [];
    return [`${at}[${name}]: fractional byte value ${JSON.stringify(amount)} is invalid, must be an integer`];
  });
}

const BYTES = ['memory', 'ephemeral-storage'];

function hiddenVariables({ path, container }: ContainerWithPath): string[] {
  const env = (container as Container).env ?? [];
  const names = env.map(({ name }) => name);
  return env.flatMap(({ name, value = '', valueFrom }, i) => {
    const itself = `$(${name})`;
    const builds = valueFrom === undefined && value !== itself && value.includes(itself);
    if (names.indexOf(name) === i || builds) return [];
    return [
      `${path}.env[${i}]: hides previous definition of ${JSON.stringify(name)}, which may be dropped when using apply`,
    ];
  });
}
