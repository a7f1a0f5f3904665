// Compares what a visitor downloads before anything is opened, gzipped, with the budgets; fails above one.
// A page is its HTML and all scripts and styles that it loads before it can draw: what is loaded on demand, fonts
// (compressed already, and swapped in later), the engine and the recording of its first step are not in it. What all of
// them cost together is measured as time: `npm run bench -- page-first-act`.
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { gzipSync } from 'node:zlib';

const KB = 1000;
/** What may not be exceeded. Of an embed it is all that comes before Play. */
const BUDGETS = { 'index.html': 275 * KB, 'first visit': 275 * KB, 'embed.html': 16 * KB, 'kube-orrery.js': 4 * KB };

/** Comes beside the page, or after it. */
const IS_LATER = /worker-|recorded-|fonts-|\.woff2$/;

const dist = fileURLToPath(new URL('../dist/', import.meta.url));
if (!existsSync(join(dist, 'index.html'))) {
  console.error('There is no build to measure: run `npm run build` first.');
  process.exit(1);
}

const rows = Object.entries(BUDGETS).map(([name, budget]) => ({ name, bytes: sum(filesOf(name)), budget }));
// An embed also loads one still picture, or else the smaller styles of a sketch.
const stills = readdirSync(join(dist, 'embed-stills')).map((file) => gzipped(`embed-stills/${file}`));
rows.find(({ name }) => name === 'embed.html').bytes += Math.max(...stills);
/** Scripts that come after a page, by the start of their names. */
const LATER_BUDGETS = {
  // What a page shows until the engine is there.
  'recorded-start': 30 * KB,
  'recorded-visit': 30 * KB,
  'engine.worker': 580 * KB,
  // The first use of the terminal: its programs for the engine, and its panel, which is mostly xterm.js.
  'terminal.worker': 110 * KB,
  Terminal: 110 * KB,
};
for (const [part, budget] of Object.entries(LATER_BUDGETS)) {
  const file = assets().find((name) => name.startsWith(`assets/${part}-`) && name.endsWith('.js'));
  if (!file) throw new Error(`${part} is no file of its own: something imports it that is loaded at the start.`);
  rows.push({ name: file, bytes: gzipped(file), budget });
}
// Of a figure it is all that comes before Play: two scripts, and its element with the first frame. Here that is the
// heaviest one of the gallery, which a build with `--no-manual` lacks.
if (!process.argv.includes('--no-manual')) {
  const elements = readFileSync(join(dist, 'figures/index.html'), 'utf8').match(/<kube-orrery.*<\/kube-orrery>/g);
  const heaviest = Math.max(...elements.map((element) => gzipSync(element, { level: 9 }).length));
  rows.push({
    name: 'figures/figure.js',
    bytes: sum(['kube-orrery.js', 'figures/figure.js']) + heaviest,
    budget: 15 * KB,
  });
}
if (process.argv.includes('--json')) {
  console.log(JSON.stringify(rows));
  process.exit();
}
for (const { name, bytes, budget } of rows) {
  console.log(`${name.padEnd(16)}${kilobytes(bytes)} of ${kilobytes(budget)}${bytes > budget ? '  OVER BUDGET' : ''}`);
  for (const file of filesOf(name)) console.log(`  ${kilobytes(gzipped(file))}  ${file}`);
}
console.log('on top of it');
for (const file of assets().filter((name) => IS_LATER.test(name)))
  console.log(`  ${kilobytes(gzipped(file))}  ${file}`);
if (rows.some(({ bytes, budget }) => bytes > budget)) process.exitCode = 1;

/**
 * The page itself, and the scripts and styles that it names: what those import is named there too. index.html names those of
 * the full page and those of a first visit, of which src/boot.ts loads one set.
 */
function filesOf(name) {
  const isVisit = name === 'first visit';
  const page = isVisit ? 'index.html' : name;
  const html = page.endsWith('.html') ? readFileSync(join(dist, page), 'utf8') : '';
  const own = html.replace(isVisit ? / data-(main|later)="[^"]*"/g : / data-visit="[^"]*"/, '');
  return [page, ...new Set(own.match(/(?<=\.\/)assets\/[^" ]+/g)?.filter((file) => !IS_LATER.test(file)))];
}

function assets() {
  return readdirSync(join(dist, 'assets')).map((file) => `assets/${file}`);
}

function sum(files) {
  return files.reduce((total, file) => total + gzipped(file), 0);
}

function gzipped(file) {
  return gzipSync(readFileSync(join(dist, file)), { level: 9 }).length;
}

function kilobytes(bytes) {
  return `${(bytes / KB).toFixed(1)} kB`.padStart(10);
}
