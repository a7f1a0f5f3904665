import { hostOf } from '../../kernel/types.ts';
import type { MachineQueries } from '../../os/node/machine-requests.ts';
import { Failure } from '../../os/shell/failure.ts';
import { above, type FileSystem, install } from '../../os/shell/file-system.ts';
import { absolute } from '../../os/shell/streams.ts';
import { baseName } from '../../os/shell/tools/io.ts';
import { readOptions } from '../../os/shell/tools/options.ts';
import type { Io } from '../../os/shell/world.ts';
import { askMachine, type Run, type TerminalWorld } from '../laptop/program.ts';
import { type Arrival, filesOn } from './index.ts';
import { tellOfChanges } from './tools.ts';

/** A file, or a directory's files by their paths below it: `''` for the file itself. */
type Copied = Readonly<Record<string, string>>;

declare module '../../os/node/machine-requests.ts' {
  interface MachineQueries {
    /** Reads a path, or with `put` writes to it. A text is an error. */
    readonly scp: {
      readonly asked: { readonly path: string; readonly put?: { readonly name: string; readonly files: Copied } };
      readonly result: Copied | string;
    };
  }
}

function filesBelow(files: FileSystem, path: string, below = ''): [string, string][] {
  const text = files.readFile(path + below);
  return text === undefined
    ? (files.list(path + below) ?? []).flatMap((name) => filesBelow(files, path, `${below}/${name}`))
    : [[below, text]];
}

function transfer(files: FileSystem, { path, put }: MachineQueries['scp']['asked']): Copied | string {
  const missing = `${path}: No such file or directory`;
  if (put === undefined)
    return files.list(path) || files.readFile(path) !== undefined
      ? Object.fromEntries(filesBelow(files, path))
      : missing;
  const target = files.list(path) ? absolute(path, put.name) : path;
  if (!files.list(above(target))) return missing;
  install(files, Object.fromEntries(Object.entries(put.files).map(([below, text]) => [target + below, text])));
  return {};
}

export function answerScp(asked: MachineQueries['scp']['asked'], arrival: Arrival): Copied | string {
  const result = transfer(filesOn(arrival.site, hostOf(arrival.message.to), arrival.laptop.files), asked);
  tellOfChanges(arrival);
  return result;
}

/** Copies files between the laptop and the nodes. */
export function* scp(argv: readonly string[], io: Io<TerminalWorld>): Run {
  const { operands, has } = readOptions(argv, 'i o P');
  const target = operands.pop();
  if (target === undefined || operands.length === 0)
    throw new Failure('usage: scp [-r] [NODE:]SOURCE ... [NODE:]TARGET');
  for (const source of operands) {
    const files = yield* at(io, source);
    if (!('' in files) && !has('r')) throw new Failure(`${source}: not a regular file`);
    yield* at(io, target, { name: baseName(source.replace(/^[^/]*:/, '').replace(/\/$/, '')), files });
  }
  return 0;
}

function* at(io: Io<TerminalWorld>, place: string, put?: MachineQueries['scp']['asked']['put']): Run<Copied> {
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
