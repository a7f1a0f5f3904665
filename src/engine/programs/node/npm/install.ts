/**
 * An install writes each package's package.json, and files that only have the size of the rest. The code is Orrery's own
 * copy, which `require` finds by the package.json.
 */
import { INSTALLED_MARK } from '../../../components/runtime/programs.ts';
import { warn } from '../../../os/shell/assumptions.ts';
import { bulk } from '../../../os/shell/bulk.ts';
import { absolute } from '../../../os/shell/paths.ts';
import { print } from '../../../os/shell/tools/io.ts';
import type { Io, Outcome } from '../../../os/shell/world.ts';
import type { Invocation } from './invocation.ts';
import { hasCodeOf, isWanted, versionFor } from './packages.ts';
import { type Manifest, type Names, NpmError, namesIn, readJson, readProject, writeJson } from './project.ts';
import { inTurn } from './scripts.ts';
import { sharesOf } from './sizes.ts';

const NAME = /^(?:@[\w.~-]+\/)?[\w~-][\w.~-]*$/;
const LOCK = 'package-lock.json';

/** `specs` are the packages named on the command line, such as `express@4`. */
export function install(invocation: Invocation, specs: readonly string[], io: Io): Outcome {
  const { manager, words, flags, directory } = invocation;
  const named = Object.fromEntries(specs.filter((spec) => spec !== '.').map(readSpec));
  if (flags.has('g') || flags.has('global') || flags.get('location') === 'global') {
    const versions = putPackages('/usr/local/lib', named, io);
    io.world.writeFile(INSTALLED_MARK, '', false);
    return report(manager, versions, io);
  }
  const isClean = /^(ci|clean-install|ic)$/.test(words[0] ?? '');
  if (isClean) checkLock(directory, io);
  const isAdding = Object.keys(named).length > 0;
  const path = absolute(directory, 'package.json');
  const project =
    isAdding && io.world.peekFile(path) === undefined ? { directory, manifest: {} } : readProject(io, directory);
  const before: Manifest = project.manifest;
  const versions = putPackages(directory, { ...wantedBy(before, omitsDevelopment(invocation, io)), ...named }, io);
  const manifest = isAdding && !flags.has('no-save') ? withAdded(before, named, versions, invocation) : before;
  if (manifest !== before) writeJson(io, path, manifest);
  const lock = absolute(directory, LOCK);
  if (
    manager === 'npm' &&
    !flags.has('no-package-lock') &&
    (manifest !== before || io.world.peekFile(lock) === undefined)
  )
    writeJson(io, lock, lockOf(manifest));
  report(manager, versions, io);
  if (isAdding || flags.has('ignore-scripts')) return 0;
  return inTurn(
    invocation,
    project,
    namesIn(manifest.scripts),
    ['preinstall', 'install', 'postinstall', 'prepare'],
    io,
  );
}

function readSpec(spec: string): [name: string, range: string] {
  const [, name = spec, range = 'latest'] = /^(@?[^@]+)(?:@(.+))?$/.exec(spec) ?? [];
  return [name, range];
}

function omitsDevelopment({ flags }: Invocation, io: Io): boolean {
  if (flags.get('include') === 'dev' || flags.get('production') === 'false') return false;
  const isAsked = flags.has('production') || flags.has('prod') || /^prod/.test(flags.get('only') ?? '');
  return isAsked || flags.get('omit') === 'dev' || io.get('NODE_ENV') === 'production';
}

const wantedBy = (
  { dependencies, devDependencies, optionalDependencies }: Manifest,
  isForProduction = false,
): Names => ({
  ...(!isForProduction && namesIn(devDependencies)),
  ...namesIn(optionalDependencies),
  ...namesIn(dependencies),
});

