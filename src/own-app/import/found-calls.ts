/** The calls that the manifests do not name, but the repository does: in a program's code and settings, or in a Compose file. */

import type { Service } from '../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../model/api/object.ts';
import { roleOf } from '../../model/apps/app-roles.ts';
import { FOUND_CALLS, serviceNamed } from '../../model/apps/calls.ts';
import { BY_IMAGE, BY_ORDER } from '../../model/apps/doubts.ts';
import { dataServerAt } from '../../model/apps/known-images.ts';
import { mentionsIn, withoutComments } from '../../model/apps/mentions.ts';
import { fieldsAt } from '../../model/dump/dumped.ts';
import type { Repository } from '../../model/import/protocol.ts';
import { keyIn, keyOf, splitKey } from '../../model/objects/keys.ts';
import { podTemplateOf } from '../../model/objects/references.ts';
import { annotating } from '../../model/protocol/annotating.ts';
import { foundIn } from './app-calls.ts';
import { inFetchedSettings } from './fetched-settings.ts';
import { type App, type Assumption, distinct } from './needs.ts';
import { type Composed, composedIn, type Search, type SourceFile, sourceFilesOf } from './programs.ts';
import { textsAt } from './survey.ts';

interface Found {
  readonly caller: KubernetesObject;
  /** The key of a Service. */
  readonly service: string;
  readonly port?: number;
  readonly path: string;
  /** Compose starts the callee first, which mostly means a call. */
  readonly isOrder?: boolean;
}

/** Each caller gets an annotation, once the app is there. */
export function foundCalls(app: App, repository: Repository): Assumption {
  const found = foundIn(app, (known) => {
    const search = { ...known, repository };
    const composed = composedIn(search);
    const files = sourceFilesOf(search, composed);
    const coded = [...inCode(search, files), ...inFetchedSettings(known.store, files)];
    const unsure = new Set(files.flatMap(({ path, isByImage }) => (isByImage ? path : [])));
    const stated = [...coded.filter(({ path }) => !unsure.has(path)), ...inCompose(search, composed)];
    const possible = coded.filter(({ path }) => unsure.has(path)).map((one) => ({ ...one, path: one.path + BY_IMAGE }));
    return newAmong([...stated, ...possible], search).map((one) => withPort(one, search));
  });
  const lastActs = distinct(found.map(({ caller }) => caller)).map((caller) => {
    const { namespace = 'default' } = caller.metadata;
    const entries = found.flatMap(({ service, port, path, ...call }) => {
      const to = splitKey(service);
      const host = to.namespace === namespace ? to.name : `${to.name}.${to.namespace}.svc`;
      return call.caller === caller ? `${host}${port ? `:${port}` : ''}=${path.replace(/[\s,]/g, '_')}` : [];
    });
    return annotating(keyIn(caller), { [FOUND_CALLS]: entries.join() });
  });
  const names = found.map(({ caller, service }) => `${caller.metadata.name} → ${splitKey(service).name}`);
  return { kind: 'calls', names, objects: [], lastActs };
}

/**
 * The order of starting counts only where nothing better is known about the caller or about the callee. It is
 * marked, because it is no address.
 */
function newAmong(found: readonly Found[], { calls, behind }: Search): Found[] {
  const firm = calls.flatMap(({ from, service }) => (behind.get(service) ?? []).map((to) => ({ from, to })));
  const taken = [...firm];
  return found
    .toSorted((a, b) => Number(a.isOrder ?? 0) - Number(b.isOrder ?? 0))
    .flatMap((call): Found[] => {
      const [key, callees = []] = [keyIn(call.caller), behind.get(call.service)];
      if (callees.length === 0 || callees.includes(call.caller)) return [];
      if (taken.some(({ from, to }) => from === key && callees.includes(to))) return [];
      const pairs = callees.map((to) => ({ from: key, to }));
      taken.push(...pairs);
      if (!call.isOrder) {
        firm.push(...pairs);
        return [call];
      }

      const isBack = firm.some(({ from, to }) => to === call.caller && callees.some((one) => keyIn(one) === from));
      const isKnown = firm.some(({ from, to }) => from === key && roleOf(to) !== 'telemetry');

      if (isBack || (isKnown && firm.some(({ to }) => callees.includes(to)))) return [];
      return [{ ...call, path: call.path + BY_ORDER }];
    });
}

