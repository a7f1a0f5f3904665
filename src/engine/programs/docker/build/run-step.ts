/** RUN. Source: moby/buildkit frontend/dockerfile/dockerfile2llb/convert.go (dispatchRun) and convert_runmount.go */
import { absolute } from '../../../os/shell/paths.ts';
import type { Assumption } from '../../../os/shell/world.ts';
import { ownerOf, userNamed } from './accounts.ts';
import { BuildError, inQuotes } from './build-error.ts';
import { commandOf } from './configure.ts';
import { type BuildContainer, type Draft, openContainer } from './container.ts';
import { fileItem, type Item, makeDirectories, place } from './copy.ts';
import { itemsOf } from './copy-step.ts';
import type { Instruction } from './dockerfile.ts';
import { newLayer } from './layers.ts';
import { type Ran, runCommand } from './run.ts';
import type { FileStep, StageState } from './stage-state.ts';

/** It is there while the command runs, and no layer has it. */
interface Mount {
  readonly target: string;
  /** Without any, it is an empty directory. */
  readonly items: readonly Item[];
  readonly owner?: string;
}

/** @translate notes */
const ENDLESS =
  'this command does not end, so a real build would wait forever. RUN is for preparing the image. Start a server with CMD.';

/** @translate notes */
const MAY_BE_OURS = 'this command may have failed only because an earlier program was assumed, and did not really run.';

export function runStep(stage: StageState, instruction: Instruction): FileStep {
  const { session, image, args } = stage;
  const { user: setting, workingDir } = image.config;
  const { argv, script } = commandLineOf(instruction, stage.shell);
  const mounts = [...script, ...mountsOf(instruction).flatMap((options) => mounted(stage, options))];
  const variables = Object.fromEntries(stage.variables);
  const shownArgs = [...args].map((pair) => pair.join('='));
  const failed = (why: string, note?: string): BuildError =>
    new BuildError(`process ${inQuotes(argv.join(' '))} did not complete successfully: ${why}`, undefined, note);
  return {
    inputs: [argv, variables, setting, workingDir, mounts],
    createdBy: ['RUN', ...(args.size > 0 ? [`|${args.size}`] : []), ...shownArgs, ...argv, '# buildkit'].join(' '),
    make: (step) => {
      const now = session.now();
      const asRoot = openContainer(image, now);
      const user = userNamed(asRoot.files, setting);
      if (typeof user === 'string') throw failed(user);
      makeDirectories(asRoot.files, workingDir || '/', {});
      for (const { target, items, owner } of mounts)
        if (items.length > 0) place(asRoot, items, { destination: target }, now);
        else makeDirectories(asRoot.files, target, ownerOf(asRoot.files, owner ?? '0'));
      const prepared: Draft = { ...image, layers: [...image.layers, newLayer('', now, asRoot.changes())] };
      const env = { HOME: user.home, ...variables };
      const cwd = workingDir || '/';
      const attempt = (assumesFiles: boolean): Ran & { container: BuildContainer } => {
        const container = openContainer(prepared, now, { user, env, cwd, assumesFiles });
        return { ...runCommand(container, { argv, env, cwd }, now), container };
      };
      const first = attempt(false);
      const mayLackFiles = mayHaveMadeFiles(argv, first.assumptions);
      // It may have failed only for want of a file that an unknown program would have made.
      const isDoubtful = Boolean(first.code) && (mayLackFiles || stage.mayLackFiles);
      const second = isDoubtful ? attempt(true) : undefined;
      const { code, ms, log, assumptions, container } = second?.code === 0 ? second : first;
      Object.assign(step, { ms, log });
      session.assumptions.push(...assumptions);
      if (code === undefined) throw failed('context canceled', ENDLESS);
      if (code !== 0) throw failed(`exit code: ${code}`, isDoubtful ? MAY_BE_OURS : undefined);
      const isMounted = (path: string): boolean => mounts.some(({ target }) => `${path}/`.startsWith(`${target}/`));
      const files = Object.entries(container.changes()).filter(([path]) => !isMounted(path));
      const unknownBelow = first.assumptions.some(isOfUnknownProgram) ? ['/'] : [];
      return { files: Object.fromEntries(files), mayLackFiles, unknownBelow };
    },
  };
}

/** Other package managers than pip write only to the system's directories, or have their files in the model. */
const mayHaveMadeFiles = (argv: readonly string[], assumptions: Ran['assumptions']): boolean =>
  assumptions.some(({ unknown }) => /\bpip3?\b/.test(argv.join(' ')) || !/package|compiling Go/.test(unknown));

/** Downloads and installed packages are accounted for when a container starts, so they hide no forgotten COPY. */
const isOfUnknownProgram = ({ unknown }: Assumption): boolean =>
  !/^(downloading |compiling Go$|the code of |version )/.test(unknown);

/** A heredoc that stands alone is the script. Others are left to the shell. */
function commandLineOf(instruction: Instruction, shell: readonly string[]): { argv: string[]; script: Mount[] } {
  const { heredocs, rest } = instruction;
  const [first] = heredocs;
  if (first === undefined) return { argv: commandOf(instruction, shell), script: [] };
  if (!/^<<-?\s*\S+$/.test(rest))
    return { argv: [...shell, [rest, ...heredocs.map(({ content, name }) => content + name)].join('\n')], script: [] };
  if (!first.content.startsWith('#!')) return { argv: [...shell, first.content], script: [] };
  const target = absolute('/run/pipes', first.name);
  return { argv: [target], script: [{ target, items: [fileItem(target, first.content, 0o755)] }] };
}

export type MountOptions = Readonly<Record<string, string | undefined>>;

export const mountsOf = ({ flags }: Instruction): MountOptions[] =>
  flags
    .filter(([name]) => name === 'mount')
    .map(([, value = '']) => Object.fromEntries(value.split(',').map((option) => option.split('='))));

/** Nobody gives a build secrets or an SSH agent here, so those are not mounted. */
function mounted(stage: StageState, options: MountOptions): Mount[] {
  const {
    type = 'bind',
    from,
    src = '/',
    source = src,
    dst,
    destination = dst,
    target = destination,
    uid,
    gid,
  } = options;
  if (type === 'secret' || type === 'ssh') return [];
  if (!/^(bind|cache|tmpfs)$/.test(type)) throw new BuildError(`unsupported mount type ${inQuotes(type)}`);
  const path = absolute(stage.image.config.workingDir, stage.expand(target ?? '/'));
  if (path === '/') throw new BuildError('invalid mount target "/"');
  if (type === 'bind') return [{ target: path, items: itemsOf(stage, from, stage.expand(source)) }];
  return [{ target: path, items: [], owner: stage.expand(`${uid ?? 0}:${gid ?? 0}`) }];
}
