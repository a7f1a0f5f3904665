/** Servers that a real operator would run for a custom resource. The model has no pods for them, which is no fault of the app. */
import type { Service } from '../api/generated/types.ts';
import type { KubernetesObject } from '../api/object.ts';
import { splitKey } from '../objects/keys.ts';
import { WORKLOAD_KINDS } from '../objects/kinds.ts';
import type { ObjectStore } from '../objects/object-store.ts';
import { isBuiltIn, podTemplateOf } from '../objects/references.ts';
import { selectsLabels } from '../objects/relations.ts';

const RUNS_SERVER =
  /(cluster|installation|datacenter|collector|mongodb(community)?|mysql)$|^(postgres(ql)?|pooler|redis(failover|replication|sentinel)?|mariadb|kafka(connect|bridge)?|elasticsearch|kibana|dragonfly|valkey|keycloak|tenant|prometheus|alertmanager|thanosruler|grafana|jaeger|vault|vm(single|agent|alert))$/i;

/** One with a status has a controller here. */
export const isOperated = (one: KubernetesObject): boolean =>
  RUNS_SERVER.test(one.kind) && !isBuiltIn(one) && Object.keys(Object(one).status ?? {}).length === 0;

export const operatedIn = (store: ObjectStore): KubernetesObject[] =>
  store.list('CustomResourceDefinition').flatMap((definition) => {
    const kind: string = Object(definition).status?.acceptedNames?.kind ?? '';
    return RUNS_SERVER.test(kind) ? store.list(kind).filter(isOperated) : [];
  });

/**
 * The words that operators put before or after a resource's name, besides a part of its kind. Sources:
 * - `-rw`, `-ro`, `-r`: cloudnative-pg.io/documentation/current/service_management
 * - `-primary`, `-replicas`, `-ha`, `-pods`: CrunchyData/postgres-operator, docs/content/tutorial/connect-cluster.md
 * - `-haproxy`, `-proxysql`, `-pxc`: docs.percona.com/percona-operator-for-xtradb-cluster/1.20.0/services.html
 * - `-mongos`: docs.percona.com/percona-operator-for-mongodb/expose.html
 * - `rfs-`, `rfr-`, `rfrm-`, `rfrs-`: spotahome/redis-operator, operator/redisfailover/service/constants.go
 * - `-console`, and `minio` for any Tenant: MinIO's reference for `kubectl minio tenant info`
 * - `-es-http`, `-kb-http`: ECK's guide, "Accessing services"
 * The other words are customary, and have no source here.
 */
const ADDED_BY_OPERATOR =
  /^(r[wo]?|rf(s|r[ms]?)|rs0|ha|pods|pxc|proxysql|mongos|console|vm(insert|select|storage)|pooler|pgbouncer|haproxy|primary|secondary|repl(icas?)?|master|leader|headless|nodes|es|kb|svc|service|hl|query|collector)$/;

/** The custom resource whose pods would answer at a Service, which need not exist: `shop-db` for `shop-db-rw`. */
export function operatedAt(
  store: ObjectStore,
  key: string,
  all: readonly KubernetesObject[] = operatedIn(store),
): KubernetesObject | undefined {
  const { namespace, name } = splitKey(key);
  const near = all.filter(({ metadata }) => metadata.namespace === namespace);
  if (near.length === 0) return undefined;
  const service = store.get('Service', namespace, name) as Service | undefined;
  const selector = Object.entries(service?.spec.selector ?? {});
  const isMeant = (one: KubernetesObject): boolean => {
    const kind = one.kind.toLowerCase();
    const [before = '', after] = `-${name}-`.split(`-${one.metadata.name}-`);
    const isUsual = (word = ''): boolean =>
      ADDED_BY_OPERATOR.test(word) ||
      kind.startsWith(word) ||
      kind.endsWith(word) ||
      // A CassandraDatacenter's Service is `<clusterName>-<name>-service`.
      word === Object(one).spec?.clusterName;
    return (
      (after !== undefined && isUsual(before.slice(1)) && isUsual(after.split('-')[0])) ||
      name === (kind === 'tenant' ? 'minio' : `${kind.replace('ruler', '-ruler')}-operated`) ||
      (selector.some(([, value]) => value === one.metadata.name) && selector.join().includes(kind))
    );
  };
  // Elasticsearch and Kibana often share a name, and have their initials in those of their Services.
  const rankOf = ({ kind, metadata }: KubernetesObject): number =>
    metadata.name.length + +name.toLowerCase().includes(`${metadata.name}-${kind[0]?.toLowerCase()}`);
  const [found] = near.filter(isMeant).sort((one, other) => rankOf(other) - rankOf(one));
  if (!found || !service) return found;
  const isBehind = (one: KubernetesObject): boolean =>
    one.metadata.name === name || selectsLabels(service, podTemplateOf(one)?.metadata?.labels);
  const hasPods = [...WORKLOAD_KINDS, 'Pod'].some((kind) => store.list(kind, namespace).some(isBehind));
  return hasPods || selector.length === 0 || service.metadata.ownerReferences ? undefined : found;
}
