import type { Deployment } from '../../../model/api/generated/types.ts';
import { splitKey } from '../../../model/keys.ts';
import { WORKLOAD_KINDS } from '../../../model/kinds.ts';
import type { TrailEntry } from '../../../model/pictures/trail.ts';
import { shortHost } from '../../../model/short-host.ts';
import { shorten } from '../../kit/drawing/measure.ts';
import { shortPodName } from '../../kit/sheet/pods.ts';
import type { Sheet } from '../../kit/sheet/sheet.ts';
import { SMALL, widestOf } from '../../kit/sheet/type.ts';
import { TEXT } from '../text.ts';

export interface Card {
  readonly number: number;
  readonly words: string;
  readonly writer: 'kubectl' | 'controller-manager' | 'scheduler' | 'kubelet';
  readonly reader?: 'controller-manager' | 'scheduler' | 'kubelet' | 'kube-proxy';
  readonly entry: TrailEntry;
}

const ROLES: Readonly<Record<TrailEntry['what'], Pick<Card, 'writer' | 'reader'>>> = {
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

/** `width` is the room for a card's words. */
export function cardsOf(sheet: Sheet, width: number): Card[] {
  const entries = sheet.ask('trail', { notBefore: sheet.focus.commandsFrom }) ?? [];
  return entries.map((entry, i) => ({
    number: i + 1,
    words: fittingWords(sheet, entry, width),
    entry,
    ...ROLES[entry.what],
  }));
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
