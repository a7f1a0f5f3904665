/** `lab.js`, which turns the site that loads it into a lab. docs/authors/labs.md describes it. */
import { loadFile } from '../../../kit/load-file.ts';
import { LabPage } from './lab-page.ts';
import { optionsOf } from './options.ts';
import { SITE_WORDS, type SiteWords } from './words.ts';

/** A site's scripts change a page in bursts. */
const SCAN_AFTER_MS = 60;
/** Names and addresses that lead to the reader's own computer, or to a node of kind or minikube. */
const LOCAL_HOST =
  /^(localhost|127(\.\d+){3}|0\.0\.0\.0|172\.18\.0\.\d+|192\.168\.49\.\d+|.*\.(localhost|local|test|nip\.io|sslip\.io))$/;

async function start(script: HTMLScriptElement): Promise<void> {
  const options = optionsOf(script);
  const { home, lang } = options;
  if (lang !== 'en') await loadFile(`${home}languages/${lang}-lab.js`).catch(() => {});
  const lab = new LabPage(options, scope.orreryLabWords ?? SITE_WORDS);
  let isPlanned = false;
  const scanSoon = (): void => {
    if (isPlanned) return;
    isPlanned = true;
    setTimeout(() => {
      isPlanned = false;
      lab.scan();
    }, SCAN_AFTER_MS);
  };
  new MutationObserver(scanSoon).observe(document.documentElement, { childList: true, subtree: true });
  const followTheme = (): void => lab.followTheme();
  const themes = new MutationObserver(followTheme);
  for (const root of [document.documentElement, document.body]) themes.observe(root, { attributes: true });
  matchMedia('(prefers-color-scheme: dark)').addEventListener('change', followTheme);
  addEventListener('transitionend', ({ target }) => target === document.body && followTheme());
  addEventListener('pageshow', ({ persisted }) => persisted && lab.resume());
  addEventListener('click', (event) => followLink(lab, event), { capture: true });
}

/** The reader's apps run in the lab, where their real browser cannot reach them. */
function followLink(lab: LabPage, event: MouseEvent): void {
  const link = (event.target as Element).closest?.('a');
  if (!(link instanceof HTMLAnchorElement) || link.host === location.host || !lab.isBegun) return;
  if (!LOCAL_HOST.test(link.hostname) && !lab.serves(link.hostname)) return;
  event.preventDefault();
  event.stopPropagation();
  lab.press(link, (panel) => panel.browse(link.href));
}

const script = document.currentScript as HTMLScriptElement;
const scope = window as { hasOrreryLab?: boolean; orreryLabWords?: SiteWords };

// Instant navigation runs a page's scripts again.
if (!scope.hasOrreryLab) {
  scope.hasOrreryLab = true;
  if (document.readyState === 'loading') addEventListener('DOMContentLoaded', () => start(script));
  else void start(script);
}
