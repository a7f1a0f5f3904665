/** What the workloads are to their app, by their annotations, or else their names and images. A report lists what follows from this. */
import type { KubernetesObject } from '../../model/api/object.ts';
import { declaredRoleOf, roleOf } from '../../model/app-roles.ts';
import type { Standing } from '../../model/drill-survey.ts';
import { anyWord, imageNameOf } from '../../model/name-patterns.ts';
import { podTemplateOf } from '../../model/references.ts';
import { databaseIn } from '../../model/workload-data.ts';
import type { Evidence } from './servers.ts';
import { replicasOf } from './workloads.ts';

/** Besides the tools that have a role of their own. */
const SCANNER = anyWord('trivy clair clamav scanner');
const CONSOLE = anyWord('dashboard admin swaggerui redoc');
const WORKER = anyWord('[a-z]*workers? jobservice jobs sidekiq celery beat cron scheduler consumer(?!-service|-api)');
const WORKS = /\b(celery\b.* worker|sidekiq|run (worker|consumer)|rq ?worker|queue:work|messenger:consume)\b/;

function isNamedLike(workload: KubernetesObject, words: RegExp): boolean {
  const [first] = podTemplateOf(workload)?.spec?.containers ?? [];
  // The first words of a name are often those of the whole app.
  const ending = workload.metadata.name.split('-').slice(-2).join('-');
  return [ending, imageNameOf(first?.image)].some((name) => words.test(name));
}

/** By its command, or by a name such as `app-worker-low-priority` if it has no port. */
function takesJobs(workload: KubernetesObject): boolean {
  const [{ command = [], args = [], ports = [] } = {}] = podTemplateOf(workload)?.spec?.containers ?? [];
  return (
    ports.length === 0 &&
    (WORKS.test([...command, ...args].join(' ')) || /-(worker|sidekiq|consumer)-/.test(workload.metadata.name))
  );
}

export const looksLikeWorker = (workload: KubernetesObject): boolean =>
  declaredRoleOf(workload)
    ? declaredRoleOf(workload) === 'worker'
    : databaseIn(workload) === undefined && (isNamedLike(workload, WORKER) || takesJobs(workload));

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
const COORDINATOR = anyWord('scheduler beat celerybeat cron crond clock clockwork controller operator autoscaler');
const SCHEDULES = /\bcelery\b.* (beat|--beat|-B)\b|\b(rqscheduler|schedule:work|supercronic|crond)\b/;

const SCHEDULER = /(^|-)(scheduler|(celery)?beat|crond?|clock(work)?)$/;

/** It starts jobs at set times, by its command, its mode or the last word of its name. */
export function isScheduler(workload: KubernetesObject): boolean {
  const [{ command = [], args = [], env = [] } = {}] = podTemplateOf(workload)?.spec?.containers ?? [];
  return (
    SCHEDULES.test([...command, ...args].join(' ')) ||
    env.some(({ name, value = '' }) => /(^|_)(MODE|ROLE)$/.test(name) && SCHEDULER.test(value)) ||
    (workload.kind !== 'StatefulSet' && SCHEDULER.test(workload.metadata.name))
  );
}

export function natureOf(workload: KubernetesObject, isCalled: boolean, { signs }: Evidence): Standing['nature'] {
  const declared = declaredRoleOf(workload);
  if (declared) return declared === 'stateful' || declared === 'singleton' ? declared : undefined;
  const [{ image = '' } = {}] = podTemplateOf(workload)?.spec?.containers ?? [];
  // Only the last word counts, because `queue-worker` is no queue.
  const ends = [workload.metadata.name, imageNameOf(image)].map((name) =>
    name.replace(/-(server|service)$/, '').replace(/.*-/, ''),
  );
  if (/^(arbiter|witness)$/.test(`${ends[0]}`) && replicasOf(workload) === 1) return 'arbiter';
  // `minio-controller` only manages the store that it is named after.
  const isManager = COORDINATOR.test(`${ends[0]}`) && databaseIn(workload) === undefined;
  const isStore = /store|queue/.test(roleOf(workload) ?? '') && !isManager;
  if (isStore || signs || ends.some((end) => STATEFUL.test(end))) return 'stateful';
  // A StatefulSet that answers calls is one of a group of servers, even if it is called a controller.
  const isServer = isCalled && workload.kind === 'StatefulSet';
  return (isNamedLike(workload, COORDINATOR) && !isServer) || isScheduler(workload) ? 'singleton' : undefined;
}
