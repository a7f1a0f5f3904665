import { expect, type Locator, type Page, test } from '@playwright/test';
import { outputPhrasesOf } from '../scripts/texts/catalogues.ts';
import { FRAME_TRANSLATIONS } from '../src/ui/pages/embed/poster/translated-words.ts';
import { LANGUAGES } from '../src/words/languages.ts';
import { clockButton, lowerBar, nextStep, skipToResult } from './bars.ts';
import { openTerminal } from './dock.ts';
import { prompt } from './keys.ts';
import { builtIn, firstSentence, stopAt, translated } from './lesson-text.ts';
import { cutText, overlappingText } from './text-size.ts';
import { say } from './words.ts';

const FIRST_STOP = translated(stopAt(builtIn('kubectl'), 1).name, 'de');

const applying = (language: string): string =>
  firstSentence(say('cluster/steps.copies-wanted.text', { app: 'web', copies: 3 }, language));

test('the chosen language tells the story, and is remembered by Learn', { tag: '@long' }, async ({ page }) => {
  await page.goto('index.html?seed=1');
  await page.getByRole('combobox', { name: say('site.language') }).selectOption('de');
  await page.getByRole('button', { name: say('free-play.deploy', {}, 'de') }).click();
  // The story goes on by itself, but its first step stays in the list of steps.
  await skipToResult(page, 'de');
  await expect(nextStep(page, 'de')).toBeHidden();
  await clockButton(page, 'de').click();
  await page.getByRole('menuitemradio', { name: say('cluster/steps.copies-wanted.title', {}, 'de') }).click();
  await expect(lowerBar(page, 'de')).toContainText(applying('de'));
  await expect(page.locator('html')).toHaveAttribute('lang', 'de');

  await page.goto('learn/index.html#inside');
  await expect(page.getByText(say('site.machineTranslated', {}, 'de'))).toBeVisible();
  await page.getByRole('link', { name: say('learn.startWith', { title: 'kubectl' }, 'de') }).click();
  await expect(page.getByRole('status').last()).toContainText(say('tasks.count', { done: 0, all: 2 }, 'de'));
});

test('an embed speaks its language before Play, and has its title in it afterwards', async ({ page }) => {
  await page.goto('embed.html?scenario=deploy&lang=es');
  await expect(page.getByText(applying('es'))).toBeVisible();
  await page.getByRole('button', { name: FRAME_TRANSLATIONS.es?.play, exact: true }).click();
  await expect(page).toHaveTitle(say('embed.pageTitle', {}, 'es'));
});

test("a lesson's phrases are loaded with that lesson", { tag: '@long' }, async ({ page }) => {
  const scripts: string[] = [];
  page.on('request', (request) => scripts.push(...(/languages\/(.*)\.js/.exec(request.url())?.slice(1) ?? [])));
  await page.goto('index.html?lang=de&lesson=kubectl');
  await expect(page.getByText(FIRST_STOP).first()).toBeVisible();
  expect(scripts).toEqual(['de', 'de/kubectl']);
});

test.describe('a browser that prefers Chinese', () => {
  test.use({ locale: 'zh-CN' });
  const offer = (page: Page): Locator => page.locator('aside[lang="zh-Hans"]');

  test('is offered it, and keeps it on the next page', async ({ page }) => {
    await page.goto('learn/index.html');
    await expect(page.locator('html')).toHaveAttribute('lang', 'en');
    await offer(page).getByRole('button').first().click();
    await expect(page.getByRole('heading', { name: say('learn.heading', {}, 'zh') })).toBeVisible();
    await page.goto('compare.html');
    await expect(page.locator('html')).toHaveAttribute('lang', 'zh-Hans');
    await page.getByRole('combobox').selectOption('about');
    await expect(page.getByRole('dialog')).toContainText('src/languages/zh/');
    await expect(page).toHaveTitle(say('compare.pageTitle', {}, 'zh'));
    for (const [address, catalogue] of [
      ['class.html', 'teach/student'],
      ['index.html?tour', 'site'],
      ['index.html?paused', 'site'],
    ] as const) {
      await page.goto(address);
      await expect(page).toHaveTitle(say(`${catalogue}.pageTitle`, {}, 'zh'));
    }
  });

  test('is not asked again after a refusal', async ({ page }) => {
    await page.goto('compare.html');
    await offer(page).getByRole('button').last().click();
    await expect(offer(page)).toBeHidden();
    await page.reload({ waitUntil: 'networkidle' });
    await expect(page.getByRole('combobox')).toHaveValue('en');
    await expect(offer(page)).toBeHidden();
  });
});

