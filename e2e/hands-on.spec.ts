import { expect, type Locator, type Page, test } from '@playwright/test';
import type { Stop } from '../src/lessons/format/lesson.ts';
import { toPayload } from '../src/runs/file/payload.ts';
import { lowerBar } from './bars.ts';
import { findings } from './findings.ts';
import { kept } from './free-play.ts';
import { button, openTab, press, prompt, run, tabTo } from './keys.ts';
import { answerText, builtIn, firstSentence, hintText, shown, stopAt } from './lesson-text.ts';
import { openTask, picture, WAIT, waitUntil } from './stops.ts';
import { like, pattern, say } from './words.ts';

const SERVICES = builtIn('services');
const stopNumber = (place: number): Stop => stopAt(SERVICES, place);
const DEPLOYMENTS = builtIn('deployments');
const SEND = say('tasks.sendRequest');
const APPLY = say('tasks.file.apply');

const editor = (page: Page): Locator => page.getByRole('textbox', { name: like('tasks.file.editor') });
const atTask = (page: Page, place: number): Promise<void> => expect(openTask(page, place)).toBeVisible();

async function goOn(page: Page, label = say('lesson.goOn')): Promise<void> {
  await waitUntil(page, () => button(page, label).and(page.locator(':enabled')).isVisible());
  await press(page, label);
}

/** Types at the end of a line of the editor, after deleting some characters there, and applies the file. */
async function append(page: Page, line: number, text: string, deleted = 0): Promise<void> {
  await tabTo(page, editor(page));
  await page.keyboard.press('Control+Home');
  for (let i = 1; i < line; i++) await page.keyboard.press('ArrowDown');
  await page.keyboard.press('End');
  for (let i = 0; i < deleted; i++) await page.keyboard.press('Backspace');
  await page.keyboard.type(text);
  await page.keyboard.press('Control+Enter');
}

const question = (page: Page, stop: Stop): Locator => page.getByRole('heading', { name: shown(stop.question?.ask) });

async function answer(page: Page, stop: Stop, digit: string): Promise<void> {
  await expect(question(page, stop)).toBeFocused();
  await page.keyboard.press(digit);
}

test('a lesson with tasks is finished by keyboard alone, and adds to the cheat sheet', { tag: '@long' }, async ({
  page,
}) => {
  test.slow();
  const main = page.getByRole('main');
  const answered = like('ideas/request.leadAnswer', { status: 200 });
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto('learn/services.html#1');
  await run(page, 'kubectl delete service shop');
  await waitUntil(page, () => openTask(page, 2).isVisible());
  await press(page, SEND);
  await expect(page.getByRole('log')).toContainText('Welcome to the shop');
  await goOn(page);

  // The picture's sentence is not even spoken while a question is open.
  await expect(question(page, stopNumber(2))).toBeVisible();
  await expect(picture(page)).not.toContainText(answered);
  await answer(page, stopNumber(2), '1');
  await run(page, 'kubectl describe shop');
  await expect(main).toContainText(
    pattern`${shown(say('coach.needsType', { command: 'kubectl describe deployment shop' }))}.*doesn't have a resource type`,
  );
  await run(page, 'kubectl delete pods -l app=shop');
  await atTask(page, 2);
  await press(page, SEND);
  const reply = shown(stopNumber(2).question?.answers[0]?.reply);
  await expect(main).toContainText(`${say('lesson.youSaid', { text: answerText(stopNumber(2), 1) })} ${reply}`);
  await goOn(page);

  await press(page, APPLY);
  await expect(main).toContainText(say('tasks.file.states.same'));
  // The name and the rules of a new Service take a moment.
  await press(page, WAIT);
  await press(page, SEND);
  await expect(main).toContainText(pattern`${hintText(stopNumber(3), 2, 3)}\s*curl: \(7\)`);
  await expect(picture(page).locator('[data-id="result"]')).toContainText(say('ideas/traffic.refused'));
  await expect(editor(page).locator('.marked')).toContainText('targetPort');
  expect(await findings(page)).toEqual([]);
  // The stop allows one of the picture's three fields, and that types its command.
  await tabTo(page, picture(page).getByRole('textbox'));
  await page.keyboard.press('Control+a');
  await page.keyboard.type('8080\n');
  await expect(main).toContainText(hintText(stopNumber(3), 2, 1));
  await openTab(page, say('tasks.terminal'));
  await expect(page.getByRole('log')).toContainText('kubectl patch service/shop');
  await press(page, SEND);
  await goOn(page);

  await expect(picture(page)).toContainText(/Welcome to the shop|Everything is free/);
  await append(page, 7, '\ntrack: stable');
  await goOn(page);
  await answer(page, stopNumber(5), '2');
  await append(page, 7, 'po', 2);
  await expect(main).toContainText(say('lesson.right'));
  // The sign may take two lines.
  await expect(picture(page)).toContainText(new RegExp(say('ideas/traffic.refused').replaceAll(' ', ' ?')));
  await goOn(page);

  await expect(page.getByRole('region', { name: say('tasks.example') })).toContainText('app: blog');
  await tabTo(page, editor(page));
  await page.keyboard.press('Control+a');
  await page.keyboard.type('apiVersion: v1\nkind: Service\nmetadata:\nname: stock\n');
  await page.keyboard.press('Shift+Tab');
  await page.keyboard.type('spec:\nselec');
  await page.getByRole('option', { name: /^selector/, selected: true }).waitFor();
  // CodeMirror ignores a key that comes right after its list has opened.
  await page.clock.setSystemTime(Date.now() + 1_000);
  await page.keyboard.type('\napp: teapots\n');
  await page.keyboard.press('Shift+Tab');
  await page.keyboard.insertText('ports: [{ port: 80, targetPort: 9090 }]');
  await page.keyboard.press('Control+Enter');
  await waitUntil(page, () => main.filter({ hasText: firstSentence(stopNumber(6).say) }).isVisible());
  await goOn(page, say('lesson.finish'));
  await expect(main).toContainText(say('learn.end.learned'));
  await expect(main.locator('.press')).toBeInViewport({ ratio: 1 });
  await expect(page.getByRole('navigation', { name: say('learn.explainedIn') })).toContainText('kube-proxy');
  await page.getByRole('link', { name: say('learn.cheatSheet.title') }).press('Enter');
  await expect(page.getByRole('heading', { level: 2 })).toHaveText([SERVICES.title]);
  await expect(main).toContainText('kubectl get pods --show-labels');
  expect(await findings(page)).toEqual([]);
});

