import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { test } from '@playwright/test';
import { visitInstalled } from '../installed.ts';

test('the last commit installs from its git URL, and serves the page, the manual and a lab', async ({ page }) => {
  const home = mkdtempSync(join(tmpdir(), 'orrery-'));
  try {
    writeFileSync(join(home, 'package.json'), '{}');
    execFileSync('npm', ['install', '--no-audit', `git+${pathToFileURL('.')}`], { cwd: home });
    await visitInstalled(page, home);
  } finally {
    rmSync(home, { recursive: true });
  }
});
