import type { Session } from '../../session/session.ts';
import type { Offer } from '../inspector/offers/offer.ts';
import { carryOut } from './last-act.ts';
import type { TEXT } from './text.ts';

/** A button of the bar below the map, or an item in one of its menus. */
export interface Choice extends Partial<Pick<Offer, 'effect' | 'line' | 'isDanger'>> {
  readonly id: string;
  readonly label: string;
  readonly icon?: 'plus' | 'minus';
  readonly menu?: keyof typeof TEXT.menus;
  run(): void;
}

export const choiceOf = (session: Session, offer: Offer, menu?: Choice['menu']): Choice => ({
  ...offer,
  menu,
  run: () => void carryOut(session, offer),
});
