/** The ways into an app. */

import type { Service } from '../../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../../model/api/object.ts';
import { type AppMap, ENTRANCE, isPublished } from '../../../model/apps/app-map.ts';
import { usersPortOf } from '../../../model/apps/users-port.ts';
import { groupBy } from '../../../model/lists.ts';
import { type RouteRule, routesIn, rulesOf } from '../../../model/network/route-rules.ts';
import { keyIn, keyOf, splitKey } from '../../../model/objects/keys.ts';
import { referencesOf } from '../../../model/objects/references.ts';
import type { GraphBuilder } from './builder.ts';
import type { MayMerge, Part, Row } from './parts.ts';
import { nodePortText, portsOf } from './ports.ts';
import { proxyOf } from './route-proxies.ts';
import { doubtAbout, withoutBackends } from './ways-in.ts';
import { fewOf } from './workloads.ts';

const MOST_ADDRESSES = 9;
const MOST_PATHS = 3;
/** So many routes of one kind in a namespace are drawn as one. */
const LEAST_MERGED = 3;
const MOST_WITH_ALL_LINES = 12;

/** Routes with their Gateways, and published Services.  */
export function addEntrances(graph: GraphBuilder, mayMerge: MayMerge): void {
  const { store, map } = graph;

  const entrance = (id: string, name: string, rows: Row[] = [], kind?: string): Part =>
    graph.add({ id, type: 'entrance', name, kind, namespace: splitKey(id).namespace, rows });
  const isHidden = (key: string): boolean => graph.service(key)?.metadata.annotations?.[ENTRANCE] === 'false';
  const shownRules = (route: KubernetesObject): RouteRule[] =>
    rulesOf(route).filter(({ service }) => !isHidden(service));
  const proxies = new Set<Part>();
  for (const routes of merged(
    routesIn(store).filter((one) => shownRules(one).length > 0 || rulesOf(one).length === 0),
    map,
    mayMerge,
  )) {
    const [first, another] = routes as [KubernetesObject, KubernetesObject?];
    // A route for TCP knows no paths, so its port stands in their place.
    const rules = routes
      .flatMap(shownRules)
      .map((rule) => (first.kind.endsWith('TCP') ? { ...rule, path: `:${rule.port}` } : rule));
    const rows = fewOf(addressesOf(rules, graph), MOST_ADDRESSES);
    const part = another
      ? graph.add({
          id: keyIn(first),
          type: 'entrance',
          name: `${first.kind} ×${routes.length}`,
          namespace: first.metadata.namespace,
          rows,
          merged: routes.map(keyIn),
        })
      : entrance(keyIn(first), first.kind, rows, first.metadata.name);
    const gateways = gatewaysOf(first).map((key) => entrance(key, 'Gateway', [], splitKey(key).name));
    const proxy = proxyOf(first, map);
    if (proxy) proxies.add(graph.part(keyIn(proxy)));
    graph.join(proxy ? graph.part(keyIn(proxy)) : graph.users(), gateways.length > 0 ? gateways : [part], 'entrance');
    for (const gateway of gateways) graph.join(gateway, [part], 'entrance');
    // Dashboards stand at the far edge. If the card names them, that saves the longest lines.
    const all = rules.flatMap(({ service }) => graph.behind(service));

    const main = all.filter(({ role }) => role !== 'tool' && role !== 'telemetry');
    const drawn =
      another && map.workloads.length > MOST_WITH_ALL_LINES && main.length > 0 && rows.at(-1)?.note ? main : all;
    for (const { service } of rules) {
      const targets = graph.behind(service).filter((one) => drawn.includes(one));
      graph.join(part, targets, 'entrance', { service });
    }
  }
  for (const [key, workloads] of map.behind) {
    const service = graph.service(key) as Service;
    const { type = '' } = service.spec;
    if (workloads.length === 0 || !['LoadBalancer', 'NodePort'].includes(type)) continue;
    const name = type === 'NodePort' ? nodePortText(service) : `${type} ${portsOf(service)}`;
    // A load balancer for UDP has users too, although the model sends no requests there.
    const isForClients = graph
      .behind(key)
      .every((one) => proxies.has(one) || (type === 'LoadBalancer' && usersPortOf(service) === undefined && !one.role));
    if ((isForClients && !isHidden(key)) || withoutBackends(map.entrances).some((one) => one.key === key)) {
      graph.join(graph.users(), [entrance(key, name)], 'entrance');
      graph.join(graph.part(key), graph.behind(key), 'entrance');
    } else for (const { rows } of graph.behind(key)) rows.unshift({ sign: 'service', name });
  }
  for (const way of map.entrances)
    if (!isPublished(way)) graph.call(graph.users(), way.service, 'entrance', { doubt: doubtAbout(store, way) });
  for (const proxy of proxies)
    if (![...graph.arrows.values()].some(({ to, type }) => to === proxy && type === 'entrance'))
      graph.join(graph.users(), [proxy], 'entrance');
}