test('work survives a reload and going back, and a stop can be started again or skipped', { tag: '@long' }, async ({
  page,
}) => {
  await page.goto('learn/services.html#3');
  await append(page, 6, ' # mine');
  await expect(page.getByRole('main')).toContainText(hintText(stopNumber(3), 1, 1));
  await button(page, WAIT).click();
  await button(page, SEND).click();
  await atTask(page, 2);
  await kept(page, '"isDone":true},{"isDone":false');
  await page.reload();
  await atTask(page, 2);
  await expect(editor(page)).toContainText('# mine');
  await expect(page.locator('[data-count]').first()).toHaveAttribute(
    'data-count',
    say('editor.fields.podsMatch', { count: 2, all: 3 }),
  );

  // The terminal and the editor have the same file.
  await run(page, `sed -i 's/mine/ours/' service.yaml`);
  await page.getByRole('tab', { name: 'service.yaml' }).click();
  await expect(editor(page)).toContainText('# ours');

  await button(page, say('tasks.again')).click();
  await atTask(page, 1);
  await expect(editor(page)).not.toContainText('# ours');
  await expect(page.getByText(say('tasks.file.states.new'))).toBeVisible();

  // Without the client, the solution works only from the start of the stop.
  await run(page, 'kubectl delete pod client --now');
  await expect(page.getByRole('log')).toContainText('"client" deleted');
  await button(page, say('lesson.skip')).click();
  await expect(page.getByRole('heading', { name: stopNumber(4).name })).toBeVisible({ timeout: 90_000 });
  await button(page, say('tasks.back')).click();
  await expect(page.getByRole('heading', { name: stopNumber(3).name })).toBeVisible();
  await expect(button(page, say('lesson.goOn'))).toBeEnabled();
  await expect(button(page, say('lesson.goal.alone'))).toBeVisible();
  await page.getByRole('tab', { name: 'service.yaml' }).click();
  await expect(editor(page)).toContainText('targetPort: 8080');

  await button(page, say('tasks.whole')).click();
  await expect(page.locator('[data-view]')).toHaveAttribute('data-view', 'machines');
  await button(page, say('tasks.own')).click();
  await expect(page.locator('[data-view]')).toHaveAttribute('data-view', 'idea/request');
  await button(page, say('tasks.whole')).click();
  await button(page, say('tasks.freePlay')).click();
  await expect(page).not.toHaveURL(/learn/);
  await expect(page.getByRole('button', { name: /Deployment shop/ }).first()).toBeVisible();
});

