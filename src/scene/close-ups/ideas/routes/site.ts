import { gatewayServedBy, type HTTPRoute } from '../../../../model/api/gateway.ts';
import type { Ingress, Pod, Service } from '../../../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../../../model/api/object.ts';
import { backendPortOf } from '../../../../model/network/backend-port.ts';
import { isGateway, isHttpRoute, parentKey } from '../../../../model/network/gateways.ts';
import { rulesOf } from '../../../../model/network/route-rules.ts';
import { keyIn, keyOf } from '../../../../model/objects/keys.ts';
import type { ProxyQuestion, RouteRule } from '../../../../model/pictures/network.ts';
import type { PastRequest } from '../../../../model/pictures/past.ts';
import type { Act } from '../../../../model/protocol/act.ts';
import { objectsOf } from '../../../../model/state/cluster-state.ts';
import { selects } from '../../../kit/apps.ts';
import { workersOf } from '../../../kit/sheet/nodes.ts';
import type { Sheet } from '../../../kit/sheet/sheet.ts';
import { ownObjects, subjectOf } from '../../../kit/sheet/subjects.ts';
import { type Traffic, trafficOf } from '../../../kit/sheet/traffic.ts';
import { TEXT } from './text.ts';

export interface Site extends Traffic {
  readonly object: Ingress | HTTPRoute;
  /** The key of an HTTPRoute's Gateway. */
  readonly gateway?: string;
  readonly proxy?: Pod;
  /** Whether the proxy has taken on any of the object's rules. If not, `rules` are as they are written. */
  readonly isFollowed: boolean;
  readonly rules: readonly RouteRule[];
  readonly last?: PastRequest;
}

const isIngress = (object: KubernetesObject | undefined): object is Ingress => object?.kind === 'Ingress';

function writtenRules(object: Ingress | HTTPRoute): RouteRule[] {
  const source = keyIn(object);
  const { namespace } = object.metadata;
  if (!isIngress(object))
    return (object.spec.rules ?? []).flatMap(({ matches = [{}], backendRefs = [] }) => {
      const backends = backendRefs.map((one) => ({
        service: keyOf('Service', one.namespace ?? namespace, one.name),
        weight: one.weight ?? 1,
      }));
      return matches.map((match) => ({ source, host: object.spec.hostnames?.[0] ?? '', match, backends }));
    });
  const { rules = [], defaultBackend: backend } = object.spec ?? {};
  const fallback = backend ? [{ host: '', http: { paths: [{ path: '/', pathType: 'Prefix', backend }] } }] : [];
  return [...rules, ...fallback].flatMap(({ host = '', http }) =>
    (http?.paths ?? []).map(
      ({ path: value = '/', pathType, backend: { service } }): RouteRule => ({
        source,
        host,
        match: { path: { type: pathType === 'Exact' ? 'Exact' : 'PathPrefix', value } },
        backends: service ? [{ service: keyOf('Service', namespace, service.name), weight: 1 }] : [],
      }),
    ),
  );
}

/** A proxy sorts its rules, which would make it seem that the first one wins. */
function asWritten(rules: readonly RouteRule[], object: Ingress | HTTPRoute): RouteRule[] {
  const written = writtenRules(object);
  const placeOf = ({ host, match }: RouteRule): number =>
    written.findIndex((one) => one.host === host && one.match.path?.value === match.path?.value);
  return rules.toSorted((one, other) => placeOf(one) - placeOf(other));
}

function routeSubject(sheet: Sheet): Ingress | HTTPRoute | undefined {
  const all = [
    ...ownObjects(sheet, 'Ingress').filter(isIngress),
    ...ownObjects(sheet, 'HTTPRoute').filter(isHttpRoute),
  ];
  const leadsTo = (one: Ingress | HTTPRoute, key: string): boolean =>
    isHttpRoute(one) && one.spec.parentRefs?.some((parent) => parentKey(one, parent) === key)
      ? true
      : writtenRules(one).some(({ backends }) => backends.some(({ service }) => service === key));
  return subjectOf(sheet, {
    from: (key) => all.find((one) => keyIn(one) === key) ?? all.find((one) => leadsTo(one, key)),
    all: () => all,
    suits: (one) => (sheet.state.users.some(({ route }) => route === keyIn(one)) ? 2 : 1),
    lack: TEXT.lack,
  });
}

