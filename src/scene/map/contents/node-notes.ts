/** What is written at the foot of a node. */

import type { Node } from '../../../model/api/generated/types.ts';
import { groupBy } from '../../../model/lists.ts';
import { componentOf } from '../../../model/machines/address.ts';
import { type ClusterState, objectsOf } from '../../../model/state/cluster-state.ts';
import type { Fault } from '../../../model/state/faults.ts';
import { LINK_FAULTS } from '../../../model/state/links.ts';
import { listed } from '../../../words/lists.ts';
import { BAD, FAINT, SOFT, WARN } from '../../kit/colours.ts';
import { verdictOnNode } from '../../kit/node-verdicts.ts';
import type { Sheet } from '../../kit/sheet/sheet.ts';
import { foremost, isBooting, nodeLabel, nodeStatus, replicasOf } from '../../kit/status.ts';
import { showsStatus } from '../parts.ts';
import { SHARED, TEXT } from '../text.ts';
import type { Column } from './columns.ts';
import type { Contents } from './index.ts';
import { shortNodeName } from './node-names.ts';
import { isCutOff } from './node-rules.ts';
import type { Note } from './notes.ts';
import { showsVersions, spokenVersions, versionNotes } from './versions.ts';

const STOPPABLE = ['kubelet', 'containerd', 'kube-proxy'] as const;

/** The most important first. `hasRecords` says that the API server's own view of the nodes is drawn. */
export function nodeNotesOf(sheet: Sheet, contents: Contents, column: Column, hasRecords: boolean): Note[] {
  const { state, focus } = sheet;
  const { node = '', nodes, zone } = column;
  const notes = showsStatus(contents.parts) ? troublesOf(state, contents, column, hasRecords) : [];
  const isRepeated = ({ words }: Note): boolean => words === SHARED.node.tainted;
  const tainted =
    (contents.parts.has('capacity') || (contents.parts.has('status') && notes.some(isRepeated))) &&
    taintsOf(
      objectsOf(
        state,
        nodes.map((one) => `Node//${one}`),
      ),
    );
  if (tainted) notes.splice(0, Infinity, ...notes.filter((note) => !isRepeated(note)), tainted);
  const own = contents.annotations?.nodeNotes.get(column.id);
  if (own !== undefined) notes.push(own);
  if (column.isPool) return [...notes, { words: TEXT.node.count(nodes.length), colour: SOFT }];
  const keptBy = verdictOnNode(foremost(replicasOf(state, 'cluster-autoscaler')), node)?.pod;
  if (keptBy !== undefined && contents.parts.has('causes'))
    notes.push({ words: TEXT.node.keptBy(keptBy.slice(keptBy.indexOf('/') + 1)), short: TEXT.node.kept, colour: SOFT });
  const isSelected = focus.selection?.type === 'object' && focus.selection.key === `Node//${node}`;
  if (showsVersions(contents) || isSelected)
    notes.push(...versionNotes(contents.registered, nodes, contents.upgradeTarget));
  if (column.node === undefined && nodes.length <= 2)
    notes.push(...nodes.map((one) => ({ words: shortNodeName(state, one), colour: SOFT })));
  const hasZones = contents.nodes.some((other) => state.machine(other)?.zone !== zone);
  if (zone !== undefined && (hasZones || isSelected)) notes.push({ words: zone, colour: SOFT });
  return notes;
}

