import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { type AddressInfo, createServer } from 'node:net';
import { expect } from '@playwright/test';
import { type OtherBrowser, PATIENT } from './other-browser.ts';

/** Starts WebKitGTK's driver on a display of its own, and speaks W3C WebDriver to a browser in it. */
export async function launchWebKit(driver: string): Promise<OtherBrowser> {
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
    await expect(() => fetch(`http://127.0.0.1:${port}/status`)).toPass(PATIENT);
    session = (await call('', { capabilities: { alwaysMatch: { timeouts: { script: PATIENT.timeout } } } })).sessionId;
    await send('window/rect', { width: 1280, height: 900 });
  } catch (error) {
    stop();
    throw error;
  }
  const evaluate = (expression: string) => send('execute/sync', { script: `return ${expression}`, args: [] });
  const idOf = async (element: string): Promise<unknown> => Object.values(await evaluate(element))[0];
  return {
    open: (url) => send('url', { url }),
    reload: () => send('refresh'),
    enterFrame: async (element) => send('frame', { id: await evaluate(element) }),
    evaluate,
    click: async (element) => send(`element/${await idOf(element)}/click`),
    type: async (element, text) => send(`element/${await idOf(element)}/value`, { text }),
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
