import { expect, type Page } from '@playwright/test';
import { lowerBar } from './bars.ts';
import { findings } from './findings.ts';
import { asReturning } from './free-play.ts';
import { button, commandLine } from './locators.ts';
import { test } from './own-server.ts';
import { isShortened } from './shortened.ts';
import { like, pattern, say } from './words.ts';

const lessonIn = (view: string) => `lesson: 1
title: One pod
stops:
  - name: Ask
    view: ${view}
    intro: Nothing runs so far.
    notes: Wait for the hands.
    question:
      ask: What does the scheduler do?
      answers:
        - { text: It starts it, misconception: scheduler-starts, happens: { containers: hello } }
        - { text: It names a node, right: true, happens: { pods: hello, are: placed } }
    do: [kubectl run hello --image=nginx]
    until: { pods: hello, are: placed }
    say: It has a node now.
  - { name: Done, view: ${view}, say: That was all. }
`;

const pod = (page: Pick<Page, 'locator'>) => page.locator('[data-part="Pod/default/hello"]');

for (const view of ['machines', 'idea/cluster'])
  test(`a lesson on the wall (${view}), its notes in a second window, and a student who follows and answers`, {
    tag: view === 'machines' ? '@shortened' : ['@shortened', '@long'],
  }, async ({ page: wall, context, own }) => {
    await asReturning(wall);
    await wall.goto(own.url);
    await button(wall, pattern`^${say('commands.present')}`).click();
    await button(wall, say('app/presenter.moreTools')).click();
    await wall.getByRole('menuitem', { name: say('app/presenter.labels.lessons') }).click();
    const [chooser] = await Promise.all([
      wall.waitForEvent('filechooser'),
      button(wall, say('app/presenter.lessons.file')).click(),
    ]);
    await chooser.setFiles({ name: 'one.yaml', mimeType: 'text/yaml', buffer: Buffer.from(lessonIn(view)) });
    await expect(wall.getByText('Nothing runs so far.')).toBeVisible();
    await expect(wall.locator('main[data-phase]')).toHaveAttribute('aria-busy', 'false');
    await wall.keyboard.press('PageDown');
    await button(wall, 'It starts it').click();
    await wall.keyboard.press('c');
    await button(wall, say('teach/room.start')).click();
    await expect(wall.getByText(say('teach/room.following', { count: 0 }))).toBeVisible();
    await button(wall, pattern`^${say('teach/room.close')}$`).click();
    const [notes] = await Promise.all([wall.waitForEvent('popup'), wall.keyboard.press('n')]);
    await expect(notes.getByText('Wait for the hands.')).toBeVisible();
    await expect(notes.getByText(say('lessons/misconceptions.scheduler-starts'))).toBeVisible();

    const student = await context.newPage();
    await student.goto(`${own.url}classroom`);
    await button(student, 'It names a node').click();
    await expect(wall.getByText(say('teach/poll.answered', { count: 1, all: 1 }))).toBeVisible();
    await student.reload();
    await expect(button(student, 'It names a node')).toHaveAttribute('aria-pressed', 'true');
    await expect(button(notes, 'It names a node')).toContainText(say('teach/poll.share', { percent: 50, count: 1 }));
    await expect(button(student, 'It names a node')).not.toContainText('%');

    if (isShortened()) return;
    await button(student, say('teach/student.explore')).click();
    await notes.keyboard.press('PageDown');
    await expect(button(wall, 'It starts it')).toBeHidden();
    await notes.keyboard.press('End');
    for (const page of [wall, notes.frameLocator('iframe')]) await expect(pod(page)).toBeVisible();
    await expect(pod(student)).toBeHidden();
    await button(student, say('teach/student.back')).click();
    await expect(pod(student)).toBeVisible();
    for (const page of [wall, student])
      await expect(page.locator('[role=application][data-view]')).toHaveAttribute('data-view', view);
    await expect(button(student, pattern`${say('teach/poll.right')}.*It names a node`)).toContainText(
      say('teach/poll.share', { percent: 50, count: 1 }),
    );
    expect(await findings(student)).toEqual([]);

    await wall.keyboard.press('t');
    await wall.locator('[data-prompt]').fill('kubectl delete pod hello --force');
    await wall.keyboard.press('Enter');
    await expect(student.getByRole('heading', { name: say('teach/student.whatIf') })).toBeVisible();
    await expect(student.getByText(/force deleted/)).toBeVisible();
    await expect(pod(student)).toBeHidden();
    await button(notes, say('teach/notes.returnTo', { stop: 1 })).click();
    for (const page of [wall, student]) await expect(pod(page)).toBeVisible();

    await wall.keyboard.press('s');
    await pod(wall).click();
    await expect(student.locator('[data-spotlight="Pod/default/hello"]')).toBeVisible();
    await wall.keyboard.press('d');
    const drawing = wall.getByRole('img', { name: say('app/presenter.drawing') });
    await drawing.click();
    await expect(drawing.locator('path')).toHaveCount(1);
    await wall.keyboard.press('b');
    await expect(student.getByText(say('teach/student.blank'))).toBeVisible();
    await expect(drawing.locator('path')).toHaveCount(0);
  });

test(
  "a student's phone shows the node whose plug the teacher pulls, the countdown and the teacher's answer",
  { tag: '@long' },
  async ({ page: wall, context, own }, info) => {
    await wall.goto(`${own.url}index.html?seed=1&shop&view=architecture`);
    await button(wall, pattern`^${say('commands.present')}`).click();
    await expect(button(wall, say('app/presenter.moreTools'))).toBeVisible();
    await wall.keyboard.press('c');
    await button(wall, say('teach/room.start')).click();
    await expect(wall.getByText(say('teach/room.following', { count: 0 }))).toBeVisible();
    await button(wall, pattern`^${say('teach/room.close')}$`).click();
    const student = await context.newPage();
    await student.setViewportSize({ width: 390, height: 844 });
    await student.goto(`${own.url}classroom`);
    const plate = student.locator('[data-part="node/kind-worker3"]');
    await expect(plate).toBeAttached();

    await wall.keyboard.press('Escape');
    await button(lowerBar(wall), like('free-play.suggest.powerOff')).click();
    await expect(plate).toHaveAccessibleName(pattern`${say('scene.node.noPower')}`);
    await expect(plate).toBeInViewport({ ratio: 0.99 });
    await student.screenshot({ path: info.outputPath('student.png') });

    // Somebody who is typing keeps the wait from being skipped.
    await commandLine(wall).fill('kubectl get');
    await expect(student.getByRole('timer')).toContainText(/^4:/, { timeout: 90_000 });
    await expect(student.locator('[data-sentence]')).toContainText('tolerationSeconds: 300');
    await student.screenshot({ path: info.outputPath('countdown.png') });
    await commandLine(wall).blur();
    await wall.keyboard.press('End');
    await expect(student.getByRole('timer')).toBeHidden();

    const headline = await wall.locator('[data-answer] > :first-child').innerText({ timeout: 90_000 });
    await expect(student.locator('[data-answer]')).toContainText(headline);
    await student.screenshot({ path: info.outputPath('answer.png') });
  },
);
