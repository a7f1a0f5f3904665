/** What a workload is for, by its annotation or its exact image. Its name never counts. */

import type { Container } from '../api/generated/types.ts';
import type { KubernetesObject } from '../api/object.ts';
import { podTemplateOf } from '../objects/references.ts';
import { type AppRole, type Software, softwareOfImage } from './known-images.ts';

/** Envoy's usual port. Above it, servers mostly speak a protocol of their own. */
export const HIGHEST_WEB_PORT = 10_000;

/** With this annotation, a workload says what it is, which overrules what its image says. */
export const ROLE = 'kube-orrery/role';
export const DECLARED_ROLES = ['stateless', 'stateful', 'singleton', 'worker', 'tool'] as const;
export type DeclaredRole = (typeof DECLARED_ROLES)[number];

export const declaredRoleOf = ({ metadata }: KubernetesObject): DeclaredRole | undefined =>
  DECLARED_ROLES.find((role) => role === metadata.annotations?.[ROLE]);

/** The value of the annotation, if that is none of the roles. */
export const unknownRoleOf = (object: KubernetesObject): string | undefined =>
  declaredRoleOf(object) ? undefined : object.metadata.annotations?.[ROLE];

/** The image's role stands where it only refines the declared one, as `queue` does for `stateful`. */
export function roleOf(object: KubernetesObject): AppRole | undefined {
  const [main] = podTemplateOf(object)?.spec?.containers ?? [];
  const known = main && softwareIn(object, main)?.role;
  switch (declaredRoleOf(object)) {
    case 'tool':
      return known === 'telemetry' || known === 'load' ? known : 'tool';
    case 'stateful':
      return known === 'queue' || known === 'front' ? known : 'store';
    case 'stateless':
      return known === 'front' ? known : undefined;
    case 'worker':
      return undefined;
    default:
      return known;
  }
}

/** A server's image also has its clients, so with a command of its own a container has to declare the server's port. */
export function softwareIn({ kind }: KubernetesObject, container: Container): Software | undefined {
  const { image, command, args = [], ports = [] } = container;
  const software = softwareOfImage(image);
  if (software?.port === undefined) return software;
  if (kind.endsWith('Job')) return undefined;
  const runsDefault = command === undefined && (args[0] ?? '-').startsWith('-');
  return runsDefault || ports.some(({ containerPort }) => containerPort === software.port) ? software : undefined;
}
