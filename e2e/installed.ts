/** What the tests of the installed package share. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { expect, type Page } from '@playwright/test';
import { asReturning } from './free-play.ts';
import { pageOf, press, runButton, terminalOf } from './lab.ts';
import { apiServer } from './locators.ts';
import { someHost } from './some-host.ts';

const COMMAND = 'kubectl get nodes';

/** Starts the package that is installed in a folder, and visits its page, its manual and a lab that loads its script. */
export async function visitInstalled(page: Page, home: string): Promise<void> {
  const program = 'node_modules/kube-orrery/bin/kube-orrery.mjs';
  const server = spawn(process.execPath, [program, '--port', '0'], { cwd: home });
  const said = String(await once(server.stdout, 'data'));
  const site = /http:\/\/127\.0\.0\.1:\d+\//.exec(said)?.[0] ?? said;
  const lab = pageOf(`\`\`\`sh\n${COMMAND}\n\`\`\``, `${site}lab.js`);
  const workshop = await someHost('/none/', { pages: { '/lab': lab } });
  try {
    await asReturning(page);
    await page.goto(site);
    await expect(apiServer(page)).toBeVisible();
    await page.goto(`${site}manual`);
    await expect(page.getByRole('navigation', { name: 'Contents' })).toBeVisible();
    await expect(page).toHaveURL(/\/manual\/$/);
    await page.goto(new URL('/lab', workshop.url).href);
    await press(runButton(page, COMMAND));
    await expect(terminalOf(page)).toContainText(/control-plane +Ready/);
  } finally {
    workshop.close();
    server.kill();
  }
}
