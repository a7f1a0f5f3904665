import type {
  Container,
  Pod,
  PodAffinityTerm,
  PodSpec,
  TopologySpreadConstraint,
} from '../../model/api/generated/types.ts';
import { controllerOf } from '../../model/api/object.ts';
import { agreeIn, deepEqual } from '../api/share.ts';
import { claimKeysOf } from '../api/volume-matching.ts';
import { keyOfTolerations, type Placement, placementOf } from './placement.ts';
import { type PodRequests, podRequests } from './requests.ts';
import {
  bothSelectors,
  compileSelector,
  type Labels,
  type Selector,
  selectorMatches,
  selectorOfLabels,
} from './selector.ts';

export interface HostPort {
  readonly protocol: string;
  readonly ip: string;
  readonly port: number;
}

export interface SpreadConstraint {
  readonly topologyKey: string;
  readonly maxSkew: number;
  readonly minDomains: number;
  readonly isHard: boolean;
  /** Undefined matches nothing; an empty one matches the pod itself but counts nobody. */
  readonly selector: Selector | undefined;
  readonly honorAffinity: boolean;
  readonly honorTaints: boolean;
  readonly matchesSelf: boolean;
}

export interface AffinityTerm {
  readonly key: string;
  readonly topologyKey: string;
  readonly selector: Selector | undefined;
  readonly namespaces: readonly string[];
  readonly namespaceSelector: Selector | undefined;
}

export interface WeightedTerm {
  readonly term: AffinityTerm;
  /** Negative for anti-affinity. */
  readonly weight: number;
}

/** Everything about a pod that decides where it may go, except its name: replicas share one shape. */
export interface PodShape {
  /** Shapes with the same signature differ at most in their node affinity. */
  readonly signature: string;
  readonly namespace: string;
  readonly labels: Labels;
  /** The namespace and the labels. */
  readonly labelsKey: string;
  readonly controller: { readonly kind: string; readonly name: string; readonly uid: string } | undefined;
  readonly requests: PodRequests;
  /** The requests and the images: all that local plugins read. */
  readonly localKey: string;
  readonly placement: Placement;
  readonly hostPorts: readonly HostPort[];
  readonly images: readonly string[];
  readonly volumeImages: readonly string[];
  readonly restartsAllContainers: boolean;
  readonly hasClaims: boolean;
  readonly spread: readonly SpreadConstraint[];
  readonly requiredAffinity: readonly AffinityTerm[];
  readonly requiredAntiAffinity: readonly AffinityTerm[];
  readonly preferredAffinity: readonly WeightedTerm[];
}

const SHAPES_MAX = 8192;

/** Shapes by signature, so that the work of reading a pod template is done once; a cache, never part of the state. */
export class PodShapes {
  private readonly bySignature = new Map<string, PodShape>();
  /** The last pod of each controller: the next one is nearly always its replica. */
  private readonly last = new Map<string | undefined, { readonly pod: Pod; readonly shape: PodShape }>();

  of(pod: Pod): PodShape {
    const owner = controllerOf(pod)?.uid;
    const last = this.last.get(owner);
    if (last?.pod === pod) return last.shape;
    const shape = (last && shapeOfReplica(pod, last.pod, last.shape)) ?? this.find(pod);
    if (this.last.size >= SHAPES_MAX) this.last.clear();
    this.last.set(owner, { pod, shape });
    return shape;
  }

  private find(pod: Pod): PodShape {
    const labelsKey = `${pod.metadata.namespace ?? ''}/${keyOfRecord(pod.metadata.labels)}`;
    const signature = signatureOf(pod, labelsKey);
    let shape = this.bySignature.get(signature);
    if (shape === undefined) {
      if (this.bySignature.size >= SHAPES_MAX) this.bySignature.delete(this.bySignature.keys().next().value!);
      shape = makeShape(pod, signature, labelsKey);
      this.bySignature.set(signature, shape);
    }
    return shape;
  }
}

const PLACED_BY = ['tolerations', 'nodeSelector', 'topologySpreadConstraints', 'overhead', 'resources'] as const;
const NEEDS = ['image', 'restartPolicy', 'restartPolicyRules', 'resources', 'ports'] as const;

