import { expect, test } from '@playwright/test';
import { COURSE } from '../src/lessons/course/course.ts';
import { EXAMPLE } from '../src/lessons/homework/test-example.ts';
import { skipToResult } from './bars.ts';
import { findings } from './findings.ts';
import { webService } from './free-play.ts';
import { press, run } from './keys.ts';
import { answerText, builtIn, hintText, rightAnswer, shown, stopAt, taskText } from './lesson-text.ts';
import { button, service } from './locators.ts';
import { ONWARD, waitUntil } from './stops.ts';
import { like, pattern, say } from './words.ts';

test('a chapter is finished by keys and the live region alone, and asked about a day later', { tag: '@quick' }, async ({
  page,
}) => {
  const chapter = builtIn('kubectl');
  const done = say('learn.end.title', { title: chapter.title });
  const typing = like('lesson.yourTurn.type', { command: /(?<command>.*)/ }).source.replaceAll('`', '');
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto('learn/index.html#inside');
  expect(await findings(page)).toEqual([]);
  await page.getByRole('link', { name: say('learn.startWith', { title: chapter.title }) }).press('Enter');
  const spoken = page.getByRole('status').last();
  await expect(spoken).toContainText(taskText(stopAt(chapter, 1), 1));
  const tasks = chapter.stops.flatMap((stop) => stop.tasks ?? []);
  const heard: string[] = [];
  while (heard.at(-1) !== done) {
    await expect(spoken).not.toHaveText(heard.at(-1) ?? '', { timeout: 30_000 });
    const text = (await spoken.textContent()) ?? '';
    heard.push(text);
    if (['', done, say('lesson.watch')].includes(text)) continue;
    if (like('tasks.count').test(text)) {
      if (tasks[0] && text.includes(shown(tasks[0].text))) await run(page, String(tasks.shift()?.solution[0]));
      else if (chapter.stops.some((stop) => text.includes(shown(stop.say)))) await press(page, ONWARD);
      continue;
    }
    await page.keyboard.type(text.match(typing)?.groups?.command ?? '');
    await page.keyboard.press(like('lesson.spoken.answer', { key: 2 }).test(text) ? '2' : 'Enter');
  }
  const deletion = stopAt(chapter, 5);
  expect(heard.join('\n')).toContain(`${say('lesson.right')} ${rightAnswer(stopAt(chapter, 2))}`);
  expect(heard.join('\n')).toContain(
    `${say('lesson.youSaid', { text: answerText(deletion, 2) })} ${say('lesson.answerIs', { text: rightAnswer(deletion) })}`,
  );
  await page.clock.setFixedTime(Date.now() + 2 * 86_400_000);
  await page.getByRole('link', { name: say('learn.end.home') }).click();
  await expect(
    page.getByRole('link', { name: say('learn.goOnWith', { title: builtIn(COURSE.chapters[1]).title }) }),
  ).toBeVisible();
  await page.getByRole('link', { name: say('learn.review.title', { title: chapter.title }) }).click();
  await button(page, rightAnswer(stopAt(chapter, 4))).click();
  await button(page, rightAnswer(deletion)).click();
  await expect(page.getByText(say('learn.review.over', { right: 2, all: 2 }))).toBeVisible();
});

test('the reader cuts the cable, and the answer is outlined in the picture', { tag: '@long' }, async ({ page }) => {
  const stop = stopAt(builtIn('node-dies'), 1);
  await page.goto('learn/node-dies.html#1');
  await button(page, answerText(stop, 1)).click();
  await expect(button(page.getByRole('application'), shown(stop.button))).toBeFocused();
  expect(await findings(page)).toEqual([]);
  await page.keyboard.press('Enter');
  await button(page, say('lesson.skip')).click();
  await expect(page.locator('[data-outlined="users"]')).toBeVisible();
});

test('the scheduler answers the handle of the request', { tag: '@long' }, async ({ page }) => {
  await page.goto('learn/scheduler.html#2');
  const handle = page.getByRole('slider');
  await expect(handle).toBeVisible();
  await expect(page.getByText(say('ideas/capacity.idle'))).toHaveCount(0);
  for (let i = 0; i < 6; i++) await handle.press('ArrowRight');
  await handle.press('Enter');
  await expect(page.getByText(say('ideas/capacity.idle'))).toHaveCount(2);
  await expect(page.getByText(hintText(stopAt(builtIn('scheduler'), 2), 1, 1)).first()).toBeVisible();
  expect(await findings(page)).toEqual([]);
});

test('a broken cluster is fixed in the terminal, and looking is free', { tag: '@long' }, async ({ page }) => {
  await page.goto('learn/no-answer.html?seed=1#1');
  await page.getByRole('button', { name: say('lesson.goal.levels.solution') }).click();
  const way = await page.getByText(/^kubectl set selector/).textContent();
  await page.getByRole('textbox').pressSequentially(`kubectl get pods\n${way}\n`);
  const fixed = page.getByRole('heading', { name: say('lesson.goal.copied', { moves: 1 }) });
  await waitUntil(page, () => fixed.isVisible());
});

