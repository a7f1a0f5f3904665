// Brings a fresh clone to where `npm start` can run, with `--browser` also `npm test`, and with `--all` also `.ci/run`.
// It imports only what Node itself has, because it runs before there is a node_modules.
import { spawn } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { findBrowser, findFirefox, findWebKitDriver, hasCommand } from './browser.mjs';

const root = fileURLToPath(new URL('../..', import.meta.url));
const lockfile = fileURLToPath(new URL('../../package-lock.json', import.meta.url));
const marker = fileURLToPath(new URL('../../node_modules/.setup-hash', import.meta.url));

checkNode();
const wantsAll = process.argv.includes('--all');
await Promise.all([installDependencies(), wantsAll && installOtherPrograms()]);
// This comes last, because node_modules says which of Playwright's own browsers would do.
if (wantsAll || process.argv.includes('--browser')) await installBrowser();

function checkNode() {
  const [major = 0, minor = 0] = process.versions.node.split('.').map(Number);
  const isSupported = (major === 20 && minor >= 19) || (major === 22 && minor >= 12) || major > 22;
  if (!isSupported) stop(`Node ${process.versions.node} is too old: this needs 20.19, 22.12 or later.`);
}

/** Runs `npm ci`, unless what it would install is what is there. */
async function installDependencies() {
  const hash = createHash('sha256').update(readFileSync(lockfile)).digest('hex');
  if (existsSync(marker) && readFileSync(marker, 'utf8') === hash) return;
  console.log('Installing the dependencies (npm ci) ...');
  if (!(await runNpm('ci', '--no-audit', '--no-fund'))) stop('npm ci failed; its own message is above.');
  writeFileSync(marker, hash);
}

async function installBrowser() {
  if (findBrowser().found) return;
  console.log('No Chromium found; installing one ...');
  // Debian's package comes first, because it brings the libraries that a bare container lacks.
  // The fonts matter: a browser on a machine without any draws no text at all.
  if (canInstallPackages()) await installPackages(['chromium', 'chromium-headless-shell', 'fonts-dejavu-core']);
  // Not --with-deps: it installs a hundred packages before it finds out that it cannot download.
  if (!findBrowser().found) await runNpm('exec', '--', 'playwright', 'install', 'chromium');
  if (!findBrowser().found) {
    stop('The end-to-end tests need Chromium: install it, or set CHROMIUM_PATH to the one you have, and try again.');
  }
}

/** The other browsers, and the tools for comparing packets with those of the real kernel. */
async function installOtherPrograms() {
  const missing = [
    findFirefox() ? [] : ['firefox-esr'],
    findWebKitDriver() ? [] : ['webkit2gtk-driver', 'xvfb', 'xauth', 'dbus-x11'],
    ['ip', 'sysctl', 'iptables-restore', 'nft'].every(hasCommand) ? [] : ['iproute2', 'procps', 'iptables', 'nftables'],
  ].flat();
  if (missing.length === 0) return;
  if (!canInstallPackages()) {
    console.log(`Only root can install ${missing.join(', ')}, with apt-get. The tests that need them are skipped.`);
    return;
  }
  console.log(`Installing ${missing.join(', ')} ...`);
  if (!(await installPackages(missing))) stop('apt-get failed; its own message is above.');
}

function canInstallPackages() {
  return process.getuid?.() === 0 && hasCommand('apt-get');
}

async function installPackages(names) {
  return (
    (await run('apt-get', ['update', '-qq'])) &&
    run('apt-get', ['install', '-y', '-qq', '--no-install-recommends', ...names])
  );
}

function runNpm(...args) {
  // Under `npm start` and `npm test` npm says where it is; its .cmd shim on Windows needs a shell.
  const npm = process.env.npm_execpath;
  if (npm !== undefined && /\.c?js$/.test(npm)) return run(process.execPath, [npm, ...args]);
  return run('npm', args, process.platform === 'win32');
}

function run(command, args, shell = false) {
  const env = { ...process.env, DEBIAN_FRONTEND: 'noninteractive' };
  return new Promise((resolve) => {
    spawn(command, args, { cwd: root, stdio: 'inherit', env, shell })
      .on('error', () => resolve(false))
      .on('close', (status) => resolve(status === 0));
  });
}

function stop(sentence) {
  console.error(sentence);
  process.exit(1);
}
