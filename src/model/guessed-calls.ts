/** Calls that no address confirms: those that a NetworkPolicy allows by name, and those that names or a shared password suggest. */

import type { NetworkPolicy, Pod, Service, StatefulSet } from './api/generated/types.ts';
import type { KubernetesObject } from './api/object.ts';
import { selects } from './api/selectors.ts';
import { portsOf } from './api/service-pods.ts';
import { HIGHEST_WEB_PORT, KEEPS_DATA, PROXY, roleOf } from './app-roles.ts';
import { callId, HIDDEN_CALLS, hostIn, listedIn } from './calls.ts';
import { keyIn, keyOf, splitKey } from './keys.ts';
import type { Found, Guess, Known } from './known-calls.ts';
import { type PolicyRule, rulesOf } from './network-policies.ts';
import type { ObjectStore } from './object-store.ts';
import { podTemplateOf } from './references.ts';
import { rulesOf as routeRulesOf, routesIn } from './route-rules.ts';
import { throughOwnRoutes } from './routed-calls.ts';
import { withinRings } from './shared-files.ts';
import {
  byBareNames,
  byPartsOfAddresses,
  byVariables,
  ofOnlyBackEnd,
  throughRegistry,
  toBackEnds,
} from './usual-calls.ts';

export type { Guess, Known };

export function guessesIn(store: ObjectStore, known: Known): Guess[] {
  const { behind, calls } = known;
  const pairsOf = (from: string, service: string): string[] =>
    [service, ...(behind.get(service) ?? []).map(keyIn)].map((to) => callId(from, to));
  const joined = new Set(calls.flatMap(({ from, service }) => pairsOf(from, service)));
  const allowed = allowedIn(store, known);
  const called = new Set([...calls, ...allowed].flatMap(({ service }) => behind.get(service) ?? []));
  return [
    ...allowed,
    ...namedAlike(known, called),
    ...toDataNodes(known, called),
    ...toPrimaries(known),
    ...withinRings(store, known),
    ...byPassword(known),
    ...setUpByJob(known),
    ...byVariables(store, known, called),
    ...byBareNames(store, known, called),
    ...byPartsOfAddresses(known),
    ...behindProxy(store, known, allowed),
    ...toBackEnds(store, known),
    ...throughOwnRoutes(store, known),
    ...throughRegistry(known, called),
    ...ofOnlyBackEnd(known, called),
  ].flatMap(({ caller, ...guess }) => {
    const from = keyIn(caller);
    const pairs = pairsOf(from, guess.service);
    const hidden = listedIn(caller, HIDDEN_CALLS).map((one) => hostIn(one).split('.')[0]);
    if (pairs.some((pair) => joined.has(pair))) return [];
    for (const pair of pairs) joined.add(pair);
    return hidden.includes(splitKey(guess.service).name) ? [] : { from, ...guess };
  });
}

/** A selector that matches more workloads than this names a whole app, and says nothing about who calls whom. */
const MOST_SELECTED = 2;

function allowedIn(store: ObjectStore, { workloads, behind }: Known): Found[] {
  return (store.list('NetworkPolicy') as readonly NetworkPolicy[]).flatMap((policy) => {
    const { name, namespace } = policy.metadata;
    const named = ({ podSelector, namespaceSelector }: PolicyRule['peers'][number]): KubernetesObject[] => {
      if (Object.keys(podSelector ?? {}).length === 0) return [];
      const isInReach = (home = ''): boolean =>
        namespaceSelector
          ? selects(namespaceSelector, store.get('Namespace', '', home)?.metadata.labels)
          : home === namespace;
      const all = workloads.filter(
        (one) => selects(podSelector, podTemplateOf(one)?.metadata?.labels) && isInReach(one.metadata.namespace),
      );
      return all.length > MOST_SELECTED ? [] : all;
    };
    const between = (callers: KubernetesObject[], callees: KubernetesObject[], rule: PolicyRule): Found[] =>
      callees.flatMap((callee) => {
        const service = serviceOf(store, behind, callee, rule);
        const others = callers.filter((one) => one !== callee && roleOf(one) !== 'telemetry');
        return service === undefined ? [] : others.map((caller) => ({ caller, service, policy: name }));
      });
    const own = named({ podSelector: policy.spec?.podSelector });
    return [
      ...rulesOf(policy, 'Ingress').flatMap((rule) => between(rule.peers.flatMap(named), own, rule)),
      ...rulesOf(policy, 'Egress').flatMap((rule) => between(own, rule.peers.flatMap(named), rule)),
    ];
  });
}

