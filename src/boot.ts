/** Starts a page's own script once the reader's language is there: modules take their words when they load. */
import { isServerNear, startEngineEarly } from './client/early-engine.ts';
import { isPageOutdated, wasReloaded } from './loading/updates.ts';
import { workToResume } from './ui/features/runs/kept.ts';
import { asksForShop, expectedOfFullPage, expectedOfLessonPage } from './ui/kit/expected-start.ts';
import { isFirstVisit, keepTourInHistory } from './ui/kit/first-visit.ts';
import { loadLanguage, loadPhrases, scriptOfLanguage, wantedLanguage } from './ui/kit/language.ts';
import { warmUpFonts } from './ui/kit/warm-up-fonts.ts';

const { src, dataset } = document.currentScript as HTMLScriptElement;

/** The lessons whose sentences are in the page itself. */
const lessons = document.querySelector<HTMLMetaElement>('meta[name=orrery-lessons]')?.content.split(' ') ?? [];

/** A first visit has scripts, styles and a recording of its own. */
const ofVisit = dataset.visit !== undefined && isFirstVisit() ? dataset.visit.split(' ') : undefined;
// The page's own links work before its scripts have arrived.
if (ofVisit) keepTourInHistory(history.state?.tour);
const isFullPage = dataset.recording !== undefined && !ofVisit;
const isResumed = workToResume() !== undefined;
const hasShop = isFullPage && asksForShop() && !isResumed;
const recording = ofVisit ? dataset.visitRecording : dataset[hasShop ? 'shopRecording' : 'recording'];

const expected = isFullPage ? expectedOfFullPage(hasShop) : expectedOfLessonPage(isResumed);
if (expected && dataset.engine && isServerNear()) startEngineEarly(new URL(dataset.engine, src).href, expected);

const modules = ofVisit?.filter((file) => file.endsWith('.js')) ?? dataset.main?.split(' ') ?? [];
/** The diagram's modules. The page is rendered while they arrive, and says so itself if they do not. */
const laterModules = (ofVisit ? undefined : dataset.later?.split(' ')) ?? [];
const styled = Promise.all(ofVisit?.filter((file) => file.endsWith('.css')).map(loadStyles) ?? []);

/** The page's own text is painted first. A hidden page paints nothing. */
const painted = new Promise((resolve) => {
  requestAnimationFrame(() => setTimeout(resolve));
  setTimeout(resolve, 100);
}).then(() => {
  // React Flow is the largest of the diagram's, and keeps the connection busy until the others are asked for.
  preload([...modules, ...laterModules.slice(0, 1)]);
  if (laterModules.length > 0 || ofVisit) void warmUpFonts();
});

const language = wantedLanguage();
const home = new URL('.', src).href;
const words = loadLanguage(language, home);
const phrases = language === 'en' ? [] : lessons.map((lesson) => loadPhrases(scriptOfLanguage(language, home), lesson));

void Promise.all([words, ...phrases, painted]).then(async () => {
  if ((await styled).includes(false)) return reportFailure();
  // Each module runs as soon as it has arrived, and in a task of its own.
  for (const [index, module] of modules.entries()) {
    if (!(await run(module))) return reportFailure();
    // The first is the bundler's and the second is React. By now the others have nearly arrived.
    if (index === 1) fetchDiagram();
  }
  for (const module of laterModules) await run(module);
});

function fetchDiagram(): void {
  preload(laterModules.slice(1));
  if (recording === undefined) return;
  // Without it the page waits for the engine.
  const script = Object.assign(document.createElement('script'), {
    src: recording,
    onerror: () => script.remove(),
  });
  document.head.append(script);
}

function preload(files: readonly string[]): void {
  for (const href of files)
    document.head.append(Object.assign(document.createElement('link'), { rel: 'modulepreload', href }));
}

function loadStyles(href: string): Promise<boolean> {
  return new Promise((resolve) => {
    const events = { onload: () => resolve(true), onerror: () => resolve(false) };
    document.head.append(Object.assign(document.createElement('link'), { rel: 'stylesheet', href, ...events }));
  });
}

/** Resolves to whether the module has arrived. */
function run(src: string): Promise<boolean> {
  return new Promise((resolve) => {
    const events = { onload: () => resolve(true), onerror: () => resolve(false) };
    document.head.append(Object.assign(document.createElement('script'), { type: 'module', src, ...events }));
  });
}

/** In English: what translates the page is among the scripts that are missing. */
async function reportFailure(): Promise<void> {
  // A cache may have kept this page for longer than the server has kept its scripts.
  const isOutdated = await isPageOutdated();
  if (isOutdated && !wasReloaded()) return location.reload();
  const retry = Object.assign(document.createElement('button'), { onclick: () => location.reload() });
  retry.append('Try again');
  const notice = Object.assign(document.createElement('p'), { id: 'not-started', role: 'alert' });
  const isFile = location.protocol === 'file:';
  if (isFile)
    notice.append('This page needs a web server. Without one, open ', linkToSingleFile(), ', which has all of Orrery.');
  else if (isOutdated) notice.append('A new version of Orrery has been published. ', retry);
  else if (!navigator.onLine) notice.append('You are offline, and this page has not been downloaded yet. ', retry);
  else notice.append('Orrery could not be loaded; check your connection. ', retry);
  for (const replaced of document.querySelectorAll('.welcome, #not-started')) replaced.remove();
  document.getElementById('root')?.prepend(notice);
}

/** To the same page inside that file. */
function linkToSingleFile(): HTMLElement {
  const page = location.pathname.slice(new URL(home).pathname.length);
  const href = `${home}orrery.html?page=${page}${location.search.replace('?', '&')}${location.hash}`;
  return Object.assign(document.createElement('a'), { href, textContent: 'orrery.html' });
}
