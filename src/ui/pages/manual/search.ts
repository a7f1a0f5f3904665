/** The manual's search. Its text is loaded and indexed when the dialog is first opened. */
import MiniSearch, { type SearchResult } from 'minisearch';

export interface SearchSection {
  /** From the manual's folder. */
  readonly address: string;
  /** The part and the page that it is in. */
  readonly place: string;
  readonly heading: string;
  readonly text: string;
}

type Found = SearchResult & SearchSection;

const MOST_RESULTS = 12;
/** Characters of an excerpt: before the first match, and in all. */
const [LEAD, EXCERPT] = [40, 170];
/** People ask in whole questions. */
const FILLERS = new Set('a an and are can do does how i in is it my of the to what why with'.split(' '));

/** Words that people search for, each after the manual's own word for the same thing. */
const SYNONYMS = new Map(
  [
    'mark grade grading marking score',
    'homework assignment coursework',
    'question quiz',
    'present presenting presentation slide slideshow projector',
    'student pupil',
    'rewind undo',
    'share sharing send',
    'embed embedding iframe',
    'export exporting screenshot',
    'install installing installation setup',
    'publish publishing host hosting',
    'repository repo',
    'fault chaos',
    'language translate translation',
    'practise practice exercise',
    'colour color',
    'licence license',
    'kubernete k8s',
    'term glossary',
    'autoscaler autoscaling hpa horizontalpodautoscaler',
    'disruption pdb poddisruptionbudget',
    'volume pv pvc persistentvolume persistentvolumeclaim',
  ].flatMap((line) => line.split(' ').map((word, _, [own = word]) => [word, own] as const)),
);

/** A word is indexed in the singular, and under the manual's own word for it. It is searched for by the latter. */
function termsOf(word: string): string[] {
  const lower = word.toLowerCase();
  const term = lower.replace(/(?<=\w{3})s$/, '');
  return FILLERS.has(lower) ? [] : [...new Set([term, SYNONYMS.get(term) ?? term])];
}

const element = (name: string, ...children: (Node | string)[]): HTMLElement => {
  const made = document.createElement(name);
  made.append(...children);
  return made;
};

function loadIndex(home: URL): Promise<MiniSearch<SearchSection>> {
  return new Promise((resolve, reject) => {
    const onload = (): void => {
      const index = new MiniSearch<SearchSection>({
        idField: 'address',
        fields: ['heading', 'place', 'text'],
        storeFields: ['address', 'heading', 'place', 'text'],
        tokenize: (text) => text.split(/[^\p{L}\p{N}]+/u),
        processTerm: termsOf,
        searchOptions: {
          processTerm: (word) => termsOf(word).at(-1),
          boost: { heading: 4 },
          // Most who search want to use Orrery, and not to change it.
          boostDocument: (_id, _term, section) => (`${section?.place}`.startsWith('Contributors') ? 0.25 : 1),
          prefix: true,
          fuzzy: (term) => term.length > 5 && 0.2,
        },
      });
      index.addAll((globalThis as { orreryManual?: SearchSection[] }).orreryManual ?? []);
      resolve(index);
    };
    document.head.append(
      Object.assign(element('script'), { src: new URL('sections.js', home), onload, onerror: reject }),
    );
  });
}

function resultOf({ address, place, heading, text, terms }: Found, home: URL): HTMLElement {
  // Terms are only letters and digits.
  const match = new RegExp(`(?<![\\p{L}\\p{N}])((?:${terms.toSorted().reverse().join('|')})s?)`, 'iu');
  const marked = (words: string): (Node | string)[] =>
    words.split(match).map((piece, i) => (i % 2 === 1 ? element('mark', piece) : piece));
  const start = text.lastIndexOf(' ', text.search(match) - LEAD) + 1;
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
    const withAll = loaded.search(query, { combineWith: 'AND' });
    const found = (withAll.length > 0 ? withAll : loaded.search(query)) as Found[];
    list.replaceChildren(...found.slice(0, MOST_RESULTS).map((one) => resultOf(one, home)));
    const lack = found.length > 0 ? 'No section has all of these words.' : `Nothing was found for “${query}”.`;
    status.textContent = query === '' || withAll.length > 0 ? '' : lack;
  };
  const open = (): void => {
    dialog.showModal();
    input.select();
    void search();
  };
  document.getElementById('open-search')?.addEventListener('click', open);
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
