// The page of `npm run bench -- page-overload-task`: three slow pods get the most requests that one group of users may send.
import { deflateRawSync } from 'node:zlib';
import { webApp } from '../run/web-app.mjs';

const CONTAINER =
  "{ name: web, image: 'web:1', resources: { limits: { cpu: 500m } }, livenessProbe: { httpGet: { port: 80 } } }";
const APP = `
apiVersion: v1
kind: ConfigMap
metadata: { name: orrery-images }
data: { web: '{ image: web, ports: [80], answerCpuMs: 50 }' }
---
${webApp(CONTAINER, 'NodePort')}
`;
const USERS = { to: 'Service/default/web', perSecond: 1_000, retries: 4, patienceMs: 1_000 };
const DEPLOYED_AT = 1_000;
const ASKED_AT = 20_000;
const OPENED_AT = 26_000;

export const OVERLOADED_VIEWS = ['machines', 'apps', 'idea/load'];

/** Opens the overloaded cluster in a view, and lets it run at 1×. */
export async function openOverloaded(page, base, view) {
  const inputs = [
    { at: DEPLOYED_AT, after: 0, input: { act: 'apply', text: APP } },
    { at: ASKED_AT, after: 0, input: { act: 'ask', users: USERS } },
  ];
  await playRun(page, base, view, { options: { seed: 1 }, inputs }, OPENED_AT / 1_000);
}

/** Opens a run at one of its seconds, and lets it go on at 1×. */
export async function playRun(page, base, view, run, second) {
  const clock = await openRun(page, new URL(`index.html?speed=1&view=${view}`, base), run, second);
  await page.getByRole('button', { name: /^Play/ }).first().click();
  await clock.waitFor({ state: 'hidden', timeout: 120_000 });
}

/** Opens a run, paused at one of its seconds, and returns the clock that shows that time. */
export async function openRun(page, address, { options, inputs }, second) {
  const run = { format: 'orrery-run', version: 2, options, inputs, until: { at: second * 1_000, after: 0 } };
  const clock = page.locator('time', {
    hasText: new Date(second * 1_000).toISOString().slice(14, 19).replace(/^0/, ''),
  });
  const link = deflateRawSync(JSON.stringify(run)).toString('base64url');
  await page.goto(`${address}#run=${link}`);
  await clock.waitFor({ timeout: 120_000 });
  return clock;
}
