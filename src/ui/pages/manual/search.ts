/** The manual's search. Its text is loaded and indexed when the dialog is first opened. */
import { leaveKeysToInputMethods } from '../../kit/composing.ts';
import { type Found, type SearchSection, searchIn } from './ranking.ts';
import { stemOf, WORD } from './terms.ts';

const MOST_RESULTS = 12;
/** Characters of an excerpt: before the first match, and in all. */
const LEAD = 40;
const EXCERPT = 170;

const element = (name: string, ...children: (Node | string)[]): HTMLElement => {
  const made = document.createElement(name);
  made.append(...children);
  return made;
};

function loadIndex(home: URL): Promise<ReturnType<typeof searchIn>> {
  return new Promise((resolve, reject) => {
    const onload = (): void => resolve(searchIn((globalThis as { orreryManual?: SearchSection[] }).orreryManual ?? []));
    document.head.append(
      Object.assign(element('script'), { src: new URL('sections.js', home), onload, onerror: reject }),
    );
  });
}

function resultOf({ section: { address, part, title, heading, text }, terms }: Found, home: URL): HTMLElement {
  const isMatch = (word: string): boolean => terms.includes(stemOf(word));
  const marked = (words: string): (Node | string)[] =>
    words.split(new RegExp(`(${WORD.source})`, 'u')).map((piece) => (isMatch(piece) ? element('mark', piece) : piece));
  const first = [...text.matchAll(WORD)].find(([word]) => isMatch(word))?.index ?? 0;
  const start = text.lastIndexOf(' ', first - LEAD) + 1;
  const place = [part, address.includes('#') && title].filter(Boolean).join(' › ');
  const excerpt = `${start > 0 ? '…' : ''}${text.slice(start, start + EXCERPT)}${start + EXCERPT < text.length ? '…' : ''}`;
  const link = element(
    'a',
    element('b', ...marked(heading)),
    element('small', place),
    element('span', ...marked(excerpt)),
  );
  return element('li', Object.assign(link, { href: new URL(address, home) }));
}

export function offerSearch(dialog: HTMLDialogElement, home: URL): void {
  const input = dialog.querySelector('input') as HTMLInputElement;
  const status = dialog.querySelector('p') as HTMLElement;
  const list = dialog.querySelector('ul') as HTMLElement;
  let index: ReturnType<typeof loadIndex> | undefined;
  const search = async (): Promise<void> => {
    index ??= loadIndex(home);
    const loaded = await index.catch(() => (index = undefined));
    if (loaded === undefined) {
      status.textContent = 'The search could not be loaded. Check your connection, and type again.';
      return;
    }
    const query = input.value.trim();
    const found = loaded(query);
    list.replaceChildren(...found.slice(0, MOST_RESULTS).map((one) => resultOf(one, home)));
    const lack = found.length > 0 ? 'No section has all of these words.' : `Nothing was found for “${query}”.`;
    status.textContent = query === '' || found.some(({ hasEveryWord }) => hasEveryWord) ? '' : lack;
  };
  const open = (): void => {
    dialog.showModal();
    input.select();
    void search();
  };
  document.getElementById('open-search')?.addEventListener('click', open);
  leaveKeysToInputMethods();
  addEventListener('keydown', (event) => {
    // A figure has a terminal of its own, inside a shadow root.
    const isTyping = (event.composedPath()[0] as Element).matches('input, textarea');
    const isAsked = event.key === 'k' ? event.ctrlKey || event.metaKey : event.key === '/' && !isTyping;
    if (!isAsked || dialog.open) return;
    event.preventDefault();
    open();
  });
  input.addEventListener('input', search);
  dialog.addEventListener('click', ({ target }) => {
    if (target === dialog || (target as Element).closest('a')) dialog.close();
  });
  dialog.addEventListener('keydown', (event) => {
    const stops: HTMLElement[] = [input, ...list.querySelectorAll('a')];
    const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    if (step) stops[stops.indexOf(event.target as HTMLElement) + step]?.focus();
    else if (event.key === 'Enter' && event.target === input) stops[1]?.click();
    // The field would only be emptied.
    else if (event.key === 'Escape') dialog.close();
    else return;
    event.preventDefault();
  });
}
