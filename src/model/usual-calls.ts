/** Guesses at the calls that most apps make, and whose addresses are often not in the manifests. */

import type { KubernetesObject } from './api/object.ts';
import { PROXY, roleOf } from './app-roles.ts';
import { keyOf, splitKey } from './keys.ts';
import type { Found, Known } from './known-calls.ts';
import { imageNameOf } from './name-patterns.ts';
import type { ObjectStore } from './object-store.ts';
import { keepsData, outsideHostsOf } from './outside-calls.ts';
import { podTemplateOf } from './references.ts';
import { remembered } from './remembered.ts';
import { routesIn, rulesOf } from './route-rules.ts';
import { settingsOf as allSettingsOf } from './workload-settings.ts';

/** Kinds of server, and the names of the settings that their clients have. */
const SERVERS: readonly (readonly [server: RegExp, setting: RegExp])[] = [
  [/postg|pgvector|timescale/, /postgres|^pg|database|jdbc|(^|[_-])db([_-]|$)/i],
  [/mysql|mariadb|mssql/, /(my|ms|\b)sql|maria|database|jdbc|(^|[_-])db([_-]|$)/i],
  [/mongo/, /mongo/i],
  [/redis|valkey/, /redis|valkey/i],
  [/memcache/, /memcache/i],
  [/rabbit/, /rabbit|amqp/i],
  [/kafka/, /kafka/i],
  [/(elastic|open)search/, /elastic_?search|opensearch/i],
  [/clickhouse/, /clickhouse/i],
  [/meili/, /meili/i],
  [/minio/, /minio|(^|_)s3_/i],
];

const isProgram = (one: KubernetesObject): boolean => (roleOf(one) ?? 'front') === 'front';

const callsBy = ({ kind, metadata }: KubernetesObject, { calls }: Known): Known['calls'] =>
  calls.filter(({ from }) => from === keyOf(kind, metadata.namespace, metadata.name));

/** The only workload of a namespace that passes a test, with its main Service. */
function onlyServer(
  { behind }: Known,
  namespace: string | undefined,
  test: (one: KubernetesObject) => boolean,
): { service: string; server: KubernetesObject } | undefined {
  const [first, ...others] = [...behind]
    .flatMap(([service, [server]]) =>
      server && server.metadata.namespace === namespace && test(server) ? { service, server } : [],
    )
    .sort((one, other) => one.service.length - other.service.length);
  return others.every(({ server }) => server === first?.server) ? first : undefined;
}

/** The names of its variables, and of the Secrets that it takes whole. Passwords are compared by where they come from instead. */
const settingsOf = (workload: KubernetesObject): string[] =>
  (podTemplateOf(workload)?.spec?.containers ?? []).flatMap(({ env = [], envFrom = [] }) => [
    ...env.flatMap(({ name, value, valueFrom }) => ((value || valueFrom) && !/pass/i.test(name) ? name : [])),
    ...envFrom.flatMap(({ secretRef }) => secretRef?.name ?? []),
  ]);

/** `REDIS_URL` comes from a Secret that the repository lacks, and the only Redis has no known caller. */
export function byVariables(store: ObjectStore, known: Known, called: ReadonlySet<KubernetesObject>): Found[] {
  const stores = known.workloads.filter((one) => /store|queue/.test(roleOf(one) ?? ''));
  const productOf = (one: KubernetesObject): string =>
    `${one.metadata.name} ${imageNameOf(podTemplateOf(one)?.spec?.containers[0]?.image)}`;
  return stores.flatMap((server) => {
    const { namespace } = server.metadata;
    const [kind, setting] = SERVERS.find(([one]) => one.test(productOf(server))) ?? [];
    if (called.has(server) || !kind || !setting) return [];
    const only = onlyServer(known, namespace, (one) => stores.includes(one) && kind.test(productOf(one)));
    const isUnexplained = (one: KubernetesObject): boolean =>
      settingsOf(one).some((name) => setting.test(name)) &&
      ![...callsBy(one, known), ...outsideHostsOf(store, one)].some(({ source }) => setting.test(source.text));
    const callers = known.workloads.filter(
      (one) => one.metadata.namespace === namespace && isProgram(one) && isUnexplained(one),
    );
    // A front end often gets the settings of its back end, and does not use them.
    const backEnds = callers.filter((one) => roleOf(one) !== 'front');
    const meant = backEnds.some(isBackEnd) ? backEnds : callers;
    return only ? meant.map((caller) => ({ caller, service: only.service })) : [];
  });
}

