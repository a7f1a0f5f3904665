/** The calls that the manifests do not name, but the repository does: in a program's code and settings, or in a Compose file. */

import type { Service } from '../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../model/api/object.ts';
import { fieldsAt } from '../../model/api/unvalidated.ts';
import { roleOf } from '../../model/apps/app-roles.ts';
import { FOUND_ADDRESS, FOUND_CALLS } from '../../model/apps/calls.ts';
import { BY_COMPOSE, BY_ORDER } from '../../model/apps/doubts.ts';
import type { Unconfirmed } from '../../model/apps/evidence.ts';
import { dataServerAt } from '../../model/apps/known-images.ts';
import { mentionsIn } from '../../model/apps/mentions.ts';
import type { Repository } from '../../model/import/protocol.ts';
import { distinct } from '../../model/lists.ts';
import { keyIn, splitKey } from '../../model/objects/keys.ts';
import { annotating } from '../../model/protocol/annotating.ts';
import { foundIn } from './app-calls.ts';
import { type Address, inCode, staleInCode } from './code-addresses.ts';
import { inFetchedSettings } from './fetched-settings.ts';
import type { App, Assumption } from './needs.ts';
import { type Composed, composedIn, type Search, sourceFilesOf } from './programs.ts';
import { textsAt } from './survey.ts';

interface Found extends Address {
  readonly caller: KubernetesObject;
  /** Compose starts the callee first, which mostly means a call. */
  readonly isOrder?: boolean;
}

const hasCaller = (address: Address): address is Found => address.caller !== undefined;

/** Each caller gets an annotation, once the app is there. Where the caller is not known, the Service gets one. */
export function foundCalls(app: App, repository: Repository): Assumption {
  const stale: Unconfirmed[] = [];
  const all = foundIn(app, (known): Address[] => {
    const search = { ...known, repository };
    const composed = composedIn(search);
    const files = sourceFilesOf(search, composed);
    const addresses = [...inCode(search, files), ...inFetchedSettings(known.store, files)];
    const coded = addresses.filter(hasCaller);
    stale.push(...staleInCode(search, files));
    const marks = new Map(files.map(({ path, mark }) => [path, mark]));
    const stated = coded.filter(({ path }) => !marks.get(path));
    const possible = coded
      .filter((one) => !stated.includes(one))
      .map((one) => ({ ...one, path: one.path + marks.get(one.path) }));
    const ordered = [...stated, ...inCompose(search, composed), ...possible];
    const calls = newAmong(ordered, search).map((one) => withPort(one, search));
    return [...calls, ...addresses.filter((one) => !hasCaller(one))];
  });
  const found = all.filter(hasCaller);
  const withoutCaller = new Map(all.filter(({ caller }) => !caller).map(({ service, path }) => [service, path]));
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
  for (const [service, path] of withoutCaller) {
    names.push(`${path} → ${splitKey(service).name}`);
    lastActs.push(annotating(service, { [FOUND_ADDRESS]: path }));
  }
  return { kind: 'calls', names, objects: [], lastActs, stale };
}

/** The order of starting counts only where nothing better is known about the caller or about the callee. */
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
      return [call];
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
      return service === undefined
        ? []
        : workloads.map((caller) => ({ caller, service, path: path + (isOrder ? BY_ORDER : BY_COMPOSE), isOrder }));
    });
  });
}
