/** The cards on the API server: what each part has written since the latest change, and what made it act. */
import type { Pod } from '../../../../model/api/generated/types.ts';
import { objectsOf } from '../../../../model/cluster-state.ts';
import { isSystemKey, keyIn, splitKey } from '../../../../model/keys.ts';
import type { TrailEntry } from '../../../../model/pictures/trail.ts';
import { shortHost } from '../../../../model/short-host.ts';
import { oldestFirst } from '../../../kit/apps.ts';
import { workersOf } from '../../../kit/sheet/nodes.ts';
import type { Sheet } from '../../../kit/sheet/sheet.ts';
import { appOf } from '../../../kit/sheet/subjects.ts';
import { replicasOf } from '../../../kit/status.ts';
import { TEXT } from './text.ts';

export type Writer = 'kubectl' | 'controller-manager' | 'scheduler' | 'kubelet';
export type Watcher = Exclude<Writer, 'kubectl'> | 'kube-proxy';

export interface Card extends TrailEntry {
  readonly by: Writer;
  /** The part that acts on it. */
  readonly watcher: Watcher | undefined;
  /** How many pods the workload of a deleted pod still wants, which is why another one comes. */
  readonly wanted?: number;
  /** How long after a lesson's own fault it was written. */
  readonly afterMs?: number;
  /** A pod runs again, and nobody but its kubelet had a part in that. */
  readonly isRestart: boolean;
  /** It stays while an outage is retold to its end, when its number of pods is no longer true. */
  readonly isRetold?: boolean;
}

export interface Trail {
  readonly cards: readonly Card[];
  /** How many cards there is room for. Services need one more. */
  readonly slots: 4 | 5;
  /** A node is missed, so the controllers write several cards in a row. */
  readonly isOfOutage: boolean;
  /** They exist only in the API server. */
  readonly waiting: readonly Pod[];
}

const ROLES: Readonly<Record<TrailEntry['what'], readonly [Writer, Watcher?]>> = {
  wanted: ['kubectl', 'controller-manager'],
  deleted: ['kubectl', 'controller-manager'],
  applied: ['kubectl', 'controller-manager'],
  silent: ['controller-manager'],
  back: ['kubelet'],
  removed: ['controller-manager'],
  created: ['controller-manager', 'scheduler'],
  placed: ['scheduler', 'kubelet'],
  running: ['kubelet'],
  endpoints: ['controller-manager', 'kube-proxy'],
};

/** A controller has created pods, or a person has created one by hand. */
export const makesPods = ({ what, key }: TrailEntry): boolean =>
  what === 'created' || (what === 'applied' && key.startsWith('Pod/'));

const hasRestarted = (pod: Pod | undefined): boolean =>
  pod?.status?.containerStatuses?.some(({ restartCount }) => restartCount > 0) === true;

/** The scheduler places the first pod while the last is being created. A lesson shows that only in the next step. */
export function justMade(sheet: Sheet): readonly string[] {
  const { fact, objects = [], to = 0 } = sheet.focus.step ?? {};
  const isTold = sheet.choice('cards') === 'own' && fact?.say === 'pods-made' && sheet.state.now <= to;
  return isTold ? objects.filter((key) => key.startsWith('Pod/')) : [];
}

