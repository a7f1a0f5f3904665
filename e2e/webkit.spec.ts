import { expect, test } from '@playwright/test';
import { findWebKitDriver } from '../scripts/browser.mjs';
import { type SomeHost, STRICT, someHost } from './some-host.ts';
import { KEYS, launchWebKit, type WebKit } from './webdriver.ts';

const IFRAME = (home: string): string =>
  `<iframe sandbox="allow-scripts" width="900" height="600" src="${home}embed.html?speed=5"></iframe>`;
const ELEMENT = (home: string): string => `<script src="${home}kube-orrery.js"></script><kube-orrery></kube-orrery>`;

const driver = findWebKitDriver();

if (driver === undefined) test.skip('no WebKitGTK is installed here: its journeys are left out', () => {});
else test.describe('in WebKit', () => journeys(driver));

function journeys(path: string): void {
  const hosts: SomeHost[] = [];
  let browser: WebKit;

  async function host(...wanted: Parameters<typeof someHost>): Promise<SomeHost> {
    const made = await someHost(...wanted);
    hosts.push(made);
    return made;
  }
  const open = async (page: string): Promise<void> =>
    browser.open((await host('/sub/path/', { headers: STRICT })).url + page);
  const text = (): Promise<unknown> => browser.evaluate('document.body.textContent');

  test.beforeAll(async () => {
    browser = await launchWebKit(path);
  });
  test.afterAll(async () => {
    await browser.close();
    for (const made of hosts) made.close();
  });

  test('first visit: a plug is pulled, and the whole cluster outlives a reload', async () => {
    await open('index.html?tour');
    await browser.click(/^Pull the plug of kind-worker2/);
    await browser.click(/^About a minute/);
    await browser.control(/^Wait and see/);
    await browser.click(/^Show the whole cluster/);
    await browser.control(/^Node kind-worker\d?, No power/);
    await expect.poll(() => browser.evaluate('Object.values(sessionStorage).join()')).toContain('node-power-off');
    await browser.reload();
    await browser.control(/^Node kind-worker\d?, No power/);
  });

  test('a manifest is written and applied, and kubectl lists its pod', async () => {
    await open('index.html?seed=1&speed=5');
    await browser.control(/^API server, running/);
    await browser.click(/^YAML/);
    await browser.type(/^Manifest$/, `${KEYS.control}a${KEYS.release}`);
    await browser.type(
      /^Manifest$/,
      `{apiVersion: v1, kind: Pod, metadata: {name: typed}, spec: {containers: [{name: c, image: nginx}]}}${KEYS.control}${KEYS.enter}`,
    );
    await browser.control(/^Pod typed, .*1 of 1 ready/);
    await browser.click(/^Terminal/);
    await browser.type(/^Terminal 1: /, `kubectl get pods -o name${KEYS.enter}`);
    await expect.poll(text).toContain('pod/typed');
  });

  test('a challenge of Learn opens', async () => {
    await open('learn/no-pods.html#1');
    await browser.control(/^Terminal 1: /);
    await expect.poll(text).toContain('0 moves');
  });

  for (const { what, snippet, policy } of [
    { what: 'an iframe that may only run scripts', snippet: IFRAME },
    { what: 'the element', snippet: ELEMENT },
    {
      what: 'an iframe from a strict server that names itself',
      snippet: IFRAME,
      policy: 'script-src HOME; style-src HOME',
    },
  ])
    test(`an embed plays in ${what}`, async () => {
      const headers: Record<string, string> = {};
      const { url, missing } = await host('/', { headers });
      if (policy !== undefined) headers['content-security-policy'] = policy.replaceAll('HOME', url);
      const listen = '<script>heard = []; addEventListener("message", ({ data }) => heard.push(data.event))</script>';
      const docs = await host('/', { pages: { '/': `<!doctype html><title>Docs</title>${listen}${snippet(url)}` } });
      await browser.open(docs.url);
      await expect.poll(() => browser.evaluate('heard')).toContain('ready');
      await browser.enterFrame(
        '(document.querySelector("kube-orrery")?.shadowRoot ?? document).querySelector("iframe")',
      );
      await browser.click(/^Play/);
      await browser.control(/^Pause/);
      await browser.control(/^API server, running/);
      expect(missing).toEqual([]);
    });
}
