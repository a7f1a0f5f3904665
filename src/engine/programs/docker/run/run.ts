/** `docker run` and `docker create`. Source: docker/cli cli/command/container/run.go and create.go at v29 */

import { parseImageReference } from '../../../components/runtime/image-reference.ts';
import { part } from '../../../kernel/parts.ts';
import { NotModelled } from '../../../os/shell/assumptions.ts';
import { Failure } from '../../../os/shell/failure.ts';
import { print } from '../../../os/shell/tools/io.ts';
import type { CommandLine } from '../../../os/shell/tools/usage.ts';
import type { Io } from '../../../os/shell/world.ts';
import type { Run, TerminalWorld } from '../../laptop/program.ts';
import { fail } from '../../node-tools/tool.ts';
import { DaemonError } from '../containers.ts';
import { codeOf } from '../daemon/lifecycle.ts';
import { findImage, type LocalImage, localImages } from '../local-images.ts';
import { askDaemon, attach, NO_TERMINAL } from './client.ts';
import { readSpec } from './options.ts';

export function* run(io: Io<TerminalWorld>, line: CommandLine, command: 'run' | 'create'): Run {
  if (line.operands.length === 0)
    throw new Failure(
      `'docker ${command}' requires at least 1 argument\n\nUsage:  docker ${command} [OPTIONS] IMAGE [COMMAND] [ARG...]\n\nSee 'docker ${command} --help' for more information`,
    );
  try {
    const spec = readSpec(io, line);
    const attaches = command === 'run' && !spec.isDetached;
    if (attaches && spec.isInteractive && spec.hasTty && io.isPiped) return fail(io, NO_TERMINAL);
    if (/^(kind|minikube)$/.test(spec.network)) throw new NotModelled(`a container in the network ${spec.network}`);
    const { id } = yield* askDaemon('create', { spec, image: yield* imageFor(io, line, spec.image) });
    if (attaches) return yield* attach(io, id, spec.isInteractive, spec.hasTty);
    print(io, [id]);
    if (command === 'run') yield* askDaemon('start', { id });
    return 0;
  } catch (error) {
    if (!(error instanceof Failure) || error instanceof NotModelled) throw error;
    if (command === 'create' && error instanceof DaemonError) throw error;
    // A flag with a wrong value is reported by the command line's parser, which has no prefix.
    const text =
      error.code === 125
        ? `${error.message}\n\nUsage:  docker ${command} [OPTIONS] IMAGE [COMMAND] [ARG...]`
        : `docker: ${error.message}`;
    io.err(`${text}\n\nRun 'docker ${command} --help' for more information`);
    return error instanceof DaemonError ? codeOf(error.message, 125) : 125;
  }
}

function* imageFor(io: Io<TerminalWorld>, { has, value }: CommandLine, wanted: string): Run<LocalImage> {
  const policy = value('pull') ?? 'missing';
  if (!/^(always|missing|never)$/.test(policy))
    throw new Failure(`invalid pull option: '${policy}': must be one of "always", "missing" or "never"`);
  const local = findImage(yield* localImages(), wanted);
  if (local && policy !== 'always') return local;
  const parsed = parseImageReference(wanted);
  if (!parsed.ok) throw new Failure(parsed.error);
  const name = parsed.name.replace(/^docker\.io\/(library\/)?/, '');
  if (policy === 'never') throw new DaemonError(`No such image: ${name}`);
  if (policy === 'missing' && !has('quiet')) io.err(`Unable to find image '${name}' locally`);
  const pulled = yield* part('image-commands').pullImage(io, wanted, (text) => has('quiet') || io.err(text));
  if (typeof pulled === 'string') throw new DaemonError(pulled);
  return pulled;
}
