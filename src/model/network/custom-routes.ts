/** The routes of proxies that the model does not run, such as Traefik and Istio. They still say where users come in. */
import { groupOf, type KubernetesObject } from '../api/object.ts';
import { type Fields, fieldsAt, listAt, valueAt } from '../api/unvalidated.ts';

/** `to` is the host name of a Service, as a pod in the route's namespace would write it. */
export interface CustomRule {
  readonly to: string;
  readonly port?: number | string;
  readonly host?: string;
  readonly path?: string;
}

/** Their definitions accept anything, so no field is trusted to have its type. */
function rule(to: unknown, port: unknown, host: unknown, path: unknown): CustomRule[] {
  const text = (value: unknown): string | undefined =>
    typeof value === 'string' && !/^(\*$|<)/.test(value) ? value : undefined;
  return typeof to === 'string'
    ? [{ to, port: typeof port === 'number' ? port : text(port), host: text(host), path: text(path) }]
    : [];
}

const inNamespace = ({ name, namespace }: Fields): unknown => (namespace ? `${name}.${namespace}.svc` : name);
const firstOf = (list: unknown): unknown => [list].flat()[0];

type Reader = readonly [group: RegExp, read: (spec: Fields) => CustomRule[]];

const TRAEFIK: Reader = [
  /^traefik\./,
  (spec) =>
    listAt(spec, 'routes').flatMap((route) => {
      const matched = (name: string): unknown => new RegExp(`${name}\\(\`(.*?)\``).exec(`${route.match}`)?.[1];
      return listAt(route, 'services')
        .filter(({ kind = 'Service' }) => kind === 'Service')
        .flatMap((one) => rule(inNamespace(one), one.port, matched('Host(?:SNI)?'), matched('Path(?:Prefix)?')));
    }),
];

const READERS: Readonly<Record<string, Reader>> = {
  IngressRoute: TRAEFIK,
  IngressRouteTCP: TRAEFIK,
  // Without a gateway, it only steers calls inside the mesh.
  VirtualService: [
    /istio\.io$/,
    (spec) =>
      [spec.gateways ?? 'mesh'].flat().every((name) => name === 'mesh')
        ? []
        : listAt(spec, 'http').flatMap((http) => {
            const uris = listAt(http, 'match').map((match) => fieldsAt(match, 'uri'));
            const paths = uris.length > 0 ? uris.map(({ prefix, exact }) => prefix ?? exact) : [undefined];
            return listAt(http, 'route').flatMap((one) => {
              const to = fieldsAt(one, 'destination');
              return paths.flatMap((path) => rule(to.host, valueAt(to, 'port', 'number'), firstOf(spec.hosts), path));
            });
          }),
  ],
  // Its port is that of the pods.
  Route: [/^route\.openshift\.io$/, (spec) => rule(valueAt(spec, 'to', 'name'), undefined, spec.host, spec.path)],
  HTTPProxy: [
    /^projectcontour\.io$/,
    (spec) =>
      listAt(spec, 'routes').flatMap((route) =>
        listAt(route, 'services').flatMap(({ name, port }) =>
          rule(name, port, valueAt(spec, 'virtualhost', 'fqdn'), listAt(route, 'conditions')[0]?.prefix),
        ),
      ),
  ],
};

export const CUSTOM_ROUTE_KINDS = Object.keys(READERS);

export function customRulesOf(route: KubernetesObject): CustomRule[] {
  const [group, read] = READERS[route.kind] ?? [];
  return read && group?.test(groupOf(route.apiVersion)) ? read(fieldsAt(route, 'spec')) : [];
}
