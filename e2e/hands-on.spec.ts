import { expect, type Locator, type Page, test } from '@playwright/test';
import { toPayload } from '../src/worker/payload.ts';
import { findings } from './findings.ts';
import { button, openTab, press, prompt, run, tabTo } from './keys.ts';

const editor = (page: Page): Locator => page.getByRole('textbox', { name: /^Editor for/ });
const picture = (page: Page): Locator => page.getByRole('region', { name: 'The cluster' });
const atTask = (page: Page, place: number): Promise<void> =>
  expect(page.getByRole('img', { name: `Task ${place} of` })).toBeVisible();

async function goOn(page: Page, label = 'Continue'): Promise<void> {
  await expect(button(page, label)).toBeEnabled({ timeout: 60_000 });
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

async function answer(page: Page, digit: string): Promise<void> {
  await expect(page.getByRole('heading', { name: /What happens/ })).toBeFocused();
  await page.keyboard.press(digit);
}

test('a lesson with tasks is finished by keyboard alone, and adds to the cheat sheet', async ({ page }) => {
  test.slow();
  const main = page.getByRole('main');
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto('learn/services.html#1');
  await press(page, 'Send a request');
  await expect(picture(page)).toContainText('answered with status 200');
  await goOn(page);

  // The picture's sentence is not even spoken while a question is open.
  await expect(page.getByRole('heading', { name: /What happens/ })).toBeVisible();
  await expect(picture(page)).not.toContainText('answered with status 200');
  await answer(page, '1');
  await run(page, 'kubectl describe shop');
  await expect(main).toContainText(/needs the kind of the object.*doesn't have a resource type/);
  await run(page, 'kubectl delete pods -l app=shop');
  await atTask(page, 2);
  await press(page, 'Send a request');
  await expect(main).toContainText('You said: The replacement answers it. A replacement is a new pod');
  await goOn(page);

  await press(page, 'Apply');
  await expect(main).toContainText('Same as in the cluster');
  // The name and the rules of a new Service take a moment.
  await press(page, 'Wait 30 s');
  await press(page, 'Send a request');
  await expect(main).toContainText(/where does the shop listen\?\s*curl: \(7\)/);
  await expect(picture(page).locator('[data-id="result"]')).toContainText('refused');
  await expect(editor(page).locator('.marked')).toContainText('targetPort');
  expect(await findings(page)).toEqual([]);
  // The step allows one of the picture's three fields, and that types its command.
  await tabTo(page, picture(page).getByRole('textbox'));
  await page.keyboard.press('Control+a');
  await page.keyboard.type('8080\n');
  await expect(main).toContainText('The Service works now');
  await openTab(page, 'Terminal');
  await expect(page.getByRole('log')).toContainText('kubectl patch service/shop');
  await press(page, 'Send a request');
  await goOn(page);

  await expect(picture(page)).toContainText(/Welcome to the shop|Everything is free/);
  await append(page, 7, '\ntrack: stable');
  await goOn(page);
  await answer(page, '2');
  await append(page, 7, 'po', 2);
  await expect(main).toContainText('You were right');
  await expect(picture(page)).toContainText(/No answer|Connection refused/);
  await goOn(page);

  await expect(page.getByRole('region', { name: 'Example' })).toContainText('app: blog');
  await tabTo(page, editor(page));
  await page.keyboard.press('Control+a');
  await page.keyboard.type('apiVersion: v1\nkind: Service\nmetadata:\nname: stock\n');
  await page.keyboard.press('Shift+Tab');
  await page.keyboard.type('spec:\nselec');
  await page.getByRole('option', { name: /^selector/, selected: true }).waitFor();
  // CodeMirror ignores a key that comes right after its list has opened.
  await page.waitForTimeout(200);
  await page.keyboard.type('\napp: teapots\n');
  await page.keyboard.press('Shift+Tab');
  await page.keyboard.insertText('ports: [{ port: 80, targetPort: 9090 }]');
  await page.keyboard.press('Control+Enter');
  await expect(main).toContainText('safe in the cellar', { timeout: 60_000 });
  await goOn(page, 'Finish');
  await expect(main).toContainText('You can now');
  await expect(main.locator('.press')).toBeInViewport({ ratio: 1 });
  await expect(page.getByRole('navigation', { name: 'What happened underneath' })).toContainText('kube-proxy');
  await page.getByRole('link', { name: 'Your cheat sheet' }).press('Enter');
  await expect(page.getByRole('heading', { level: 2 })).toHaveText(['Services and labels']);
  await expect(main).toContainText('kubectl get pods --show-labels');
  expect(await findings(page)).toEqual([]);
});

test('work survives a reload and going back, and a step can be started again or skipped', async ({ page }) => {
  await page.goto('learn/services.html#3');
  await append(page, 6, ' # mine');
  await expect(page.getByRole('main')).toContainText('The Service exists');
  await button(page, 'Wait 30 s').click();
  await button(page, 'Send a request').click();
  await atTask(page, 2);
  await page.waitForFunction(() =>
    Object.values(sessionStorage).some((kept) => kept.includes('"isDone":true},{"isDone":false')),
  );
  await page.reload();
  await atTask(page, 2);
  await expect(editor(page)).toContainText('# mine');
  await expect(page.locator('[data-count]').first()).toHaveAttribute('data-count', '2 of 3 pods match');

  // The terminal and the editor have the same file.
  await run(page, `sed -i 's/mine/ours/' service.yaml`);
  await page.getByRole('tab', { name: 'service.yaml' }).click();
  await expect(editor(page)).toContainText('# ours');

  await button(page, 'Start this step again').click();
  await atTask(page, 1);
  await expect(editor(page)).not.toContainText('# ours');
  await expect(page.getByText('Not in the cluster yet')).toBeVisible();

  // Without the client, the solution works only from the start of the step.
  await run(page, 'kubectl delete pod client --now');
  await expect(page.getByRole('log')).toContainText('"client" deleted');
  await button(page, 'Skip').click();
  await expect(page.getByRole('heading', { name: /finds pods by their labels/ })).toBeVisible({ timeout: 90_000 });
  await button(page, 'Back').click();
  await expect(page.getByRole('heading', { name: 'Two ports' })).toBeVisible();
  await expect(button(page, 'Continue')).toBeEnabled();
  await expect(button(page, 'Try it by yourself')).toBeVisible();
  await page.getByRole('tab', { name: 'service.yaml' }).click();
  await expect(editor(page)).toContainText('targetPort: 8080');

  await button(page, 'Show the whole cluster').click();
  await expect(page.locator('[data-view]')).toHaveAttribute('data-view', 'machines');
  await button(page, 'Back to the picture').click();
  await expect(page.locator('[data-view]')).toHaveAttribute('data-view', 'idea/request');
  await button(page, 'Show the whole cluster').click();
  await button(page, 'Open in free play').click();
  await expect(page).not.toHaveURL(/learn/);
  await expect(page.getByRole('button', { name: /Deployment shop/ }).first()).toBeVisible();
});

test('on a phone the task and Apply are in sight together, and then the result', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await page.goto('learn/services.html#3');
  const controls = [button(page, 'Apply'), button(page, 'Send a request')];
  for (const control of controls) await expect(control).toBeInViewport({ ratio: 1, timeout: 90_000 });
  await button(page, 'Apply').click();
  for (const part of [page.locator('[data-id="result"]'), ...controls]) await expect(part).toBeInViewport({ ratio: 1 });
});

test('a saved step beyond the end of a rewritten lesson opens its last one', async ({ page }) => {
  await page.goto('learn/services.html#40');
  await expect(page.getByRole('heading', { name: 'Puzzle: the lost teapots' })).toBeVisible({ timeout: 90_000 });
  await expect(page).toHaveURL(/#6$/);
});

test('tasks also work in the full page', async ({ page }) => {
  await page.goto('index.html?lesson=services');
  await button(page, 'Send a request').click();
  await expect(page.getByRole('list', { name: 'Tasks' }).getByRole('img', { name: 'done' })).toHaveCount(1, {
    timeout: 30_000,
  });
});

test('the terminal has the keyboard for a typed task, and neither wraps a table nor hides an event', async ({
  page,
}) => {
  await page.goto('learn/first-pod.html#2');
  await expect(prompt(page)).toBeFocused({ timeout: 90_000 });
  const rows = page.locator('.xterm-rows > div');
  // What the first step has printed is in the scrollback.
  await expect(page.getByRole('log')).toContainText('pod/shop created');
  await expect(rows.first()).toHaveText(/^\$\s*$/);
  await page.keyboard.type('kubectl get pods -A -o wide\n');
  await expect(rows.filter({ hasText: 'local-path-provisioner' })).toContainText(/Running.*<none>\s+<none>/);
  await atTask(page, 2);
  await page.getByText('More columns').click();
  await expect.poll(() => page.locator('[data-wide]').evaluate(({ scrollLeft }) => scrollLeft)).toBeGreaterThan(0);
  await page.keyboard.type('kubectl events\n');
  await expect(rows.filter({ hasText: /^\s+Pulling image/ })).toBeInViewport();
});

test('the cook laughs at a failed command, and gives up when his puzzle is solved', async ({ page }) => {
  await page.goto('learn/deployments.html#8');
  const cook = page.getByRole('figure').filter({ has: page.getByRole('img', { name: 'The cook' }) });
  await expect(cook).toContainText('every coin for me', { timeout: 90_000 });
  await run(page, 'kubectl delete deployment cook');
  await expect(cook).toHaveAttribute('data-mood', 'laughing');
  await run(page, 'kubectl scale deployment shop --replicas=3; kubectl delete deployment helper');
  await expect(cook).toContainText('My beautiful Deployment!', { timeout: 90_000 });
  expect(await findings(page)).toEqual([]);
});

test('a command in the editor is marked in its line', async ({ page }) => {
  await page.goto('learn/first-manifest.html#1');
  await append(page, 10, '\nkubectl apply -f shop.yaml\nkind: Pod');
  await expect(page.getByText('This is a command.')).toBeInViewport();
});

test('a refused file gets plain words, with the real error in sight beneath them', async ({ page }) => {
  await page.goto('learn/deployments.html#6');
  await append(page, 5, '\n  replicas: 2');
  await button(page, 'Apply').click();
  const feedback = page.locator('[data-tone=bad]', { hasText: 'It still needs a selector' });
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

test('code of several lines keeps its indentation, and the terminal scrolls back to the marked line', async ({
  page,
}) => {
  await page.goto(`learn/index.html#lesson=${await toPayload(READING, 'lesson')}`);
  const lines = page.getByRole('main').locator('code', { hasText: 'configMapRef' }).first();
  await expect.poll(() => lines.innerText()).toBe('envFrom:\n  - configMapRef:');
  await run(page, 'kubectl describe node kind-worker');
  await expect(page.getByRole('log')).toContainText('Allocated resources');
  await expect(page.locator('.xterm-rows')).toContainText('Roles:');
});