/** The shape of a pod that differs from another of its controller at most in its node affinity, as a DaemonSet's do. */
function shapeOfReplica(pod: Pod, { metadata, spec: b }: Pod, shape: PodShape): PodShape | undefined {
  const a = pod.spec;
  const isAlike =
    pod.metadata.namespace === metadata.namespace &&
    deepEqual(pod.metadata.labels, metadata.labels) &&
    haveSameNeeds(a.containers, b.containers) &&
    haveSameNeeds(a.initContainers, b.initContainers) &&
    agreeIn(PLACED_BY, a, b) &&
    deepEqual(a.affinity?.podAffinity, b.affinity?.podAffinity) &&
    deepEqual(a.affinity?.podAntiAffinity, b.affinity?.podAntiAffinity) &&
    deepEqual(volumeImagesOf(a), shape.volumeImages) &&
    claimKeysOf(pod).length > 0 === shape.hasClaims;
  if (!isAlike) return undefined;
  return deepEqual(a.affinity?.nodeAffinity, b.affinity?.nodeAffinity)
    ? shape
    : { ...shape, placement: placementOf(a) };
}

function haveSameNeeds(a: readonly Container[] | undefined, b: readonly Container[] | undefined): boolean {
  if (a === b) return true;
  if (a === undefined || a.length !== b?.length) return false;
  return a.every((one, i) => agreeIn(NEEDS, one, b[i]!));
}

/** Whether two versions of a pod share all the parts that `signatureOf` reads, as they do after a binding. */
export function sharesShape({ metadata, spec: a }: Pod, { metadata: other, spec: b }: Pod): boolean {
  if (metadata.labels !== other.labels || metadata.ownerReferences !== other.ownerReferences) return false;
  return (
    a.containers === b.containers &&
    a.initContainers === b.initContainers &&
    a.tolerations === b.tolerations &&
    a.nodeSelector === b.nodeSelector &&
    a.affinity === b.affinity &&
    a.topologySpreadConstraints === b.topologySpreadConstraints &&
    a.overhead === b.overhead &&
    a.resources === b.resources
  );
}

function signatureOf(pod: Pod, labelsKey: string): string {
  const { spec } = pod;
  let text = labelsKey;
  const controller = controllerOf(pod);
  if (controller) text += `|o${controller.uid}`;
  for (const container of spec.containers) text += keyOfContainer(container);
  for (const container of spec.initContainers ?? []) {
    text += `|i${container.restartPolicy ?? ''}${keyOfContainer(container)}`;
  }
  text += `|t${keyOfTolerations(spec.tolerations)}`;
  if (spec.nodeSelector) text += `|n${keyOfRecord(spec.nodeSelector)}`;
  if (spec.affinity) text += `|a${JSON.stringify(spec.affinity)}`;
  if (spec.topologySpreadConstraints) text += `|s${JSON.stringify(spec.topologySpreadConstraints)}`;
  if (claimKeysOf(pod).length > 0) text += '|p';
  for (const image of volumeImagesOf(spec)) text += `|m${image}`;
  if (spec.overhead) text += `|v${keyOfRecord(spec.overhead)}`;
  if (spec.resources?.requests) text += `|r${keyOfRecord(spec.resources.requests)}`;
  return text;
}

function keyOfContainer(container: Container): string {
  let text = `|c${container.image ?? ''}`;
  if (restartsAllContainers(container)) text += '!';
  if (container.resources?.requests) text += `~${keyOfRecord(container.resources.requests)}`;
  for (const { hostPort, hostIP, protocol } of container.ports ?? []) {
    if (hostPort) text += `~${protocol ?? ''}/${hostIP ?? ''}/${hostPort}`;
  }
  return text;
}

function keyOfRecord(record: Readonly<Record<string, string>> | undefined): string {
  let text = '';
  for (const key in record) text += `${key}=${record[key]},`;
  return text;
}