function troublesOf(state: ClusterState, contents: Contents, { node, nodes }: Column, hasRecords: boolean): Note[] {
  if (contents.parts.has('starting'))
    return nodes.every((one) => nodeStatus(state, one).isReady) ? [] : [{ words: TEXT.starting, colour: SOFT }];
  if (node === undefined) return foldedTroubles(state, nodes);
  const machine = state.machine(node);
  if (machine === undefined) return [{ words: TEXT.node.missing, colour: BAD }];
  const notes: Note[] = [];
  const ofNetwork = state.faults.flatMap(({ fault }) =>
    machine.powered && LINK_FAULTS.includes(fault.kind) && [fault.target].flat().includes(node) ? fault : [],
  );
  const cuts = ofNetwork.filter(({ kind }) => kind === 'partition');
  if (machine.powered && isCutOff(state, node))
    notes.push({ words: TEXT.node.isCutOff, short: TEXT.node.isCutOffShort, colour: BAD });
  else if (cuts.length > 0) notes.push(cutNote(state, cuts));
  else if (ofNetwork.length > 0) notes.push({ words: TEXT.node.slow, colour: WARN });
  const isUp = machine.powered && !isBooting(state, node);
  const { word, colour, isReady } = nodeStatus(state, node);
  const isRegistered = state.object(`Node//${node}`) !== undefined;
  // kube-proxy is a pod, which a machine gets only after it has joined.
  const isDue = (agent: string): boolean => agent !== 'kube-proxy' || (isRegistered && isReady);
  const stopped = STOPPABLE.filter(isDue).find(
    (one) => isUp && !machine.running.includes(one) && !contents.parts.has(one),
  );
  if (stopped !== undefined) notes.push({ words: TEXT.node.stopped(stopped), colour: BAD });
  const silence = contents.waits.silenceOf(node);
  if (silence && !hasRecords) notes.push({ ...silence, shortest: TEXT.node.silent, colour: WARN });
  if (isRegistered && !isReady && !isBooting(state, node)) {
    if (!hasRecords) notes.push({ words: 'NotReady', colour: BAD });
  } else if (colour !== FAINT && (machine.powered || !isRegistered)) notes.push({ words: word, colour });
  return notes;
}

/** Names the other side of the cuts, if that is one machine or one component. */
function cutNote(state: ClusterState, cuts: readonly Fault[]): Note {
  if (cuts.some(({ to }) => to === undefined)) return { words: TEXT.causes['wire-cut'], colour: BAD };
  const nameOf = (side: string): string => {
    const machine = state.machine(side);
    if (machine === undefined) return componentOf(side);
    return machine.role === 'etcd' ? 'etcd' : shortNodeName(state, side);
  };
  const [name, other] = new Set(cuts.flatMap(({ to }) => to ?? []).map(nameOf));
  const short = TEXT.node.hasCutLink;
  return { words: name && other === undefined ? TEXT.node.isCutOffFrom(name) : short, short, colour: BAD };
}

export function taintsOf(nodes: readonly Node[]): Note | undefined {
  const keys = [...new Set(nodes.flatMap(({ spec }) => spec?.taints ?? []).map(({ key }) => key.replace(/.*\//, '')))];
  if (keys.length === 0) return undefined;
  const short = keys.length > 1 ? TEXT.capacity.taintCount(keys.length) : undefined;
  return {
    words: TEXT.capacity.taints(keys.length, listed(keys)),
    short,
    shortest: SHARED.node.tainted,
    colour: WARN,
  };
}

function foldedTroubles(state: ClusterState, nodes: readonly string[]): Note[] {
  const statuses = nodes.map((one) => nodeStatus(state, one)).filter(({ colour }) => colour !== FAINT);
  return [...groupBy(statuses, ({ word }) => word)].map(([word, all]) => ({
    words: `${word}: ${all.length}`,
    colour: all[0].colour,
  }));
}

/** Without the system's pods, a screen reader hears of as many pods as are drawn. */
export function columnLabel(state: ClusterState, contents: Contents, { node, nodes, zone, isPool }: Column): string {
  const versions = spokenVersions(contents, nodes);
  if (node === undefined) {
    // A zone of tiles says itself what is wrong with its nodes.
    const troubles = contents.tiling ? [] : foldedTroubles(state, nodes).map(({ words }) => words);
    const count = contents.tiling || isPool ? TEXT.node.count(nodes.length) : TEXT.node.folded(nodes.length);
    return [count, zone, ...troubles, ...versions].filter(Boolean).join(', ');
  }
  const drawn = contents.parts.has('system')
    ? undefined
    : contents.rows.reduce(
        (sum, { shown, opened = shown }) => sum + opened.filter((pod) => pod.node === node).length,
        0,
      );
  return [nodeLabel(state, node, drawn), ...versions].join(', ');
}
