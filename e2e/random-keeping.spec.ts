/** Random actions, undos, reloads, closed tabs and shares lose nothing, and hand out no Secret. */
import { readFileSync } from 'node:fs';
import { expect, type Locator, type Page, test } from '@playwright/test';
import { hash32 } from '../src/engine/kernel/random.ts';
import { SEED } from '../src/engine/testing/effort.ts';
import { fromPayload } from '../src/runs/file/payload.ts';
import { chooseInShareMenu } from './acts.ts';
import { togglePanel } from './bars.ts';
import { pane } from './dock.ts';
import { typeLine } from './free-play.ts';
import { button, terminalOutput } from './locators.ts';
import { say } from './words.ts';

/** `SEEDS=20` plays seeds 1 to 20, and `SEEDS=17-17` one of them. */
const SEEDS = process.env.SEEDS ?? `${SEED}-${SEED + 1}`;
const [first = 1, last = first] = SEEDS.replace(/^\d+$/, '1-$&').split('-').map(Number);
const STEPS = ['create', 'create', 'secret', 'undo', 'write', 'reload', 'closeTab', 'share'] as const;

test.use({
  reducedMotion: 'reduce',
  // There is room for the terminal beside the editor.
  viewport: { width: 1440, height: 1100 },
  storageState: { cookies: [], origins: [] },
  permissions: ['clipboard-read', 'clipboard-write'],
});

const editor = (page: Page): Locator => pane(page, 'editor').getByRole('textbox').first();

/** No step waits for the page to save. */
class Reader {
  page: Page;
  /** The objects of the shown branch, and those that were undone. */
  readonly made: string[] = [];
  readonly undone: string[] = [];
  draft = '';

  constructor(page: Page) {
    this.page = page;
  }

  async create(step: number, kind = 'configmap'): Promise<void> {
    const name = `object-${step}-of-mine`;
    const value = kind === 'configmap' ? 'plain' : `hunter${step}password`;
    await typeLine(this.page, `kubectl create ${kind} ${name} --from-literal=key=${value}`);
    await expect(terminalOutput(this.page)).toContainText(`${name} created`);
    this.made.push(name);
  }

  secret(step: number): Promise<void> {
    return this.create(step, 'secret generic');
  }

  async undo(): Promise<void> {
    if (this.made.length < 2) return;
    const name = this.made.pop() as string;
    await typeLine(this.page, 'undo');
    await expect(terminalOutput(this.page)).toContainText(new RegExp(`Undone: kubectl create [a-z ]+ ${name}`));
    await expect(terminalOutput(this.page)).not.toContainText(`${name} created`);
    this.undone.push(name);
  }

  async write(step: number): Promise<void> {
    this.draft = `# private thought ${step}`;
    await editor(this.page).fill(this.draft);
  }

  async reload(): Promise<void> {
    await this.page.reload();
    await this.expectAllBack();
  }

  async closeTab(): Promise<void> {
    const closed = this.page;
    await Promise.all([closed.waitForEvent('close'), closed.close({ runBeforeUnload: true })]);
    this.page = await closed.context().newPage();
    await this.page.goto('index.html');
    await button(this.page.getByRole('region', { name: say('clusters.title') }), say('clusters.open')).click();
    await this.expectAllBack();
  }

  async share(): Promise<void> {
    const { page } = this;
    await page.evaluate(() => navigator.clipboard.writeText(''));
    await chooseInShareMenu(page, say('commands.copy-link'));
    await button(page, say('share-later.shareStandIns')).click();
    const copied = (): Promise<string> => page.evaluate(() => navigator.clipboard.readText());
    await expect.poll(copied).toContain('#run=');
    const run = await fromPayload((await copied()).replace(/.*#run=/, ''), 'run');
    for (const name of this.made) expect(run).toContain(name);
    for (const unshared of ['hunter', 'private thought', ...this.undone]) expect(run).not.toContain(unshared);
  }

  async expectAllBack(): Promise<void> {
    for (const name of this.made) await expect(terminalOutput(this.page)).toContainText(`${name} created`);
    for (const name of this.undone) await expect(terminalOutput(this.page)).not.toContainText(`${name} created`);
    await expect(editor(this.page)).toContainText(this.draft);
  }
}

for (let seed = first; seed <= last; seed++)
  test(`nothing is lost and nothing leaks, seed ${seed}`, { tag: seed === first ? [] : '@long' }, async ({ page }) => {
    test.slow();
    const reader = new Reader(page);
    await page.goto('index.html?seed=1');
    await reader.secret(0);
    await togglePanel(page, 'editor');
    await reader.write(0);
    const shuffled = [...STEPS, 'create' as const, 'undo' as const]
      .map((step, i) => ({ step, place: hash32(`${i} ${seed} ${i}`) }))
      .sort((a, b) => a.place - b.place);
    for (const [i, { step }] of shuffled.entries()) await test.step(step, () => reader[step](i + 1));

    await reader.reload();
    const [file] = await Promise.all([
      reader.page.waitForEvent('download'),
      chooseInShareMenu(reader.page, say('commands.save-run')),
    ]);
    const saved = readFileSync(await file.path(), 'utf8');
    for (const text of [...reader.made, ...reader.undone, reader.draft, 'hunter0password'])
      expect(saved).toContain(text);
    expect(JSON.parse(saved).branches?.others ?? []).toHaveLength(reader.undone.length);
  });
