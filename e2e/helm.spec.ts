import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { expect, test } from '@playwright/test';
import { pack } from '../src/engine/programs/helm/archive.ts';
import { web } from '../src/engine/programs/helm/charts/own-charts.ts';
import { utf8 } from '../src/model/text/utf8.ts';
import { typeLine } from './free-play.ts';
import { button, object, openCluster, terminalOutput } from './locators.ts';
import { isShortened } from './shortened.ts';
import { advance } from './time.ts';
import { say } from './words.ts';

const ARCHIVE = utf8(pack('web', web('1.0.0', '1.27')));
const entry = (minor: number): string =>
  `  - description: ${'words '.repeat(200)}\n    urls:\n    - web.tgz\n    version: 1.${minor}.0\n`;
/** Larger than any other download may be. */
const INDEX = `apiVersion: v1\nentries:\n  web:\n${Array.from({ length: 9000 }, (_, i) => entry(9000 - i)).join('')}`;

test(
  'Helm installs a chart from a repository with a huge index, and one that is dropped',
  { tag: '@shortened' },
  async ({ page }, info) => {
    const server = createServer(({ url }, response) =>
      response.end(url === '/index.yaml' ? INDEX : Buffer.from(ARCHIVE)),
    );
    await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
    try {
      // In the terminal a loopback address belongs to the model, so the browser knows the server by a name.
      await page.context().route('https://charts.invalid/*', async (route) => {
        const { pathname } = new URL(route.request().url());
        const response = await route.fetch({
          url: `http://127.0.0.1:${(server.address() as AddressInfo).port}${pathname}`,
        });
        await route.fulfill({ response, headers: { 'access-control-allow-origin': '*' } });
      });
      await openCluster(page, 'seed=1&speed=1');
      const dataTransfer = await page.evaluateHandle((bytes) => {
        const data = new DataTransfer();
        data.items.add(new File([Uint8Array.from(bytes)], 'mine.tgz'));
        return data;
      }, ARCHIVE);
      await page.getByRole('main').dispatchEvent('drop', { dataTransfer });
      await button(page, say('import.onlyCopy')).click();
      const log = terminalOutput(page);
      await expect(log).toContainText('~/mine.tgz was copied from your computer');
      const run = async (command: string, answer: string): Promise<void> => {
        await typeLine(page, command);
        await expect(log).toContainText(answer);
      };
      await run('helm install mine ~/mine.tgz', 'service/mine-web');
      if (isShortened()) return;
      await run('helm repo add far https://charts.invalid', 'has been added');
      await run('echo kept $(jq ".entries.web | length" .cache/helm/repository/far-index.json)', 'kept 3');
      await typeLine(page, 'helm install far far/web --wait');
      // The chart is fetched in real time, and its first pod shows that it has arrived.
      const pod = object(page, 'Pod', 'far-web').first();
      await expect(pod).toBeVisible();
      await advance(page, 60);
      await expect(log).toContainText('service/far-web');
      await page.screenshot({ path: info.outputPath('installed.png') });
    } finally {
      server.close();
    }
  },
);
