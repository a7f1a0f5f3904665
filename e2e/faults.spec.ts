import { expect, type Locator, type Page, test } from '@playwright/test';
import { stepsSoFar } from './acts.ts';
import { breakButton, lowerBar, storyPlace } from './bars.ts';
import { untilDrawn } from './drawn.ts';
import { findings } from './findings.ts';
import { wireOf } from './free-play.ts';
import { apiServer, button, node, openCluster } from './locators.ts';
import { like, pattern, say } from './words.ts';

test.beforeEach(async ({ page }) => {
  await openCluster(page);
  await untilDrawn(page);
});

const EVERYTHING_ELSE = say('cluster/names.everythingElse');

/** The sentence of a partition, which names its mark on the map. */
function cutOf(who: string, whom: string, count = 1): string {
  return say('cluster/faults.partition.begun', { isOneWay: false, who, Who: who, whom, count });
}

const markOf = (page: Page, fault: string | RegExp): Locator => button(page.locator('.react-flow'), fault);

const repairOf = (page: Page, fault: string | RegExp): Locator =>
  button(
    page
      .getByRole('region', { name: say('health.title') })
      .getByRole('listitem')
      .filter({ hasText: fault }),
    pattern`^${say('health.repair')}$`,
  );

const onControlPlane = (name: string): string => say('cluster/names.onMachine', { name, host: 'kind-control-plane' });

async function chooseByKeyboard(page: Page, name: string): Promise<void> {
  const item = page.getByRole('menuitem', { name });
  await expect(item).toBeVisible();
  while (!(await item.evaluate((element) => element === document.activeElement)))
    await page.keyboard.press('ArrowDown');
  await page.keyboard.press('Enter');
}

test('a node is cut off from the diagram by keyboard, and connected again', async ({ page }) => {
  await node(page, 'kind-worker2', 'Ready').focus();
  await page.keyboard.press('b');
  await chooseByKeyboard(page, say('commands.cut-off'));
  const cut = markOf(page, cutOf('kind-worker2', EVERYTHING_ELSE)).first();
  await cut.focus();
  await page.keyboard.press('Enter');
  await repairOf(page, cutOf('kind-worker2', EVERYTHING_ELSE)).press('Enter');
  await expect(cut).toBeHidden();
});

test('a line is cut by keyboard, from the menu of what it ends at', { tag: '@long' }, async ({ page }) => {
  await node(page, 'kind-worker').focus();
  await page.keyboard.press('b');
  const name = say('active-faults.on', { part: say('components.apiserver'), host: 'kind-control-plane' });
  await chooseByKeyboard(page, say('faults.lineTo', { name }));
  await chooseByKeyboard(page, say('faults.cut'));
  const cut = cutOf('kind-worker', onControlPlane(say('cluster/names.components.apiserver')));
  await expect(markOf(page, cut)).toHaveCount(1);
  await expect(node(page, 'kind-worker')).toBeFocused();
});

test('a planned fault can be called off; a step goes to it, and the past shows what was down', {
  tag: '@long',
}, async ({ page }) => {
  const broken = say('cluster/faults.node-power-off.begun', { target: 'kind-control-plane' });
  const inHalfAMinute = say('active-faults.inTime', { time: '30 s' });
  const told = (text: string | RegExp) => expect(lowerBar(page)).toContainText(text);
  const plan = async (): Promise<void> => {
    await node(page, 'kind-control-plane').focus();
    await page.keyboard.press('b');
    await chooseByKeyboard(page, say('faults.more'));
    const dialog = page.getByRole('dialog', { name: like('faults.titleOf') });
    await expect(dialog.getByLabel(say('faults.what'))).toBeFocused();
    await dialog.getByLabel(say('faults.when')).selectOption({ label: inHalfAMinute });
    await dialog.getByLabel(say('faults.what')).selectOption({ label: say('cluster/faults.node-power-off.title') });
    await button(dialog, say('faults.doIt')).click();
    await told(say('cluster/facts.fault-planned', { seconds: 30, broken }));
  };
  await plan();
  await breakButton(page, 0, 1).click();
  const planned = page.getByRole('dialog').getByRole('listitem');
  await expect(planned).toContainText(`${broken} ${inHalfAMinute}`);
  await button(planned, `${say('active-faults.callOff')}: ${broken}`).click();
  await page.keyboard.press('Escape');
  await expect(breakButton(page, 0, 1)).toBeHidden();
  await plan();
  // Both plans have the same sentence, so only the list of steps shows that the second one has been told.
  const title = say('cluster/steps.outside-told.title', { about: 'fault_planned' });
  await expect.poll(async () => (await stepsSoFar(page)).filter((step) => step.includes(title)).length).toBe(2);
  await expect(storyPlace(page, 1, 2)).toBeVisible();
  await page.keyboard.press('.');
  await expect(breakButton(page, 1)).toBeVisible();
  await told(like('cluster/steps.broken.text', { kind: 'node_power_off', target: 'kind-control-plane' }));
  await told(say('diagram.later', { time: '30 s' }));
  // What comes with a seek knows nothing of what was there before.
  await page.getByRole('slider', { name: say('timeline.scrubber') }).focus();
  await page.keyboard.press('Home');
  await expect(apiServer(page)).toBeVisible();
  await page.keyboard.press('End');
  await expect(apiServer(page, say('scene.down'))).toBeVisible();
});

