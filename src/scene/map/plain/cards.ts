/** The cards on the API server: what each part has written since the latest change, and what made it act. */

import type { Deployment, Pod } from '../../../model/api/generated/types.ts';
import { isSystemKey, keyIn, splitKey } from '../../../model/objects/keys.ts';
import type { TrailEntry } from '../../../model/pictures/trail.ts';
import { objectsOf } from '../../../model/protocol/cluster-state.ts';
import { oldestFirst } from '../../kit/apps.ts';
import { BAD, SOFT } from '../../kit/colours.ts';
import { OVERDUE_SECONDS, secondsSinceHeartbeat } from '../../kit/heartbeats.ts';
import { nodeName } from '../../kit/sheet/nodes.ts';
import { fewOf } from '../../kit/sheet/pods.ts';
import type { Sheet } from '../../kit/sheet/sheet.ts';
import { appOf } from '../../kit/sheet/subjects.ts';
import { replicasOf } from '../../kit/status.ts';
import { type Card, ROLES } from '../contents/cards.ts';
import { isOff } from '../contents/columns.ts';
import type { Contents } from '../contents/index.ts';
import { TEXT } from '../text.ts';
import type { Cast } from './cast.ts';
import { PLAIN } from './text.ts';

export interface Trail {
  readonly cards: readonly Card[];
  /** How many cards there is room for. Services need one more. */
  readonly slots: 4 | 5;
  /** A node is missed, so the controllers write several cards in a row. */
  readonly isOfOutage: boolean;
  /** They exist only in the API server. */
  readonly waiting: readonly Pod[];
}

/** A controller has created pods, or a person has created one by hand. */
const makesPods = ({ what, key }: TrailEntry): boolean =>
  what === 'created' || (what === 'applied' && key.startsWith('Pod/'));

const hasRestarted = (pod: Pod | undefined): boolean =>
  pod?.status?.containerStatuses?.some(({ restartCount }) => restartCount > 0) === true;

/** The scheduler places the first pod while the last is being created. A lesson shows that only in the next step. */
export function justMade(sheet: Sheet): readonly string[] {
  const { fact, objects = [], to = 0 } = sheet.focus.step ?? {};
  const isTold = sheet.choice('cards') === 'own' && fact?.say === 'pods-made' && sheet.state.now <= to;
  return isTold ? objects.filter((key) => key.startsWith('Pod/')) : [];
}

export function trailOf(sheet: Sheet, cast: Cast, contents: Contents): Trail {
  const { state, focus } = sheet;
  const isUp = replicasOf(state, 'apiserver').some(({ running }) => running);
  const unbound = state.unboundPods().filter((key) => isUp && !isSystemKey(key));
  const waiting = oldestFirst(objectsOf<Pod>(state, [...new Set([...unbound, ...justMade(sheet)])]));
  // A slide without kube-proxy and the cloud leaves out the endpoints, and the other cards get the room.
  const hasCloud = cast.has(CLOUD) && (cast.isAskedFor(CLOUD) || replicasOf(state, CLOUD).length > 0);
  const isBrief = focus.guided?.isPresented === true && !hasCloud && !cast.has('kube-proxy');
  const slots = hasCloud || (!isBrief && state.keysOfKind('Service').some((key) => !isSystemKey(key))) ? 5 : 4;
  const entries =
    isUp && cast.has('apiserver')
      ? entriesOf(sheet, waiting).filter(({ what }) => !isBrief || what !== 'endpoints')
      : [];
  const isOfOutage = entries[0] ? entries[0].what === 'silent' : contents.nodes.some((node) => isOff(state, node));
  const main = mainOf(entries, isOfOutage).slice(0, slots);
  const isStuck =
    waiting.length > 0 &&
    main.length < slots &&
    cast.has('scheduler') &&
    !replicasOf(state, 'scheduler').some(({ running }) => running);
  const holder = isStuck ? undefined : (main.findLast(makesPods) ?? main.at(-1));
  const cards = main.map(
    (entry, i): Card => ({ ...cardOf(sheet, entry, i, isOfOutage), waiting: entry === holder ? waiting : [] }),
  );
  if (isStuck)
    cards.push({
      id: 'missing-card',
      words: PLAIN.cards.noNode,
      label: PLAIN.waiting(waiting.length),
      writer: 'scheduler',
      isBad: true,
      waiting,
    });
  // Heartbeats are shown where only the kubelets write, and in free play while a dead node has not been missed yet.
  const hasReports = (!cast.has('controller-manager') && !cast.has('kubectl')) || (isOfOutage && !focus.guided);
  // Beside the nodes, the arrows of this order do not cross.
  const reporters = fewOf(sheet.by(contents.nodes.toReversed(), contents.nodes), slots, (node) => isOff(state, node));
  if (cards.length === 0 && hasReports && cast.has('kubelet') && !cast.isGrowing)
    cards.push(...reporters.flatMap((node) => reportOf(sheet, node) ?? []));
  return { cards, slots, isOfOutage, waiting };
}

