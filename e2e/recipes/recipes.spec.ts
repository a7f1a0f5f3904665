import { execSync } from 'node:child_process';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect, test } from '@playwright/test';
import { RECIPES, type Site } from '../../src/ui/pages/embed/copy/recipes.ts';
import { toPayload } from '../../src/worker/payload.ts';
import { someHost } from '../some-host.ts';
import { SITES } from './sites.ts';

/** With all that a template language could take for its own. */
const label = 'Pods & "their" {{ nodes }}';

for (const [site, { files, build, darken }] of Object.entries(SITES)) {
  test(`the recipe for ${site} shows the story in the site's theme`, async ({ page }, info) => {
    const orrery = await someHost('/orrery/');
    const run = await toPayload(readFileSync('src/worker/testdata/released/deploy-and-node-death.json', 'utf8'), 'run');
    const pieces = RECIPES[site as Site](orrery.url, { label, run });
    const folder = join(tmpdir(), 'orrery-recipes', site);
    for (const [file, text] of Object.entries(files)) {
      mkdirSync(dirname(join(folder, file)), { recursive: true });
      writeFileSync(
        join(folder, file),
        text.replace('PASTE', () => pieces.find((piece) => piece.file === file)!.text),
      );
    }
    execSync(build, { cwd: folder, stdio: 'pipe' });
    const docs = await someHost('/', { folder: join(folder, 'out') });
    await page.goto(docs.url);
    await expect(page.locator('iframe')).toHaveAttribute('title', label);
    const frame = page.frameLocator('iframe');
    await frame.getByRole('button', { name: 'Play' }).click();
    await expect(frame.locator('[data-stage]')).toContainText('You create web with 3 replicas');
    await expect(frame.locator('body')).toHaveCSS('color', 'rgb(23, 32, 43)');
    await page.screenshot({ path: info.outputPath('light.png'), animations: 'disabled' });
    await (darken?.(page) ?? page.emulateMedia({ colorScheme: 'dark' }));
    await expect(frame.locator('body')).toHaveCSS('color', 'rgb(230, 236, 244)');
    await page.screenshot({ path: info.outputPath('dark.png'), animations: 'disabled' });
    docs.close();
    orrery.close();
  });
}
