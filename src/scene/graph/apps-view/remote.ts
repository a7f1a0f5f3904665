/** In a larger app, an outside host, the Kubernetes API or a database that is not deployed has one card, however many call it. */

import { apiClientsAmong } from '../../../model/apps/api-clients.ts';
import { callsOf } from '../../../model/apps/app-map.ts';
import { isMissingStore, unsetServersOf } from '../../../model/apps/missing-servers.ts';
import { hasArrows, outsideHostsOf } from '../../../model/apps/outside-calls.ts';
import { splitKey } from '../../../model/keys.ts';
import { SOFT, WIRE } from '../../kit/colours.ts';
import { ABSENT, CARD, ground } from '../../kit/drawing/boxes.ts';
import { group, icon, row } from '../../kit/drawing/row.ts';
import { rect } from '../../kit/geometry.ts';
import { WORDS as DIAGRAM } from '../diagram/text.ts';
import type { Call } from './calls.ts';
import type { AppsContext } from './context.ts';
import { type Fragment, nameOf, note } from './figure.ts';
import { WORDS } from './text.ts';
import { namespaceOf, type Port, placeholderPort, type Unit } from './units.ts';

const MOST_REMOTE = 12;

export function remotesOf(
  { store, setupJobs, apiServerCalls }: AppsContext,
  own: readonly Unit[],
): { units: Unit[]; calls: Call[] } {
  const inside = own.flatMap((from) => callsOf(store, from.object).map((call) => ({ from, ...call })));
  const all = [
    ...inside
      .filter((call) => isMissingStore(store, call))
      .map((call) => ({ ...call, host: splitKey(call.service).name, is: 'missing' as const })),
    ...own.flatMap((from) =>
      unsetServersOf(store, from.object).map(({ name, source }) => ({
        from,
        service: '',
        exists: false,
        host: name,
        source,
        is: 'unset' as const,
      })),
    ),
    ...own.flatMap((from) =>
      outsideHostsOf(store, from.object).map((host) => ({
        from,
        service: '',
        exists: true,
        ...host,
        is: 'outside' as const,
      })),
    ),
    ...apiClientsAmong(
      store,
      own.flatMap(({ app }) => (app && !app.isSystem ? app.object : [])),
    ).map(({ workload, account }) => ({
      from: own.find(({ app }) => app?.object === workload) as Unit,
      service: '',
      exists: true,
      host: DIAGRAM.api.name,
      source: { text: account, in: 'env' as const },
      is: 'api' as const,
    })),
  ];
  const idOf = ({ from, host }: (typeof all)[number]): string => `remote/${namespaceOf(from)}/${host}`;
  const calls: Call[] = [];
  const units = [...new Map(all.map((one) => [idOf(one), one]))].map(([id, first], i): Unit => {
    const named = all.filter((one) => idOf(one) === id);
    const callers = named.map(({ from }) => from.object.metadata.name);
    const isJoined = i < MOST_REMOTE && (first.is !== 'outside' || hasArrows(first, callers.length, inside.length));
    const to = remoteUnit(namespaceOf(first.from), first.host, { is: first.is, isJoined, callers });
    const port = to.ports[0] as Port;
    for (const { from, ...inferred } of isJoined ? named : [])
      if (inferred.exists || !setupJobs?.has(from.id))
        calls.push({ from, to, port, inferred, isDoubtful: first.is === 'api', isRefused: false });
    return to;
  });
  for (const ofApiServer of apiServerCalls)
    for (const to of own)
      for (const port of to.ports.filter(({ key }) => key === ofApiServer.service)) {
        const api = remoteUnit(namespaceOf(to), DIAGRAM.api.name, { is: 'api', isJoined: true, callers: [] });
        const from = units.find(({ id }) => id === api.id) ?? api;
        if (from === api) units.push(api);
        calls.push({ from, to, port, ofApiServer, isDoubtful: ofApiServer.isLikely === true, isRefused: false });
      }
  return { units, calls };
}

function remoteUnit(namespace: string, name: string, remote: Unit['remote']): Unit {
  const id = `remote/${namespace}/${name}`;
  const port = placeholderPort(id, { name, namespace });
  return { id, object: port.service, ports: [port], remote };
}

/** It stands below the namespace's frame. */
export const isUnframed = ({ remote }: Unit): boolean => remote?.is === 'outside' || remote?.is === 'api';

const [PAD, HEIGHT, WIDEST] = [12, 44, 280];

export function remoteCard({ id, object }: Unit, { is, isJoined, callers }: NonNullable<Unit['remote']>): Fragment {
  const { name } = object.metadata;
  const [what, isMissing] = [
    callers.length > 0 ? WORDS.large[is] : DIAGRAM.api.server,
    is === 'missing' || is === 'unset',
  ];
  const head = [icon(isMissing ? 'warning' : is === 'api' ? 'apiserver' : 'cloud', SOFT), nameOf(name, 13)];
  const says = note(isJoined ? what : WORDS.large.calledBy(callers.length, callers[0] ?? ''));
  const area = rect(
    0,
    0,
    Math.min(WIDEST, 2 * Math.ceil(Math.max(group(head, 5).width, says.width) / 2 + PAD + 1)),
    HEIGHT,
  );
  const marks = [
    ground(area, 14, { ...(isMissing ? ABSENT : CARD), stroke: WIRE }),
    ...row(PAD, area.width - PAD, 14, head, [], 5),
    ...row(PAD, area.width - PAD, 31, [says]),
  ];
  const label = callers.length === 0 ? name : `${name}, ${what}. ${WORDS.bundle.all('in', name, callers.join(', '))}`;
  return { ...area, boxes: [{ id, layer: 'card', ...area, marks, label, tooltip: label }], wires: [] };
}
