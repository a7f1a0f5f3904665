/** The scripts of package.json. Source: npm/cli lib/commands/run.js, npm/run-script lib/run-script-pkg.js */
import { INSTALLED_MARK } from '../../../components/runtime/programs.ts';
import { absolute } from '../../../os/shell/paths.ts';
import { quoted } from '../../../os/shell/state.ts';
import { print } from '../../../os/shell/tools/io.ts';
import type { Io, Outcome } from '../../../os/shell/world.ts';
import type { Invocation } from './invocation.ts';
import { hasCodeOf } from './packages.ts';
import { type Names, NpmError, namesIn, type Project, readProject, upFrom } from './project.ts';

export function runScript(invocation: Invocation, [name, ...args]: readonly string[], io: Io): Outcome {
  const project = readProject(io, invocation.directory);
  const hasServer = io.world.peekFile(absolute(project.directory, 'server.js')) !== undefined;
  const scripts: Names = { ...(hasServer && { start: 'node server.js' }), ...namesIn(project.manifest.scripts) };
  if (name === undefined)
    return print(
      io,
      Object.entries(scripts).flatMap(([one, text]) => [`  ${one}`, `    ${text}`]),
    );
  if (!Object.hasOwn(scripts, name)) {
    if (invocation.flags.has('if-present')) return 0;
    if (invocation.manager !== 'npm') throw new NpmError([`Command "${name}" not found.`]);
    throw new NpmError([`Missing script: "${name}"`, '', 'To see a list of scripts, run:', '  npm run']);
  }
  const words = args.map((word) => (/^[\w./:=@-]+$/.test(word) ? word : quoted([word])));
  const all = { ...scripts, [name]: [scripts[name], ...words].join(' ') };
  return inTurn(invocation, project, all, [`pre${name}`, name, `post${name}`], io);
}

/** Runs those of the named scripts that exist, until one fails. */
export function inTurn(
  invocation: Invocation,
  project: Project,
  scripts: Names,
  names: readonly string[],
  io: Io,
): Outcome {
  const events = names.filter((name) => Object.hasOwn(scripts, name));
  if (events.length === 0) return 0;
  const { directory, manifest } = project;
  // A package that Orrery lacks may have any program.
  const installed = io.world.list(absolute(directory, 'node_modules')) ?? [];
  if (installed.some((name) => !/^(\.|nodemon$)/.test(name) && !hasCodeOf(name)))
    io.world.writeFile(INSTALLED_MARK, '', false);
  const path = [...upFrom(directory).map((one) => absolute(one, 'node_modules/.bin')), io.get('PATH')].join(':');
  const { name = '', version = '' } = namesIn(manifest);
  const common = [`PATH=${path}`, `INIT_CWD=${io.cwd}`, `npm_package_name=${name}`, `npm_package_version=${version}`];
  const steps = events.flatMap((event) => {
    const command = scripts[event] as string;
    const title = name && version ? `${name}@${version} ${event}` : event;
    const banner = invocation.manager === 'yarn' ? [`$ ${command}`] : ['', `> ${title}`, `> ${command}`, ''];
    const isSilent = invocation.flags.has('silent') || invocation.flags.has('s');
    return [
      ...(isSilent ? [] : [['printf', '%s\\n', ...banner]]),
      ['export', `npm_lifecycle_event=${event}`, `npm_lifecycle_script=${command}`],
      ['sh', '-c', command],
    ];
  });
  return {
    script: [['cd', directory], ['export', ...common], ...steps].map(quoted).join('\n'),
    name: 'sh',
    options: 'e',
  };
}
