/** Work is kept in the tab's own storage, one moment for each address: another tab has another cluster. */
import { stored } from '../../kit/stored.ts';

/** The cluster of free play that was used last. Every other moment is under this key followed by its address. */
export const FREE_PLAY = 'orrery.moment';
export const keyOf = (address: string): string => `${FREE_PLAY} ${address}`;

/** Stored as three lines: the address, the moment, and the rest as JSON, which earlier versions did not write. */
export interface Kept {
  readonly address: string;
  readonly moment: string;
  /** No link, file or lesson of somebody else had a part in the run. */
  readonly isOwn?: boolean;
  /** It is a challenge that is not solved yet, or a lesson with tasks. */
  readonly isUnsolved?: boolean;
}

export function keptUnder(key: string): Kept | undefined {
  const [address = '', moment, rest = '{}'] = stored('sessionStorage', key)?.split('\n') ?? [];
  return moment === undefined || !URL.canParse(address)
    ? undefined
    : { ...JSON.parse(rest), address: normalized(address), moment };
}

/** Another language or view, or another stop of a lesson, is the same work. The shop is for a reader who has none. */
function normalized(href: string): string {
  const address = new URL(href);
  for (const option of ['lang', 'view', 'layers', 'shop']) address.searchParams.delete(option);
  address.pathname = address.pathname.replace(/index\.html$/, '');
  return address.href.replace(/#\d+$/, '');
}

export const addressNow = (): string => normalized(location.href);

/** Whether the reader has come back to this page, rather than following a link to it. */
function hasReturned(): boolean {
  const [navigation] = performance.getEntriesByType('navigation') as PerformanceNavigationTiming[];
  return navigation?.type === 'reload' || navigation?.type === 'back_forward';
}

/**
 * What this page should go on with. A link that asks for a certain cluster or lesson begins it anew, unless that would
 * throw away a half-solved challenge; a link that asks for nothing leads to the reader's cluster of free play.
 */
export function workToResume(): Kept | undefined {
  const address = addressNow();
  const own = keptUnder(keyOf(address));
  const freePlay = keptUnder(FREE_PLAY);
  const folder = (of: string): string => new URL('.', of).href;
  // Several copies of Orrery may be served from one origin.
  if (!/[?#]/.test(address))
    return own ?? (freePlay && folder(freePlay.address) === folder(address) ? freePlay : undefined);
  const kept = own ?? (freePlay?.address === address ? freePlay : undefined);
  return hasReturned() || kept?.isUnsolved ? kept : undefined;
}
