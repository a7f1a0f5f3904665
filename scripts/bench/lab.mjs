// `npm run bench -- page-lab-next`: how many times as long the next page of a 30-minute lab takes to open as an empty lab.
import { median } from './visits.mjs';

const VISITS = Number(process.env.VISITS ?? 5);
const PATIENCE_MS = 180_000;
const LAB_MS = 30 * 60_000;

/** What a reader does in each of six parts of a workshop. */
const partOf = (app) => [
  `kubectl create deployment ${app} --image=nginx:1.27 --replicas=2`,
  `kubectl expose deployment ${app} --port=80`,
  'kubectl get pods -o wide',
  `kubectl set image deployment/${app} nginx=nginx:1.28`,
  `kubectl describe deployment ${app}`,
  `kubectl exec deployment/${app} -- curl -s ${app}`,
  `kubectl get deployment ${app} -o yaml > ${app}.yaml`,
];

const COMMANDS = [
  'kind create cluster',
  ...['a', 'b', 'c', 'd', 'e', 'f'].flatMap(partOf),
  'helm create shop',
  'helm install shop ./shop',
];

export async function nextPageOfLab(page, base) {
  page.setDefaultTimeout(PATIENCE_MS);
  await page.addInitScript(watchLab);
  await page.goto(new URL('LICENSES.txt', base).href);
  await work(page, await openLab(page, base, 'long'));
  const empty = [];
  const long = [];
  for (let visit = 0; visit < VISITS; visit++) {
    empty.push(await timeToOpen(page, base, `empty-${visit}`));
    long.push(await timeToOpen(page, base, 'long'));
  }
  if (process.env.EACH) console.error({ empty, long });
  return {
    ratio: median(long) / median(empty),
    empty: { value: median(empty), unit: 'ms' },
    long: { value: median(long), unit: 'ms' },
  };
}

/** Loads a page in which the lab of that name was open, and adds the script. The browser's cache stays warm. */
async function openLab(page, base, name) {
  await page.reload();
  await page.evaluate((key) => {
    sessionStorage.setItem(key, 'begun');
    globalThis.began = performance.now();
  }, `orrery.lab / ${name}`);
  await page.addScriptTag({ url: new URL(`lab.js?name=${name}`, base).href });
  await page.waitForFunction(() => globalThis.openedMs, null, { polling: 200 });
  return page.frames().at(-1);
}

async function timeToOpen(page, base, name) {
  await openLab(page, base, name);
  return page.evaluate(() => globalThis.openedMs);
}

async function work(page, panel) {
  const prompt = panel.locator('[data-prompt]');
  for (const command of COMMANDS) {
    await prompt.fill(command, { force: true });
    await prompt.press('Enter');
    await panel.evaluate(
      (ms) => {
        globalThis.engine.postMessage({ type: 'advance', ms });
        globalThis.engine.postMessage({ type: 'play' });
      },
      Math.ceil(LAB_MS / COMMANDS.length),
    );
  }
  await panel.getByRole('log').getByText('STATUS: deployed').waitFor({ state: 'attached' });
  // As long as a reader takes to find the link to the next page.
  await page.waitForTimeout(10_000);
}

/** Runs in the page and its frames. The lab is open once the map has its nodes and the terminal its prompt. */
function watchLab() {
  const { postMessage } = Worker.prototype;
  Worker.prototype.postMessage = function (message) {
    globalThis.engine = this;
    postMessage.call(this, message);
  };
  const look = () => {
    const isOpen = ['[data-prompt]', '[aria-label^="Node "]'].every((selector) => document.querySelector(selector));
    if (isOpen) top.openedMs = top.performance.now() - top.began;
    else requestAnimationFrame(look);
  };
  if (top !== self) look();
}