function makeShape(pod: Pod, signature: string, labelsKey: string): PodShape {
  const { spec } = pod;
  const namespace = pod.metadata.namespace ?? '';
  const labels = pod.metadata.labels ?? {};
  const controller = controllerOf(pod);
  const affinity = spec.affinity?.podAffinity;
  const antiAffinity = spec.affinity?.podAntiAffinity;
  const containers = [...(spec.initContainers ?? []), ...spec.containers];
  const requests = podRequests(spec);
  const images = containers.map(({ image }) => normalizedImageName(image ?? ''));
  const volumeImages = volumeImagesOf(spec);
  const termsOf = (terms: readonly PodAffinityTerm[] | undefined) => (terms ?? []).map((t) => termOf(t, namespace));
  return {
    signature,
    namespace,
    labels,
    labelsKey,
    controller: controller && { kind: controller.kind, name: controller.name, uid: controller.uid },
    requests,
    localKey: JSON.stringify([requests, images, volumeImages, ...(requests.actual.scalars ?? [])]),
    placement: placementOf(spec),
    hostPorts: hostPortsOf(spec),
    images,
    volumeImages,
    restartsAllContainers: containers.some(restartsAllContainers),
    hasClaims: claimKeysOf(pod).length > 0,
    spread: (spec.topologySpreadConstraints ?? []).map((constraint) => spreadOf(constraint, labels)),
    requiredAffinity: termsOf(affinity?.requiredDuringSchedulingIgnoredDuringExecution),
    requiredAntiAffinity: termsOf(antiAffinity?.requiredDuringSchedulingIgnoredDuringExecution),
    preferredAffinity: [
      ...(affinity?.preferredDuringSchedulingIgnoredDuringExecution ?? []).map(({ weight, podAffinityTerm }) => ({
        weight,
        term: termOf(podAffinityTerm, namespace),
      })),
      ...(antiAffinity?.preferredDuringSchedulingIgnoredDuringExecution ?? []).map(({ weight, podAffinityTerm }) => ({
        weight: -weight,
        term: termOf(podAffinityTerm, namespace),
      })),
    ],
  };
}

/**
 * A constraint as the plugin uses it; `matchLabelKeys` are merged into the selector, as the API server already does.
 * Source: pkg/scheduler/framework/plugins/podtopologyspread/common.go
 */
export function spreadOf(constraint: TopologySpreadConstraint, labels: Labels): SpreadConstraint {
  let selector = compileSelector(constraint.labelSelector);
  const merged: Record<string, string> = {};
  for (const key of constraint.matchLabelKeys ?? []) if (labels[key] !== undefined) merged[key] = labels[key];
  if (selector !== undefined && Object.keys(merged).length > 0) {
    selector = bothSelectors(selector, selectorOfLabels(merged));
  }
  return {
    topologyKey: constraint.topologyKey,
    maxSkew: constraint.maxSkew,
    minDomains: constraint.minDomains ?? 1,
    isHard: constraint.whenUnsatisfiable === 'DoNotSchedule',
    selector,
    honorAffinity: (constraint.nodeAffinityPolicy ?? 'Honor') === 'Honor',
    honorTaints: constraint.nodeTaintsPolicy === 'Honor',
    matchesSelf: selector !== undefined && selectorMatches(selector, labels),
  };
}

function termOf(term: PodAffinityTerm, podNamespace: string): AffinityTerm {
  const selector = compileSelector(term.labelSelector);
  const namespaceSelector = compileSelector(term.namespaceSelector);
  const named = term.namespaces ?? [];
  const namespaces = named.length === 0 && namespaceSelector === undefined ? [podNamespace] : [...named].sort();
  const where = `${namespaces.join(',')}/${namespaceSelector ? `{${namespaceSelector.key}}` : ''}`;
  return {
    key: `${where}/${selector ? selector.key : '-'}`,
    topologyKey: term.topologyKey,
    selector,
    namespaces,
    namespaceSelector,
  };
}

const restartsAllContainers = ({ restartPolicyRules }: Container): boolean =>
  restartPolicyRules?.some(({ action }) => action === 'RestartAllContainers') === true;

const NO_IMAGES: readonly string[] = [];

function volumeImagesOf({ volumes }: PodSpec): readonly string[] {
  if (!volumes?.some(({ image }) => image)) return NO_IMAGES;
  return volumes.flatMap(({ image }) => (image ? normalizedImageName(image.reference ?? '') : []));
}

function hostPortsOf(spec: PodSpec): HostPort[] {
  const ports: HostPort[] = [];
  const sidecars = (spec.initContainers ?? []).filter(({ restartPolicy }) => restartPolicy === 'Always');
  for (const container of [...spec.containers, ...sidecars]) {
    for (const { hostPort, hostIP, protocol } of container.ports ?? []) {
      if (hostPort) ports.push({ protocol: protocol || 'TCP', ip: hostIP || '0.0.0.0', port: hostPort });
    }
  }
  return ports;
}

/** Adds `:latest` when there is no tag after the last slash; no registry is filled in. */
export function normalizedImageName(name: string): string {
  return /:[^/]*$/.test(name) ? name : `${name}:latest`;
}
