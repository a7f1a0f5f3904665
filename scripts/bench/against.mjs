// Compares the working tree's engine with that of a commit: `npm run bench -- --against COMMIT [ROW ...]`.
// `ROWS` says what a row can be. Each is measured in a process of its own.
// `--rows [ROW ...]` measures only the working tree, and `--profile FOLDER` keeps its CPU profiles and its bundle there.
// `--together` runs both engines at once, so that a busy machine slows them alike.
import { execFileSync, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, mkdirSync, mkdtempSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { text } from 'node:stream/consumers';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { build } from 'vite';

const root = fileURLToPath(new URL('../..', import.meta.url));
const ROW_SCRIPT = 'scripts/bench/row.ts';
const ROWS =
  'A row is create, idle, idle-ha, experiments-shop, experiments-boutique, boutique-NAMESPACES, or NODESxPODSxSERVICES, ' +
  'with app- or stateful- before it for pods that are not bare. -idle after a row with pods measures ten idle minutes ' +
  "instead of their start, and @1.36 after that chooses the working tree's version of Kubernetes.";
const DEFAULT_ROWS = [
  ...['app-10x1000x1', 'app-200x4000x10', 'app-200x4000x10-idle', 'app-1000x20000x20', 'boutique-100'],
  ...['create', 'idle-ha', '200x4000x10'],
];
/** The largest cluster has to fit into 4 GB with all that Node needs besides its heap. An old commit may need more. */
const CURRENT_HEAP_MB = 3_500;
const OLD_HEAP_MB = 8_192;
const heapOf = (megabytes) => `--max-old-space-size=${megabytes}`;
const isRow = (row) =>
  /^(create|idle|idle-ha|experiments-(shop|boutique)|(boutique-[1-9]\d*|(app-|stateful-)?[1-9]\d*(x[1-9]\d*){2})(-idle)?(@1\.\d+)?)$/.test(
    row,
  );

const { against, together, profile, rows } = readArguments();
const folder = mkdtempSync(join(tmpdir(), 'orrery-bench-'));
try {
  const old = against && (await bundle(checkOut(against), join(folder, 'old')));
  const current = await bundle(root, profile ?? join(folder, 'current'));
  for (const row of rows) {
    const flags = profile ? ['--cpu-prof', `--cpu-prof-dir=${profile}`, `--cpu-prof-name=${row}.cpuprofile`] : [];
    const measuring = measure(current, row, [heapOf(CURRENT_HEAP_MB), ...flags]);
    if (!together) await measuring;
    const before = old && (await measure(old, row.split('@')[0], [heapOf(OLD_HEAP_MB)]));
    const now = await measuring;
    const timesFaster = before && now && rounded(before.seconds / now.seconds);
    console.log(JSON.stringify({ row, timesFaster, ...now, ...(before && { [against]: before }) }));
  }
} finally {
  rmSync(folder, { recursive: true, force: true });
}

function readArguments() {
  const options = {
    against: { type: 'string' },
    together: { type: 'boolean' },
    rows: { type: 'boolean' },
    profile: { type: 'string' },
  };
  try {
    const { values, positionals } = parseArgs({ options, allowPositionals: true });
    const wrong = positionals.find((row) => !isRow(row));
    if (wrong) throw new Error(`No such row: ${wrong}. ${ROWS}`);
    const { against, together, profile } = values;
    if (against && spawnSync('git', ['cat-file', '-e', `${against}^{commit}`], { cwd: root }).status !== 0)
      throw new Error(`This repository has no commit ${against}.`);
    return {
      against,
      together,
      profile: profile && resolve(profile),
      rows: positionals.length > 0 ? positionals : DEFAULT_ROWS,
    };
  } catch (error) {
    console.error(error.message);
    process.exit(2);
  }
}

/** The commit's sources, with today's dependencies and today's rows. */
function checkOut(commit) {
  const tree = join(folder, 'tree');
  const archive = join(folder, 'tree.tar');
  mkdirSync(tree);
  execFileSync('git', ['archive', '--output', archive, commit, 'src'], { cwd: root });
  execFileSync('tar', ['-xf', archive, '-C', tree]);
  symlinkSync(join(root, 'node_modules'), join(tree, 'node_modules'), 'junction');
  const scripts = dirname(ROW_SCRIPT);
  cpSync(join(root, scripts), join(tree, scripts), { recursive: true });
  return tree;
}

async function bundle(tree, outDir) {
  await build({
    root: tree,
    configFile: false,
    logLevel: 'error',
    ssr: { noExternal: true },
    define: { 'process.env.NODE_ENV': '"production"' },
    build: {
      ssr: join(tree, ROW_SCRIPT),
      outDir,
      emptyOutDir: false,
      copyPublicDir: false,
      minify: false,
      target: 'node20',
      rolldownOptions: { output: { entryFileNames: 'row.mjs' } },
    },
  });
  return join(outDir, 'row.mjs');
}

/** CPU seconds with the collector's and the compiler's threads, delivered messages, and the peak of resident memory. */
async function measure(program, row, flags) {
  const child = spawn(process.execPath, [...flags, program, row], {
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  const [stdout, [status]] = await Promise.all([text(child.stdout), once(child, 'close')]);
  if (status !== 0) {
    console.error(`${row} could not be measured.`);
    process.exitCode = 1;
    return undefined;
  }
  const { pods, ...measured } = JSON.parse(stdout);
  if (pods) measured.msPerPod = (measured.seconds * 1000) / pods;
  return Object.fromEntries(Object.entries(measured).map(([name, value]) => [name, rounded(value)]));
}

function rounded(value) {
  return value >= 100 ? Math.round(value) : Number(value.toPrecision(3));
}