/** Source: npm/cli lib/commands/ci.js */
function checkLock(directory: string, io: Io): void {
  const lock = {
    ...readJson(io, absolute(directory, LOCK)),
    ...readJson(io, absolute(directory, 'npm-shrinkwrap.json')),
  };
  if (lock.lockfileVersion === undefined)
    throw new NpmError([
      'code EUSAGE',
      '',
      'The `npm ci` command can only install with an existing package-lock.json or',
      'npm-shrinkwrap.json with lockfileVersion >= 1. Run an install with npm@5 or',
      'later to generate a package-lock.json file, then try again.',
    ]);
  const isLocked = (name: string): boolean =>
    Object.hasOwn(lock.packages ?? {}, `node_modules/${name}`) || Object.hasOwn(lock.dependencies ?? {}, name);
  const missing = Object.entries(wantedBy(readProject(io, directory).manifest)).filter(([name]) => !isLocked(name));
  if (missing.length > 0)
    throw new NpmError([
      'code EUSAGE',
      '',
      '`npm ci` can only install packages when your package.json and package-lock.json or npm-shrinkwrap.json are in sync. Please update your lock file with `npm install` before continuing.',
      '',
      ...missing.map(([name, range]) => `Missing: ${name}@${versionFor(name, range)} from lock file`),
    ]);
}

/** Returns the versions that it has installed. */
function putPackages(directory: string, wanted: Names, io: Io): Names {
  const versions: Record<string, string> = {};
  const lacking: string[] = [];
  for (const [name, range] of Object.entries(wanted)) {
    if (!NAME.test(name)) {
      lacking.push(name);
      continue;
    }
    const version = versionFor(name, range);
    writeJson(io, absolute(directory, `node_modules/${name}/package.json`), { name, version });
    versions[name] = version;
    if (!hasCodeOf(name) && !/^(nodemon|pnpm|npm)$/.test(name)) lacking.push(name);
    else if (!isWanted(range, version))
      warn(io, `version ${range} of ${name}`, `version ${version} is installed instead`);
  }
  takeUpSpace(directory, versions, io);
  if (lacking.length > 0)
    warn(
      io,
      `the code of ${lacking.join(', ')}`,
      'the install is assumed to succeed, but an app that loads this code stops',
    );
  return versions;
}

/** What an earlier install has brought is left alone, so that it does not count again in a later layer. */
function takeUpSpace(directory: string, versions: Names, { world }: Io): void {
  const folder = absolute(directory, 'node_modules/.contents');
  for (const { name, kibibytes } of sharesOf(versions)) {
    if (world.peekFile(`${folder}/${name}`) !== undefined) continue;
    world.makeDirectory(folder);
    world.writeFile(`${folder}/${name}`, bulk(kibibytes * 1024), false);
  }
}

function withAdded(manifest: Manifest, named: Names, versions: Names, { flags }: Invocation): Manifest {
  const section = flags.has('D') || flags.has('save-dev') || flags.has('dev') ? 'devDependencies' : 'dependencies';
  const added = Object.keys(named).flatMap((name) =>
    Object.hasOwn(versions, name) ? [[name, `^${versions[name]}`]] : [],
  );
  return { ...manifest, [section]: { ...namesIn(manifest[section]), ...Object.fromEntries(added) } };
}

function lockOf(manifest: Manifest): object {
  const { name, version, dependencies, devDependencies } = manifest;
  const packages = Object.entries(wantedBy(manifest)).map(([one, range]) => [
    `node_modules/${one}`,
    { version: versionFor(one, range) },
  ]);
  const root = { name, version, dependencies, devDependencies };
  return { name, version, lockfileVersion: 3, requires: true, packages: { '': root, ...Object.fromEntries(packages) } };
}

function report(manager: string, versions: Names, io: Io): number {
  const count = Object.keys(versions).length;
  if (manager !== 'npm') return print(io, ['Done in 1s.']);
  return print(io, ['', count === 0 ? 'up to date in 1s' : `added ${count} package${count === 1 ? '' : 's'} in 1s`]);
}
