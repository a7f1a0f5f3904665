/** A figure's map leaves out the system, and whatever would come and go within a moment. */

import type { KubernetesObject } from '../../../model/api/object.ts';
import { keyIn } from '../../../model/objects/keys.ts';
import { objectsOf } from '../../../model/protocol/cluster-state.ts';
import { BAD, GOOD, SOFT } from '../../kit/colours.ts';
import { isKeptWaiting, isPreempted, takesRoom } from '../../kit/sheet/scheduling.ts';
import type { Sheet } from '../../kit/sheet/sheet.ts';
import { nodesOf } from '../contents/columns.ts';
import { outageOf } from '../contents/components.ts';
import { type Contents, contentsOf, type ShownRow } from '../contents/index.ts';
import type { Plane } from '../contents/parts.ts';
import type { ShownPod } from '../contents/pod-looks.ts';
import { TEXT } from '../text.ts';
import type { CompactOptions, Remark } from './options.ts';

export function compactContents(sheet: Sheet, options: CompactOptions): Contents {
  const all = contentsOf(sheet, new Set(options.layers));
  const isOwn = ({ isSystem, object }: ShownRow): boolean => !isSystem && options.shows(keyIn(object));
  const namespaces = new Set(all.rows.filter(isOwn).map(({ namespace }) => namespace));
  const rows = all.rows
    .filter((row) =>
      row.type === 'band' && !row.folded ? namespaces.size > 1 && namespaces.has(row.namespace) : isOwn(row),
    )
    .map((row) => calmRow(sheet, withoutEchoes(row, all), options));
  const usual = all.layers.has('rules') ? all.nodes : nodesOf(sheet, rows, undefined);
  // Where the control plane is drawn, it shows its own machines.
  const struck = all.plane ? [] : (options.struck ?? []);
  const nodes = [...struck.filter((node) => sheet.state.machine(node) && !usual.includes(node)), ...usual];
  const hasUsers = sheet.state.users.some(({ spec, isScript }) => !isScript && !spec.from?.startsWith('Pod/'));
  return {
    ...all,
    isCompact: true,
    rows,
    nodes: options.nodes?.filter((node) => sheet.state.machine(node)) ?? nodes,
    nodeNotes: options.nodeNotes,
    agents: all.agents.filter((agent) => options.agents.includes(agent)),
    plane: all.plane && smallPlane(sheet, all.plane),
    hasUsers: all.hasUsers && hasUsers && !sheet.focus.figure?.hides('users'),
    shelf: all.shelf.filter(({ key }) => options.shows(key)),
  };
}

export const isPhone = ({ width }: Sheet): boolean => width < 600;

function smallPlane(sheet: Sheet, plane: Plane): Plane {
  const controllers = plane.controllers
    .filter(({ mode }) => mode !== 'absent')
    .map((part) => (isPhone(sheet) && part.id === 'controller-manager' ? { ...part, name: TEXT.controllers } : part));
  return { ...plane, clients: [], controllers, sideWidth: isPhone(sheet) ? 190 : undefined };
}

/** While something that a workload calls is down, the failure is marked there, and not at each healthy caller. */
function withoutEchoes(row: ShownRow, { calls, rows }: Contents): ShownRow {
  const isDown = ({ shown }: ShownRow): boolean => shown.every(({ isEndpoint, isFailing }) => isFailing || !isEndpoint);
  const called = calls.filter(({ from }) => from.id === row.id).map(({ service }) => service);
  if (!rows.some((other) => other.bars.some(({ key }) => called.includes(key)) && isDown(other))) return row;
  const shown = row.shown.map((one) =>
    one.isFailing && one.tile.state === 'ready' ? { ...one, isFailing: false, word: undefined, tone: SOFT } : one,
  );
  return { ...row, shown };
}

function calmRow(sheet: Sheet, row: ShownRow, { shows, versions }: CompactOptions): ShownRow {
  const { state } = sheet;
  // An embed's story stops at the moment in which new pods have no node.
  const showsUnbound = sheet.focus.guided?.isInFrame || outageOf(state, 'scheduler') !== undefined;
  return {
    ...row,
    notes: row.notes.filter(({ isDetail }) => !isDetail),
    chips: row.chips.filter(({ key }) => shows(key)),
    bars: row.bars
      .filter(({ key }) => shows(key))
      .map((bar) => ({ ...bar, entrances: bar.entrances.filter(({ key }) => shows(key)) })),
    shown: row.shown
      .filter(({ pod }) => pod.spec.nodeName || showsUnbound || isKeptWaiting(pod, state.now))
      // A victim whose containers have exited holds no room any more, and another pod may already have it.
      .filter(({ pod }) => !isPreempted(pod) || takesRoom(pod))
      .map((one) => withVersion(sheet, row, withCalmWord(one), versions[row.id])),
  };
}

function withCalmWord(shown: ShownPod): ShownPod {
  if (isPreempted(shown.pod)) return { ...shown, word: TEXT.evicted, tone: BAD };
  return shown.tone === GOOD ? { ...shown, word: undefined, tone: SOFT } : shown;
}

/** A version keeps its tag and its own colour from the first frame to the last. */
function withVersion({ focus }: Sheet, row: ShownRow, shown: ShownPod, tags: readonly string[] = []): ShownPod {
  const index = tags.findLastIndex((tag) => shown.pod.spec.containers.some(({ image }) => image?.endsWith(`:${tag}`)));
  if (index < 0 || (shown.tag !== undefined && shown.tag !== tags[index])) return shown;
  const colour = index === 0 ? row.colour : (focus.figure?.colourOf(row.object, index) ?? row.colour);
  return { ...shown, tag: tags[index], tile: { ...shown.tile, colour } };
}

/** With those of the rollouts that are under way. */
export function versionsIn({ rows }: Contents, known: CompactOptions['versions']): CompactOptions['versions'] {
  const versions = { ...known };
  for (const { id, apps } of rows) {
    const tags = apps[0]?.revisions.map(({ tag }) => tag).reverse() ?? [];
    if (tags.length > 0) versions[id] = [...new Set([...(known[id] ?? []), ...tags])];
  }
  return versions;
}

/** Each row's remarks, by its id. One that is not about the workload or its pods says what it is about. */
export function remarksByRow({ state }: Sheet, { rows }: Contents, options: CompactOptions): Map<string, Remark[]> {
  const taken = new Set<string>();
  const isNew = ({ id }: Remark): boolean => !taken.has(id) && Boolean(taken.add(id));
  const remarksOf = (row: ShownRow): Remark[] => {
    const others = [...row.bars, ...row.bars.flatMap(({ entrances }) => entrances), ...row.chips].map(({ key }) => key);
    return [
      ...[row.object, ...row.pods].flatMap(options.remarksOn),
      ...objectsOf(state, others).flatMap((object) => titledRemarks(object, options)),
    ].filter(isNew);
  };
  return new Map(rows.map((row) => [row.id, row.type === 'band' ? [] : remarksOf(row)]));
}

export const titledRemarks = (object: KubernetesObject, { remarksOn }: CompactOptions): Remark[] =>
  remarksOn(object).map((remark) => ({ ...remark, words: `${object.kind} ${object.metadata.name} · ${remark.words}` }));
