import { NotModelled } from '../../../os/shell/assumptions.ts';
import { baseName, print } from '../../../os/shell/tools/io.ts';
import type { Io, Outcome } from '../../../os/shell/world.ts';
import { nodeVersionOf } from '../node-command.ts';
import { install } from './install.ts';
import { type Invocation, readInvocation } from './invocation.ts';
import { NpmError, readJson, writeJson } from './project.ts';
import { runScript } from './scripts.ts';

const INSTALL = /^(i|in|ins|inst|install|isntall|add|ci|clean-install|ic)$/;
/** These only tidy up or configure, which changes nothing that the model has. */
const WITHOUT_EFFECT = /^(cache (clean|verify)|config set|set|prune|dedupe|rebuild|store prune)\b/;
const ERROR_PREFIXES: Readonly<Record<string, string>> = { npm: 'npm error', yarn: 'error', pnpm: ' ERROR ' };

/** `npm`, `yarn` or `pnpm`. */
export function packageManager(name: string, args: readonly string[], io: Io): Outcome {
  try {
    return dispatch(readInvocation(name, args, io), io);
  } catch (error) {
    if (!(error instanceof NpmError)) throw error;
    for (const line of error.lines) io.err(`${ERROR_PREFIXES[name]} ${line}`.trimEnd());
    return name === 'npm' ? error.exitCode : 1;
  }
}

function dispatch(invocation: Invocation, io: Io): Outcome {
  const { manager, words, flags } = invocation;
  const [command = '', ...rest] = words;
  if (command === '' && (flags.has('v') || flags.has('version'))) return print(io, [versionOf(manager, io)]);
  if (INSTALL.test(command) || (command === '' && manager === 'yarn')) return install(invocation, rest, io);
  if (manager === 'yarn' && command === 'global' && rest[0] === 'add')
    return install({ ...invocation, flags: new Map([...flags, ['global', '']]) }, rest.slice(1), io);
  if (/^run(-script)?$/.test(command)) return runScript(invocation, rest, io);
  if (/^(start|stop|test|t)$/.test(command))
    return runScript(invocation, [command === 't' ? 'test' : command, ...rest], io);
  if (command === 'init' && rest.length === 0 && (flags.has('y') || flags.has('yes'))) return init(io);
  if (WITHOUT_EFFECT.test(words.join(' '))) return 0;
  if (manager !== 'npm' && Object.hasOwn(readJson(io, `${invocation.directory}/package.json`).scripts ?? {}, command))
    return runScript(invocation, words, io);
  throw new NotModelled(`${manager} ${command}`.trim());
}

/** The npm that comes with each major version of Node.js, from the newest down. */
const NPM_VERSIONS: readonly (readonly [node: number, npm: string])[] = [
  [24, '11.6.2'],
  [22, '10.9.4'],
  [18, '10.8.2'],
  [16, '8.19.4'],
  [0, '6.14.18'],
];

function versionOf(manager: string, io: Io): string {
  if (manager !== 'npm') return manager === 'yarn' ? '1.22.22' : '10.24.0';
  const major = Number.parseInt(nodeVersionOf(io).slice(1), 10) || 0;
  return NPM_VERSIONS.find(([node]) => node <= major)?.[1] ?? '';
}

function init(io: Io): number {
  const path = io.path('package.json');
  const test = 'echo "Error: no test specified" && exit 1';
  const hasServer = io.world.peekFile(io.path('server.js')) !== undefined;
  const manifest = {
    name: baseName(io.cwd).toLowerCase(),
    version: '1.0.0',
    description: '',
    main: 'index.js',
    scripts: { test, ...(hasServer && { start: 'node server.js' }) },
    keywords: [],
    author: '',
    license: 'ISC',
    ...readJson(io, path),
  };
  writeJson(io, path, manifest);
  return print(io, [`Wrote to ${path}:`, '', JSON.stringify(manifest, null, 2), '', '']);
}
