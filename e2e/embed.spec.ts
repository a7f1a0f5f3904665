import { readFileSync } from 'node:fs';
import type { FrameLocator } from '@playwright/test';
import { expect, type Page, test } from '@playwright/test';
import type { Stop } from '../src/lessons/format/lesson.ts';
import { EXAMPLE, lessonOf } from '../src/lessons/homework/test-example.ts';
import { fromPayload, toPayload } from '../src/runs/file/payload.ts';
import { FRAME_WORDS } from '../src/ui/pages/embed/poster/words.ts';
import { chooseInShareMenu } from './acts.ts';
import { findings } from './findings.ts';
import { button, node, plug, service } from './locators.ts';
import { type SomeHost, someHost } from './some-host.ts';
import { like, pattern, say } from './words.ts';

test.use({ reducedMotion: 'reduce' });

const APPLIED = say('cluster/steps.copies-wanted.text', { app: 'web', copies: 3 });
const SET_MADE = like('cluster/steps.set-made.text', { app: 'web', copies: 3 });
const QUESTION_STOP = lessonOf(EXAMPLE).stops[1] as Stop;
const WRONG_ANSWER = QUESTION_STOP.question?.answers.find(({ right }) => !right)?.text as string;

let docs: SomeHost | undefined;
test.afterEach(() => docs?.close());

/** Opens somebody's page, of another origin; what its embeds say comes into the list. */
async function inDocs(page: Page, body: string): Promise<Record<string, unknown>[]> {
  const heard: Record<string, unknown>[] = [];
  await page.exposeFunction('hear', (said: Record<string, unknown>) => heard.push(said));
  const listen = '<script>addEventListener("message", ({ data }) => hear(data))</script>';
  docs = await someHost('/', { pages: { '/': `<!doctype html><title>Docs</title>${listen}${body}` } });
  await page.goto(docs.url);
  return heard;
}

const scenarioFrame = (home: string | undefined, name: string): string =>
  `<iframe id="${name}" sandbox="allow-scripts" width="620" height="520" src="${home}embed.html?scenario=${name}"></iframe>`;

/** All sentences that the embeds have reported. The stage shows each only for a while. */
const sentencesIn = (heard: readonly Record<string, unknown>[]): string => heard.map(({ sentence }) => sentence).join();

/** Starts an embed, and takes it back to its first step, however far it has played by then. */
async function startAndHold(embed: FrameLocator): Promise<void> {
  await button(embed, FRAME_WORDS.play).click();
  // A pause before the first step would hold it there, where the slider is at 0 already.
  await expect(embed.locator('[data-part="Deployment/default/web"]')).toBeAttached();
  await button(embed, say('figure-player.pause')).click();
  await embed.getByRole('slider', { name: say('figure-player.position') }).fill('0');
  await expect(embed.locator('[data-stage]')).toContainText(APPLIED);
}

test('an embed is a still picture until Play, and then tells its story', { tag: '@quick' }, async ({
  page,
  baseURL,
}) => {
  const asked: string[] = [];
  page.on('request', (request) => asked.push(request.url()));
  const heard = await inDocs(page, scenarioFrame(baseURL, 'deploy'));
  const embed = page.frameLocator('iframe');
  await expect(embed.getByText(APPLIED)).toBeVisible();
  expect(asked.filter((url) => /player|worker|font/.test(url))).toEqual([]);
  await startAndHold(embed);
  await button(embed, say('embed.next')).click();
  await expect(embed.locator('[data-stage]')).toContainText(SET_MADE);
  await expect.poll(() => sentencesIn(heard)).toMatch(pattern`^,*${APPLIED}.*${SET_MADE}`);
  await embed.getByRole('slider', { name: say('figure-player.position') }).fill('100');
  await expect(service(embed, 'web', 3)).toBeVisible();
});