test('a partition is drawn in the dialog, counts down, and heals', { tag: '@long' }, async ({ page }) => {
  await page.keyboard.press('b');
  const dialog = page.getByRole('dialog', { name: say('faults.title') });
  await dialog.getByLabel(say('faults.what')).selectOption({ label: say('cluster/faults.partition.title') });
  const side = (name: string, label: string) =>
    dialog.getByRole('radiogroup', { name, exact: true }).getByRole('radio', { name: label });
  const doIt = button(dialog, say('faults.doIt'));
  await doIt.click();
  await expect(dialog.getByRole('alert')).toHaveText('partition: the first side (target) is empty');
  await side('kind-worker', say('faults.sideA')).press('Space');
  await side('kind-worker3', say('faults.sideA')).press('Space');
  await side('kind-control-plane', say('faults.sideB')).press('Space');
  await dialog.getByLabel(say('faults.howLong')).selectOption({ label: say('faults.forTime', { time: '30 s' }) });
  expect(await findings(page, 'dialog')).toEqual([]);
  await doIt.click();
  await expect(dialog).toBeHidden();

  await breakButton(page, 1).click();
  const cut = cutOf('kind-worker and kind-worker3', 'kind-control-plane', 2);
  const healsIn = like('active-faults.healsIn', { time: /(30|29) s/ });
  await expect(dialog.getByRole('listitem')).toContainText(healsIn);
  await page.keyboard.press('Escape');
  // It stands above the map, and is marked on each of the two nodes.
  await expect(markOf(page, cut)).toHaveCount(1);
  await expect(page.locator('[data-id^="notes/node/"]').getByText(say('map.node.isCutOffShort'))).toHaveCount(2);
  await breakButton(page, 1).click();
  await expect(button(dialog, say('health.repair'))).toBeHidden();
  await button(dialog, say('health.problems')).click();
  await repairOf(page, cut).click();
  await expect(breakButton(page, 1)).toBeHidden();
});

test('of many machines the dialog shows some, and finds the others by name', { tag: '@long' }, async ({ page }) => {
  await page.goto('index.html?paused&seed=1&workers=50');
  await expect(button(page, like('map.node.folded', { count: /4\d/ }))).toBeVisible();
  await page.keyboard.press('b');
  const dialog = page.getByRole('dialog', { name: say('faults.title') });
  await dialog.getByLabel(say('faults.narrow', { count: 51 })).fill('worker47');
  await expect(dialog.getByLabel(say('faults.targets.machine'))).toHaveValue('kind-worker47');
  await dialog.getByLabel(say('faults.what')).selectOption({ label: say('cluster/faults.partition.title') });
  await expect(dialog.getByRole('radiogroup')).toHaveCount(12);
  await dialog.getByLabel(say('faults.narrow', { count: 52 })).fill('worker42');
  await dialog
    .getByRole('radiogroup', { name: 'kind-worker42' })
    .getByRole('radio', { name: say('faults.sideA') })
    .press('Space');
  await dialog.getByLabel(say('faults.components')).check();
  await dialog.getByLabel(like('faults.narrow', { count: /\d+/ })).fill('scheduler');
  // What was chosen stays to be seen.
  await expect(dialog.getByRole('radiogroup')).toHaveCount(2);
  await dialog
    .getByRole('radiogroup', { name: /^scheduler@/ })
    .getByRole('radio', { name: say('faults.sideB') })
    .press('Space');
  await button(dialog, say('faults.doIt')).click();
  await breakButton(page, 1).click();
  await expect(dialog.getByRole('listitem')).toContainText(
    cutOf('kind-worker42', onControlPlane(say('cluster/names.components.scheduler'))),
  );
});

test('a connection is slowed down from its line', { tag: '@long' }, async ({ page }) => {
  const { x, y } = await wireOf(page, 'kind-worker');
  await page.mouse.click(x, y, { button: 'right' });
  await page.getByRole('menuitem', { name: say('faults.slow') }).click();
  const whom = onControlPlane(say('cluster/names.components.apiserver'));
  const fault = like('cluster/faults.link-latency.begun', { who: 'kind-worker', whom });
  const mark = markOf(page, fault);
  await expect(mark).toHaveCount(1);
  await mark.click();
  await repairOf(page, fault).click();
  await expect(mark).toBeHidden();
});

test('two sides are chosen on the diagram by keyboard, and cut from each other', { tag: '@long' }, async ({ page }) => {
  const bar = page.getByRole('region', { name: say('faults.drawing') });
  await node(page, 'kind-worker2', 'Ready').focus();
  await page.keyboard.press('x');
  await expect(button(bar, say('cluster/faults.partition.title'))).toBeDisabled();
  await expect(node(page, 'kind-worker2', 'Ready')).toBeFocused();
  await page.keyboard.press('Enter');
  // The node's plug lies between the two.
  for (const key of ['ArrowRight', 'ArrowRight']) await page.keyboard.press(key);
  await page.keyboard.press('Enter');
  await expect(button(bar, `${say('faults.sideA')} kind-worker2, kind-worker3`)).toBeVisible();
  await node(page, 'kind-control-plane', 'Ready').focus();
  await page.keyboard.press('b');
  await expect(bar.getByRole('status')).toHaveText(
    say('active-faults.wasPut', { side: 'b', name: 'kind-control-plane' }),
  );
  expect(await findings(page)).toEqual([]);
  await page.keyboard.press('Escape');
  await expect(bar).toBeHidden();
  await page.keyboard.press('x');
  await page.keyboard.press('a');
  await button(bar, say('cluster/faults.partition.title')).click();
  await expect(bar).toBeHidden();
  await expect(markOf(page, cutOf('kind-control-plane', EVERYTHING_ELSE)).first()).toBeVisible();
});