const gatewaysOf = (route: KubernetesObject): string[] =>
  referencesOf(route).flatMap(({ kind, namespace, name }) => (kind === 'Gateway' ? keyOf(kind, namespace, name) : []));

function merged(routes: readonly KubernetesObject[], map: AppMap, mayMerge: MayMerge): KubernetesObject[][] {
  const groups = groupBy(routes, (route) =>
    [route.kind, route.metadata.namespace, gatewaysOf(route), proxyOf(route, map)?.metadata.name].join(),
  );
  return [...groups.values()].flatMap((all) =>
    all.length >= LEAST_MERGED && mayMerge(all.map(keyIn)) ? [all] : all.map((one) => [one]),
  );
}

/** Without the pattern that only catches the rest of a path, as in `/api(/|$)(.*)`. */
const plainPath = (path = '/'): string => path.replace(/\/?\??(\((\/\|\$|\/?\.[*+])?\)\??|\.?\*)+$/, '') || '/';

/** An arrow ends on a card's first bar, which may be that of another Service. */
function isOneOfSeveralBars(graph: GraphBuilder, service: string): boolean {
  return graph.behind(service).some(({ ports, rows }) => {
    const named = rows.filter(({ sign }) => sign === 'service');
    return named.some(({ name }) => name === splitKey(service).name) && (ports !== undefined || named.length > 1);
  });
}

/** A host is named once. Where the arrows do not show to which workload or Service an address leads, it says so. */
function addressesOf(rules: readonly RouteRule[], graph: GraphBuilder): Row[] {
  const distinct = (all: readonly string[]): string[] => [...new Set(all)];
  const forks = distinct(rules.map(({ service }) => service)).length > 1;
  const noteOn = (service: string): string | undefined => {
    const { name } = splitKey(service);
    if (isOneOfSeveralBars(graph, service)) return `→ ${name}`;
    return forks ? `→ ${graph.behind(service)[0]?.name ?? name}` : undefined;
  };
  return distinct(rules.map(({ host = '' }) => host)).flatMap((host) => {
    const own = rules.filter((rule) => (rule.host ?? '') === host);
    const rows = distinct(own.map(({ service }) => service)).map((service): Row => {
      const paths = distinct(own.flatMap((rule) => (rule.service === service ? plainPath(rule.path) : []))).sort();
      const few =
        paths.length > MOST_PATHS + 1 ? [...paths.slice(0, MOST_PATHS), `+${paths.length - MOST_PATHS}`] : paths;
      return { sign: 'address', name: few.join(' '), note: noteOn(service) };
    });
    // A default backend often repeats the rule for `/`.
    const isRepeated = (rule: RouteRule): boolean =>
      rules.some((one) => one.host && one.service === rule.service && plainPath(one.path) === plainPath(rule.path));
    if (!host && own.every(isRepeated)) return [];
    const [only, another] = rows as [Row, Row?];
    if (another || only.name.includes(' '))
      return [...(host ? [{ sign: 'address', name: host } as const] : []), ...rows];
    if (!host && only.name === '/' && !only.note) return [];
    return { ...only, name: host && only.name === '/' ? host : host + only.name };
  });
}
