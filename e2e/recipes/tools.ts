/** Installs the site generators and the packed package. Both stay in the temporary folder for the next run. */
import { execSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { hasCommand } from '../../scripts/run/browser.mjs';

export const HOME = join(tmpdir(), 'orrery-recipes');
/** Every site lies below this folder's node_modules, and so finds the package. */
export const PACKAGE = join(HOME, 'node_modules/kube-orrery');
const PROGRAMS = join(HOME, 'programs');

interface Needs {
  /** Its package.json. */
  readonly npm?: object;
  /** A program that is not from npm, and the package of conda-forge that has it. */
  readonly program?: { readonly command: string; readonly conda: string };
}

const TOOLS = {
  html: {},
  mkdocs: { program: { command: 'mkdocs', conda: 'mkdocs-material' } },
  hugo: { program: { command: 'hugo', conda: 'hugo' } },
  docusaurus: {
    npm: {
      dependencies: {
        '@docusaurus/core': '3.9.2',
        '@docusaurus/preset-classic': '3.9.2',
        react: '19',
        'react-dom': '19',
      },
      overrides: { webpack: '5.102.1' },
    },
  },
  astro: { npm: { dependencies: { astro: '5' } } },
  vitepress: { npm: { dependencies: { vitepress: '1.6.3' } } },
  reveal: { npm: { dependencies: { 'reveal.js': '6.0.2' } } },
  slidev: { npm: { dependencies: { '@slidev/cli': '52.20.1', '@slidev/theme-default': '0.25.0' } } },
  marp: { npm: { dependencies: { '@marp-team/marp-cli': '4.5.1' } } },
} satisfies Readonly<Record<string, Needs>>;

export type Tool = keyof typeof TOOLS;

const hashOf = (value: unknown): string => createHash('sha256').update(JSON.stringify(value)).digest('hex');

/** Does the work unless `file` has its result for the same `inputs`. */
export function once<Result>(file: string, inputs: unknown, work: () => Result): Result {
  const key = hashOf(inputs);
  const known = existsSync(file) ? JSON.parse(readFileSync(file, 'utf8')) : undefined;
  if (known?.key === key) return known.result;
  rmSync(file, { force: true });
  const result = work();
  writeFileSync(file, JSON.stringify({ key, result }));
  return result;
}

function npmInstall(folder: string, manifest: object): void {
  writeFileSync(join(folder, 'package.json'), JSON.stringify(manifest));
  execSync('npm install --no-audit --no-fund --ignore-scripts', { cwd: folder, stdio: 'pipe' });
}

/** Returns a text that changes whenever the package does. */
export function installOrrery(): string {
  const files = ['bin', 'dist', 'lib'].flatMap((folder) =>
    readdirSync(folder, { recursive: true, encoding: 'utf8' }).map((file) => join(folder, file)),
  );
  const version = hashOf(['package.json', ...files].map((file) => [file, statSync(file).mtimeMs]));
  mkdirSync(HOME, { recursive: true });
  once(join(HOME, 'installed.json'), version, () => {
    const printed = execSync(`npm pack --silent --ignore-scripts --pack-destination "${HOME}"`, { encoding: 'utf8' });
    // npm would keep an earlier package that has the same version.
    for (const old of ['node_modules', 'package-lock.json']) rmSync(join(HOME, old), { recursive: true, force: true });
    npmInstall(HOME, { dependencies: { 'kube-orrery': `file:${printed.trim().split('\n').at(-1)}` } });
  });
  return version;
}

/** Returns the PATH on which the tool is found. */
export function installTool(tool: Tool): string {
  const { npm, program }: Needs = TOOLS[tool];
  const folder = join(HOME, tool);
  const path = process.env.PATH ?? '';
  mkdirSync(folder, { recursive: true });
  if (npm) once(join(folder, 'installed.json'), npm, () => npmInstall(folder, npm));
  if (program === undefined || hasCommand(program.command)) return path;
  const prefix = join(PROGRAMS, tool);
  if (!existsSync(join(prefix, 'bin', program.command))) {
    if (!hasCommand('micromamba'))
      throw new Error(`This needs ${program.command}. Install ${program.conda}, or micromamba, which then fetches it.`);
    execSync(`micromamba create -y -q -p "${prefix}" -c conda-forge ${program.conda}`, { stdio: 'pipe' });
  }
  return `${path}${delimiter}${join(prefix, 'bin')}`;
}
