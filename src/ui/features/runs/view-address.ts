import { FIRST_VIEW } from '../../../model/view-addresses.ts';
import type { Session } from '../../session/session.ts';

/** A query with `view=` set to that view. The other options stay as they were typed. */
function withView(search: string, view: string): string {
  const others = search.split(/[?&]/).filter((option) => option !== '' && !/^view(=|$)/.test(option));
  const options = view === FIRST_VIEW ? others : [...others, `view=${view}`];
  return options.length === 0 ? '' : `?${options.join('&')}`;
}

/** From now on the page's address names the view that is shown, without new entries in the history. */
export function keepViewInAddress({ view }: Session): void {
  const write = (address: string): void =>
    history.replaceState(history.state, '', location.pathname + withView(location.search, address) + location.hash);
  view.subscribe(({ address }, before) => address !== before.address && write(address));
  const { address } = view.getState();
  if (address !== FIRST_VIEW) write(address);
}