export function trailOf(sheet: Sheet): Trail {
  const { state } = sheet;
  // With `cards: own`, what has prepared a lesson's stop leaves no cards.
  const notBefore = sheet.choice('cards') === 'own' ? sheet.focus.commandsFrom : undefined;
  const since = sheet.choice('since');
  const written = sheet.ask('trail', since === undefined ? { notBefore } : { outageAt: Number(since) }) ?? [];
  const isUp = replicasOf(state, 'apiserver').some(({ running }) => running);
  const unbound = state.unboundPods().filter((key) => isUp && !isSystemKey(key));
  const waiting = oldestFirst(objectsOf<Pod>(state, [...new Set([...unbound, ...justMade(sheet)])]));
  // A slide without kube-proxy and the cloud leaves out the endpoints, and the other cards get the room.
  const isBrief =
    sheet.focus.guided?.isPresented === true &&
    sheet.focus.only?.some((part) => /^(cloud|kube-proxy)/.test(part)) === false;
  const isTold = ({ what }: TrailEntry): boolean =>
    what === 'endpoints' ? !isBrief : what !== 'placed' || justMade(sheet).length === 0;
  const entries = isUp ? written.filter(isTold) : [];
  if (waiting[0] !== undefined && !entries.some(makesPods))
    entries.push({ what: 'created', at: state.now, count: waiting.length, key: keyIn(waiting[0]), nodes: [] });
  const hasService = state.keysOfKind('Service').some((key) => !isSystemKey(key));
  const slots = !isBrief && (hasService || replicasOf(state, 'cloud-controller-manager').length > 0) ? 5 : 4;
  const isAnyOff = (): boolean => workersOf(sheet).some((name) => state.machine(name)?.powered === false);
  const isOfOutage = entries.length === 0 ? isAnyOff() : entries[0]?.what === 'silent';
  const cutAt = isOfOutage ? state.faults.find(({ since }) => since >= (notBefore ?? Infinity))?.since : undefined;
  const cards = mainOf(entries, isOfOutage).map((entry): Card => {
    const [by, watcher] = ROLES[entry.what];
    const app = entry.what === 'deleted' && entry.key.startsWith('Pod/') ? appOf(sheet, entry.key) : undefined;
    const wanted = (app?.object as { spec?: { replicas?: number } } | undefined)?.spec?.replicas;
    const followsAtOnce = isBrief && (entry.what === 'placed' || entry.what === 'running');
    const afterMs = cutAt === undefined || entry.at < cutAt || followsAtOnce ? undefined : entry.at - cutAt;
    const isRestart = entry === entries[0] && entry.what === 'running' && hasRestarted(state.object<Pod>(entry.key));
    return {
      ...entry,
      by,
      wanted,
      afterMs,
      isRestart,
      isRetold: since !== undefined,
      watcher: makesPods(entry) ? 'scheduler' : watcher,
    };
  });
  return { cards: cards.slice(0, slots), slots, isOfOutage, waiting };
}

/** A person gets one card, a replaced pod is told by its replacement, and endpoints only matter first or last. */
function mainOf(entries: readonly TrailEntry[], isOfOutage: boolean): TrailEntry[] {
  const has = (what: TrailEntry['what']): boolean => entries.some((one) => one.what === what);
  const ofPeople = entries.filter(({ what }) => ROLES[what][0] === 'kubectl');
  const asked = ofPeople.find(({ what }) => what === 'wanted') ?? ofPeople[0];
  const endpoints = entries.filter(({ what }) => what === 'endpoints').at(isOfOutage ? 0 : -1);
  const isLate = !has('created') || entries.some(({ what, at }) => what === 'running' && at <= (endpoints?.at ?? 0));
  const others = entries.filter((one) => {
    if (one.what === 'endpoints') return one === endpoints && (isOfOutage || isLate);
    return !ofPeople.includes(one) && !(one.what === 'removed' && has('created'));
  });
  return asked === undefined ? others : [asked, ...others];
}

/** With `isWhole`, a node has the name that kubectl prints. */
export function wordsOn({ what, count, key, nodes, wanted, isRestart, isRetold }: Card, isWhole: boolean): string {
  const { cards } = TEXT;
  const { kind, name } = splitKey(key);
  // More pods than one workload wants were those of several.
  if (wanted !== undefined && count <= wanted) return cards.stillWanted(wanted, count);
  if (what === 'applied' || what === 'deleted') return cards[what](count, kind === 'Pod' ? 'pod' : kind, name);
  if (isRestart) return cards.restarted;
  if (isRetold && what === 'endpoints') return cards.rerouted;
  const node = isWhole ? (nodes[0] ?? '') : shortHost(nodes[0] ?? '');
  if (what === 'placed') return cards.placed(nodes.length, isWhole ? node : TEXT.quote(node));
  return what === 'silent' || what === 'back' ? cards[what](count, node) : cards[what](count);
}

/** What a part has seen that made it act. */
export function reasonOf({ state, apps }: Sheet, { cards }: Trail, watcher: Watcher, areSeveral = false): string {
  if (watcher === 'scheduler' || watcher === 'kubelet') return TEXT.sees[watcher];
  const made = cards.find(({ what }) => what === 'created');
  const pod = state.object<Pod>(made?.key ?? '');
  const app = pod && apps.ofPod(pod);
  const wanted = (app?.object as { spec?: { replicas?: number } } | undefined)?.spec?.replicas;
  // A rollout, or a file with several apps, has no one number.
  const isPlain = cards[0]?.what !== 'applied' && (cards[0]?.what !== 'wanted' || cards[0].count === wanted);
  if (made === undefined || wanted === undefined || made.count > wanted || !isPlain)
    return areSeveral ? TEXT.jobs.brief : TEXT.sees.change;
  return TEXT.sees[areSeveral ? 'countAll' : 'count'](wanted - made.count, wanted);
}
