import { hasFeature } from '../../../model/versions/features.ts';
import { ignoredLine, readOrFail, StartError, wrapped } from '../../os/node/flags.ts';
import { CONTAINERD_SOCKET, versionIn } from '../../os/node/given-files.ts';
import { PKI } from '../../os/node/manifests.ts';
import { Failure } from '../../os/shell/failure.ts';
import type { Io } from '../../os/shell/world.ts';
import type { TerminalWorld } from '../laptop/program.ts';
import { parseFlags } from './arguments.ts';
import { COMMANDS } from './commands.ts';
import { type ConfigFile, type Reader, readConfig } from './config-file.ts';
import type { NodeFacts } from './orders.ts';
import { askNode, Session, type Work } from './session.ts';
import type { Command } from './workflow.ts';

const ALL_FLAGS = [...new Set(Object.values(COMMANDS).flatMap(({ flags }) => flags.split(/\s+/)))].join(' ');

export function* kubeadm(argv: readonly string[], io: Io<TerminalWorld>): Work<number> {
  if (io.world.host === undefined)
    throw new Failure('it runs on a node; `ssh kind-control-plane` takes you to one.', 127);
  const version = versionIn(io.world.readFile('/usr/bin/kubeadm'), 'kubeadm');
  if (version === undefined) throw new Failure('command not found', 127);
  try {
    const words = argv.slice(1);
    const all = parseFlags(words, ALL_FLAGS);
    const wantsHelp = all.isOn('help') || all.operands.length === 0 || all.operands[0] === 'help';
    const { name, operands } = commandIn(all.operands.slice(all.operands[0] === 'help' ? 1 : 0));
    const command = commandOf(name, version);
    if (operands.length > (command?.operands ?? 0))
      throw new StartError(`unknown command "${operands[command?.operands ?? 0]}" for "${`kubeadm ${name}`.trim()}"`);
    if (wantsHelp || command === undefined) {
      io.out(usageOf(name, command));
      if (wantsHelp) return 0;
      throw new StartError('subcommand is required');
    }
    const typed = parseFlags(words, command.flags).unasked();
    const node = yield* askNode(io, name.startsWith('upgrade') ? { listsInstances: true } : {});
    const allowsDeprecated =
      name === 'config validate' &&
      (all.isOn('allow-deprecated-api') || !hasFeature(version, 'KubeadmStricterValidation'));
    const file = configOf(io, name, command, all.text('config'), typed, {
      nodeName: node.name,
      version,
      allowsDeprecated,
    });
    // A flag that has been typed takes the place of the field that says the same.
    const implied = file.flags.filter((flag) => !typed.includes(flag.replace(/=.*/s, '')));
    const flags = parseFlags([...implied, ...words], ALL_FLAGS);
    const session = new Session(io, flags, operands, file.documents, version, node);
    const work = command.run(session);
    if (work) yield* work;
    const usual = [...implied, ...usualFlags(node), ...(command.reads ? [`--config=${all.text('config')}`] : [])];
    for (const flag of flags.unasked(usual)) io.err(ignoredLine(flag));
    return 0;
  } catch (error) {
    if (!(error instanceof StartError)) throw error;
    io.err(`error: ${error.message}\nTo see the stack trace of this error execute with --v=5 or higher`);
    return 1;
  }
}

/** A command as this version of kubeadm has it. */
function commandOf(name: string, version: string): Command | undefined {
  const command = COMMANDS[name];
  if (!command || name !== 'config validate' || hasFeature(version, 'KubeadmStricterValidation')) return command;
  return {
    ...command,
    flags: command.flags.replace('allow-deprecated-api? ', ''),
    reads: command.reads?.filter((kind) => kind !== 'UpgradeConfiguration'),
  };
}

const commandsBelow = (name: string): string[] =>
  Object.keys(COMMANDS).filter((one) => name === '' || `${one} `.startsWith(`${name} `));

/** The longest run of words that names a command or a group of commands, and the words after it. */
function commandIn(words: readonly string[]): { name: string; operands: readonly string[] } {
  let count = 0;
  while (count < words.length && commandsBelow(words.slice(0, count + 1).join(' ')).length > 0) count++;
  return { name: words.slice(0, count).join(' '), operands: words.slice(count) };
}

function usageOf(name: string, command: Command | undefined): string {
  const showsPhases = Object.hasOwn(COMMANDS, name) || name.includes(' phase');
  const commands = commandsBelow(name).filter((one) => showsPhases || !one.includes(' phase '));
  const flags = new Set(command?.flags.match(/[\w-]+/g)?.sort());
  const usage = `Usage:\n${commands.map((one) => `  kubeadm ${one}\n`).join('')}`;
  return flags.size === 0 ? usage : `${usage}\nFlags:\n${[...flags].map((flag) => `  --${flag}\n`).join('')}`;
}

/** These say what the model does anyway. */
const usualFlags = ({ name }: NodeFacts): string[] => [
  `--node-name=${name}`,
  `--cert-dir=${PKI}`,
  `--cri-socket=${CONTAINERD_SOCKET}`,
  '--allow-deprecated-api=true',
  '--allow-deprecated-api=false',
  '--apiserver-bind-port=6443',
  '--image-repository=registry.k8s.io',
];

/** Source: cmd/kubeadm/app/apis/kubeadm/validation/validation.go (ValidateMixedArguments) */
const GOES_WITH_CONFIG =
  /^--(config|dry-run|ignore-preflight-errors|kubeconfig(-dir)?|node-name|output|print-(join-command|manifest)|rootfs|skip-.*|upload-certs|v|yes)$/;

function configOf(
  io: Io<TerminalWorld>,
  name: string,
  { reads }: Command,
  path: string | undefined,
  typed: readonly string[],
  reader: Pick<Reader, 'nodeName' | 'version' | 'allowsDeprecated'>,
): ConfigFile {
  if (path === undefined || reads === undefined) return { documents: {}, flags: [] };
  const mixed = typed.filter((flag) => !GOES_WITH_CONFIG.test(flag)).map((flag) => flag.slice(2));
  if (mixed.length > 0 && /^(init|join|reset|upgrade|token)/.test(name))
    throw new StartError(`can not mix '--config' with arguments [${mixed.sort().join(' ')}]`);
  const text = wrapped(`unable to read config from "${path}"`, () => readOrFail(io.world, io.path(path)));
  return readConfig(text, {
    kinds: reads,
    isStrict: name === 'config validate',
    section: name.split(' ')[1],
    ...reader,
    warn: (line) => io.err(line),
  });
}