function proxyOf({ apps }: Sheet, gateway: string | undefined): Pod | undefined {
  const serves = (pod: Pod): boolean =>
    gateway === undefined
      ? /ingress-nginx\/controller|nginx-ingress-controller/.test(pod.spec.containers[0]?.image ?? '')
      : `Gateway/${gatewayServedBy(pod)}` === gateway;
  const pods = apps.all.flatMap(({ sample }) => sample.slice(0, 3).filter(serves));
  return pods.find((pod) => apps.styleOf(pod).look === 'running') ?? pods[0];
}

export function siteOf(sheet: Sheet): Site | undefined {
  const object = routeSubject(sheet);
  if (object === undefined) return undefined;
  const [parent] = isIngress(object) ? [] : (object.spec.parentRefs ?? []);
  const gateway = isIngress(object) ? undefined : parent ? parentKey(object, parent) : '';
  const proxy = proxyOf(sheet, gateway);
  const app = proxy && sheet.apps.ofPod(proxy);
  const traffic = trafficOf(sheet, ({ places, sender, status }) => {
    const reached = places.find((place) => place.startsWith('Pod/'));
    return reached === undefined
      ? status === undefined && !sender.startsWith('Pod/')
      : app !== undefined && sheet.apps.of(reached) === app;
  });
  const last = traffic.requests.at(-1);
  const ask = (request?: ProxyQuestion['request']) => proxy && sheet.ask('proxyRules', { pod: keyIn(proxy), request });
  const listed = ask();
  const judged = last?.status === undefined ? undefined : ask({ host: last.host, path: last.path, isTls: last.isTls });
  const known = judged ?? listed;
  const isFollowed = proxy !== undefined && (known?.some(({ source }) => source === keyIn(object)) ?? true);
  return {
    ...traffic,
    object,
    gateway,
    proxy,
    last,
    isFollowed,
    rules: isFollowed && known ? asWritten(known, object) : writtenRules(object),
  };
}

/** The port that the winning rule names and its Service lacks, if the last request has failed. */
export function missingPortOf({ state }: Sheet, { object, rules, last }: Site): string | undefined {
  const winner = rules.find(({ verdict }) => verdict === 'wins');
  if (winner?.backends.length !== 1 || (last?.status ?? 0) < 500) return undefined;
  const { service = '', port } =
    rulesOf(object).find(
      ({ service, host = '', path = '/' }) =>
        service === winner.backends[0]?.service && host === winner.host && path === (winner.match.path?.value ?? '/'),
    ) ?? {};
  const called = state.object<Service>(service);
  return called?.spec.ports && !backendPortOf(object.kind, called, port) ? port?.toString() : undefined;
}

/** Sends users to a URL through the site's proxy, or to where one would listen. */
export function asking(sheet: Sheet, { gateway, proxy, users }: Site, url: string): Act {
  const [, secure, host = '', path = ''] = /^(?:http(s)?:\/\/)?([^/:]*)(?::\d+)?(.*)$/.exec(url.trim()) ?? [];
  const [scheme, port] = secure ? (['https', 443] as const) : (['http', 80] as const);
  const common = {
    ...(users && !users.isScript && { name: users.name, perSecond: users.spec.perSecond }),
    ...(host !== '' && { host }),
  };
  const object = sheet.state.object(gateway ?? '');
  if (gateway) {
    const listener = isGateway(object)
      ? object.spec.listeners.find(({ protocol }) => protocol === scheme.toUpperCase())
      : undefined;
    return { act: 'ask', users: { ...common, to: `${gateway}:${listener?.port ?? port}${path}` } };
  }
  const app = proxy && sheet.apps.ofPod(proxy);
  const hasHostPort = proxy?.spec.containers[0]?.ports?.some(({ hostPort }) => hostPort === port);
  const nodePort = objectsOf<Service>(sheet.state, sheet.state.keysOfKind('Service'))
    .flatMap((service) => (app && !hasHostPort && selects(service, app) ? (service.spec?.ports ?? []) : []))
    .find((one) => one.port === port && one.nodePort)?.nodePort;
  const node =
    proxy?.spec.nodeName ??
    sheet.state.machineNames().find((name) => sheet.state.machine(name)?.role === 'control-plane') ??
    workersOf(sheet)[0];
  return { act: 'ask', users: { ...common, to: `${scheme}://${node}:${nodePort ?? port}${path}` } };
}
