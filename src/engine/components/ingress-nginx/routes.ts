import type {
  EndpointSlice,
  HTTPIngressPath,
  Ingress,
  IngressBackend,
  IngressClass,
  Service,
} from '../../../model/api/generated/types.ts';
import type { IngressNginxState } from './state.ts';

/** What becomes of an HTTP request: it is handed on to one of these pods, or answered here. */
export type Route =
  | { readonly addresses: readonly string[] }
  | { readonly status: 404 }
  | { readonly status: 503; readonly service: string };

const CLASS_ANNOTATION = 'kubernetes.io/ingress.class';

/** Whether an Ingress is this controller's business. Source: ingress-nginx internal/ingress/controller/store (GetIngressClass) */
export function isOurs({ client, config }: IngressNginxState, { metadata, spec }: Ingress): boolean {
  const name = spec?.ingressClassName ?? metadata.annotations?.[CLASS_ANNOTATION];
  if (name === undefined) return config.watchesWithoutClass;
  const found = client.informers.ingressclasses?.objects.get(name) as IngressClass | undefined;
  return found?.spec?.controller === config.controllerClass;
}

/** The exact host comes before one with a star, and that before none; then the longest path, the exact one first. */
export function routeOf(state: IngressNginxState, host: string, asked: string): Route {
  const path = asked.split('?')[0] as string;
  const ingresses = [...(state.client.informers.ingresses?.objects.values() ?? [])] as unknown as Ingress[];
  const ours = ingresses.filter((one) => isOurs(state, one)).sort(olderFirst);
  const rules = ours.flatMap((ingress) => (ingress.spec?.rules ?? []).map((rule) => ({ ingress, rule })));
  const ranks = rules.map(({ rule }) => rankOf(rule.host ?? '', host));
  const best = Math.max(0, ...ranks);
  let found: { readonly ingress: Ingress; readonly path: HTTPIngressPath } | undefined;
  for (const [index, { ingress, rule }] of rules.entries()) {
    if (best === 0 || ranks[index] !== best) continue;
    for (const one of rule.http?.paths ?? [])
      if (takes(one, path) && (found === undefined || weightOf(one) > weightOf(found.path)))
        found = { ingress, path: one };
  }
  if (found !== undefined) return behind(state, found.ingress, found.path.backend);
  const fallback = ours.find(({ spec }) => spec?.defaultBackend !== undefined);
  return fallback === undefined
    ? { status: 404 }
    : behind(state, fallback, fallback.spec?.defaultBackend as IngressBackend);
}

/** Of two that say the same the older one is right. */
const olderFirst = (a: Ingress, b: Ingress): number =>
  (a.metadata.creationTimestamp ?? '') < (b.metadata.creationTimestamp ?? '') ? -1 : 1;

function rankOf(pattern: string, host: string): number {
  if (pattern === '') return 1;
  if (pattern === host) return 3;
  // A star stands for one part of the name.
  return pattern.startsWith('*.') && pattern.slice(1) === host.slice(host.indexOf('.')) ? 2 : 0;
}

/** A prefix counts by whole parts: `/tea` takes `/tea/green`, not `/teahouse`. */
function takes({ path = '/', pathType }: HTTPIngressPath, asked: string): boolean {
  if (pathType === 'Exact') return asked === path;
  if (pathType !== 'Prefix') return asked.startsWith(path);
  const whole = path.endsWith('/') ? path : `${path}/`;
  return asked.startsWith(whole) || `${asked}/` === whole;
}

const weightOf = ({ path = '/', pathType }: HTTPIngressPath): number =>
  path.length * 2 + (pathType === 'Exact' ? 1 : 0);

/** The ready pods of a Service: NGINX goes to them itself, not to the Service's address. */
function behind({ client }: IngressNginxState, { metadata }: Ingress, { service }: IngressBackend): Route {
  const key = `${metadata.namespace}/${service?.name}`;
  const found = client.informers.services?.objects.get(key) as Service | undefined;
  const { number, name } = service?.port ?? {};
  const line = found?.spec?.ports?.find((port) => (number === undefined ? port.name === name : port.port === number));
  if (line === undefined) return { status: 503, service: key };
  const slices = (client.informers.endpointslices?.objects.by('service', key) ?? []) as unknown as EndpointSlice[];
  const addresses = slices.flatMap(({ endpoints, ports }) => {
    const port = ports?.find((one) => (one.name ?? '') === (line.name ?? ''))?.port;
    const ready = (endpoints ?? []).filter(({ conditions }) => conditions?.ready ?? true);
    return port === undefined ? [] : ready.map((endpoint) => `${endpoint.addresses[0]}:${port}`);
  });
  return addresses.length > 0 ? { addresses } : { status: 503, service: key };
}

const TITLES: Readonly<Record<number, string>> = {
  404: 'Not Found',
  502: 'Bad Gateway',
  503: 'Service Temporarily Unavailable',
  504: 'Gateway Time-out',
};

/** The page with which NGINX says a status of its own. */
export function errorPage(status: number): string {
  const title = `${status} ${TITLES[status] ?? ''}`;
  return `<html>\n<head><title>${title}</title></head>\n<body>\n<center><h1>${title}</h1></center>\n<hr><center>nginx</center>\n</body>\n</html>\n`;
}
