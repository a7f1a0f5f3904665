import { readFile } from 'node:fs/promises';
import { expect, type Page, test } from '@playwright/test';
import { toPayload } from '../src/worker/payload.ts';
import { findings } from './findings.ts';

const playhead = (page: Page) => page.getByRole('slider', { name: 'Playhead: the whole run' });
const notice = (page: Page) => page.getByRole('region', { name: 'In the past' });
const service = (page: Page) => page.getByRole('button', { name: /^Service web/ });

/** A web app that runs, and time that stands still. */
async function open(page: Page): Promise<void> {
  await page.goto('index.html?seed=1');
  await page.getByRole('button', { name: 'Deploy a web app' }).click();
  await page.getByRole('button', { name: 'Skip to the result' }).click();
  await expect(page.getByRole('button', { name: /^Service web, .*3 of 3/ })).toBeVisible();
  await page.getByRole('button', { name: /^Pause/ }).click();
}

/** From the menu for all that is not the story. */
async function choose(page: Page, name: string): Promise<void> {
  await page.getByRole('button', { name: 'Orrery' }).click();
  await page.getByRole('menuitem', { name }).click();
}

/** Drags the playhead to a share of the strip. */
async function dragTo(page: Page, share: number): Promise<void> {
  const box = await playhead(page).boundingBox();
  if (box === null) throw new Error('The playhead is not on the page.');
  const y = box.y + 10;
  await page.mouse.move(box.x + box.width - 12, y);
  await page.mouse.down();
  for (const part of [0.25, 0.5, 0.75, 1])
    await page.mouse.move(box.x + box.width - 12 - part * box.width * (1 - share), y);
  await page.mouse.up();
}

async function cutPower(page: Page): Promise<void> {
  await page.getByRole('button', { name: /^Node kind-worker2,/ }).click({ button: 'right' });
  await page.getByRole('menuitem', { name: /power/i }).first().click();
  await expect(page.getByRole('button', { name: /^Node kind-worker2, No power/ })).toBeVisible();
}

test('the playhead goes back, the page shows the past, and returns', async ({ page }) => {
  await open(page);
  await dragTo(page, 0.01);
  await expect(notice(page)).toContainText('before the newest moment');
  await expect(service(page)).toHaveCount(0);
  await notice(page).getByRole('button', { name: 'Return to newest' }).click();
  await expect(notice(page)).toHaveCount(0);
  await expect(page.getByRole('button', { name: /^Service web, .*3 of 3/ })).toBeVisible();

  await playhead(page).focus();
  await page.keyboard.press('Home');
  await expect(playhead(page)).toHaveAttribute('aria-valuetext', /^T\+00:00:00\.000, .* before the newest moment$/);
  await page.keyboard.press('PageUp');
  await page.keyboard.press('End');
  await expect(playhead(page)).toHaveAttribute('aria-valuetext', /the newest moment$/);
  await expect(notice(page)).toHaveCount(0);
  // One second back.
  await page.keyboard.press('ArrowDown');
  await expect(notice(page)).toBeVisible();
  expect(await findings(page)).toEqual([]);
});

test('an act in the past begins a branch; both futures stay, side by side too', async ({ page }) => {
  await open(page);
  await dragTo(page, 0.01);
  await expect(service(page)).toHaveCount(0);
  await cutPower(page);
  const begun = page.getByRole('status').filter({ hasText: 'A new branch begins here' });
  await expect(begun).toContainText('What came next is kept in “main”');
  await begun.getByRole('button', { name: 'Back to “main”' }).click();
  await expect(page.getByRole('button', { name: /^Service web, .*3 of 3/ })).toBeVisible();

  await page.getByRole('button', { name: /^Branch main, one of 2/ }).click();
  await page.getByRole('menuitemradio', { name: /power-off kind-worker2/ }).click();
  await expect(page.getByRole('button', { name: /^Node kind-worker2, No power/ })).toBeVisible();

  await page.getByRole('button', { name: /^Branch .*power-off/ }).click();
  await page.getByRole('menuitem', { name: 'Branches and comparing…' }).click();
  const dialog = page.getByRole('dialog', { name: 'Branches and comparing' });
  await dialog.getByRole('textbox', { name: /power-off/ }).fill('without worker 2');
  await page.keyboard.press('Enter');
  await expect(dialog.getByRole('textbox', { name: 'Name of the branch without worker 2' })).toBeVisible();
  expect(await findings(page, 'dialog')).toEqual([]);
  await dialog.getByRole('button', { name: 'Compare', exact: true }).click();
  const both = page.getByRole('region', { name: 'Two clusters side by side' });
  await expect(both.getByRole('heading', { name: 'Shown: without worker 2' })).toBeVisible();
  await expect(both).toContainText('powered: false │ true');
  const other = both.getByRole('region', { name: /^Diagram of/ });
  await expect(page.locator('iframe')).toHaveCount(0);
  await expect(other.getByRole('button', { name: /^Node kind-worker2, Ready/ })).toBeVisible();
  expect(await findings(page)).toEqual([]);
  // On a phone one stands behind the other.
  const size = page.viewportSize();
  await page.setViewportSize({ width: 390, height: 844 });
  await expect(other.getByRole('button', { name: /^Node kind-worker2, Ready/ })).toBeHidden();
  await both.getByRole('tab', { name: 'Beside it' }).click();
  await expect(other.getByRole('button', { name: /^Node kind-worker2, Ready/ })).toBeVisible();
  await expect(page.getByRole('button', { name: /^Node kind-worker2, No power/ })).toBeHidden();
  expect(await findings(page)).toEqual([]);
  if (size !== null) await page.setViewportSize(size);
  await both.getByRole('button', { name: 'End the comparison' }).click();
  await expect(both).toHaveCount(0);

  await page.keyboard.press('i');
  await dialog.getByRole('button', { name: 'Delete the branch main' }).click();
  await expect(dialog.getByRole('textbox')).toHaveCount(1);
});

