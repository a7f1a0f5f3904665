/** Things that many browser tests look for, by role and by the name that a screen reader speaks. */
import { expect, type FrameLocator, type Locator, type Page } from '@playwright/test';
import { like, pattern, say } from './words.ts';

type Scope = Page | Locator | FrameLocator;
type Text = string | RegExp;

export const button = (scope: Scope, name: Text): Locator => scope.getByRole('button', { name });

export const apiServer = (scope: Scope, state: Text = say('scene.running')): Locator =>
  button(scope, pattern`^${say('scene.apiServer.title')}, ${state}`);

/** `state` is what follows the name, such as `Ready` or `say('scene.node.noPower')`. */
export const node = (scope: Scope, name: Text, state: Text = ''): Locator =>
  button(scope, pattern`^${like('scene.node.label', { name })}, ${state}`);

export const plug = (scope: Scope, name: Text, language?: string): Locator =>
  button(scope, pattern`^${like('scene.node.pullPlug', { name }, language)}(?!\d)`);

/** An object of the default namespace whose name begins so, and whose description contains `detail`. */
export const object = (scope: Scope, kind: string, name: Text, detail: Text = ''): Locator =>
  button(scope, pattern`^${like('scene.named', { kind, name, namespace: 'default' })}.*${detail}`);

export const readyPod = (scope: Scope, name: Text): Locator =>
  object(scope, 'Pod', name, say('scene.summary.ready', { actual: 1, desired: 1 }));

/** With `ready`, a Service that has so many ready endpoints, of `all`. */
export const service = (scope: Scope, name: string, ready?: number, all = ready): Locator =>
  object(
    scope,
    'Service',
    pattern`${name}(?=,)`,
    ready === undefined || all === undefined ? '' : say('scene.lists.endpoints', { ready, all }),
  );

export const commandLine = (scope: Scope): Locator => scope.getByLabel(say('terminal.input'));

export const terminalOutput = (scope: Scope): Locator => scope.getByRole('log', { name: say('terminal.output') });

/** Opens the full page with those options, and waits for its cluster. */
export async function openCluster(page: Page, options = 'seed=1&paused'): Promise<void> {
  await page.goto(`index.html?${options}`);
  await expect(apiServer(page)).toBeVisible();
}
