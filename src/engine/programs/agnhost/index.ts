import { filesOf } from '../../components/runtime/files.ts';
import type { Exchange, ImageProgram } from '../../components/runtime/image-programs.ts';
import { appendLog } from '../../components/runtime/logs.ts';
import { environmentOf } from '../../components/runtime/programs.ts';
import type { HttpAnswer } from '../../components/runtime/software/web-servers.ts';
import type { ContainerWorld } from '../../components/runtime/world.ts';
import { OWN_PREFIX } from '../../os/shell/assumptions.ts';
import { RAW } from '../../os/shell/network.ts';
import { print } from '../../os/shell/tools/io.ts';
import type { Io, Run } from '../../os/shell/world.ts';
import { type Flag, Flags, readFlag, readWords } from '../kubectl/flags.ts';
import { NOT_FOUND, ok, printedLine, queryUnescape } from './go.ts';
import { NOT_HTTP } from './go-network.ts';
import type { Subcommand } from './subcommand.ts';
import { NOT_MODELLED, SUBCOMMANDS } from './table.ts';

/** The program of the image `registry.k8s.io/e2e-test-images/agnhost`. */
export const agnhost: ImageProgram = { run, answer };

/** Those of every subcommand. */
const COMMON_FLAGS = 'help/h log-flush-frequency:d v/v:i vmodule:s';

class UsageError extends Error {}

class AgnhostFlags extends Flags {
  override refuse(message: string): never {
    throw new UsageError(message);
  }
}

const flagsIn = (table = ''): Flag[] => (table.match(/\S+/g) ?? []).map((text) => readFlag(text, {}, {}));

const readFlags = ({ flags = '' }: Subcommand, argv: readonly string[]): Flags =>
  readWords(new AgnhostFlags('app', flagsIn(`${flags} ${COMMON_FLAGS}`)), argv.slice(2));

const subcommandNamed = (name = ''): Subcommand | undefined =>
  Object.hasOwn(SUBCOMMANDS, name) ? SUBCOMMANDS[name] : undefined;

function* run(argv: readonly string[], io: Io<ContainerWorld>): Run {
  const [, name = 'help', topic = ''] = argv;
  if (['help', '--help', '-h'].includes(name)) return print(io, helpOf(topic));
  if (NOT_MODELLED.includes(name)) {
    // Most of them check something and exit. Assuming that they succeed would report a check that nobody has made.
    io.err(`${OWN_PREFIX}agnhost ${name} is not modelled`);
    return 1;
  }
  const subcommand = subcommandNamed(name);
  let flags: Flags;
  try {
    if (subcommand === undefined)
      throw new UsageError(name.startsWith('-') ? `unknown flag: ${name}` : `unknown command "${name}" for "app"`);
    flags = readFlags(subcommand, argv);
    if (flags.isOn('help')) return print(io, helpOf(name));
    const { operands = 0 } = subcommand;
    if (flags.args.length > operands)
      throw new UsageError(`accepts at most ${operands} arg(s), received ${flags.args.length}`);
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    io.err(`Error: ${error.message}`);
    return 1;
  }
  const outcome = subcommand.run({ argv, flags, io });
  return typeof outcome === 'number' ? outcome : yield* outcome;
}

function helpOf(name: string): string[] {
  const subcommand = subcommandNamed(name);
  if (subcommand === undefined) {
    const all = Object.entries(SUBCOMMANDS).map(([title, { summary }]) => `  ${title.padEnd(24)}${summary}`);
    return ['Usage:', '  app [command]', '', 'Available Commands:', ...all];
  }
  const flags = flagsIn(`${subcommand.flags ?? ''} help/h`).map(
    ({ name, short, fallback }) => `  ${short ? `-${short},` : '   '} --${name}${fallback && ` (default ${fallback})`}`,
  );
  return [subcommand.summary, '', 'Usage:', `  app ${name} [flags]`, '', 'Flags:', ...flags];
}

/** A server gets many requests, and reads its command line once. */
const flagsOfServer = new WeakMap<readonly string[], Flags>();

function answer(exchange: Exchange): HttpAnswer {
  const { state, row, request, upMs, at, upstream, program } = exchange;
  const { argv } = program;
  const subcommand = subcommandNamed(argv[1]);
  if (subcommand?.answer === undefined) return NOT_FOUND;
  const flags = flagsOfServer.get(argv) ?? readFlags(subcommand, argv);
  flagsOfServer.set(argv, flags);
  const [path = '', query = ''] = request.path.split(/\?(.*)/s);
  const key = argv.join(' ');
  const respond = request.method === RAW ? (subcommand.answerText ?? (() => ok(NOT_HTTP))) : subcommand.answer;
  return respond({
    request,
    path,
    flags,
    upMs,
    at,
    upstream,
    exchange,
    query: (name) => {
      const pairs = query.split('&').map((pair) => pair.split(/=(.*)/s).map(queryUnescape));
      return pairs.find(([given]) => given === name)?.[1] ?? '';
    },
    hostname: state.sandboxes.get(row.podSandboxId)?.config.hostname ?? '',
    env: (name) => environmentOf(state, row)[name],
    get files() {
      return filesOf(state, row, at);
    },
    log: (line) => {
      if (request.method !== undefined) appendLog(state, row.id, at, printedLine(at, line).split('\n'));
    },
    remembered: row.remembered?.[key],
    remember: (value) => {
      const current = state.containers.get(row.id) ?? row;
      state.containers.set(row.id, { ...current, remembered: { ...current.remembered, [key]: value } });
    },
  });
}
