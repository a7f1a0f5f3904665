/** The commands that only the laptop's own containers, volumes and networks have. */
import { NotModelled } from '../../../os/shell/assumptions.ts';
import { Failure } from '../../../os/shell/failure.ts';
import { print } from '../../../os/shell/tools/io.ts';
import { MANY, readCommandLine, type Usage } from '../../../os/shell/tools/usage.ts';
import type { Io } from '../../../os/shell/world.ts';
import type { Run, TerminalWorld } from '../../laptop/program.ts';
import { DaemonError, forEach } from '../containers.ts';
import { createdNetworks } from '../laptop-containers.ts';
import { askDaemon } from './client.ts';
import { CREATE, RUN } from './options.ts';
import { prune } from './prune.ts';
import { run } from './run.ts';
import { createVolume, inspectVolumes, listVolumes, removeVolumes } from './volumes.ts';

const PRUNE: Usage = { options: 'f|force' };
const REMOVE: Usage = { options: 'f|force', operands: MANY };

export const OWN_COMMANDS: Usage = {
  commands: {
    run: RUN,
    create: CREATE,
    container: { commands: { run: RUN, create: CREATE, prune: PRUNE } },
    volume: {
      commands: {
        create: { options: 'name= d|driver=', operands: 1 },
        'ls|list': { options: 'q|quiet f|filter= format=' },
        inspect: { options: 'f|format=', operands: MANY },
        'rm|remove': REMOVE,
        prune: { options: 'f|force a|all' },
      },
    },
    network: {
      commands: {
        create: { options: 'd|driver=', implied: 'attachable', operands: 1 },
        'rm|remove': REMOVE,
        prune: PRUNE,
      },
    },
  },
};

export function* runOwnCommand(argv: readonly string[], io: Io<TerminalWorld>): Run {
  const line = readCommandLine(argv, io, OWN_COMMANDS);
  const { command, operands, has, value } = line;
  if (/ (rm|inspect)$|^network create$/.test(command) && operands.length === 0)
    throw new Failure(`'docker ${command}' requires at least 1 argument`);
  const driver = value('driver');
  if (driver !== undefined && driver !== (command === 'volume create' ? 'local' : 'bridge'))
    throw new NotModelled(`the driver ${driver}`);
  switch (command) {
    case 'run':
    case 'container run':
      return yield* run(io, line, 'run');
    case 'create':
    case 'container create':
      return yield* run(io, line, 'create');
    case 'volume create':
      return yield* createVolume(io, line);
    case 'volume ls':
      return yield* listVolumes(io, line);
    case 'volume inspect':
      return inspectVolumes(io, line);
    case 'volume rm':
      return yield* removeVolumes(io, line);
    case 'network create': {
      const [name = ''] = operands;
      if (name === 'kind') throw new DaemonError(`network with name ${name} already exists`);
      return print(io, [(yield* askDaemon('createNetwork', { name })).id]);
    }
    case 'network rm':
      return yield* forEach(io, operands, (wanted) => removeNetwork(io, wanted, has('force')));
    default:
      return yield* prune(io, line);
  }
}

function* removeNetwork(io: Io, wanted: string, isForced: boolean): Run {
  if (/^(kind|minikube)$/.test(wanted)) throw new NotModelled("removing the nodes' network");
  const found = (yield* createdNetworks()).find(
    ({ id, name }) => name === wanted || (wanted !== '' && id.startsWith(wanted)),
  );
  if (found === undefined && isForced) return 0;
  yield* askDaemon('removeNetwork', { name: found?.name ?? wanted });
  return print(io, [wanted]);
}
