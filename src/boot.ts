/** Starts a page's own script once the reader's language is there: modules take their words when they load. */
import { loadLanguage, wantedLanguage } from './ui/kit/language.ts';

const { src, dataset } = document.currentScript as HTMLScriptElement;

/** The lessons whose sentences are in the page itself. */
const lessons = document.querySelector<HTMLMetaElement>('meta[name=orrery-lessons]')?.content.split(' ');

const modules = dataset.main?.split(' ') ?? [];

/** The page's own text is painted first. A hidden page paints nothing. */
const painted = new Promise((resolve) => {
  requestAnimationFrame(() => setTimeout(resolve));
  setTimeout(resolve, 100);
}).then(() => {
  for (const href of modules)
    document.head.append(Object.assign(document.createElement('link'), { rel: 'modulepreload', href }));
});

void Promise.all([loadLanguage(wantedLanguage(), new URL('.', src).href, lessons), painted]).then(() => start(modules));

/** Runs the page's modules one after the other: each as soon as it has arrived, and in a task of its own. */
function start([first, ...rest]: readonly string[]): void {
  if (first === undefined) return;
  const onload = (): void => start(rest);
  const script = Object.assign(document.createElement('script'), { type: 'module', src: first, onload, onerror });
  document.head.append(script);
}

/** In English: what translates the page is among the scripts that are missing. */
function onerror(): void {
  const retry = Object.assign(document.createElement('button'), { onclick: () => location.reload() });
  retry.append('Try again');
  const notice = Object.assign(document.createElement('p'), { id: 'not-started', role: 'alert' });
  const isFile = location.protocol === 'file:';
  if (isFile)
    notice.append('This page needs a web server. Without one, open ', linkToSingleFile(), ', which has all of Orrery.');
  else notice.append('Orrery could not be loaded; check your connection. ', retry);
  for (const replaced of document.querySelectorAll('.welcome, #not-started')) replaced.remove();
  document.getElementById('root')?.prepend(notice);
}

/** To the same page inside that file. */
function linkToSingleFile(): HTMLElement {
  const home = new URL('.', src);
  const page = location.pathname.slice(home.pathname.length);
  const href = `${home}orrery.html?page=${page}${location.search.replace('?', '&')}${location.hash}`;
  return Object.assign(document.createElement('a'), { href, textContent: 'orrery.html' });
}
