/** What a tab does when the reader deletes everything, in it or in another tab. */
import { stopStoring, store, storedKeys } from '../stored.ts';

let channel: BroadcastChannel | undefined;

/** A tab has only one, so that it does not hear itself. */
export function erasedChannel(): BroadcastChannel {
  channel ??= new BroadcastChannel('orrery.erased');
  return channel;
}

export function forgetTab(): void {
  for (const key of storedKeys('orrery.', 'sessionStorage')) store('sessionStorage', key);
}

/** Without the address's fragment, which may hold a run or a lesson. */
export function startAnew(): void {
  history.replaceState(null, '', location.pathname);
  location.reload();
}

/** The tab that deletes needs this long, and a page that starts sooner would find the work. */
const ERASING_MS = 1_500;

export function whenErased(then: () => void = startAnew): void {
  erasedChannel().onmessage = () => {
    stopStoring();
    forgetTab();
    setTimeout(then, ERASING_MS);
  };
}
