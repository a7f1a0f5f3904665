/** Calls to an app's own public addresses. They leave the cluster, and come back through one of its routes. */
import type { Ingress } from './api/generated/types.ts';
import type { KubernetesObject } from './api/object.ts';
import { roleOf } from './app-roles.ts';
import { entriesIn, isTurnedOff } from './idle-addresses.ts';
import { splitKey } from './keys.ts';
import type { Found, Known } from './known-calls.ts';
import { imageNameOf } from './name-patterns.ts';
import type { ObjectStore } from './object-store.ts';
import { podTemplateOf } from './references.ts';
import { type RouteRule, routesIn, rulesOf } from './route-rules.ts';
import type { Entry } from './setting-paths.ts';

const URL = /\b(?:https?|wss?|grpcs?):\/\/(?:[^\s/@]*@)?([\w.-]+)(?::\d+)?(\/[\w./-]*)?/g;
const IDENTITY_PROVIDER = /\b(?:keycloak|dex|authentik|authelia|zitadel|hydra)\b/;
/** Most public addresses are links for people. The name of a setting has to say that a program answers there. */
const FOR_PROGRAMS = /\b(?:api|o?auth|oidc|issuer|jwks|token|backend|endpoint|service|internal|graphql|grpc)\b/;
const FOR_BROWSERS = /public|external|advertis|redirect|callback|cors|origin|allowed|audience|trusted|log(?:in|out)/;

/** They stay guesses, because the program may only hand the address to its users' browsers. */
export function throughOwnRoutes(store: ObjectStore, { workloads, behind }: Known): Found[] {
  const rules = routesIn(store)
    .flatMap(rulesOf)
    .filter(({ host }) => host);
  if (rules.length === 0) return [];
  const imageOf = (one: KubernetesObject): string => imageNameOf(podTemplateOf(one)?.spec?.containers[0]?.image);
  return workloads
    .filter((one) => (roleOf(one) ?? 'front') === 'front')
    .flatMap((caller) =>
      entriesIn(store, caller).flatMap((entry) =>
        [...entry.value.matchAll(URL)].flatMap(([, host = '', path = '/']) => {
          const { service } = ruleFor(rules, host, path) ?? {};
          if (service === undefined || !isForProgram(entry, caller, service)) return [];
          // Where the caller shares the host, an address without a path is that of the whole app.
          if (path === '/' && rules.some((one) => one.host === host && behind.get(one.service)?.includes(caller)))
            return [];
          // A worker with the image of the server is told where the app itself is found.
          const isElsewhere = (behind.get(service) ?? []).every(
            (one) => one !== caller && roleOf(one) !== 'front' && !(imageOf(one) && imageOf(one) === imageOf(caller)),
          );
          const source = { text: host, in: entry.setting.in };
          return isElsewhere && !isTurnedOff(store, caller, { host, source }) ? { caller, service } : [];
        }),
      ),
    );
}

/** The longest path wins. Of a pattern such as `/api(/|$)(.*)`, only the plain beginning is compared. */
function ruleFor(rules: readonly RouteRule[], host: string, path: string): RouteRule | undefined {
  const prefixOf = (rule: RouteRule): string => /^(?:\/[\w-][\w.-]*)*/.exec(rule.path ?? '')?.[0] ?? '';
  return rules
    .filter((rule) => rule.host === host && `${path}/`.startsWith(`${prefixOf(rule)}/`))
    .sort((one, other) => prefixOf(other).length - prefixOf(one).length)[0];
}

function isForProgram({ path }: Entry, { metadata }: KubernetesObject, service: string): boolean {
  const name = path.join('-');
  const [product] = IDENTITY_PROVIDER.exec(splitKey(service).name) ?? [];
  // A server checks tokens at the public address of its identity provider.
  if (product && name.split('-').includes(product)) return !metadata.name.includes(product);
  return FOR_PROGRAMS.test(name) && !FOR_BROWSERS.test(name);
}

/** The hosts that the routes serve or have certificates for, each also with `www.` in front. */
export const ownHostsIn = (store: ObjectStore): string[] =>
  [
    ...routesIn(store).flatMap((route) => rulesOf(route).flatMap(({ host }) => host ?? [])),
    ...(store.list('Ingress') as readonly Ingress[])
      .flatMap(({ spec }) => spec?.tls ?? [])
      .flatMap(({ hosts = [] }) => hosts.filter((host) => !host.startsWith('*'))),
  ].flatMap((host) => [host, `www.${host}`]);
