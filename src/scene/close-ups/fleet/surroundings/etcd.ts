/** etcd shows its newest keys. */
import type { CustomResourceDefinition } from '../../../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../../../model/api/object.ts';
import { isSystemKey } from '../../../../model/objects/keys.ts';
import type { ClusterState } from '../../../../model/protocol/cluster-state.ts';
import { objectsOf } from '../../../../model/protocol/cluster-state.ts';
import { isFleet } from '../../../../model/view-addresses.ts';
import { isLeader, viewOf } from '../../../../model/views/components.ts';
import type { Context } from '../../../kit/cards/context.ts';
import { paragraph, partBoxes } from '../../../kit/cards/part.ts';
import { BAD, FAINT, hueOf } from '../../../kit/colours.ts';
import { code, either, group, icon, optional, row, SMALL, text } from '../../../kit/drawing/row.ts';
import { type Rect, right } from '../../../kit/geometry.ts';
import type { Box, Mark } from '../../../kit/scene.ts';
import { foremost, replicasOf } from '../../../kit/status.ts';
import { TEXT } from '../../../kit/text.ts';

const LINE = 21;

export function etcdBoxes(context: Context, area: Rect): Box[] {
  const { state } = context;
  const members = replicasOf(state, 'etcd');
  const leader = foremost(members);
  const { voters = members.length, needed = 1, inTouch: heard = 0 } = viewOf(leader, 'etcd')?.quorum ?? {};
  // A leader still counts a dead member until it has missed its heartbeats.
  const inTouch = Math.min(heard, members.filter(({ running }) => running).length);
  const hasQuorum = isLeader(leader) === true && inTouch >= needed;
  const quorum = hasQuorum
    ? TEXT.etcd.quorum(inTouch, voters)
    : inTouch >= needed
      ? TEXT.etcd.noLeader
      : TEXT.etcd.noQuorum(inTouch, voters);
  const warning = icon('warning', BAD, 14);
  const ofGroup = hasQuorum
    ? optional(3, text(quorum))
    : either(1, group([warning, text(quorum, { colour: BAD, isBold: true })]), warning);
  const revision = TEXT.etcd.revisionIs(state.etcdRevision);
  return partBoxes(context, area, {
    component: 'etcd',
    name: 'etcd',
    icon: 'etcd',
    term: 'etcd',
    says: members.length > 1 ? `${quorum}, ${revision}` : revision,
    note: [optional(4, group([text(TEXT.etcd.keysIn), code('/registry/', { colour: FAINT })]))],
    end: [members.length > 1 ? ofGroup : area.width >= 240 && optional(5, text(TEXT.etcd.revision))],
    content: (room) => (room.width < 150 ? paragraph(TEXT.etcd.does, room) : keys(context, room)),
  });
}

function keys(context: Context, room: Rect): Mark[] {
  const { state, roles } = context;
  const newest = newestObjects(context, Math.min(6, Math.max(1, Math.floor(room.height / LINE))));
  const size = room.width >= 300 ? 13 : SMALL;
  return newest.flatMap(([key, object], i): Mark[] => {
    const y = room.y + Math.min(room.height, LINE) / 2 + i * LINE;
    const isNewest = i === newest.length - 1;
    const style = { size, colour: isNewest ? hueOf('etcd') : FAINT, isBold: isNewest || roles.concerns(key) };
    const outline = { x: room.x - 5, y: y - 10, width: room.width + 10, height: 20, radius: 6, strokeWidth: 1.5 };
    const revision = code(object.metadata.resourceVersion ?? '', style);
    return [
      ...(isNewest ? [{ type: 'rect', ...outline, stroke: hueOf('etcd') } as const] : []),
      ...row(room.x, right(room), y, [code(etcdKeyOf(state, object), style)], [room.width >= 200 && revision], 10),
    ];
  });
}

/** These are written all the time, and would push the story's keys out of sight. */
const NOISE = ['Event', 'Lease'];

/** Cluster-wide objects, and what every namespace has by itself. */
const ROUTINE = /^\w+\/\/|^ServiceAccount\/.*\/default$|\/kube-root-ca\.crt$/;

/** The objects that were written last, oldest first. The system's objects and the nodes' reports give way to all others. */
export function newestObjects(
  { state, roles }: Pick<Context, 'state' | 'roles'>,
  count: number,
): (readonly [string, KubernetesObject])[] {
  const newest: { key: string; object: KubernetesObject; rank: number }[] = [];
  const keys =
    (isFleet(state) ? state.lastWritten : undefined) ??
    state.kinds().flatMap((kind) => (NOISE.includes(kind) ? [] : state.keysOfKind(kind)));
  for (const key of keys) {
    const object = state.object(key);
    if (object === undefined) continue;
    const written = Number(object.metadata.resourceVersion);
    const least = newest.length === count ? (newest[0]?.rank ?? 0) : Number.NEGATIVE_INFINITY;
    if (written <= least) continue;
    const isRoutine = !roles.concerns(key.replace('Node//', 'node/')) && (isSystemKey(key) || ROUTINE.test(key));
    const rank = written - (isRoutine ? 1e12 : 0);
    if (rank <= least) continue;
    newest.push({ key, object, rank });
    newest.sort((one, other) => one.rank - other.rank);
    if (newest.length > count) newest.shift();
  }
  const revision = ({ object }: (typeof newest)[number]): number => Number(object.metadata.resourceVersion);
  return newest.sort((one, other) => revision(one) - revision(other)).map(({ key, object }) => [key, object]);
}

/** The kinds whose folder in etcd is not their plural. */
const FOLDERS: Readonly<Partial<Record<string, string>>> = {
  Node: 'minions',
  Service: 'services/specs',
  Endpoints: 'services/endpoints',
  ReplicationController: 'controllers',
  APIService: 'apiregistration.k8s.io/apiservices',
  CustomResourceDefinition: 'apiextensions.k8s.io/customresourcedefinitions',
};

/** An object's key below `/registry/`. */
export function etcdKeyOf(state: ClusterState, { apiVersion, kind, metadata }: KubernetesObject): string {
  const custom = objectsOf<CustomResourceDefinition>(state, state.keysOfKind('CustomResourceDefinition')).find(
    ({ spec }) => spec.names.kind === kind && apiVersion.startsWith(`${spec.group}/`),
  )?.spec;
  const plural = `${kind.toLowerCase().replace(/y$/, 'ie').replace(/s$/, 'se')}s`;
  const folder = custom ? `${custom.group}/${custom.names.plural}` : (FOLDERS[kind] ?? plural);
  return [folder, metadata.namespace, metadata.name].filter(Boolean).join('/');
}