/** Of a workload's Services that lead to a port of the rule, the one with the shortest name is the main one. */
function serviceOf(
  store: ObjectStore,
  behind: Known['behind'],
  callee: KubernetesObject,
  { ports }: PolicyRule,
): string | undefined {
  const isAllowed = (key: string): boolean => {
    const { namespace, name } = splitKey(key);
    return portsOf(store.get('Service', namespace, name) as Service, podTemplateOf(callee) as Pod).some(
      ({ port = 0 }) =>
        ports.length === 0 ||
        ports.some((one) => typeof one.port !== 'number' || (port >= one.port && port <= (one.endPort ?? one.port))),
    );
  };
  return [...behind]
    .flatMap(([key, selected]) => (selected.includes(callee) && !key.endsWith('metrics') && isAllowed(key) ? key : []))
    .sort((one, other) => one.length - other.length)[0];
}

/** A store that nobody is known to call, and that is named after a workload. */
function namedAlike({ workloads, behind }: Known, called: ReadonlySet<KubernetesObject>): Found[] {
  return [...behind].flatMap(([service, [store]]) => {
    if (store === undefined || called.has(store) || roleOf(store) !== 'store') return [];
    const caller = ownerOf(store, workloads);
    return caller === undefined ? [] : { caller, service };
  });
}

/** `search-nodes` keeps data for `search`, which finds it in a database that both use. Workers have the image of their app instead. */
function toDataNodes({ workloads, behind, calls }: Known, called: ReadonlySet<KubernetesObject>): Found[] {
  const databasesOf = (one: KubernetesObject): string[] =>
    calls.flatMap(({ from, service }) => (from === keyIn(one) && KEEPS_DATA.test(service) ? service : []));
  return [...behind].flatMap(([service, [server]]) => {
    if (!server || called.has(server) || !(server as StatefulSet).spec?.volumeClaimTemplates?.length) return [];
    const caller =
      /(?:data|nodes?|stor(?:e|age)|index(?:er)?)$/.test(server.metadata.name) && ownerOf(server, workloads);
    if (!caller || imageOf(caller) === imageOf(server)) return [];
    return databasesOf(caller).some((one) => databasesOf(server).includes(one)) ? { caller, service } : [];
  });
}

const imageOf = (one: KubernetesObject): string | undefined => podTemplateOf(one)?.spec?.containers[0]?.image;

/** `redis-replicas` follows `redis-master`, usually through a headless Service that selects both. */
function toPrimaries({ workloads, behind }: Known): Found[] {
  return workloads.flatMap((caller) => {
    const [, stem] = /^(.+)-(?:replicas?|read|secondary|slave)$/.exec(caller.metadata.name) ?? [];
    if (stem === undefined || roleOf(caller) !== 'store') return [];
    const services = ['master', 'primary'].map((end) => keyOf('Service', caller.metadata.namespace, `${stem}-${end}`));
    return services.flatMap((service) => (behind.get(service)?.length ? { caller, service } : []));
  });
}

const passwordsOf = (workload: KubernetesObject): string[] =>
  (podTemplateOf(workload)?.spec?.containers ?? [])
    .flatMap(({ env = [] }) => env)
    .flatMap(({ name, valueFrom: { secretKeyRef: ref } = {} }) =>
      ref && /pass/i.test(name) ? `${workload.metadata.namespace}/${ref.name}/${ref.key}` : [],
    );