test('a challenge describes what is clicked, says what its goal lacks, and edits its own app', {
  tag: '@long',
}, async ({ page }) => {
  await page.goto('learn/now-and-then.html?seed=1#1');
  await page.getByRole('button', { name: say('tasks.whole') }).click();
  await service(page, 'wiki').click();
  await expect(page.getByRole('log')).toContainText(/Selector: +app=wiki/);
  await page.getByRole('textbox').pressSequentially('kubectl delete pod memo\n');
  const objection = shown(say('attempt.shortfalls.missing', { kind: 'Pod', name: 'memo' }));
  const unmet = page.getByRole('alert').filter({ hasText: objection });
  await waitUntil(page, () => unmet.isVisible());
  await page.getByRole('tab', { name: say('learn.panels.yaml') }).click();
  const editor = page.getByRole('textbox', { name: say('tasks.file.editor', { name: 'wiki.service.yaml' }) });
  await expect(editor).toContainText('app: wiki');
  await editor.press('ControlOrMeta+End');
  await page.keyboard.insertText('  sessionAffinity: ClientIP');
  await page.getByRole('button', { name: say('tasks.file.apply'), exact: true }).click();
  await expect(page.getByRole('button', { name: 'service/wiki replaced' })).toBeVisible();
});

test('a chapter is read without JavaScript', async ({ browser, baseURL }) => {
  const page = await browser.newPage({ baseURL, javaScriptEnabled: false });
  const chapter = builtIn('etcd');
  const stop = stopAt(chapter, 4);
  await page.goto('learn/etcd.html');
  await expect(page).toHaveTitle(pattern`^${chapter.title}: ${shown(chapter.tagline)}`);
  await expect(page.getByRole('link', { name: say('learn.architecture.place') })).toBeVisible();
  await page.getByText(shown(stop.question?.ask)).click();
  await expect(page.getByText(shown(stop.say))).toBeVisible();
  await page.close();
});

test('a lesson that cannot be had is a sentence', { tag: '@long' }, async ({ page }) => {
  await page.route('**/learn/silent.yaml', (route) => route.abort());
  await page.route('**/learn/huge.yaml', (route) => route.fulfill({ body: '#'.repeat(1e7) }));
  await page.route('**/learn/wrong.yaml', (route) => route.fulfill({ body: EXAMPLE.replace('Each', '<b>Each') }));
  for (const [address, said] of Object.entries({
    '?lesson=silent.yaml': like('lesson.noAnswer'),
    '?lesson=huge.yaml': like('lessons.tooLong'),
    '?lesson=wrong.yaml': pattern`${say('lessons.at', { line: 11, what: '' })}${shown(say('lessons.markup', { tag: '<b>' })).slice(0, 40)}`,
    '#lesson=AAAA': 'damaged',
  })) {
    await page.goto(`learn/index.html${address}`);
    await expect(page.getByRole('alert')).toContainText(said);
  }
});

test('a run becomes a lesson, which is completed, checked, played and handed on', { tag: '@long' }, async ({
  page,
  context,
}) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  await page.goto('index.html?seed=1');
  await page.getByRole('button', { name: say('free-play.deploy') }).click();
  await skipToResult(page);
  await expect(webService(page)).toBeVisible();
  await page.getByRole('button', { name: say('app.product') }).click();
  await page.getByRole('menuitem', { name: say('commands.lessons.make') }).click();
  const play = page.getByRole('button', { name: say('lesson-editor.play') });
  await expect(play).toBeVisible();
  await page.getByRole('tab', { name: say('lesson-editor.fields.yaml') }).click();
  await page.getByRole('textbox', { name: say('lesson-editor.text') }).press('ControlOrMeta+End');
  await page.keyboard.type('    butt');
  await page.getByRole('option', { name: 'button', exact: true }).click();
  await expect(
    page.getByText(like('lessons.type', { wanted: say('lessons.types.string'), name: '"button"' })).first(),
  ).toBeVisible();
  await page.keyboard.type('Off we go');
  await play.click();
  await page.getByRole('button', { name: say('lesson.panel.link') }).click();
  await expect(page.getByText(say('lesson.panel.copied'))).toBeVisible();
  await page.goto(await page.evaluate(() => navigator.clipboard.readText()));
  await page.getByRole('button', { name: 'Off we go' }).click();
  await button(page, say('lesson.skip')).click();
  await expect(
    page
      .getByRole('main')
      .getByText(say('cluster/steps.requests-answered.text', { pods: 3 }))
      .first(),
  ).toBeVisible();
  await expect(page.locator('[data-view="idea/cluster"] [data-part^="Pod/default/web"]')).toHaveCount(3);
});
