/** What a workload or a Service is for, by its annotation, or else its name, image and ports. It only affects what is drawn and offered. */
import type { Container } from './api/generated/types.ts';
import type { KubernetesObject } from './api/object.ts';
import { podTemplateOf } from './references.ts';
import {
  anyWord,
  imageNameOf,
  KEEPS_DATA,
  ROLES,
  type Role,
  roleByNames,
  SERVER_PORTS,
  STOCK_SERVER,
} from './role-names.ts';
import { BROKER_PORTS, serverSignsOf } from './server-signs.ts';

export * from './role-names.ts';

/**
 * It is named after a database, but serves no database's port. It is either an app's edition for that database, such as
 * `wiki-mysql`, or is given the database's address.
 */
export function isDatabaseClient({ name, image, ports = [], env = [] }: Partial<Container> = {}): boolean {
  const words = `${imageNameOf(image)} ${name}`;
  const [, database] = /(mysql|mariadb|postgres|mongo|redis|etcd|cassandra)/.exec(words) ?? [];
  if (!database || ports.length === 0 || ports.some(({ containerPort }) => SERVER_PORTS.includes(containerPort)))
    return false;
  const address = new RegExp(`${database}(db|ql)?(_(host|ur[il]|addr|endpoint|connection_?string)|://)`, 'i');
  return (
    /-(mysql|mariadb|postgres(ql)?|mongo(db)?|redis) /.test(words) ||
    (!STOCK_SERVER.test(image ?? '') && env.some((one) => address.test(`${one.name} ${one.value}`)))
  );
}

/** For a name or a key. */
export const PROXY = /(?:^|[-/])(?:gateway|proxy|nginx|envoy|kong)$/;

const MAIN_PART = anyWord('master primary replicas? secondary standalone server');

/** Where the release is itself a database or a monitoring system, its name says nothing about a part such as `loki-gateway`. */
function withoutProduct(
  { kind, metadata: { name, labels = {} } }: KubernetesObject,
  image: string,
): [name: string, image: string] {
  const release = labels['app.kubernetes.io/instance'] ?? labels.release ?? '';
  const part = name.slice(release.length + 1);
  const isProduct = [KEEPS_DATA, ROLES.store, ROLES.telemetry].some((words) => words.test(release));
  const isPart = (labels['app.kubernetes.io/component'] ?? labels.component) && name.startsWith(`${release}-`);
  if (!isProduct || !isPart || MAIN_PART.test(part)) return [name, image];
  return [part, (kind === 'Deployment' || !KEEPS_DATA.test(release)) && release.startsWith(image) ? '' : image];
}

/** With this annotation, a workload says what it is, which overrules every guess. */
export const ROLE = 'kube-orrery/role';
export const DECLARED_ROLES = ['stateless', 'stateful', 'singleton', 'worker', 'tool'] as const;
export type DeclaredRole = (typeof DECLARED_ROLES)[number];

export const declaredRoleOf = ({ metadata }: KubernetesObject): DeclaredRole | undefined =>
  DECLARED_ROLES.find((role) => role === metadata.annotations?.[ROLE]);

/** The value of the annotation, if that is none of the roles. */
export const unknownRoleOf = (object: KubernetesObject): string | undefined =>
  declaredRoleOf(object) ? undefined : object.metadata.annotations?.[ROLE];

/** A guess stands where it only refines the declared role, as `queue` does for `stateful`. */
export function roleOf(object: KubernetesObject): Role | undefined {
  const [declared, guess] = [declaredRoleOf(object), guessedRoleOf(object)];
  const among = (roles: RegExp): Role | undefined => (roles.test(`${guess}`) ? guess : undefined);
  if (declared === undefined) return guess;
  if (declared === 'tool') return among(/telemetry|load/) ?? declared;
  if (declared === 'stateful') return among(/queue|front/) ?? 'store';
  return declared === 'worker' ? undefined : among(declared === 'singleton' ? /store|queue|front/ : /front/);
}

export function guessedRoleOf(object: KubernetesObject): Role | undefined {
  const container = podTemplateOf(object)?.spec?.containers[0];
  const [name, image] = withoutProduct(object, imageNameOf(container?.image));
  const named = roleByNames(object.kind, name, image, !isDatabaseClient(container));
  if (!container || (named ?? 'tool') !== 'tool' || !serverSignsOf(container)?.isCertain) return named;
  return container.ports?.some(({ containerPort }) => BROKER_PORTS.includes(containerPort)) ? 'queue' : 'store';
}
