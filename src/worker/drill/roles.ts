/** What the workloads are to their app, by their annotations, or else their names and images. A report lists what follows from this. */
import type { KubernetesObject } from '../../model/api/object.ts';
import { anyWord, declaredRoleOf, imageNameOf, roleOf } from '../../model/app-roles.ts';
import type { Standing } from '../../model/drill-survey.ts';
import { podTemplateOf } from '../../model/references.ts';
import { databaseIn } from '../../model/workload-data.ts';

/** Besides the tools that have a role of their own. */
const SCANNER = anyWord('trivy clair clamav scanner');
const CONSOLE = anyWord('dashboard admin swaggerui redoc');
const WORKER = anyWord('[a-z]*workers? jobservice jobs sidekiq celery beat cron scheduler consumer(?!-service|-api)');

function isNamedLike(workload: KubernetesObject, words: RegExp): boolean {
  const [first] = podTemplateOf(workload)?.spec?.containers ?? [];
  // The first words of a name are often those of the whole app.
  const ending = workload.metadata.name.split('-').slice(-2).join('-');
  return [ending, imageNameOf(first?.image)].some((name) => words.test(name));
}

export const looksLikeWorker = (workload: KubernetesObject): boolean =>
  declaredRoleOf(workload)
    ? declaredRoleOf(workload) === 'worker'
    : databaseIn(workload) === undefined && isNamedLike(workload, WORKER);

/** A mail catcher, a log viewer, a scanner, or a dashboard or admin UI that no other workload calls. */
export const looksLikeSideTool = (workload: KubernetesObject, isCalled: boolean): boolean =>
  declaredRoleOf(workload)
    ? declaredRoleOf(workload) === 'tool'
    : databaseIn(workload) === undefined &&
      !looksLikeWorker(workload) &&
      (/tool|telemetry|load/.test(roleOf(workload) ?? '') ||
        isNamedLike(workload, SCANNER) ||
        (!isCalled && isNamedLike(workload, CONSOLE)));

const CACHE = /(cache|memcached?|varnish)$/;

/** A Redis may hold sessions or jobs whatever it is called, so it does not count. */
export function looksLikeCache(workload: KubernetesObject): boolean {
  if (declaredRoleOf(workload)) return false;
  const { containers = [], volumes = [] } = podTemplateOf(workload)?.spec ?? {};
  const kept = containers
    .flatMap(({ volumeMounts = [] }) => volumeMounts)
    .filter(({ name }) => volumes.some((one) => one.name === name && one.persistentVolumeClaim));
  const isCachingProxy =
    isNamedLike(workload, /proxy$/) && kept.length > 0 && kept.every(({ mountPath }) => CACHE.test(mountPath));
  return databaseIn(workload) === undefined && (isNamedLike(workload, CACHE) || isCachingProxy);
}

export const isZooKeeper = (workload: KubernetesObject): boolean => isNamedLike(workload, /zookeeper/);

const STATEFUL = anyWord(
  'cache memcache varnish hazelcast infinispan queue broker mq mqtt registry chartmuseum nexus eureka consul nacos vault openbao [a-z]*ldap',
);
const LDAP_PORTS = [389, 636, 1389, 1636];
const COORDINATOR = anyWord('scheduler beat celerybeat cron crond clock clockwork controller operator autoscaler');
const SCHEDULES = /\bcelery\b.* (beat|--beat|-B)\b|\b(rqscheduler|schedule:work|supercronic|crond)\b/;

export function natureOf(workload: KubernetesObject, isCalled: boolean): Standing['nature'] {
  const declared = declaredRoleOf(workload);
  if (declared) return declared === 'stateful' || declared === 'singleton' ? declared : undefined;
  const [{ image = '', command = [], args = [], ports = [] } = {}] = podTemplateOf(workload)?.spec?.containers ?? [];
  // Only the last word counts, because `queue-worker` is no queue.
  const ends = [workload.metadata.name, imageNameOf(image)].map((name) =>
    name.replace(/-(server|service)$/, '').replace(/.*-/, ''),
  );
  // `minio-controller` only manages the store that it is named after.
  const isManager = COORDINATOR.test(`${ends[0]}`) && databaseIn(workload) === undefined;
  const isStore = /store|queue/.test(roleOf(workload) ?? '') && !isManager;
  if (isStore || ends.some((end) => STATEFUL.test(end))) return 'stateful';
  if (ports.some(({ containerPort }) => LDAP_PORTS.includes(containerPort))) return 'stateful';
  const line = [...command, ...args].join(' ');
  // A StatefulSet that answers calls is one of a group of servers, even if it is called a controller.
  const isServer = isCalled && workload.kind === 'StatefulSet';
  return (isNamedLike(workload, COORDINATOR) && !isServer) || SCHEDULES.test(line) ? 'singleton' : undefined;
}
