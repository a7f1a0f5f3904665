/** Collects the parts and the arrows of a graph, each of them once. */
import type { Service } from '../../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../../model/api/object.ts';
import type { AppMap } from '../../../model/apps/app-map.ts';
import { roleOf } from '../../../model/apps/app-roles.ts';
import { serviceNamed } from '../../../model/apps/calls.ts';
import { dataServerAt, SOFTWARE } from '../../../model/apps/known-images.ts';
import { isOperated, operatedAt } from '../../../model/apps/operated.ts';
import { isSystemKey, keyIn, keyOf, splitKey } from '../../../model/objects/keys.ts';
import type { ObjectStore } from '../../../model/objects/object-store.ts';
import { isScraped, kindOfServer, nameOfServer, roleOfServer } from '../../kit/operated.ts';
import { WORDS } from '../text.ts';
import type { Arrow, Link, Part } from './parts.ts';
import { portsOf } from './ports.ts';
import { workloadPart } from './workloads.ts';

type Evidence = Pick<Arrow, 'doubt' | 'shared'> & Pick<Link, 'service' | 'source'>;

export class GraphBuilder {
  readonly parts = new Map<string, Part>();
  readonly arrows = new Map<string, Arrow>();
  readonly store: ObjectStore;
  readonly map: AppMap;
  readonly customs: readonly KubernetesObject[];

  constructor(store: ObjectStore, map: AppMap, customs: readonly KubernetesObject[]) {
    [this.store, this.map, this.customs] = [store, map, customs];
    const services = [...map.behind].map(([key, workloads]) => ({ service: this.service(key) as Service, workloads }));
    // Where no arrows decide, the parts keep this order: apps, then queues and stores, then telemetry.
    const rankOf = (one: KubernetesObject): number => ['queue', 'store', 'telemetry'].indexOf(roleOf(one) ?? '');
    for (const one of map.workloads.toSorted((a, b) => rankOf(a) - rankOf(b))) {
      const own = services.flatMap(({ service, workloads }) => (workloads.includes(one) ? service : []));
      this.add({ ...workloadPart(store, one, own, map), isScraped: isScraped(store, one) });
    }
  }

  /** Returns the part that has this id already, if there is one. */
  add(part: Part): Part {
    if (!this.parts.has(part.id)) this.parts.set(part.id, part);
    return this.part(part.id);
  }

  part(id: string): Part {
    return this.parts.get(id) as Part;
  }

  join(from: Part, all: readonly Part[], type: Arrow['type'], { service, source, ...more }: Evidence = {}): void {
    for (const to of all.filter((one) => one !== from)) {
      const id = `${from.id}>${to.id}`;
      const arrow: Arrow = this.arrows.get(id) ?? { from, to, type, links: [], ...more };
      if (arrow.links.some((link) => link.service === service)) continue;
      this.arrows.set(id, { ...arrow, links: [...arrow.links, { from: from.id, to: to.id, service, source }] });
    }
  }

  /** Joins a part to whatever answers at a Service. */
  call(from: Part, service: string, type: Arrow['type'], evidence?: Evidence): void {
    this.join(from, this.behind(service), type, { ...evidence, service });
  }

  users(): Part {
    return this.add({ id: 'users', type: 'users', name: WORDS.users, rows: [] });
  }

  service(key: string): Service | undefined {
    const { namespace, name } = splitKey(key);
    return this.store.get('Service', namespace, name) as Service | undefined;
  }

  outside(name: string, port?: number, secret?: string, keepsData = false): Part {
    const isWeb = port === undefined || port === 80 || port === 443;
    const kind = secret ? WORDS.inSecret(secret) : isWeb ? WORDS.outside : `${WORDS.outside} :${port}`;
    return this.add({
      id: `outside/${secret ?? ''}/${name}`,
      type: 'outside',
      name,
      kind,
      role: keepsData ? 'store' : undefined,
      rows: [],
    });
  }

  /** A custom resource with the Service that the manifests give it. */
  operated(server: KubernetesObject): Part {
    const { namespace } = server.metadata;
    const key = [...this.map.behind.keys()].find((one) => operatedAt(this.store, one, [server]));
    const service = key === undefined ? undefined : this.service(key);
    return this.add({
      id: keyIn(server),
      type: 'workload',
      namespace,
      kind: kindOfServer(server),
      name: nameOfServer(server),
      role: roleOfServer(server),
      ports: (service && portsOf(service)) || undefined,
      rows: [{ sign: 'text', name: WORDS.operated }],
    });
  }

  /** What answers at a Service. The cluster's own Services are left out. */
  behind(key: string, isAliased = false): Part[] {
    const { namespace, name } = splitKey(key);
    const [service, workloads = []] = [this.service(key), this.map.behind.get(key)];
    if (workloads.length > 0) return workloads.map((one) => this.part(keyIn(one)));
    if (isSystemKey(key) && service !== undefined) return [];
    const alias = service?.spec.externalName;
    const inside = alias?.includes('.svc') ? serviceNamed(this.store, alias, namespace) : undefined;
    if (inside && !isAliased) return this.behind(keyOf('Service', ...inside), true);
    // No top-level domain has a hyphen, so `grafana.shop-tools` is in another namespace.
    if (alias && /^[^.]+\.\w+-\w[^.]*$/.test(alias))
      return [this.add({ id: key, type: 'absent', name: alias, namespace, kind: 'ExternalName', rows: [] })];
    if (alias) return [this.outside(alias, service?.spec.ports?.[0]?.port)];
    const server = operatedAt(this.store, key, this.customs.filter(isOperated));
    if (server) return [this.operated(server)];
    const kind = service === undefined ? WORDS.missing : WORDS.noWorkload;
    const [software = ''] = this.map.calls.flatMap((call) => (call.service === key && dataServerAt(call)) || []);
    const role = SOFTWARE[software]?.role;
    const isInApp = this.map.workloads.some(({ metadata }) => metadata.namespace === namespace);
    const where = isInApp ? { name, namespace } : { name: `${name}.${namespace}` };
    return [this.add({ id: key, type: 'absent', ...where, kind, role, rows: [] })];
  }
}