test("a lesson's Chinese page leads into the lesson, where the switch keeps the stop", async ({ page }) => {
  await page.goto('learn/zh/first-pod.html');
  await expect(page.getByRole('heading', { level: 1 })).toContainText(translated(builtIn('first-pod').title, 'zh'));
  await page.getByRole('link', { name: say('learn.start', {}, 'zh'), exact: true }).click();
  await expect(page).toHaveURL(/learn\/first-pod\.html\?lang=zh#1$/);
  await page.goto('learn/first-pod.html?lang=zh#2');
  await page.getByRole('combobox', { name: say('site.language', {}, 'zh') }).selectOption('en');
  await expect(page).toHaveURL(/lang=en#2$/);
  await expect(page.getByRole('combobox', { name: say('site.language') })).toHaveValue('en');
});

test('the Enter that confirms a composition runs no command', async ({ page }) => {
  await page.goto('index.html?seed=1&paused');
  await openTerminal(page);
  await prompt(page).fill('echo 你好');
  // Chrome and Firefox report it in the first way, and Safari in the second.
  for (const marks of [{ isComposing: true }, { keyCode: 229 }]) {
    await prompt(page).dispatchEvent('keydown', { key: 'Enter', ...marks });
    await expect(prompt(page)).toHaveValue('echo 你好');
  }
  await prompt(page).dispatchEvent('keydown', { key: 'Enter' });
  await expect(prompt(page)).toHaveValue('');
});

const PAGES = [
  ['index.html?tour&', '[data-part^="plug/"]'],
  ['index.html?shop&paused&', '[data-part^="Pod/default/"]'],
  ['learn/index.html?', 'main'],
  ['learn/architecture.html?', '[data-part^="plug/"]'],
  ['learn/first-pod.html?#1', '.xterm'],
  ['learn/services.html?#3', '.cm-editor'],
] as const;

test('text that overlaps is found, unless a panel hides it or it is scrolled away', async ({ page }) => {
  const pair = (name: string, style: string): string =>
    `<p style="position: relative">${name}<span style="position: absolute; left: 9px; ${style}">over</span></p>`;
  await page.setContent(`${pair('plain', 'pointer-events: none')}${pair('hidden', 'background: white')}
    <div style="height: 20px; overflow: auto">one<br>scrolled</div>below<div style="height: 200vh"></div>${pair('far', '')}`);
  expect(await overlappingText(page)).toEqual(['plain × over', 'far × over']);
});

for (const language of Object.keys(LANGUAGES))
  test(`no text is cut or overlaps in ${language}`, { tag: '@long' }, async ({ page }) => {
    const flaws = async (): Promise<string[]> => [...(await cutText(page)), ...(await overlappingText(page))];
    for (const [address, drawn] of PAGES) {
      await page.setViewportSize({ width: 1280, height: 720 });
      await page.goto(address.replace(/(?=#|$)/, `lang=${language}`));
      await expect(page.locator(drawn).first()).toBeVisible();
      await expect.soft.poll(flaws, { message: address }).toEqual([]);
      await page.setViewportSize({ width: 390, height: 844 });
      await expect.soft.poll(flaws, { message: `${address} on a phone` }).toEqual([]);
    }
  });

test('the clues and help are translated, and the puzzle is marked as in English', { tag: '@long' }, async ({
  page,
}) => {
  const { apps, notes } = outputPhrasesOf('zh');
  const clue = apps['It was not me. I would ask the `baker`.'] as string;
  await page.goto(`learn/first-pod.html?lang=zh#${builtIn('first-pod').stops.length}`);
  const line = page.getByRole('textbox', { name: say('terminal.input', {}, 'zh') });
  const screen = page.locator('.xterm-rows');
  const run = async (command: string, output: string): Promise<void> => {
    await line.fill(command);
    await line.press('Enter');
    await expect(screen).toContainText(output);
  };
  await run('kubectl logs cook | grep baker', `# → ${clue.replaceAll('`', '')}`);
  await expect(screen).toContainText('I would ask the baker.');
  await run('help | head -1', notes['A shell on a laptop beside the cluster. Try:'] as string);
  await run('kubectl exec cook -- ls /pocket', 'stolen-coins');
  await expect(page.getByRole('status').last()).toContainText(say('tasks.count', { done: 1, all: 2 }, 'zh'));
});