test('on a phone, a reader acts on the map, takes the run along, and starts again', { tag: '@long' }, async ({
  page,
  baseURL,
}) => {
  const sandbox = 'allow-scripts allow-popups allow-popups-to-escape-sandbox';
  const heard = await inDocs(
    page,
    `<iframe sandbox="${sandbox}" width="375" height="560" src="${baseURL}embed.html?scenario=scale"></iframe>`,
  );
  const embed = page.frameLocator('iframe');
  const off = say('scene.node.noPower');
  // This plug is on the still picture.
  await plug(embed, 'kind-worker3').click();
  await expect(node(embed, 'kind-worker3', off)).toBeInViewport({ ratio: 1 });
  await expect
    .poll(() => sentencesIn(heard))
    .toMatch(like('cluster/steps.broken.text', { kind: 'node_power_off', target: 'kind-worker3' }));

  await embed.locator('[data-part^="Pod/default/"]').first().click();
  await button(embed, say('embed.deletePod')).click();
  await expect
    .poll(() => sentencesIn(heard))
    .toMatch(like('cluster/steps.pods-deleted.text', { isEviction: 'false', pods: 1 }));
  await button(embed, say('scene.lists.scaleUp', { name: 'web' })).click();
  const link = embed.getByRole('link', { name: say('embed.open') });
  await expect
    .poll(async () => fromPayload((await link.getAttribute('href'))?.split('#run=')[1] ?? '', 'run'))
    .toMatch(/node-power-off.*"delete".*"replicas": ?7/s);
  const [whole] = await Promise.all([page.waitForEvent('popup'), link.click()]);
  await expect(node(whole, 'kind-worker3', off)).toBeVisible();
  await whole.close();

  await page.evaluate("frames[0].postMessage({ orrery: 1, command: 'rest' }, '*')");
  await button(embed, FRAME_WORDS.goOn).click();
  await expect(node(embed, 'kind-worker3', off)).toBeVisible();
  await button(embed, say('embed.restart')).first().click();
  await expect(node(embed, 'kind-worker3', 'Ready')).toBeVisible();

  // The page's own story is still there after a reader's act.
  await plug(embed, 'kind-worker').click();
  await expect(node(embed, 'kind-worker', off)).toBeVisible();
  // The timeline also leads to steps that have not been played yet.
  await page.evaluate("frames[0].postMessage({ orrery: 1, command: 'pause' }, '*')");
  const timeline = embed.getByRole('slider');
  await expect(timeline).toHaveAttribute('aria-valuetext', /\d\D+\d/);
  await timeline.fill('100');
  await expect(node(embed, 'kind-worker', /.*NotReady/)).toBeVisible();
  await page.evaluate("frames[0].postMessage({ orrery: 1, command: 'seek', to: 1, at: 'end' }, '*')");
  await expect(service(embed, 'web', 6)).toBeVisible();
  expect(heard.filter(({ event }) => event === 'error')).toEqual([]);
});

test('one embed at a time has an engine, each keeps its place, and acts need permission', { tag: '@long' }, async ({
  page,
  baseURL,
}) => {
  const heard = await inDocs(page, scenarioFrame(baseURL, 'deploy') + scenarioFrame(baseURL, 'too-big'));
  const one = page.frameLocator('#deploy');
  const other = page.frameLocator('#too-big');
  await startAndHold(one);
  await button(one, say('embed.next')).click();
  await expect(one.locator('[data-stage]')).toContainText(SET_MADE);
  await page.evaluate("frames[0].postMessage({ orrery: 1, command: 'act', act: 'kubectl delete deploy web' }, '*')");
  await expect.poll(() => heard.map(({ message }) => message).join()).toContain('Acts are refused');
  await button(other, FRAME_WORDS.play).click();
  await expect(other.locator('[data-stage]')).toContainText('too-big');
  await expect.poll(() => page.workers().length).toBe(1);
  await expect(one.getByText(SET_MADE)).toBeVisible();
  await button(one, FRAME_WORDS.goOn).click();
  await button(one, say('figure-player.pause')).click();
  const timeline = one.getByRole('slider', { name: say('figure-player.position') });
  await expect(timeline).toHaveAttribute(
    'aria-valuetext',
    like('story-controls.placeOf', { place: /[2-9]/, count: /\d+/ }),
  );
  await timeline.press('Home');
  await expect(one.locator('[data-stage]')).toContainText(APPLIED);
});

