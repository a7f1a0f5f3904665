import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { type AddressInfo, createServer } from 'node:net';
import { expect } from '@playwright/test';

/** Keys without a letter, as WebDriver numbers them. */
export const KEYS = { enter: '\uE007', control: '\uE009', release: '\uE000' };

/** The few commands of W3C WebDriver that the journeys need. Neither Playwright nor Puppeteer drives WebKitGTK. */
export interface WebKit {
  open(url: string): Promise<void>;
  reload(): Promise<void>;
  /** Later commands are about the frame that the expression finds. */
  enterFrame(expression: string): Promise<void>;
  evaluate(expression: string): Promise<unknown>;
  /** The id of a control or a part of the diagram with that name, as soon as it is shown. */
  control(name: RegExp): Promise<string>;
  click(name: RegExp): Promise<void>;
  type(name: RegExp, keys: string): Promise<void>;
  close(): Promise<void>;
}

// The editor is in a shadow root.
const FIND = `
  const within = (root) => [...root.querySelectorAll('*')].flatMap((one) => one.shadowRoot ? within(one.shadowRoot) : one);
  return within(document).find((one) =>
    one.matches(':is(button, a, input, [role="button"], [role="textbox"]):not(:disabled)') && one.checkVisibility() &&
    new RegExp(arguments[0]).test(one.getAttribute('aria-label') ?? one.textContent.trim())) ?? null`;

/** Starts the driver on a display of its own, and a browser in it. */
export async function launchWebKit(driver: string): Promise<WebKit> {
  const port = await freePort();
  const group = spawn('xvfb-run', ['-a', '-s', '-screen 0 1280x900x24', driver, `--port=${port}`], {
    detached: true,
    stdio: 'ignore',
    // Painting with OpenGL in software costs several times as much.
    env: { ...process.env, WEBKIT_DISABLE_COMPOSITING_MODE: '1' },
  });
  const stop = (): void => void (group.pid !== undefined && process.kill(-group.pid));
  const call = async (path: string, body: object = {}, method = 'POST') => {
    const response = await fetch(`http://127.0.0.1:${port}/session${path}`, { method, body: JSON.stringify(body) });
    const { value } = await response.json();
    if (!response.ok) throw new Error(`${path}: ${value.error}: ${value.message}`);
    return value;
  };
  let session = '';
  const send = (path: string, body?: object) => call(`/${session}/${path}`, body);
  try {
    await expect(() => fetch(`http://127.0.0.1:${port}/status`)).toPass({ timeout: 60_000 });
    session = (await call('', { capabilities: {} })).sessionId;
    await send('window/rect', { width: 1280, height: 900 });
  } catch (error) {
    stop();
    throw error;
  }
  const evaluate = (expression: string) => send('execute/sync', { script: `return ${expression}`, args: [] });
  const control = async (name: RegExp): Promise<string> => {
    const find = () => send('execute/sync', { script: FIND, args: [name.source] });
    let found: object | null = null;
    await expect.poll(async () => (found = await find()), { message: `${name}`, timeout: 60_000 }).not.toBeNull();
    return String(Object.values(found ?? {})[0]);
  };
  return {
    open: (url) => send('url', { url }),
    reload: () => send('refresh'),
    enterFrame: async (expression) => send('frame', { id: await evaluate(expression) }),
    evaluate,
    control,
    click: async (name) => send(`element/${await control(name)}/click`),
    type: async (name, text) => send(`element/${await control(name)}/value`, { text }),
    close: () => call(`/${session}`, {}, 'DELETE').finally(stop),
  };
}

async function freePort(): Promise<number> {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  await once(server.close(), 'close');
  return port;
}
