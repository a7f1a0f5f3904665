/** The numbered cards in the API server: what has been written since the latest change, by whom, and who reads it. */

import type { Deployment } from '../../../model/api/generated/types.ts';
import { splitKey } from '../../../model/keys.ts';
import type { TrailEntry } from '../../../model/pictures/trail.ts';
import { shortHost } from '../../../model/short-host.ts';
import { shortPodName } from '../../kit/sheet/pods.ts';
import type { Sheet } from '../../kit/sheet/sheet.ts';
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

export function cardsOf(sheet: Sheet): Card[] {
  const entries = sheet.ask('trail', { notBefore: sheet.focus.commandsFrom }) ?? [];
  return entries.map((entry, i) => ({ number: i + 1, words: wordsOf(sheet, entry), entry, ...ROLES[entry.what] }));
}

function wordsOf({ state }: Sheet, { what, key, count, nodes }: TrailEntry): string {
  const { kind, name } = splitKey(key);
  const node = shortHost(nodes[0] ?? '');
  switch (what) {
    case 'wanted':
      // The count is a sum where several workloads were applied together.
      return state.object<Deployment>(key)?.spec?.replicas === count
        ? TEXT.cards.wants(name, count)
        : TEXT.cards.wanted(count);
    case 'applied':
    case 'deleted':
      return TEXT.cards[what](count, kind === 'Pod' ? `Pod ${shortPodName(key)}` : name);
    case 'silent':
    case 'back':
      return TEXT.cards[what](count, node);
    case 'placed':
      return TEXT.cards.placed(count, shortPodName(key), node);
    case 'endpoints':
      return TEXT.cards.endpoints;
    default:
      return TEXT.cards[what](count, shortPodName(key));
  }
}