test("the element plays an author's lesson, follows the theme, and is driven by its page", { tag: '@long' }, async ({
  page,
  baseURL,
}) => {
  const element = `<kube-orrery allow-acts lesson="${await toPayload(EXAMPLE, 'lesson')}"></kube-orrery>`;
  const heard = await inDocs(page, `<script src="${baseURL}kube-orrery.js"></script>${element}`);
  const frame = page.frameLocator('iframe');
  await page.evaluate(`document.querySelector('kube-orrery').seek(${JSON.stringify(QUESTION_STOP.name)})`);
  const link = frame.getByRole('link', { name: say('embed.open') });
  await expect(frame.getByRole('button', { name: WRONG_ANSWER })).toBeVisible();
  // The question takes no room from the picture.
  await expect(page.locator('iframe')).toHaveCSS('height', '760px');
  await page.evaluate("document.body.style.cssText = 'color: white; background: #102030'");
  await expect(frame.getByRole('main')).toHaveCSS('background-color', 'rgb(16, 32, 48)');
  await expect(async () => {
    const payload = (await link.getAttribute('href'))?.split('#run=')[1] ?? '';
    expect(JSON.parse(await fromPayload(payload, 'run')).sight.lesson.place.index).toBe(1);
  }).toPass();
  const [whole] = await Promise.all([page.waitForEvent('popup'), link.click()]);
  await expect(whole.getByRole('button', { name: WRONG_ANSWER })).toBeVisible();
  await whole.close();
  await frame.getByRole('button', { name: WRONG_ANSWER }).click();
  await expect.poll(() => heard).toContainEqual(expect.objectContaining({ event: 'answered', right: false }));
  await expect
    .poll(() => sentencesIn(heard))
    .toMatch(like('cluster/steps.pods-deleted.text', { isEviction: 'false', pods: 1 }));
  await page.evaluate("document.querySelector('kube-orrery').act('kubectl cordon kind-worker3')");
  await expect(async () => {
    await page.evaluate("document.querySelector('kube-orrery').next()");
    expect(sentencesIn(heard)).toMatch(like('cluster/steps.node-closed.text', { node: 'kind-worker3' }));
  }).toPass();
});

test('a lesson comes from another server that allows it', { tag: '@long' }, async ({ page }) => {
  docs = await someHost('/', { pages: { '/mine.yaml': EXAMPLE }, headers: { 'access-control-allow-origin': '*' } });
  await page.goto(`embed.html?lesson=${docs.url}mine.yaml&from=${QUESTION_STOP.name}&autoplay=1`);
  await expect(page.getByRole('button', { name: WRONG_ANSWER })).toBeVisible();
});

test('Copy embed cuts a run, and its snippet shows that part', { tag: '@long' }, async ({ page }) => {
  const link = readFileSync('src/testing/testdata/released/deploy-and-node-death.link.txt', 'utf8').trim();
  await page.goto(`index.html${link.slice(link.indexOf('#'))}`);
  await expect(page.getByText(like('app.loaded'))).toBeVisible();
  await chooseInShareMenu(page, say('commands.copy-embed'));
  await page.getByLabel(say('embed.from')).selectOption({ index: 1 });
  const snippet = page.getByLabel(say('embed.into', { file: 'index.html' }));
  await expect(snippet).toHaveValue(/from=.*picture=/);
  const heard = await inDocs(page, await snippet.inputValue());
  const powerLost = like('cluster/steps.broken.text', { kind: 'node_power_off', target: /kind-worker\d?/ });
  const frame = page.frameLocator('iframe');
  await expect(frame.getByText(powerLost)).toBeVisible();
  await button(frame, FRAME_WORDS.play).click();
  await button(frame, say('figure-player.pause')).click();
  await expect.poll(() => sentencesIn(heard)).toMatch(pattern`^,*${powerLost}`);
  await frame.getByRole('slider', { name: say('figure-player.position') }).fill('0');
  await expect(frame.locator('[data-stage]')).toContainText(powerLost);
  await expect(button(frame, say('embed.previous'))).toBeDisabled();
});

test('what cannot be shown is said in the frame', { tag: '@long' }, async ({ page }) => {
  await page.goto('embed.html#run=AAAA');
  await expect(page.getByRole('alert')).toContainText('the link is damaged');
  expect(await findings(page)).toEqual([]);
  await page.goto('embed.html?lesson=nothing&autoplay=1');
  await expect(page.getByRole('alert')).toContainText('nothing');
  await page.goto('embed.html?from=9&autoplay=1');
  await expect(page.getByRole('alert')).toContainText(like('embed.noStop', { given: '9' }));
});
