/** Steps in the browsers that people have and Playwright does not drive: see firefox.ts and webdriver.ts. */
import { expect } from '@playwright/test';
import type { ToWorker } from '../src/model/channel/messages.ts';

/** Keys without a letter, as WebDriver numbers them. Control stays down until the end of a text. */
export const KEYS = { enter: '\uE007', control: '\uE009' };

/** These browsers paint in software, and take several times as long as Chromium. */
export const PATIENT = { timeout: 90_000 };

/** The few commands that the journeys need. An `element` is an expression that finds one in the page. */
export interface OtherBrowser {
  open(url: string): Promise<void>;
  reload(): Promise<void>;
  /** Until the next page is opened, commands are about that frame. */
  enterFrame(element: string): Promise<void>;
  evaluate(expression: string): Promise<unknown>;
  click(element: string): Promise<void>;
  type(element: string, keys: string): Promise<void>;
  close(): Promise<void>;
}

/** Finds a visible control or part of the diagram by its name. The editor and figures are in shadow roots. */
export const named = (name: RegExp): string => `(() => {
  const within = (root) => [...root.querySelectorAll('*')].flatMap((one) => one.shadowRoot ? within(one.shadowRoot) : one);
  return within(document).find((one) =>
    one.matches(':is(button, a, input, select, [role="button"], [role="textbox"]):not(:disabled)') &&
    one.checkVisibility() && ${name}.test(one.getAttribute('aria-label') ?? one.textContent.trim()));
})()`;

export const isShown = (name: RegExp): string => `${named(name)} !== undefined`;
export const hasText = (text: string): string => `document.body.textContent.includes(${JSON.stringify(text)})`;

const PAGE_AS_TEXT = `[
  document.body.innerText.replaceAll(/\\s+/g, ' '),
  ...[...document.querySelectorAll('input')].map((one) => 'Input: ' + one.value),
  ...[...document.querySelectorAll('[role="button"][aria-label]')].map((one) => one.getAttribute('aria-label')),
].join('\\n')`;

/** Waits until an expression is true in the page. A failure quotes the page, because there is no screenshot. */
export async function until(browser: OtherBrowser, condition: string): Promise<void> {
  try {
    await expect.poll(() => browser.evaluate(condition), { message: condition, ...PATIENT }).toBe(true);
  } catch (cause) {
    throw new Error(`The page did not get there. It shows:\n${await browser.evaluate(PAGE_AS_TEXT)}`, { cause });
  }
}

/** Clicks a control as soon as it is shown and stands still. */
export async function click(browser: OtherBrowser, name: RegExp): Promise<void> {
  const standsStill = `(async () => {
    const element = ${named(name)};
    const place = () => JSON.stringify(element?.getBoundingClientRect());
    const before = place();
    for (let i = 0; i < 2; i++) await new Promise(requestAnimationFrame);
    return element?.isConnected === true && place() === before;
  })()`;
  await until(browser, standsStill);
  await browser.click(named(name));
}

export async function type(browser: OtherBrowser, name: RegExp, keys: string): Promise<void> {
  await until(browser, isShown(name));
  await browser.type(named(name), keys);
}

/**
 * What `advance` in time.ts is for Chromium. These drivers cannot enter a worker, so the page notes which one it sends
 * the next act to. The returned function then advances virtual time in that engine until a condition holds.
 */
export async function takeClock(browser: OtherBrowser): Promise<(condition: string) => Promise<void>> {
  const act: ToWorker['type'] = 'input';
  const step: ToWorker = { type: 'advance', ms: 2_000 };
  await browser.evaluate(`(() => {
    const { postMessage } = Worker.prototype;
    Worker.prototype.postMessage = function (message) {
      if (message.type === '${act}') window.engine = this;
      postMessage.call(this, message);
    };
  })()`);
  return (condition) => until(browser, `${condition} || (window.engine?.postMessage(${JSON.stringify(step)}), false)`);
}
