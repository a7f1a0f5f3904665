/** The Services whose addresses are in a repository's source code. */

import type { Service } from '../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../model/api/object.ts';
import { serviceNamed } from '../../model/apps/calls.ts';
import type { Unconfirmed } from '../../model/apps/evidence.ts';
import { entriesIn } from '../../model/apps/idle-addresses.ts';
import { withoutComments } from '../../model/apps/mentions.ts';
import { isUpstreamIn, staleAddress } from '../../model/apps/stale-addresses.ts';
import { distinct } from '../../model/lists.ts';
import { keyIn, keyOf, splitKey } from '../../model/objects/keys.ts';
import type { ObjectStore } from '../../model/objects/object-store.ts';
import { podTemplateOf } from '../../model/objects/references.ts';
import type { Search, SourceFile } from './programs.ts';

export interface Address {
  /** Absent if no workload is known to run the file, or if the address may be meant for browsers. */
  readonly caller?: KubernetesObject;
  /** The key of a Service. */
  readonly service: string;
  readonly port?: number;
  readonly path: string;
}

const IN_CODE = [
  /(?<scheme>(?<![a-z])[a-z]{1,12})?:\/\/(?:[^\s/@"']*@)?(?<host>[a-z][a-z\d.-]*)(?::(?<port>\d+))?/g,
  /(?<![\w./-])(?<host>[a-z][a-z\d.-]*):(?<port>\d{2,5})\b/g,
  /["'](?<host>[a-z][a-z\d.-]*)["'], ?(?<port>\d{2,5})\b/g,
  // `host: 'db'`, `setHost("db")`, `getenv("DB_HOST", "db")`, `env.DB_HOST || 'db'`, `${DB_HOST:-db}` and `Server=db;`
  /(?:host(?:name)?|addr(?:ess)?|(?<![a-z])server|brokers?|endpoint)["'\])]{0,2} ?(?:(?:,|\|\||\?\?|\?:|or|=>|:=|[=:(]) ?["'`]|:-|[=:] ?(?=[\w.-]+(?:[;}]|\r?$)))(?<host>[\w.-]+)(?=["'`;}]|\r?$)/gim,
];
/** A client that finds its server in a registry, as in `@FeignClient(name = "cart")`. */
const CLIENT = /(?:Client|Dial|[cC]onnect(?:ion)?)\w*\((?:(?:name|value) ?= ?)?["']([\w-]+)["']/g;

/** Dapr's sidecar passes such a call on to the app with that id. */
const DAPR_INVOCATION =
  /(?:\/v1\.0\/invoke\/|(?:[iI]nvoke_?[mM]ethod\w*(?:<.*>)?|invoker\.invoke)\(\s*(?:HttpMethod\.\w+,\s*)?["'])([\w-]+)/g;

/** The kubelet sets such a variable for each Service. */
const SERVICE_VARIABLE = /\b([A-Z][A-Z\d_]+)_SERVICE_HOST\b/g;

const FOR_BROWSERS = /cors|origin|allowed|redirect/i;

/** Such a word does not count where it is a part of a Service's name. */
function isForBrowsers(line: string, services: readonly string[]): boolean {
  if (!FOR_BROWSERS.test(line)) return false;
  return FOR_BROWSERS.test(
    services.reduce((rest, name) => rest.replaceAll(name, ''), line.toLowerCase().replaceAll('_', '-')),
  );
}

export function inCode(search: Search, files: readonly SourceFile[]): Address[] {
  const services = [...search.behind.keys()].map(splitKey);
  const names = services.map(({ name }) => name).filter((name) => FOR_BROWSERS.test(name));
  const namespaces = distinct(services.map(({ namespace }) => namespace));
  return files.flatMap(({ path, text: whole, callers }) => {
    // A Dockerfile's `ENV` has one default on each of its continued lines.
    const lines = withoutComments(whole)
      .replace(/ +\\\r?$/gm, '')
      .split('\n');
    const isOfCaller = (line: string): boolean => callers.length > 0 && !isForBrowsers(line, names);
    const own = lines.filter(isOfCaller).join('\n');
    const rest = lines.filter((line) => !isOfCaller(line)).join('\n');
    const isOther = ({ service }: Address): boolean =>
      !search.behind.get(service)?.some((one) => callers.includes(one));
    return [
      ...callers.flatMap((caller) =>
        addressesIn(search, path, own, [caller.metadata.namespace ?? 'default']).map((one) => ({ ...one, caller })),
      ),
      ...addressesIn(search, path, rest, namespaces).filter(isOther),
    ];
  });
}

/** Here the number after a colon is a tag. */
const NAMES_IMAGE = /^\s*(FROM |image:)/;
/** The rest of such an address is filled in when the program runs. */
const GOES_ON = /^(?:[\w:$%{#<]|["'`]\s*[+.])/;

/** The addresses that lead to no Service, or to none of its ports. Only a known caller's URL counts without a Service. */
export function staleInCode({ store, workloads, behind }: Search, files: readonly SourceFile[]): Unconfirmed[] {
  const homes = distinct([...behind.keys()].map((key) => splitKey(key).namespace));
  const upstreams = files.flatMap(({ text }) => (text.includes('upstream ') ? text : [])).join('\n');
  return files.flatMap(({ path, text, callers }) => {
    const namespaces =
      callers.length > 0 ? distinct(callers.map(({ metadata }) => metadata.namespace ?? 'default')) : homes;
    const given = new Set((callers.length > 0 ? callers : workloads).flatMap((one) => variablesOf(store, one)));
    return text.split('\n').flatMap((whole, index) => {
      const line = /:\/\/|[:,] ?\d\d/.test(whole) ? withoutComments(whole) : '';
      // A variable that the manifests set takes the place of the default beside it.
      if (line === '' || NAMES_IMAGE.test(line) || line.match(/\w+/g)?.some((word) => given.has(word))) return [];
      return IN_CODE.flatMap((pattern) => [...line.matchAll(pattern)]).flatMap(
        ({ 0: said, index: at, groups = {} }) => {
          const { host = '', scheme } = groups;
          const port = Number(groups.port) || undefined;
          if (port === undefined && (GOES_ON.test(line.slice(at + said.length)) || isUpstreamIn(upstreams, host)))
            return [];
          return namespaces.flatMap((namespace) => {
            const stale = staleAddress(store, { host, port, scheme }, namespace, { file: path, line: index + 1 });
            const isMeant = stale?.found.say === 'wrongPort' || (callers.length > 0 && scheme !== undefined);
            const isOwn = behind.get(stale?.service ?? '')?.some((one) => callers.includes(one));
            return stale && isMeant && !isOwn ? stale : [];
          });
        },
      );
    });
  });
}

const variablesOf = (store: ObjectStore, workload: KubernetesObject): string[] =>
  entriesIn(store, workload).flatMap(({ setting }) => (setting.in === 'env' ? setting.name : []));

/** As a program in one of these namespaces would resolve them. */
function addressesIn({ behind, store }: Search, path: string, text: string, namespaces: readonly string[]): Address[] {
  const addressed = IN_CODE.flatMap((pattern) => [...text.matchAll(pattern)]).flatMap(({ 0: said, groups }) =>
    namespaces.flatMap((namespace) => {
      const named = serviceNamed(store, groups?.host ?? '', namespace);
      const service = named && (store.get('Service', ...named) as Service | undefined);
      const port = service?.spec.ports?.find((one) => one.port === Number(groups?.port))?.port;
      // `redis:72` may be an image.
      const isOtherPort = groups?.port !== undefined && port === undefined && !said.includes('://');
      return service && !isOtherPort ? { service: keyIn(service), port, path } : [];
    }),
  );
  const discovered = [...text.matchAll(CLIENT), ...text.matchAll(SERVICE_VARIABLE)]
    .map(([, wanted = '']) => wanted.toLowerCase().replaceAll('_', '-'))
    .flatMap((name) => namespaces.map((namespace) => keyOf('Service', namespace, name)))
    .filter((service) => behind.has(service));
  const invoked = [...text.matchAll(DAPR_INVOCATION)].flatMap(([, id]) =>
    [...behind].flatMap(([service, [callee]]) =>
      callee && podTemplateOf(callee)?.metadata?.annotations?.['dapr.io/app-id'] === id ? service : [],
    ),
  );
  return [...addressed, ...[...discovered, ...invoked].map((service) => ({ service, path }))];
}
