/** The commands of Docker that name, move and show images. Source: docker/cli cli/command/image at v29 */
import { Failure } from '../../../os/shell/failure.ts';
import { type CommandLine, MANY, readCommandLine, type Usage } from '../../../os/shell/tools/usage.ts';
import type { Io } from '../../../os/shell/world.ts';
import type { Run, TerminalWorld } from '../../laptop/program.ts';
import { fail } from '../../node-tools/tool.ts';
import { DaemonError } from '../containers.ts';
import { load, save } from './archives.ts';
import { prune, removeImages, tag } from './change.ts';
import { history, inspectImages } from './inspect.ts';
import { listImages } from './list.ts';
import { login, logout } from './login.ts';
import { pull, push } from './transfer.ts';

const LIST: Usage = { options: 'a|all q|quiet f|filter= format= no-trunc digests', operands: 1 };
const REMOVE: Usage = { options: 'f|force', implied: 'no-prune', operands: MANY };
const TRANSFER: Usage = { options: 'a|all-tags q|quiet', ignored: 'platform= disable-content-trust', operands: 1 };
const SHARED: Usage['commands'] = {
  tag: { operands: 2 },
  push: TRANSFER,
  pull: TRANSFER,
  save: { options: 'o|output=', ignored: 'platform=', operands: MANY },
  load: { options: 'i|input=', implied: 'q|quiet', ignored: 'platform=' },
  history: { options: 'q|quiet format= no-trunc', operands: 1 },
};

export const DOCKER_IMAGES: Usage = {
  commands: {
    ...SHARED,
    images: LIST,
    rmi: REMOVE,
    login: { options: 'u|username= p|password= password-stdin', operands: 1 },
    logout: { operands: 1 },
    image: {
      commands: {
        ...SHARED,
        'ls|list': LIST,
        'rm|remove|rmi': REMOVE,
        inspect: { options: 'f|format=', operands: MANY },
        prune: { options: 'a|all f|force filter=' },
      },
    },
  },
};

type Command = readonly [run: (io: Io<TerminalWorld>, line: CommandLine) => Run, required?: string];

const COMMANDS: Readonly<Record<string, Command>> = {
  tag: [(io, { operands: [source = '', target = ''] }) => tag(io, source, target), '2 arguments'],
  push: [push, '1 argument'],
  pull: [pull, '1 argument'],
  history: [history, '1 argument'],
  save: [save, 'at least 1 argument'],
  load: [load],
  images: [listImages],
  ls: [listImages],
  rmi: [removeImages, 'at least 1 argument'],
  rm: [removeImages, 'at least 1 argument'],
  inspect: [inspectImages, 'at least 1 argument'],
  prune: [prune],
  login: [login],
  logout: [logout],
};

/** It gets the whole command line, from `docker` on. */
export function* dockerImages(argv: readonly string[], io: Io<TerminalWorld>): Run {
  const line = readCommandLine(argv, io, DOCKER_IMAGES);
  const [run, required = ''] = COMMANDS[line.command.replace(/^image /, '')] as Command;
  if (line.operands.length < Number(/\d/.exec(required) ?? 0))
    throw new Failure(`'docker ${line.command}' requires ${required}`);
  try {
    return yield* run(io, line);
  } catch (error) {
    if (error instanceof DaemonError) return fail(io, error.message);
    throw error;
  }
}
