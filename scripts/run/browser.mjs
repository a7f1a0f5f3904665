// Finds the browsers that the end-to-end tests and the screenshots run in. No dependencies.
import { accessSync, constants, existsSync, readdirSync, readFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { delimiter, join } from 'node:path';

const COMMANDS = [
  // It draws no window of its own around each page, which costs more than many a test.
  'chromium-headless-shell',
  'chromium',
  'chromium-browser',
  'google-chrome',
  'google-chrome-stable',
  'microsoft-edge',
];

const USUAL_PLACES = [
  '/Applications/Google Chrome.app/Contents/MacOS/Google Chrome',
  '/Applications/Chromium.app/Contents/MacOS/Chromium',
  '/Applications/Microsoft Edge.app/Contents/MacOS/Microsoft Edge',
  'C:\\Program Files\\Google\\Chrome\\Application\\chrome.exe',
  'C:\\Program Files (x86)\\Google\\Chrome\\Application\\chrome.exe',
  'C:\\Program Files (x86)\\Microsoft\\Edge\\Application\\msedge.exe',
];

const FIREFOX_PLACES = [
  '/Applications/Firefox.app/Contents/MacOS/firefox',
  'C:\\Program Files\\Mozilla Firefox\\firefox.exe',
];

/** Arguments that keep a test browser from talking to anyone but the page under test. */
const BROWSER_ARGS = [
  '--disable-background-networking',
  '--disable-component-update',
  '--disable-sync',
  '--no-first-run',
  '--disable-quic',
];

/**
 * These save a quarter of the CPU time: Chromium emulates no graphics card, and V8 optimises later, because a page lives
 * for seconds. The benchmarks do not use them.
 */
const LESS_WORK = [
  '--disable-gpu',
  '--js-flags=--single-threaded-gc --min-semi-space-size=32 --max-inlined-bytecode-size-cumulative=200 --invocation-count-for-turbofan=30000',
];

/**
 * The browser to run: its executable, or `undefined` inside `found` when Playwright's own is installed.
 * `found` is false when there is none on this machine.
 */
export function findBrowser() {
  const wanted = process.env.CHROMIUM_PATH;
  if (wanted) {
    if (!isExecutable(wanted)) throw new Error(`CHROMIUM_PATH is ${wanted}, which cannot be run.`);
    return { found: true, executablePath: wanted };
  }
  if (hasPlaywrightBrowser()) return { found: true, executablePath: undefined };
  const executablePath = firstOf(COMMANDS, USUAL_PLACES);
  return { found: executablePath !== undefined, executablePath };
}

/** The Firefox of this machine, if it has one. */
export function findFirefox() {
  return process.env.FIREFOX_PATH || firstOf(['firefox', 'firefox-esr'], FIREFOX_PLACES);
}

/** The driver of WebKitGTK, if this machine has it and also Xvfb: that browser cannot run without a display. */
export function findWebKitDriver() {
  return firstOf(['xvfb-run'], []) && firstOf(['WebKitWebDriver'], []);
}

/** Whether a program of that name is on PATH. */
export function hasCommand(name) {
  return firstOf([name], []) !== undefined;
}

/** In the order of the commands, not of PATH. */
function firstOf(commands, places) {
  const directories = (process.env.PATH ?? '').split(delimiter).filter((directory) => directory !== '');
  const onPath = commands.flatMap((command) => directories.map((directory) => join(directory, command)));
  return [...onPath, ...places].find(isExecutable);
}

/** The same, as Playwright's launch options. */
export function launchOptions() {
  return { executablePath: findBrowser().executablePath, args: BROWSER_ARGS };
}

/** Launch options for checks that measure no speed. */
export function testLaunchOptions() {
  return { ...launchOptions(), args: [...BROWSER_ARGS, ...LESS_WORK] };
}

function isExecutable(path) {
  try {
    accessSync(path, constants.X_OK);
    return true;
  } catch {
    return false;
  }
}

/** Whether `playwright install chromium` was run for the Playwright version in node_modules. */
function hasPlaywrightBrowser() {
  const root = new URL('../../node_modules/playwright-core/', import.meta.url);
  const list = new URL('browsers.json', root);
  if (!existsSync(list)) return false;
  const cache = {
    darwin: join(homedir(), 'Library', 'Caches', 'ms-playwright'),
    win32: join(process.env.LOCALAPPDATA ?? join(homedir(), 'AppData', 'Local'), 'ms-playwright'),
  }[process.platform];
  const directory =
    process.env.PLAYWRIGHT_BROWSERS_PATH ??
    cache ??
    join(process.env.XDG_CACHE_HOME ?? join(homedir(), '.cache'), 'ms-playwright');
  if (!existsSync(directory)) return false;
  const revision = wantedRevision(list);
  return readdirSync(directory).some(
    (name) =>
      name === `chromium_headless_shell-${revision}` && existsSync(join(directory, name, 'INSTALLATION_COMPLETE')),
  );
}

function wantedRevision(list) {
  const { browsers } = JSON.parse(readFileSync(list, 'utf8'));
  return browsers.find((browser) => browser.name === 'chromium-headless-shell')?.revision;
}