/** The first port of a broker's Service may be that of its dashboard. */
function withPort(call: Found, { store }: Search): Found {
  const { namespace, name } = splitKey(call.service);
  const { ports = [] } = (store.get('Service', namespace, name) as Service).spec;
  const usual = ports.length > 1 ? ports.find(({ port }) => dataServerAt({ port })) : undefined;
  return { ...call, port: call.port ?? usual?.port };
}

function inCompose({ behind }: Search, composed: readonly Composed[]): Found[] {
  const serviceOf = (name: string): string | undefined => {
    const { workloads = [] } = composed.find((one) => [one.name, one.fields.container_name].includes(name)) ?? {};
    const services = [...behind].flatMap(([key, selected]) =>
      selected.some((one) => workloads.includes(one)) ? key : [],
    );
    return services.find((key) => splitKey(key).name === name) ?? services[0];
  };
  const entriesOf = (value: unknown): string[] =>
    Array.isArray(value) ? value.map(String) : Object.entries(fieldsAt(value)).map((pair) => pair.join('='));
  return composed.flatMap(({ path, fields, workloads }) => {
    const named = [
      ...entriesOf(fields.environment).flatMap((entry) => {
        const [name = '', value = ''] = entry.replace(/\$\{\w+:?-([^}]*)\}/g, '$1').split(/=(.*)/s);
        return [...mentionsIn(value, name, 'env')];
      }),
      ...mentionsIn(textsAt(fields, 'command').join(' '), 'command', 'command'),
    ].map(({ host }) => ({ host, isOrder: false }));
    const earlier = [fields.depends_on, fields.links]
      .flatMap(entriesOf)
      .map((entry) => ({ host: entry.replace(/[=:].*/, ''), isOrder: true }));
    return [...named, ...earlier].flatMap(({ host, isOrder }) => {
      const service = serviceOf(host);
      return service === undefined ? [] : workloads.map((caller) => ({ caller, service, path, isOrder }));
    });
  });
}

const IN_CODE = [
  /:\/\/(?:[^\s/@"']*@)?(?<host>[a-z][a-z\d.-]*)(?::(?<port>\d+))?/g,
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

function inCode({ behind, store }: Search, files: readonly SourceFile[]): Found[] {
  const services = [...behind.keys()].map((key) => splitKey(key).name).filter((name) => FOR_BROWSERS.test(name));
  return files.flatMap(({ path, text: whole, callers }) => {
    return callers.flatMap((caller): Found[] => {
      const { namespace = 'default' } = caller.metadata;
      // A Dockerfile's `ENV` has one default on each of its continued lines.
      const text = withoutComments(whole)
        .replace(/ +\\\r?$/gm, '')
        .replace(/^.+/gm, (line) => (isForBrowsers(line, services) ? '' : line));
      const addressed = IN_CODE.flatMap((pattern) => [...text.matchAll(pattern)]).flatMap(({ 0: said, groups }) => {
        const named = serviceNamed(store, groups?.host ?? '', namespace);
        const service = named && (store.get('Service', ...named) as Service | undefined);
        const port = service?.spec.ports?.find((one) => one.port === Number(groups?.port))?.port;
        // `redis:72` may be an image.
        const isOtherPort = groups?.port !== undefined && port === undefined && !said.startsWith('://');
        return service && !isOtherPort ? { caller, service: keyIn(service), port, path } : [];
      });
      const discovered = [...text.matchAll(CLIENT), ...text.matchAll(SERVICE_VARIABLE)].flatMap(([, wanted = '']) => {
        const service = keyOf('Service', namespace, wanted.toLowerCase().replaceAll('_', '-'));
        return behind.has(service) ? { caller, service, path } : [];
      });
      const invoked = [...text.matchAll(DAPR_INVOCATION)].flatMap(([, id]) =>
        [...behind].flatMap(([service, [callee]]) =>
          callee && podTemplateOf(callee)?.metadata?.annotations?.['dapr.io/app-id'] === id
            ? { caller, service, path }
            : [],
        ),
      );
      return [...addressed, ...discovered, ...invoked];
    });
  });
}
