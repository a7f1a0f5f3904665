import { hostOf } from '../../kernel/types.ts';
import { warn } from '../../os/shell/assumptions.ts';
import { Failure } from '../../os/shell/failure.ts';
import { absolute } from '../../os/shell/streams.ts';
import { baseName } from '../../os/shell/tools/io.ts';
import { MANY, readCommandLine, type Usage } from '../../os/shell/tools/usage.ts';
import type { Io } from '../../os/shell/world.ts';
import { askMachine, type Run, type TerminalWorld } from '../laptop/program.ts';
import { type Copied, type CopyRequest, transfer } from './copied-files.ts';
import { type Arrival, filesOn } from './index.ts';
import { tellOfChanges } from './tools.ts';

export const SCP: Usage = { options: 'r', implied: 'q C 3 4', ignored: 'i= o= P= F= p v', operands: MANY };

export function answerScp(asked: CopyRequest, arrival: Arrival): Copied | string {
  const result = transfer(filesOn(arrival.site, hostOf(arrival.message.to), arrival.laptop.files), asked);
  tellOfChanges(arrival);
  return result;
}

/** Copies files between the laptop and the nodes. */
export function* scp(argv: readonly string[], io: Io<TerminalWorld>): Run {
  const { operands, has } = readCommandLine(argv, io, SCP);
  const target = operands.pop();
  if (target === undefined || operands.length === 0)
    throw new Failure('usage: scp [-r] [NODE:]SOURCE ... [NODE:]TARGET');
  const users = [...operands, target].flatMap((place) => /^([^/@]+)@[^/:]+:/.exec(place)?.[1] ?? []);
  for (const user of new Set(users)) if (user !== 'root') warn(io, `the user ${user} on a node`, 'you are root there');
  for (const source of operands) {
    const files = yield* at(io, source);
    if (!('' in files) && !has('r')) throw new Failure(`${source}: not a regular file`);
    const name = baseName(source.replace(/^[^/]*:/, '').replace(/\/$/, ''));
    yield* at(io, target, { name, files, ...(operands.length > 1 && { needsDirectory: true }) });
  }
  return 0;
}

function* at(io: Io<TerminalWorld>, place: string, put?: CopyRequest['put']): Run<Copied> {
  const { world } = io;
  const [, name, there = ''] = /^(?:[^/@]+@)?([^/:]+):(.*)/.exec(place) ?? [];
  const host = name && (yield* askMachine(world.wallNow, { kind: 'find', name }));
  if (name && !host) throw new Failure(`Could not resolve hostname ${name}: Name or service not known`, 255);
  const asked = {
    path: host ? absolute('/root', there.replace(/^~\/?/, '') || '.') : io.path(place),
    ...(put && { put }),
  };
  const result = host ? yield* askMachine(world.wallNow, { kind: 'scp', ...asked }, host) : transfer(world, asked);
  if (result === undefined) throw new Failure(`connect to host ${name} port 22: Connection timed out`, 255);
  if (typeof result === 'string') throw new Failure(result);
  return result;
}
