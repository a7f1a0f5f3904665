/** The journeys that firefox.spec.ts and webkit.spec.ts share. */
import { pathToFileURL } from 'node:url';
import { test as base, expect } from '@playwright/test';
import { click, hasText, isShown, KEYS, named, type OtherBrowser, takeClock, type, until } from './other-browser.ts';
import { SERVE_SITE } from './served-site.ts';
import { isShortened } from './shortened.ts';
import { type SomeHost, STRICT, someHost } from './some-host.ts';
import { clustersOfTab } from './stored-clusters.ts';
import { pattern, say } from './words.ts';

type Host = typeof someHost;

/** `host` starts servers that end with the test. Each is an origin of its own, so its storage is empty. */
export const test = base.extend<{ host: Host }>({
  // biome-ignore lint/correctness/noEmptyPattern: Playwright reads from the pattern which fixtures are needed.
  host: async ({}, use) => {
    const hosts: SomeHost[] = [];
    await use(async (...wanted) => {
      const made = await someHost(...wanted);
      hosts.push(made);
      return made;
    });
    for (const made of hosts) made.close();
  },
});

const starting = (key: string, values = {}): RegExp => pattern`^${say(key, values)}`;

const API_SERVER = pattern`^${say('scene.apiServer.title')}, ${say('scene.running')}`;
const DEAD_NODE = pattern`^${say('scene.node.label', { name: 'kind-worker2' })}, ${say('scene.node.noPower')}`;
const TYPED_POD = pattern`^Pod typed, .*${say('scene.summary.ready', { actual: 1, desired: 1 })}`;
const COMMAND_LINE = pattern`${say('terminal.input')}$`;

const strictSite = async (host: Host): Promise<string> => (await host('/sub/path/', { headers: STRICT })).url;

/** Runs a pod from the terminal, and lists it. */
async function runPod(browser: OtherBrowser): Promise<void> {
  const advanceUntil = await takeClock(browser);
  await click(browser, starting('dock.tools.terminal'));
  await type(browser, COMMAND_LINE, `kubectl run typed --image=nginx${KEYS.enter}`);
  await advanceUntil(isShown(TYPED_POD));
  await type(browser, COMMAND_LINE, `kubectl get pod typed -o jsonpath=phase:{.status.phase}${KEYS.enter}`);
  await advanceUntil(hasText('phase:Running'));
}

export async function browseSite(browser: OtherBrowser, host: Host): Promise<void> {
  await browser.open(`${await strictSite(host)}index.html?seed=1`);
  const advanceUntil = await takeClock(browser);
  await click(browser, starting('dock.tools.terminal'));
  await type(browser, COMMAND_LINE, `${SERVE_SITE}${KEYS.enter}`);
  const find = (selector: string): string =>
    `document.querySelector('iframe')?.contentDocument?.querySelector('${selector}')`;
  await advanceUntil(`${find('img')}?.naturalWidth === 1`);
  expect(await browser.evaluate(`getComputedStyle(${find('h1')}).color`)).toBe('rgb(1, 2, 3)');
  await browser.evaluate(`${find('a')}.click()`);
  await until(browser, hasText('Path: /echo?link'));
  await click(browser, pattern`^${say('browser.back')}$`);
  await until(browser, `Boolean(${find('button + button')})`);
  await browser.evaluate(`${find('button + button')}.click()`);
  await until(browser, hasText('Type: application/x-www-form-urlencoded'));
  expect(await browser.evaluate('document.title')).not.toBe('ran');
}

export async function firstVisitToReload(browser: OtherBrowser, host: Host): Promise<void> {
  await browser.open(await strictSite(host));
  await click(browser, starting('scene.node.pullPlug', { name: 'kind-worker2' }));
  // The browser's own look would be a grey box in WebKit.
  expect(await browser.evaluate(`getComputedStyle(${named(starting('site.language'))}).appearance`)).toBe('none');
  await click(browser, starting('visit.guesses.minute'));
  // The tour stops the clock here.
  await until(browser, isShown(starting('visit.how')));
  await click(browser, starting('site.pages.play'));
  await until(browser, isShown(DEAD_NODE));
  if (isShortened()) return;
  await runPod(browser);
  await until(browser, `(${clustersOfTab})().then((texts) => texts.join().includes('jsonpath'))`);
  await browser.reload();
  await until(browser, isShown(DEAD_NODE));
  await until(browser, isShown(TYPED_POD));
}

