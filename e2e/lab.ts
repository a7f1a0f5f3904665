/** What the tests of labs share: the reader's steps, and a small site of our own. */
import { readFileSync } from 'node:fs';
import { test as base, expect, type FrameLocator, type Locator, type Page } from '@playwright/test';
import MarkdownIt from 'markdown-it';
import { DOCK_WORDS, SITE_WORDS } from '../src/ui/pages/lab/site/words.ts';
import { type SomeHost, someHost } from './some-host.ts';
import { pattern, say } from './words.ts';

export const WORDS = { ...SITE_WORDS, ...DOCK_WORDS };
export const EXAMPLE_LAB = readFileSync('docs/authors/example-lab.md', 'utf8');

export const panelOf = (page: Page): FrameLocator => page.frameLocator(`iframe[title="${WORDS.cluster}"]`);
export const terminalOf = (page: Page): Locator => panelOf(page).getByRole('log');
export const promptOf = (page: Page): Locator => panelOf(page).getByRole('textbox', { name: say('terminal.input') });
export const runButton = (page: Page, command: string): Locator =>
  page.getByRole('button', { name: pattern`: ${command}` });

export const statusOf = (button: Locator): Locator => button.locator('..').getByRole('status');

/** Presses a block's button, and waits until the block is done, or has another status. */
export async function press(button: Locator, status: string = WORDS.done): Promise<void> {
  await button.click();
  await expect(statusOf(button)).toHaveText(status, { timeout: 90_000 });
}

export async function typeLine(page: Page, line: string): Promise<void> {
  await tab(page, 'dock.tools.terminal').click();
  await promptOf(page).fill(line, { force: true });
  await promptOf(page).press('Enter');
}

/** The text under a name in the site's storage. With `text`, that is put there first. */
export const stored = (page: Page, key: string, name = 'lab', text?: string): Promise<unknown> =>
  page.evaluate(
    async ({ key, name, text }) => {
      const done = <Result>(request: IDBRequest<Result>): Promise<Result> =>
        new Promise((resolve) => request.addEventListener('success', () => resolve(request.result)));
      const opening = indexedDB.open('orrery-labs', 1);
      opening.onupgradeneeded = () => opening.result.createObjectStore('labs');
      const store = (await done(opening)).transaction('labs', 'readwrite').objectStore('labs');
      if (text !== undefined) store.put(text, [key, name]);
      return (await done(store.get([key, name]))) ?? '';
    },
    { key, name, text },
  );

/** A page of a site whose styles would reach into anything that is not kept apart from them. */
export const pageOf = (markdown: string, script: string): string =>
  `<!doctype html><html lang="en"><head><title>Workshop</title><meta name="viewport" content="width=device-width">
<link rel="icon" href="data:,"><link rel="stylesheet" href="data:text/css,"><style>
  body { font: 18px serif } body.dark { background: black; color: white } body.dark a { color: yellow }
  button, iframe, aside { display: none !important } pre { white-space: pre-wrap }
  @media (max-width: 800px) { nav { display: none } }
</style><script defer src="${script}"></script></head>
<body><nav>Contents</nav><main>${new MarkdownIt({ html: true }).render(markdown)}</main></body></html>`;

export const KEY = 'orrery.lab / ';
export const SAMPLE = readFileSync('src/labs/testdata/saved-lab-1.json', 'utf8');
export const sh = (text: string): string => `\`\`\`sh\n${text}\n\`\`\`\n\n`;
export const SHORT = `# Pods\n\n${sh('kubectl run one --image=nginx')}${sh('kubectl run two --image=nginx')}${sh('kubectl get pods -o name')}`;

/** Serves pages from Markdown, and other files as they are. Orrery comes from a CDN on another origin. */
export type Publish = (files: Record<string, string>, options?: string) => Promise<string>;

export const test = base.extend<{ publish: Publish }>({
  reducedMotion: 'reduce',
  publish: async ({ page }, use) => {
    const errors: string[] = [];
    page.on('pageerror', ({ message }) => errors.push(message));
    const cdn = await someHost('/npm/kube-orrery/dist/', { isCdn: true });
    const hosts: SomeHost[] = [cdn];
    await use(async (files, options = '') => {
      const served = Object.entries(files).map(([path, text]) => [
        path,
        path.includes('.') ? text : pageOf(text, `${cdn.url}lab.js${options}`),
      ]);
      hosts.push(await someHost('/none/', { pages: Object.fromEntries(served) }));
      return new URL('/', hosts.at(-1)?.url).href;
    });
    for (const host of hosts) host.close();
    expect({ errors, missing: cdn.missing }).toEqual({ errors: [], missing: [] });
  },
});

export const inPanel = (page: Page, key: string) => panelOf(page).getByRole('button', { name: say(key), exact: true });
export const tab = (page: Page, key: string) => panelOf(page).getByRole('tab', { name: say(key) });
export const untilSaved = (page: Page, text: string) => expect.poll(() => stored(page, KEY)).toContain(text);

/** Opens the short lab and runs its first block. Returns the site's address. */
export async function beginShortLab(page: Page, publish: Publish): Promise<string> {
  const site = await publish({ '/': SHORT });
  await page.goto(site);
  await press(runButton(page, 'kubectl run one'));
  return site;
}
