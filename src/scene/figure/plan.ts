/** What a figure's parts need in all of its frames. The layout follows this, so that nothing jumps while a film plays. */
import { type FigureLayout, isStrip } from '../../model/figures/size.ts';
import type { Card, FigureContext, FigurePart } from './context.ts';
import { placedApps } from './legend.ts';
import { linksBetween } from './links.ts';
import { noteHeight } from './notes.ts';
import { UNPLACED } from './pods.ts';

/** From this width on, a card has its words beside each other, and is lower. */
export const FLAT_FROM = 300;

/** The number of a part's cards, the least width of each, its height at that width and when flat, and that of all notes. */
export type Need = readonly [cards: number, width: number, tall: number, flat: number, notes: number];

export type Join = readonly [from: number, to: number, by: 'arrow' | 'pipe' | 'call'];

export interface Plan {
  readonly parts: readonly string[];
  readonly needs: readonly Need[];
  /** Between the parts with these indexes. */
  readonly joins: readonly Join[];
  /** Pods wait for a node at some time. */
  readonly hasWaiting?: boolean;
  /** The names of the apps in zones, and of those among them that have a card of their own. */
  readonly apps?: readonly string[];
  readonly named?: readonly string[];
  /** Of a figure that is the map. Its `parts` are the cards below that. */
  readonly map?: {
    readonly heights: Readonly<Partial<Record<FigureLayout, number>>>;
    /** The most pods that each row has on one node. */
    readonly perNode?: Readonly<Record<string, number>>;
    /** The nodes of the control plane that a fault hits at some time. */
    readonly struck?: readonly string[];
    /** At some time, a pod finds no node with enough CPU or memory. */
    readonly lacksRoom?: boolean;
    readonly versions: Readonly<Record<string, readonly string[]>>;
  };
}

/** A strip takes the whole width, which is at least this on a phone and on a wide page. */
const STRIP_WIDTHS = [380, 740] as const;

function needOf({ name, cards, weight }: FigurePart): Need {
  const most = (of: (card: Card) => number | undefined): number =>
    Math.ceil(Math.max(0, ...cards.map((card) => of(card) ?? 0)));
  const width = most((card) => card.width) || Math.min(weight, 230);
  const heightAt = (room: number): number => most((card) => card.heightAt?.(room));
  const notes = cards.reduce((sum, card) => sum + noteHeight(card, width), 0);
  const [narrow, wide] = isStrip(name) ? STRIP_WIDTHS : [width, Math.max(width, FLAT_FROM)];
  return [cards.length, width, heightAt(narrow), heightAt(wide), notes];
}

/** The plan with room for this frame too. */
export function grown(context: FigureContext, parts: readonly FigurePart[], plan?: Plan): Plan {
  const joins = [...(plan?.joins ?? [])];
  for (const [from, one] of parts.entries())
    for (const [to, other] of parts.entries())
      for (const { isCall, carries, shape } of from === to ? [] : linksBetween(context, one.cards, other.cards)) {
        const join = [from, to, isCall ? 'call' : carries ? 'pipe' : 'arrow'] as const;
        const isForward =
          from < to ||
          isCall ||
          one.name === 'users' ||
          (shape === 'pipe' && other.cards[0]?.objects[0]?.kind === 'Pod');
        if (isForward && !joins.some((known) => `${known}` === `${join}`)) joins.push(join);
      }
  const needs = parts.map((part, i): Need => {
    const need = needOf(part);
    const most = (k: 0 | 1 | 2 | 3 | 4): number => Math.max(need[k], plan?.needs[i]?.[k] ?? 0);
    return [most(0), most(1), most(2), most(3), most(4)];
  });
  const cards = parts.flatMap((part) => part.cards);
  const apps = [...new Set([...(plan?.apps ?? []), ...placedApps(context, parts)])];
  const named = apps.filter(
    (name) => plan?.named?.includes(name) || cards.some(({ app }) => app?.object.metadata.name === name),
  );
  return {
    parts: parts.map(({ name }) => name),
    needs,
    joins,
    ...((plan?.hasWaiting || cards.some(({ id }) => id === UNPLACED)) && { hasWaiting: true }),
    ...(apps.length > 0 && { apps, named }),
  };
}
