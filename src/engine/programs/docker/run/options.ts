/** The options of `docker run` and `docker create`. Source: docker/cli cli/command/container/opts.go at v29 */
import { NotModelled } from '../../../os/shell/assumptions.ts';
import { Failure } from '../../../os/shell/failure.ts';
import { signalNamed } from '../../../os/shell/jobs.ts';
import { isAddress } from '../../../os/shell/network.ts';
import type { Options } from '../../../os/shell/tools/options.ts';
import type { Usage } from '../../../os/shell/tools/usage.ts';
import type { Io } from '../../../os/shell/world.ts';
import type { ContainerSpec } from '../container-spec.ts';
import { DaemonError } from '../containers.ts';
import { HOST_ADDRESS } from '../daemon/bridge.ts';
import { readMounts } from './mount-options.ts';
import { readExposed, readPublished } from './port-options.ts';

const OPTIONS = `name= e|env= env-file= p|publish= P|publish-all expose= v|volume= mount= tmpfs= rm i|interactive t|tty
w|workdir= u|user= entrypoint= h|hostname= m|memory= cpus= network|net= network-alias|net-alias= add-host= restart=
l|label= read-only stop-signal= stop-timeout= pull= q|quiet`;

export const CREATE: Usage = {
  options: OPTIONS,
  ignored: 'platform= log-driver= log-opt= shm-size= ulimit= memory-reservation= c|cpu-shares= no-healthcheck',
  missed: `init privileged cap-add= cap-drop= security-opt= memory-swap= health-cmd= health-interval= health-retries=
health-timeout= health-start-period=`,
  endsAtOperand: true,
};

export const RUN: Usage = { ...CREATE, options: `${OPTIONS} d|detach` };

export function readSpec(io: Io, line: Options): ContainerSpec {
  const { has, value, values, operands } = line;
  const [image = '', ...args] = operands;
  const restart = readRestart(value('restart') ?? 'no');
  const stopSignal = value('stop-signal');
  const [network = 'bridge', another] = values('network').map((name) => (name === 'default' ? 'bridge' : name));
  if (has('rm') && restart.policy !== 'no')
    throw new Failure('conflicting options: cannot specify both --restart and --rm');
  if (another !== undefined) throw new NotModelled('more than one --network');
  if (network === 'host' || network.includes(':')) throw new NotModelled(`a container in the network ${network}`);
  if (has('network-alias') && /^(bridge|none)$/.test(network))
    throw new Failure('network-scoped aliases are only supported for user-defined networks');
  return {
    image,
    args,
    name: value('name') || undefined,
    entrypoint: value('entrypoint'),
    env: readVariables(io, line),
    labels: Object.fromEntries(values('label').map((text) => pairOf(`${text}${text.includes('=') ? '' : '='}`))),
    workingDir: value('workdir') || undefined,
    user: value('user') || undefined,
    hostname: value('hostname') || undefined,
    mounts: readMounts(io, line),
    ports: values('publish').flatMap(readPublished),
    exposed: values('expose').flatMap(readExposed),
    publishesAll: has('publish-all'),
    network,
    aliases: values('network-alias'),
    hosts: values('add-host').map(readHost),
    memoryBytes: readSize(value('memory') ?? '0'),
    cpuMillis: readCpus(value('cpus') ?? '0'),
    restart,
    stopSignal: stopSignal && readSignal(stopSignal),
    stopSeconds: readInteger(value('stop-timeout'), '--stop-timeout'),
    isReadOnly: has('read-only'),
    isRemovedAtExit: has('rm'),
    isInteractive: has('interactive'),
    hasTty: has('tty'),
    isDetached: has('detach'),
  };
}

export const invalidArgument = (text: string, flag: string, why: string): Failure =>
  new Failure(`invalid argument "${text}" for "${flag}" flag: ${why}`, 125);

const pairOf = (text: string): [name: string, value?: string] => text.split(/=(.*)/s, 2) as [string, string?];

