import type { KubernetesObject } from './object.ts';

const birthOf = ({ metadata }: KubernetesObject): string => `${metadata.creationTimestamp} ${metadata.uid}`;

/** An order of objects that does not depend on their names. */
export const oldestFirst = (a: KubernetesObject, b: KubernetesObject): number =>
  Number(birthOf(a) > birthOf(b)) - Number(birthOf(a) < birthOf(b));