const CLOUD = 'cloud-controller-manager';

/** With `cards: own`, what has prepared a lesson's stop leaves no cards. */
const startOf = (sheet: Sheet): number | undefined =>
  sheet.choice('cards') === 'own' ? sheet.focus.commandsFrom : undefined;

function entriesOf(sheet: Sheet, waiting: readonly Pod[]): TrailEntry[] {
  const written = sheet.ask('trail', { notBefore: startOf(sheet) }) ?? [];
  const entries = written.filter(({ what }) => what !== 'placed' || justMade(sheet).length === 0);
  if (waiting[0] !== undefined && !entries.some(makesPods))
    entries.push({ what: 'created', at: sheet.state.now, count: waiting.length, key: keyIn(waiting[0]), nodes: [] });
  return entries;
}

function cardOf(sheet: Sheet, entry: TrailEntry, place: number, isOfOutage: boolean): Card {
  const { what, at, program, nodes } = entry;
  const { writer, reader } = ROLES[what];
  const isBrief = sheet.focus.guided?.isPresented && what === 'silent' && nodes.length === 1;
  const words = isBrief ? PLAIN.cards.nodeSilent : wordsOn(sheet, entry, place === 0);
  const cutAt = sheet.state.faults.find(({ since }) => since >= (startOf(sheet) ?? Infinity))?.since ?? Infinity;
  const isTimed = isOfOutage && at >= cutAt && writer === 'controller-manager' && !sheet.isNarrow;
  return {
    id: `card/${what}`,
    number: place + 1,
    words,
    hasName: writer === 'kubectl' || nodes.length > 0,
    detail: isTimed ? { words: PLAIN.cards.after(timeText(at - cutAt)), colour: BAD } : undefined,
    label: `${place + 1}. ${writer === 'kubectl' ? (program ?? PLAIN.you) : PLAIN.names[writer]}: ${words}`,
    writer,
    reader: makesPods(entry) ? 'scheduler' : writer === 'kubectl' ? 'controller-manager' : reader,
    entry,
  };
}

function timeText(ms: number): string {
  const seconds = Math.floor(ms / 1000);
  return `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, '0')}`;
}

function reportOf(sheet: Sheet, node: string): Card | undefined {
  const seconds = secondsSinceHeartbeat(sheet.state, node);
  if (seconds === undefined) return undefined;
  const name = nodeName(sheet, node);
  const isBad = seconds > OVERDUE_SECONDS;
  const words = PLAIN.reported(seconds);
  return {
    id: `report/${node}`,
    words: name,
    hasName: true,
    detail: { words, short: TEXT.cards.ago(`${seconds} s`), colour: isBad ? BAD : SOFT },
    label: `${name}: ${words}`,
    writer: 'kubelet',
    isBad,
  };
}

/** How many pods a workload wants, given its key or that of one of its pods. */
export const wantedBy = (sheet: Sheet, key: string): number | undefined =>
  (appOf(sheet, key)?.object as Deployment | undefined)?.spec?.replicas;

/** A person gets one card, a replaced pod is told by its replacement, and endpoints only matter first or last. */
function mainOf(entries: readonly TrailEntry[], isOfOutage: boolean): TrailEntry[] {
  const has = (what: TrailEntry['what']): boolean => entries.some((one) => one.what === what);
  const ofPeople = entries.filter(({ what }) => ROLES[what].writer === 'kubectl');
  const asked = ofPeople.find(({ what }) => what === 'wanted') ?? ofPeople[0];
  const endpoints = entries.filter(({ what }) => what === 'endpoints').at(isOfOutage ? 0 : -1);
  const isLate = !has('created') || entries.some(({ what, at }) => what === 'running' && at <= (endpoints?.at ?? 0));
  const others = entries.filter((one) => {
    if (one.what === 'endpoints') return one === endpoints && (isOfOutage || isLate);
    return !ofPeople.includes(one) && !(one.what === 'removed' && has('created'));
  });
  return asked === undefined ? others : [asked, ...others];
}

function wordsOn(sheet: Sheet, { what, count, key, nodes }: TrailEntry, isFirst: boolean): string {
  const { cards } = PLAIN;
  const { kind, name } = splitKey(key);
  const wanted = what === 'deleted' && kind === 'Pod' ? wantedBy(sheet, key) : undefined;
  // More pods than one workload wants were those of several.
  if (wanted !== undefined && count <= wanted) return cards.stillWanted(wanted, count);
  if (what === 'applied' || what === 'deleted') return cards[what](count, kind === 'Pod' ? 'pod' : kind, name);
  if (isFirst && what === 'running' && hasRestarted(sheet.state.object<Pod>(key))) return cards.restarted;
  const node = nodeName(sheet, nodes[0] ?? '');
  if (what === 'placed') return cards.placed(nodes.length, node === nodes[0] ? node : PLAIN.quote(node));
  return what === 'silent' || what === 'back' ? cards[what](count, node) : cards[what](count);
}