/** Those of the files first. A name without a value takes the shell's, or is left out. */
export function readVariables(io: Io, { values }: Options): Record<string, string> {
  const nameless = values('env').find((text) => /^(=|$)/.test(text));
  if (nameless !== undefined) throw invalidArgument(nameless, '-e, --env', `invalid environment variable: ${nameless}`);
  const exported = new Map(io.env().map(pairOf) as [string, string][]);
  const pairs = [...values('env-file').flatMap((path) => linesOfFile(io, path)), ...values('env')].map(pairOf);
  const given = new Map(pairs.map(([name, value]) => [name, value ?? exported.get(name)]));
  return Object.fromEntries([...given].flatMap(([name, value]) => (value === undefined ? [] : [[name, value]])));
}

/** Quotes stay in the values. Source: docker/cli pkg/kvfile/kvfile.go */
function linesOfFile(io: Io, path: string): string[] {
  const text = io.world.readFile(io.path(path));
  if (text === undefined) throw new Failure(`--env-file: open ${path}: no such file or directory`);
  const lines = text.split(/\r?\n/).map((line) => line.trimStart());
  return lines.filter((line) => {
    if (/^(#|$)/.test(line)) return false;
    const [name] = pairOf(line);
    const wrong =
      name === ''
        ? `no variable name on line '${line}'`
        : /[ \t]/.test(name) && `variable '${name}' contains whitespaces`;
    if (wrong) throw new Failure(`--env-file: invalid env file (${path}): ${wrong}`);
    return true;
  });
}

/** Source: docker/go-units size.go (RAMInBytes) */
function readSize(text: string): number {
  const [, number, unit = ''] = /^(\d+(?:\.\d+)?) ?(?:([kmgt])(?:i?b)?|b)?$/i.exec(text) ?? [];
  if (number !== undefined)
    return Math.floor(Number(number) * 1024 ** (unit ? 'kmgt'.indexOf(unit.toLowerCase()) + 1 : 0));
  const suffix = /^\d[\d.]* ?([a-z]+)$/i.exec(text)?.[1];
  throw invalidArgument(
    text,
    '-m, --memory',
    suffix ? `invalid suffix: '${suffix.toLowerCase()}'` : `invalid size: '${text}'`,
  );
}

function readCpus(text: string): number {
  if (!/^\d*\.?\d+$/.test(text)) throw invalidArgument(text, '--cpus', `failed to parse ${text} as a rational number`);
  return Math.round(Number(text) * 1000);
}

export function readInteger(text: string | undefined, flag: string): number | undefined {
  if (text === undefined) return undefined;
  if (/^-?\d{1,9}$/.test(text)) return Number(text);
  throw invalidArgument(text, flag, `strconv.ParseInt: parsing "${text}": invalid syntax`);
}

const SIGNAL = /^(HUP|INT|QUIT|ABRT|KILL|USR[12]|PIPE|ALRM|TERM|CHLD|CONT|WINCH)$/;

export function readSignal(text: string): string {
  const name = signalNamed(text);
  if (SIGNAL.test(name)) return name;
  if (/^(STOP|TSTP|SEGV|[1-9]\d?)$/.test(name)) throw new NotModelled(`the signal ${text}`);
  throw new DaemonError(`invalid signal: ${text}`);
}

function readRestart(text: string): ContainerSpec['restart'] {
  const [policy = '', retries = '0'] = text.split(':');
  if (!/^\d+$/.test(retries))
    throw new Failure('invalid restart policy format: maximum retry count must be an integer');
  if (!/^(no|always|on-failure|unless-stopped)$/.test(policy))
    throw new DaemonError(
      `invalid restart policy: unknown policy '${policy}'; use one of 'no', 'always', 'on-failure', or 'unless-stopped'`,
    );
  if (policy !== 'on-failure' && Number(retries) > 0)
    throw new DaemonError("invalid restart policy: maximum retry count can only be used with 'on-failure'");
  return { policy, retries: Number(retries) };
}

/** A line of /etc/hosts. */
function readHost(text: string): string {
  const [name = '', given = ''] = text.split(/[:=](.*)/s);
  const address = given === 'host-gateway' ? HOST_ADDRESS : given;
  if (name === '' || given === '') throw invalidArgument(text, '--add-host', `bad format for add-host: "${text}"`);
  if (!isAddress(address)) throw invalidArgument(text, '--add-host', `invalid IP address in add-host: "${given}"`);
  return `${address}\t${name}`;
}
