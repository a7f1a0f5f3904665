/** What a figure needs in all of its frames. Its layout follows this, so that nothing jumps while a film plays. */
import type { FigureLayout } from '../../model/figures/size.ts';

/** The most cards that each part has, and the greatest height among them. */
export type CardNeeds = Readonly<Partial<Record<string, readonly [count: number, height: number]>>>;

export interface Plan {
  readonly cards?: Readonly<Partial<Record<FigureLayout, CardNeeds>>>;
  readonly map?: {
    readonly heights: Readonly<Partial<Record<FigureLayout, number>>>;
    /** The most pods that each row has in one column. */
    readonly perNode?: Readonly<Record<string, number>>;
    /** The nodes of the control plane that a fault hits at some time. */
    readonly struck?: readonly string[];
    /** At some time, a pod finds no node with enough CPU or memory. */
    readonly lacksRoom?: boolean;
    readonly versions: Readonly<Record<string, readonly string[]>>;
  };
}