const wordsInVariables = remembered((store, workload): ReadonlySet<string> => {
  const template = podTemplateOf(workload);
  const all = template ? allSettingsOf(store, workload, template) : [];
  const telling = all.filter((one) => one.in === 'env' && !/user|pass|name$|image|proxy/i.test(one.name));
  return new Set(telling.flatMap(({ value }) => value.match(/[\w.-]+/g) ?? []));
});

/** A store without a known caller is named in an address of the app's own making, such as `STORAGE=s3|minio?tls=false`. */
export function byBareNames(store: ObjectStore, known: Known, called: ReadonlySet<KubernetesObject>): Found[] {
  return [...known.behind].flatMap(([service, [server]]) => {
    if (!server || called.has(server) || !/store|queue/.test(roleOf(server) ?? '')) return [];
    const { namespace, name } = splitKey(service);
    return known.workloads
      .filter((one) => one.metadata.namespace === namespace && wordsInVariables(store, one).has(name) && isProgram(one))
      .filter((one) => !outsideHostsOf(store, one).some(keepsData))
      .map((caller) => ({ caller, service }));
  });
}

/** A variable has a part of an address: `SHOP_CART_PORT=8080`, or `CART_SERVICE_NAME=shop-cart`. */
export function byPartsOfAddresses({ workloads, behind }: Known): Found[] {
  return workloads.filter(isProgram).flatMap((caller) =>
    (podTemplateOf(caller)?.spec?.containers ?? [])
      .flatMap(({ env = [] }) => env)
      .flatMap(({ name, value = '' }) => {
        const [, stem = '', part] = /^(?!OTEL|DD_)(\w+?)_(?:(?:SERVICE_)?(PORT)|SERVICE_NAME)$/.exec(name) ?? [];
        const service = keyOf(
          'Service',
          caller.metadata.namespace,
          part ? stem.toLowerCase().replaceAll('_', '-') : value,
        );
        const servers = (stem && behind.get(service)) || [];
        return servers.some(isProgram) && !servers.includes(caller) ? { caller, service } : [];
      }),
  );
}

const isBackEnd = (one: KubernetesObject): boolean =>
  /(^|-)(api|back-?end|(app|api)-?server)(-deploy(ment)?)?$/.test(one.metadata.name) && roleOf(one) === undefined;

/** A front end without known calls uses the only back end, unless a route leads its users' browsers there. */
export function toBackEnds(store: ObjectStore, known: Known): Found[] {
  return known.workloads.flatMap((caller) => {
    const { name, namespace } = caller.metadata;
    if (roleOf(caller) !== 'front' || PROXY.test(name) || callsBy(caller, known).length > 0) return [];
    const { service } = onlyServer(known, namespace, isBackEnd) ?? {};
    const ways = [...routesIn(store).flatMap(rulesOf), ...known.calls.filter(({ from }) => PROXY.test(from))];
    return service === undefined || ways.some((way) => way.service === service) ? [] : { caller, service };
  });
}

/** Where a front end has one other program behind it, no one else is left to use the databases. */
export function ofOnlyBackEnd(known: Known, called: ReadonlySet<KubernetesObject>): Found[] {
  return known.workloads.filter(isBackEnd).flatMap((caller) => {
    const peers = known.workloads.filter(
      (one) => one !== caller && one.metadata.namespace === caller.metadata.namespace,
    );
    if (peers.filter(isProgram).map(roleOf).join() !== 'front' || callsBy(caller, known).length > 0) return [];
    return [...known.behind].flatMap(([service, [server]]) =>
      server && peers.includes(server) && !called.has(server) && roleOf(server) === 'store' ? { caller, service } : [],
    );
  });
}

const REGISTRY = /[-/](eureka|consul|nacos|registry|discovery)(-(server|service|svc))?$/;
const LEAST_REGISTERED = 3;

/** Programs that register somewhere have no addresses in the manifests. The only front end among them looks the others up. */
export function throughRegistry(known: Known, called: ReadonlySet<KubernetesObject>): Found[] {
  return [...known.behind.keys()]
    .filter((key) => REGISTRY.test(key))
    .flatMap((registry) => {
      const members = known.workloads.filter(
        (one) => isProgram(one) && callsBy(one, known).some(({ service }) => service === registry),
      );
      const [caller, another] = members.filter((one) => roleOf(one) === 'front');
      if (caller === undefined || another !== undefined || members.length < LEAST_REGISTERED) return [];
      return [...known.behind].flatMap(([service, [server]]) =>
        server && server !== caller && members.includes(server) && !called.has(server) ? { caller, service } : [],
      );
    });
}