export async function applyManifest(browser: OtherBrowser, host: Host): Promise<void> {
  const pod = '{apiVersion: v1, kind: Pod, metadata: {name: typed}, spec: {containers: [{name: c, image: nginx}]}}';
  const editor = pattern`^${say('editor.manifest')}$`;
  await browser.open(`${await strictSite(host)}index.html?seed=1&paused`);
  await until(browser, isShown(API_SERVER));
  const advanceUntil = await takeClock(browser);
  await click(browser, pattern`^${say('diagram.showLayers')}$`);
  await click(browser, starting('dock.tools.editor'));
  await type(browser, editor, `${KEYS.control}a`);
  await type(browser, editor, `${pod}${KEYS.control}${KEYS.enter}`);
  await advanceUntil(isShown(TYPED_POD));
}

export async function openChallenge(browser: OtherBrowser, host: Host): Promise<void> {
  await browser.open(`${await strictSite(host)}learn/no-pods.html#1`);
  await until(browser, isShown(COMMAND_LINE));
  await until(browser, hasText(say('lesson.goal.moves', { count: 0 })));
}

export async function useSingleFile(browser: OtherBrowser): Promise<void> {
  const file = pathToFileURL('dist/orrery.html');
  await browser.open(`${file}?seed=1&paused`);
  await until(browser, isShown(API_SERVER));
  await runPod(browser);
  await browser.open(`${file}?page=learn/kubelet.html#1`);
  await until(browser, isShown(starting('scene.apiServer.title')));
}

export interface Embedding {
  readonly what: string;
  snippet(home: string): string;
  /** Of the server that has Orrery, which HOME stands for. */
  readonly policy?: string;
}

const sandboxed = (home: string): string =>
  `<iframe sandbox="allow-scripts" width="900" height="600" src="${home}embed.html"></iframe>`;

export const EMBEDDINGS: readonly Embedding[] = [
  { what: 'an iframe that may only run scripts', snippet: sandboxed },
  {
    what: 'the element',
    snippet: (home) => `<script src="${home}kube-orrery.js"></script><kube-orrery></kube-orrery>`,
  },
  {
    what: 'an iframe from a strict server that names itself',
    snippet: sandboxed,
    policy: 'script-src HOME; style-src HOME',
  },
];

/** A page of an author's site, which notes the events that it hears. */
async function openDocs(browser: OtherBrowser, host: Host, body: string): Promise<void> {
  const listen = `heard = [];
    addEventListener('message', ({ data }) => heard.push(data.event))`;
  const head = `<!doctype html><title>Docs</title><link rel="icon" href="data:,"><script>${listen}</script>`;
  await browser.open((await host('/', { pages: { '/': head + body } })).url);
}

export async function playEmbed(browser: OtherBrowser, host: Host, { snippet, policy }: Embedding): Promise<void> {
  const headers: Record<string, string> = {};
  const { url, missing } = await host('/', { headers });
  if (policy !== undefined) headers['content-security-policy'] = policy.replaceAll('HOME', url);
  await openDocs(browser, host, snippet(url));
  await until(browser, `heard.includes('ready')`);
  await browser.enterFrame(`(document.querySelector('kube-orrery')?.shadowRoot ?? document).querySelector('iframe')`);
  await click(browser, starting('embed.play'));
  // The still picture has no such Service, so the engine has run.
  await until(browser, isShown(/^Service web/));
  expect(missing).toEqual([]);
}

export async function playFigure(browser: OtherBrowser, host: Host): Promise<void> {
  const { url } = await host();
  const figure = 'run: kubectl create deployment web --image=nginx';
  await openDocs(browser, host, `<script src="${url}kube-orrery.js"></script><kube-orrery>\n${figure}</kube-orrery>`);
  // Without a build, the engine has to record the figure before it can be played.
  await until(browser, isShown(starting('figure-player.play')));
}

export async function runLab(browser: OtherBrowser, host: Host): Promise<void> {
  const { url } = await host('/npm/', { isCdn: true });
  await openDocs(browser, host, `<script src="${url}lab.js"></script><pre>kubectl run typed --image=nginx</pre>`);
  const frame = `[...document.querySelectorAll('div')].map((one) => one.shadowRoot?.querySelector('iframe')).find(Boolean)`;
  const hasRunningPod = `${frame}?.contentDocument.querySelector('[aria-label^="Pod typed"][aria-label*="eady"]') != null`;
  await click(browser, /^Run: /);
  await until(browser, hasRunningPod);
  await browser.reload();
  await until(browser, hasRunningPod);
}
