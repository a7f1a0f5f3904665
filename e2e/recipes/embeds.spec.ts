import { readFileSync } from 'node:fs';
import { expect } from '@playwright/test';
import { toPayload } from '../../src/runs/file/payload.ts';
import { RECIPES, type Site } from '../../src/ui/pages/embed/copy/recipes.ts';
import { SKELETONS } from './embed-sites.ts';
import { ORRERY, SITE, test } from './test.ts';

/** With all that a template language could take for its own. */
const label = 'Pods & "their" {{ nodes }}';

for (const [site, { darken, ...skeleton }] of Object.entries(SKELETONS)) {
  test(`an embed in ${site} shows the story in the site's theme`, async ({ page, publish }, info) => {
    const run = await toPayload(
      readFileSync('src/testing/testdata/released/deploy-and-node-death.json', 'utf8'),
      'run',
    );
    const pieces = RECIPES[site as Site](ORRERY, { label, run });
    const files = Object.entries(skeleton.files).map(([file, text]) => [
      file,
      text.replace('PASTE', () => pieces.find((piece) => piece.file === file)!.text),
    ]);
    await publish({ ...skeleton, name: 'embed', files: Object.fromEntries(files), out: 'out' });
    await page.goto(SITE);
    await expect(page.locator('iframe')).toHaveAttribute('title', label);
    const frame = page.frameLocator('iframe');
    await frame.getByRole('button', { name: 'Play' }).click();
    await expect(frame.locator('[data-stage]')).toContainText('You create web with 3 replicas');
    await expect(frame.locator('body')).toHaveCSS('color', 'rgb(23, 32, 43)');
    await page.screenshot({ path: info.outputPath('light.png'), animations: 'disabled' });
    await (darken?.(page) ?? page.emulateMedia({ colorScheme: 'dark' }));
    await expect(frame.locator('body')).toHaveCSS('color', 'rgb(230, 236, 244)');
    await page.screenshot({ path: info.outputPath('dark.png'), animations: 'disabled' });
  });
}