test('a saved stop beyond the end of a rewritten lesson opens its last one', { tag: '@long' }, async ({ page }) => {
  await page.goto('learn/services.html#40');
  await expect(page.getByRole('heading', { name: stopNumber(6).name })).toBeVisible({ timeout: 90_000 });
  await expect(page).toHaveURL(/#6$/);
});

test('tasks also work in the full page', { tag: '@long' }, async ({ page }) => {
  await page.goto('index.html?lesson=services');
  await button(page, SEND).click();
  await expect(
    page.getByRole('list', { name: say('tasks.tasks') }).getByRole('img', { name: say('tasks.done') }),
  ).toHaveCount(1);
});

test('on a phone, the full page keeps the open task above the terminal and the picture', { tag: '@long' }, async ({
  page,
}) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await page.goto('index.html?lesson=architecture-lab');
  const { name } = stopAt(builtIn('architecture-lab'), 1);
  const tasks = page.getByRole('list', { name: say('tasks.tasks') }).getByRole('listitem');
  await expect(tasks.nth(1)).toBeInViewport({ ratio: 1, timeout: 90_000 });
  await expect(lowerBar(page).getByText(name)).toBeHidden();
  await button(page, say('app.showPicture')).click();
  await expect(tasks).toHaveCount(1);
  const app = await tasks.locator('code').first().innerText();

  await button(page, say('tasks.terminal')).click();
  await run(page, `kubectl create deployment ${app} --image=orrery/shop:1.1 --replicas=3`);
  // The picture takes its turn, and the task is marked although the guide is closed.
  await expect(prompt(page)).toBeHidden();
  await expect(page.locator(`[data-part^="Pod/default/${app}"]`).first()).toBeInViewport();
  await expect(tasks).toContainText('NodePort', { timeout: 60_000 });

  await button(page, say('tasks.terminal')).click();
  // A keyboard leaves this much.
  await page.setViewportSize({ width: 390, height: 500 });
  await expect(tasks).toBeInViewport({ ratio: 1 });
  await expect(page.locator('.xterm-rows').getByText(`deployment.apps/${app} created`)).toBeInViewport();
  await run(page, `kubectl expose deployment ${app} --type=NodePort --port=80 --target-port=8080`);
  await expect(page.getByText(say('tasks.count', { done: 2, all: 2 }))).toBeVisible({ timeout: 60_000 });
});

test('the terminal has the keyboard for a typed task, and neither wraps a table nor hides an event', async ({
  page,
}) => {
  await page.goto('learn/first-pod.html#2');
  await expect(prompt(page)).toBeFocused({ timeout: 90_000 });
  const rows = page.locator('.xterm-rows > div');
  // What the first stop has printed is in the scrollback.
  await expect(page.getByRole('log')).toContainText('pod/shop created');
  await expect(rows.first()).toHaveText(/^\$\s*$/);
  await page.keyboard.type('kubectl get pods -A -o wide\n');
  await expect(rows.filter({ hasText: 'local-path-provisioner' })).toContainText(/Running.*<none>\s+<none>/);
  await atTask(page, 2);
  await page.getByText(say('terminal.sideways')).click();
  await expect.poll(() => page.locator('[data-wide]').evaluate(({ scrollLeft }) => scrollLeft)).toBeGreaterThan(0);
  await page.keyboard.type('kubectl events\n');
  await expect(rows.filter({ hasText: /^\s+Pulling image/ })).toBeInViewport();
});

test('the cook laughs at a failed command, and gives up when his puzzle is solved', { tag: '@long' }, async ({
  page,
}) => {
  await page.goto('learn/deployments.html#8');
  const cook = page.getByRole('figure').filter({ has: page.getByRole('img', { name: say('learn.cook') }) });
  await expect(cook).toContainText(shown(stopAt(DEPLOYMENTS, 8).cook?.taunt), { timeout: 90_000 });
  await run(page, 'kubectl delete deployment cook');
  await expect(cook).toHaveAttribute('data-mood', 'laughing');
  // If his pods left before the shop's own are ready, requests would fail, and the stop would end otherwise.
  await run(page, stopAt(DEPLOYMENTS, 8).tasks![0]!.solution.join('; '));
  await waitUntil(page, () => cook.filter({ hasText: shown(stopAt(DEPLOYMENTS, 8).cook?.defeat) }).isVisible());
  expect(await findings(page)).toEqual([]);
});

test('a command in the editor is marked in its line', { tag: '@long' }, async ({ page }) => {
  await page.goto('learn/first-manifest.html#1');
  await append(page, 10, '\nkubectl apply -f shop.yaml\nkind: Pod');
  await expect(page.getByText(say('tasks.slips.command'))).toBeInViewport();
});

test('a refused file gets plain words, with the real error in sight beneath them', { tag: '@long' }, async ({
  page,
}) => {
  await page.goto('learn/deployments.html#6');
  await append(page, 5, '\n  replicas: 2');
  await button(page, APPLY).click();
  const feedback = page.locator('[data-tone=bad]', { hasText: hintText(stopAt(DEPLOYMENTS, 6), 1, 1) });
  await expect(feedback.locator('samp')).toBeInViewport();
});

const READING = `
lesson: 1
title: Reading
cluster: { workers: 1 }
stops:
  - name: A long output
    intro: "Write \`envFrom:\\n  - configMapRef:\` there."
    mark: 'Roles:'
    tasks:
      - { text: Describe the node., until: { ran: kubectl describe }, solution: [kubectl describe nodes] }`;

test('code of several lines keeps its indentation, and the terminal scrolls back to the marked line', {
  tag: '@long',
}, async ({ page }) => {
  await page.goto(`learn/index.html#lesson=${await toPayload(READING, 'lesson')}`);
  const lines = page.getByRole('main').locator('code', { hasText: 'configMapRef' }).first();
  await expect.poll(() => lines.innerText()).toBe('envFrom:\n  - configMapRef:');
  await run(page, 'kubectl describe node kind-worker');
  await expect(page.getByRole('log')).toContainText('Allocated resources');
  await expect(page.locator('.xterm-rows')).toContainText('Roles:');
});
