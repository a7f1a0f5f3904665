import { FIRST_VIEW } from '../../../model/view-addresses.ts';
import type { Session } from '../../session/session.ts';
import type { View } from '../../session/view.ts';

/** A query with `view=` and `layers=` set to what is shown. The other options stay as they were typed. */
function withView(search: string, { address, choices: { layers } }: View): string {
  const options = search.split(/[?&]/).filter((option) => option !== '' && !/^(view|layers)(=|$)/.test(option));
  if (address !== FIRST_VIEW) options.push(`view=${address}`);
  if (layers !== undefined) options.push(`layers=${layers}`);
  return options.length === 0 ? '' : `?${options.join('&')}`;
}

/** From now on the page's address names the view that is shown, without new entries in the history. */
export function keepViewInAddress({ view }: Session): void {
  const write = (shown: View): void =>
    history.replaceState(history.state, '', location.pathname + withView(location.search, shown) + location.hash);
  view.subscribe((now, before) => withView('', now) !== withView('', before) && write(now));
  if (view.getState().address !== FIRST_VIEW) write(view.getState());
}