test('a link and a file replay the run; a damaged one leaves the present run alone', async ({ page, context }) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  await open(page);
  await cutPower(page);
  const download = page.waitForEvent('download');
  await choose(page, 'Save this run…');
  const file = await (await download).path();
  await choose(page, 'Copy a link to this moment');
  await expect(page.getByText('The link is on the clipboard')).toBeVisible();
  const link = await page.evaluate(() => navigator.clipboard.readText());
  expect(link).toContain('#run=');

  const other = await context.newPage();
  await other.goto(link);
  await expect(other.getByText('it replays exactly as it was saved')).toBeVisible();
  await expect(other.getByRole('button', { name: /^Node kind-worker2, No power/ })).toBeVisible();

  // What was shown when a link was copied is what it opens.
  const steps = page.getByRole('list', { name: 'Steps so far' });
  for (const earlier of await page.getByRole('button', { name: /^\d+ earlier$/ }).all()) await earlier.click();
  await steps.getByRole('button', { name: /The pods are scheduled/ }).click();
  await expect(page.getByText('Step 3 of 9')).toBeVisible();
  await choose(page, 'Copy a link to this moment');
  await expect.poll(() => page.evaluate(() => navigator.clipboard.readText())).not.toBe(link);
  await other.goto(await page.evaluate(() => navigator.clipboard.readText()));
  await expect(other.getByText('Step 3 of 9')).toBeVisible();
  await expect(other.getByRole('button', { name: /^Node kind-worker2, Ready/ })).toBeVisible();

  await other.goto(`index.html?seed=3${link.slice(link.indexOf('#'), -30)}`);
  await expect(other.getByRole('alert')).toContainText('cut off');
  await expect(other.getByRole('button', { name: /^Node kind-worker2, Ready/ })).toBeVisible();

  const chooser = other.waitForEvent('filechooser');
  await choose(other, 'Open a run…');
  await (await chooser).setFiles(file);
  await expect(other.getByText('it replays exactly as it was saved')).toBeVisible();
  await expect(other.getByRole('button', { name: /^Node kind-worker2, No power/ })).toBeVisible();

  const old = { ...JSON.parse(await readFile(file, 'utf8')), version: 1 };
  const again = other.waitForEvent('filechooser');
  await choose(other, 'Open a run…');
  await (await again).setFiles({
    name: 'old.json',
    mimeType: 'application/json',
    buffer: Buffer.from(JSON.stringify(old)),
  });
  await expect(other.getByRole('alert')).toContainText('of version 1; this page reads version 2');
  await expect(other.getByRole('button', { name: /^Node kind-worker2, No power/ })).toBeVisible();
});

const linkTo = async (name: string): Promise<string> => {
  const text = await readFile(`src/worker/testdata/released/${name}.json`, 'utf8');
  return `index.html#run=${await toPayload(JSON.stringify(JSON.parse(text)), 'run')}`;
};

test('an old run that ends the same opens without a notice and without the guide of free play', async ({ page }) => {
  await page.goto(await linkTo('deploy-and-node-death'));
  await expect(page.getByRole('status').filter({ hasText: /^Loaded “.*”\.$/ })).toBeAttached();
  await expect(page.getByRole('list', { name: 'Steps so far' })).toBeVisible();
  await expect(page.getByText('Deploy a web app')).toHaveCount(0);
  await expect(page.getByRole('alert')).toHaveCount(0);
});

test('an old run that ends differently says how, above the diagram', async ({ page }) => {
  await page.goto(await linkTo('dcb86e3/example-image'));
  const said = page.getByRole('alert').filter({ hasText: 'pull registry.example.com/shop:1.0' });
  await expect(said).toContainText('kubectl wait --for=condition=ready pod/own');
  const [above, diagram] = [await said.boundingBox(), await page.locator('.react-flow').boundingBox()];
  expect((above?.y ?? 0) + (above?.height ?? Number.NaN)).toBeLessThanOrEqual(diagram?.y ?? 0);
});
