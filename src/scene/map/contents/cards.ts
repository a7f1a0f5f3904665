import type { Deployment, Pod } from '../../../model/api/generated/types.ts';
import { shortHost } from '../../../model/machines/short-host.ts';
import { splitKey } from '../../../model/objects/keys.ts';
import { WORKLOAD_KINDS } from '../../../model/objects/kinds.ts';
import type { TrailEntry } from '../../../model/pictures/trail.ts';
import { ageText } from '../../kit/api-time.ts';
import { SOFT } from '../../kit/colours.ts';
import { shorten } from '../../kit/drawing/measure.ts';
import { shortPodName } from '../../kit/sheet/pods.ts';
import type { Sheet } from '../../kit/sheet/sheet.ts';
import { SMALL, widestOf } from '../../kit/sheet/type.ts';
import { TEXT } from '../text.ts';
import type { Note } from './notes.ts';

export interface Card {
  readonly id: string;
  readonly number?: number;
  readonly words: string;
  /** Its words have a name in them, which may be cut. */
  readonly hasName?: boolean;
  readonly detail?: Note;
  readonly label: string;
  readonly writer: 'kubectl' | 'controller-manager' | 'scheduler' | 'kubelet';
  readonly reader?: 'controller-manager' | 'scheduler' | 'kubelet' | 'kube-proxy';
  /** A heartbeat has none, and neither has a card that is missing. */
  readonly entry?: TrailEntry;
  readonly isBad?: boolean;
  /** Pods without a node that have no other place. */
  readonly waiting?: readonly Pod[];
}

export const ROLES: Readonly<Record<TrailEntry['what'], Pick<Card, 'writer' | 'reader'>>> = {
  wanted: { writer: 'kubectl', reader: 'controller-manager' },
  deleted: { writer: 'kubectl' },
  applied: { writer: 'kubectl' },
  silent: { writer: 'controller-manager' },
  back: { writer: 'kubelet', reader: 'controller-manager' },
  removed: { writer: 'controller-manager', reader: 'kubelet' },
  created: { writer: 'controller-manager', reader: 'scheduler' },
  placed: { writer: 'scheduler', reader: 'kubelet' },
  running: { writer: 'kubelet', reader: 'controller-manager' },
  endpoints: { writer: 'controller-manager', reader: 'kube-proxy' },
};

/** `width` is the room for a card's words. The first entry is the cause of the others, so it stays where not all fit. */
export function cardsOf(sheet: Sheet, entries: readonly TrailEntry[], most: number, width: number): Card[] {
  return entries.toSpliced(most > 1 ? 1 : 0, entries.length - most).map((entry, i, shown) => {
    const roles = ROLES[entry.what];
    // The workloads of a manifest have a card of their own.
    const isRest = entry.what === 'applied' && entry.count > 1 && shown[i - 1]?.what === 'wanted';
    const words = isRest ? TEXT.cards.othersApplied(entry.count) : fittingWords(sheet, entry, width);
    const from = TEXT.cards.from(entry.program ?? TEXT.writers[roles.writer]);
    const number = most > 1 ? i + 1 : entries.length;
    return {
      ...roles,
      id: `card/${entries.indexOf(entry) + 1}`,
      number,
      words,
      detail: {
        words: entry.isDrawnOut ? from : `${from}, ${TEXT.cards.ago(ageText(sheet.state.now, entry.at))}`,
        short: from,
        colour: SOFT,
      },
      label: `${number}. ${words}, ${from}`,
      entry,
    };
  });
}

/** It is the name that gets shorter, so that what has happened can always be read. */
function fittingWords(sheet: Sheet, entry: TrailEntry, width: number): string {
  const { kind, name } = splitKey(entry.key);
  const whole = kind === 'Pod' ? shortPodName(entry.key) : kind === 'Node' ? shortHost(name) : name;
  const room = width - widestOf([wordsOf(sheet, entry, '')]);
  const saysKind = entry.what === 'applied' || entry.what === 'deleted';
  const longer = saysKind ? [`${kind} ${whole}`, ...(WORKLOAD_KINDS.includes(kind) ? [whole] : []), kind] : [];
  const subject = longer.find((one) => widestOf([one]) <= room);
  return wordsOf(sheet, entry, subject ?? shorten(whole, { size: SMALL, isBold: true }, room, true));
}

function wordsOf({ state }: Sheet, { what, key, count, nodes }: TrailEntry, name: string): string {
  switch (what) {
    case 'wanted':
      // The count is a sum where several workloads were applied together.
      return state.object<Deployment>(key)?.spec?.replicas === count
        ? TEXT.cards.wants(name, count)
        : TEXT.cards.wanted(count);
    case 'placed':
      return TEXT.cards.placed(count, name, shortHost(nodes[0] ?? ''));
    case 'endpoints':
      return TEXT.cards.endpoints;
    default:
      return TEXT.cards[what](count, name);
  }
}
