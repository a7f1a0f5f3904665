/** The script of the manual's pages, which scripts/manual/ builds. It runs in the head, so that the theme is set at once. */

import '../../../scene/kit/tokens.css';
import '../../kit/styles/fonts.css';
import '../../kit/styles/site-menu.css';
import './manual.css';
import './text.css';
import { keptTheme, THEME_KEY } from '../../session/manual-theme.ts';
import { showTheme } from '../../session/preferences.ts';
import { offerSearch } from './search.ts';

const HOME = new URL('./', (document.currentScript as HTMLScriptElement).src);
const SYSTEM_IS_DARK = matchMedia('(prefers-color-scheme: dark)');
const COPIED_MS = 2_000;

let theme = keptTheme();
showTheme(document.documentElement, theme);

addEventListener('DOMContentLoaded', () => {
  offerThemes(document.getElementById('theme') as HTMLElement);
  offerSearch(document.getElementById('search') as HTMLDialogElement, HOME);
  // On a phone, the contents would go on covering a section of the same page.
  for (const link of document.querySelectorAll('#contents a'))
    link.addEventListener('click', () => link.closest<HTMLElement>(':popover-open')?.hidePopover());
  for (const heading of document.querySelectorAll('main :is(h2, h3)[id]'))
    heading.append(Object.assign(document.createElement('a'), { href: `#${heading.id}`, ariaLabel: 'Link to here' }));
  // A page on plain http has no clipboard.
  if (navigator.clipboard) for (const code of document.querySelectorAll('.example pre')) offerCopy(code);
});

function offerThemes(button: HTMLElement): void {
  const isDark = (): boolean => theme === 'dark' || (theme === 'system' && SYSTEM_IS_DARK.matches);
  const darkPictures = document.querySelectorAll<HTMLSourceElement>('source[media*=dark]');
  const show = (): void => {
    showTheme(document.documentElement, theme);
    button.ariaPressed = `${isDark()}`;
    for (const source of darkPictures) source.media = isDark() ? 'all' : 'not all';
  };
  show();
  SYSTEM_IS_DARK.addEventListener('change', show);
  button.addEventListener('click', () => {
    theme = isDark() ? 'light' : 'dark';
    show();
    try {
      localStorage.setItem(THEME_KEY, theme);
    } catch {
      // Where storage is forbidden, the choice lasts as long as the page.
    }
  });
}

function offerCopy(code: Element): void {
  const button = Object.assign(document.createElement('button'), { type: 'button', textContent: 'Copy' });
  const say = (word: string): void => {
    button.textContent = word;
    setTimeout(() => (button.textContent = 'Copy'), COPIED_MS);
  };
  button.addEventListener('click', () =>
    navigator.clipboard.writeText(code.textContent).then(
      () => say('Copied'),
      () => say('Not allowed'),
    ),
  );
  code.before(button);
}
