/** What the import and the engine agree on about the copy of a real cluster. */
import type { Node, Pod } from '../api/generated/types.ts';
import type { KubernetesObject } from '../api/object.ts';

/** The virtual time at which a copy gets its objects. It stands for the moment at which the dump was taken. */
export const COPIED_AT_MS = -120_000;

/** Marks a CSI volume whose driver is replaced by the model's disks. */
export const COPIED_DISK = 'kube-orrery/copied-disk';

/** On a pod, an `Observation` for each container that needs one, as JSON. */
export const OBSERVED = 'kube-orrery/observed';

/** On a pod's controller, the value of `OBSERVED` that new pods of the same revision get. */
export const inheritedKeyOf = ({ metadata }: KubernetesObject): string =>
  `${OBSERVED}-${metadata.labels?.['controller-revision-hash']?.slice(-10) ?? 'pods'}`;

/** What a container was doing in the real cluster. It keeps doing that for as long as it has the same image. */
export interface Observation {
  readonly image: string;
  readonly is: 'running' | 'unready' | 'exiting' | 'waiting';
  readonly exitCode?: number;
  readonly reason?: string;
  readonly message?: string;
}

/** Anybody can edit an annotation, so one that makes no sense is ignored. */
export function observationOf({ metadata }: Pod, container: { name: string; image?: string }): Observation | undefined {
  const text = metadata.annotations?.[OBSERVED];
  if (text === undefined) return undefined;
  try {
    const { image, is, exitCode = 0, reason = '', message = '' } = JSON.parse(text)[container.name] ?? {};
    const isValid = Number.isInteger(exitCode) && typeof reason === 'string' && typeof message === 'string';
    return isValid && image === container.image ? { image, is, exitCode, reason, message } : undefined;
  } catch {
    return undefined;
  }
}

/** A Node without conditions counts as ready. */
export const wasDown = ({ status }: Node): boolean =>
  status?.conditions?.some((one) => one.type === 'Ready' && one.status !== 'True') === true;

/** Distributions give the pods of their cluster DNS this label, whichever server they run. */
export const isClusterDns = (namespace: string | undefined, labels: Readonly<Record<string, string>> = {}): boolean =>
  namespace === 'kube-system' && labels['k8s-app'] === 'kube-dns';
