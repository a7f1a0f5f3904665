import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { test as base } from '@playwright/test';

export interface OwnServer {
  readonly url: string;
  readonly kubeconfig: string;
}

/** Tests with all that `npm run classroom` starts, on this computer alone. */
export const test = base.extend<{ own: OwnServer }>({
  // biome-ignore lint/correctness/noEmptyPattern: Playwright reads from the pattern which fixtures are needed.
  own: async ({}, use) => {
    const server = spawn(process.execPath, ['bin/kube-orrery.mjs', 'classroom', '--host', '127.0.0.1', '--port', '0']);
    const said = String((await once(server.stdout, 'data'))[0]);
    await use({
      url: /http:\S+/.exec(said)?.[0] ?? said,
      kubeconfig: /KUBECONFIG='?([^'\n]+)/.exec(said)?.[1] ?? said,
    });
    server.kill();
  },
});
