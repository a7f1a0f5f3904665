/** Which of the stored clusters belong to this tab: one for each address. Another tab has other ones. */
import { store, stored } from '../../kit/stored.ts';
import { releasedWork } from './released.ts';

const TAB = 'orrery.tab';

export interface Pointer {
  readonly address: string;
  /** Of the stored cluster. */
  readonly id: string;
  /** Any link to the address goes on with it, because it is an unsolved exercise, or the reader has just chosen it. */
  readonly isResumed?: boolean | undefined;
}

interface Tab {
  readonly pointers: readonly Pointer[];
  /** The cluster of free play that was used last. */
  readonly freePlay?: Pointer | undefined;
}

function readTab(): Tab {
  const text = stored('sessionStorage', TAB);
  if (text !== undefined) return JSON.parse(text);
  const pointers = releasedWork().map(({ key, address, isUnsolved }) => ({
    address: normalized(address),
    id: key,
    isResumed: isUnsolved,
  }));
  return { pointers, freePlay: pointers.find(({ id }) => !id.includes(' ')) };
}

const writeTab = (tab: Tab): void => void store('sessionStorage', TAB, JSON.stringify(tab));

export function pointTo(pointer: Pointer, isFreePlay: boolean): void {
  const { pointers, freePlay } = readTab();
  const others = pointers.filter(({ address }) => address !== pointer.address);
  writeTab({ pointers: [...others, pointer], freePlay: isFreePlay ? pointer : freePlay });
}

/** The tab's work goes on under another id. */
export function repoint(from: string, id: string): void {
  const { pointers, freePlay } = readTab();
  const moved = (pointer: Pointer): Pointer => (pointer.id === from ? { ...pointer, id } : pointer);
  writeTab({ pointers: pointers.map(moved), freePlay: freePlay && moved(freePlay) });
}

/** The clusters stay in the reader's list. */
export function forgetPointers(isGone: (pointer: Pointer) => boolean): void {
  const { pointers, freePlay } = readTab();
  const staying = freePlay && !isGone(freePlay) ? freePlay : undefined;
  if (pointers.some(isGone) || staying !== freePlay)
    writeTab({ pointers: pointers.filter((one) => !isGone(one)), freePlay: staying });
}

/** Makes a stored exercise this tab's, and goes to its page. */
export function continueInLearn(id: string, page: string): void {
  const point = (): void => pointTo({ address: normalized(page), id, isResumed: true }, false);
  point();
  // Until then this page may still save an attempt of its own at the same address.
  addEventListener('pagehide', point, { once: true });
  if (page.split('#')[0] !== location.href.split('#')[0]) location.assign(page);
  else {
    history.replaceState(null, '', page);
    location.reload();
  }
}

export const hasFreePlay = (): boolean => readTab().freePlay !== undefined;

/** Another language or view, or another stop of a lesson, is the same work. The shop is for a reader who has none. */
export function normalized(href: string): string {
  const address = new URL(href);
  for (const option of ['lang', 'view', 'layers', 'shop']) address.searchParams.delete(option);
  address.pathname = address.pathname.replace(/index\.html$/, '');
  return address.href.replace(/#\d+$/, '');
}

export const addressNow = (): string => normalized(location.href);

/** Whether the reader has come back to this page, rather than following a link to it. */
export function hasReturned(): boolean {
  const [navigation] = performance.getEntriesByType('navigation') as PerformanceNavigationTiming[];
  return navigation?.type === 'reload' || navigation?.type === 'back_forward';
}

/**
 * What this page should go on with. A link that asks for a certain cluster or lesson begins it anew, unless that would
 * leave a half-solved challenge behind; a link that asks for nothing leads to the tab's cluster of free play.
 */
export function workToResume(): Pointer | undefined {
  const address = addressNow();
  const { pointers, freePlay } = readTab();
  const own = pointers.find((pointer) => pointer.address === address);
  const folder = (of: string): string => new URL('.', of).href;
  // Several copies of Orrery may be served from one origin.
  if (!/[?#]/.test(address))
    return own ?? (freePlay && folder(freePlay.address) === folder(address) ? freePlay : undefined);
  return hasReturned() || own?.isResumed ? own : undefined;
}
