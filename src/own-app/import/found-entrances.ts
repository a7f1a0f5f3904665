/** Where a repository sends its users although nothing is published: to a chart's optional Ingress, or as its README says. */

import type { Service } from '../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../model/api/object.ts';
import { entrancesIn, FOUND_ENTRANCE } from '../../model/apps/app-map.ts';
import { roleOf } from '../../model/apps/app-roles.ts';
import type { Repository } from '../../model/import/protocol.ts';
import { distinct } from '../../model/lists.ts';
import { rulesOf } from '../../model/network/route-rules.ts';
import { keyIn, splitKey } from '../../model/objects/keys.ts';
import { annotating } from '../../model/protocol/annotating.ts';
import { resolved } from '../shared/repository-files.ts';
import { foundIn, type KnownApp } from './app-calls.ts';
import { type App, type Assumption, asStored } from './needs.ts';

interface Found {
  readonly service: string;
  /** A number or a name. */
  readonly port?: number | string;
  /** The file or the kind of object that says so. */
  readonly by: string;
}

const FORWARD = /\bport-forward\b.*?\b(?:svc|services?)\/([a-z\d-]+)(?:.*?\s(?:\d*:)?(\d+)\b)?/g;

function inReadmes({ store }: KnownApp, { files }: Repository, sources: readonly string[]): Found[] {
  return distinct([...sources, '.'].map((folder) => resolved(folder, 'README.md'))).flatMap((by) =>
    [...(files[by] ?? '').matchAll(FORWARD)].flatMap(([, name, port]) =>
      store
        .list('Service')
        .flatMap((one) => (one.metadata.name === name ? { service: keyIn(one), port: Number(port), by } : [])),
    ),
  );
}

export function foundEntrances(
  app: App,
  repository: Repository,
  sources: readonly string[],
  optional: readonly KubernetesObject[],
): Assumption {
  const found = foundIn(app, (known) => {
    const { store, behind } = known;
    const isOfApp = ({ service }: Pick<Found, 'service'>): boolean =>
      behind.get(service)?.some((one) => (roleOf(one) ?? 'front') === 'front') === true;
    const published = entrancesIn(store, known).filter(isOfApp);
    // Beside a published entrance, another counts only for a workload that nothing else leads to.
    const reached = published.length > 0 ? [...published, ...known.calls] : [];
    const isNew = (one: Found): boolean =>
      !reached.some(({ service }) => behind.get(service)?.[0] === behind.get(one.service)?.[0]);
    const routed = optional
      .flatMap((route) => rulesOf(asStored(route)).map((rule): Found => ({ ...rule, by: route.kind })))
      .filter(({ service }) => behind.get(service)?.length);
    // A README also shows how to reach the dashboards and the database.
    const all = routed.length + published.length > 0 ? routed : inReadmes(known, repository, sources).filter(isOfApp);
    return (all.some(isOfApp) || published.length > 0 ? all.filter(isOfApp) : all)
      .filter(isNew)
      .filter(({ service }, i, some) => some.findIndex((one) => one.service === service) === i)
      .map((one) => {
        const { namespace, name } = splitKey(one.service);
        const { ports = [] } = (store.get('Service', namespace, name) as Service).spec;
        return { ...one, port: ports.find(({ name, port }) => one.port && [name, port].includes(one.port))?.port };
      });
  });
  return {
    kind: 'entrances',
    names: found.map(({ service, by }) => `${splitKey(service).name} (${by})`),
    objects: [],
    lastActs: found.map(({ service, port = '', by }) => annotating(service, { [FOUND_ENTRANCE]: `${port}=${by}` })),
  };
}