/** Whoever is given the password of one store or queue, and is not known to call any other, most likely logs in there. */
function byPassword({ workloads, behind, calls }: Known): Found[] {
  const stores = [...behind].flatMap(([service, [store]]) =>
    store && /store|queue/.test(roleOf(store) ?? '') ? { service, store, passwords: passwordsOf(store) } : [],
  );
  const roles = new Map(stores.map(({ service, store }) => [service, roleOf(store)]));
  const settled = new Set(calls.map(({ from, service }) => [from, roles.get(service)].join()));
  return workloads.flatMap((caller) =>
    passwordsOf(caller).flatMap((password) => {
      const [first, ...others] = stores.filter(({ passwords }) => passwords.includes(password));
      const isClear = first && first.store !== caller && others.every(({ store }) => store === first.store);
      return isClear && !settled.has([keyIn(caller), roleOf(first.store)].join())
        ? { caller, service: first.service }
        : [];
    }),
  );
}

/** A store that only a Job names is meant for the programs with that Job's image, which it sets up. */
function setUpByJob({ workloads, behind, calls }: Known): Found[] {
  const jobs = new Map(workloads.flatMap((one) => (one.kind === 'Job' ? [[keyIn(one), imageOf(one)] as const] : [])));
  const used = new Set(calls.flatMap(({ from, service }) => (jobs.has(from) ? [] : (behind.get(service) ?? []))));
  return calls.flatMap(({ from, service }) => {
    const [image, [store] = []] = [jobs.get(from), behind.get(service)];
    if (!image || !store || used.has(store) || !/store|queue/.test(roleOf(store) ?? '')) return [];
    return workloads.flatMap((caller) =>
      caller.kind !== 'Job' && imageOf(caller) === image && !roleOf(caller) ? { caller, service } : [],
    );
  });
}

/** `carts` or `carts-service`, for `carts-db` and for `mongodb-carts`. */
export function ownerOf(
  { metadata: { name, namespace } }: KubernetesObject,
  workloads: Known['workloads'],
): KubernetesObject | undefined {
  const stems = [name.replace(/-[a-z]+$/, ''), name.replace(/^[a-z]+-/, '')];
  return workloads.find(
    (one) =>
      one.metadata.namespace === namespace &&
      [one.metadata.name, one.metadata.name.replace(/-(service|svc|api)$/, '')].some((own) => stems.includes(own)) &&
      roleOf(one) !== 'store',
  );
}

export function mayServeWeb(workload: KubernetesObject): boolean {
  const ports = podTemplateOf(workload)?.spec?.containers.flatMap(({ ports = [] }) => ports) ?? [];
  return ports.length === 0 || ports.some(({ containerPort }) => containerPort <= HIGHEST_WEB_PORT);
}

/** A proxy whose routes are in its image most likely leads to the front end, or else to the servers that nothing else reaches. */
function behindProxy(store: ObjectStore, { workloads, behind, calls }: Known, allowed: readonly Found[]): Found[] {
  const isOfApp = (one: KubernetesObject): boolean => (roleOf(one) ?? 'front') === 'front';
  const ofApp = calls.filter(({ service }) => behind.get(service)?.some(isOfApp));
  const [proxy, another] = workloads.filter(
    (one) => PROXY.test(one.metadata.name) && roleOf(one) === 'front' && mayServeWeb(one),
  );
  if (proxy === undefined || another !== undefined || ofApp.some(({ from }) => from === keyIn(proxy))) return [];
  const routed = routesIn(store).flatMap(routeRulesOf);
  const reached = new Set([...ofApp, ...allowed, ...routed].flatMap(({ service }) => behind.get(service) ?? []));
  const left = [...behind].flatMap(([service, [server]]) => {
    const { namespace, name } = splitKey(service);
    const { spec } = store.get('Service', namespace, name) as Service;
    const isInner = namespace === proxy.metadata.namespace && !/NodePort|LoadBalancer/.test(spec.type ?? '');
    return isInner && server && server !== proxy && isOfApp(server) && !reached.has(server) ? { service, server } : [];
  });
  const fronts = left.filter(({ server }) => roleOf(server) === 'front');
  return (fronts.length > 0 ? fronts : left).map(({ service }) => ({ caller: proxy, service }));
}
