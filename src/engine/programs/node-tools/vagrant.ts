import { hostOf } from '../../kernel/types.ts';
import type { MachineConfig } from '../../os/node/config.ts';
import { install } from '../../os/shell/file-system.ts';
import { MANY, readCommandLine, type Usage } from '../../os/shell/tools/usage.ts';
import type { Io } from '../../os/shell/world.ts';
import { askMachine, type Run, type TerminalWorld } from '../laptop/program.ts';
import { ssh } from '../laptop/programs/ssh.ts';
import { type Arrival, filesOn } from './index.ts';
import { only } from './tool.ts';

export const VAGRANT: Usage = { commands: { ssh: { options: 'c|command=', operands: MANY } } };

/** Courses that use virtual machines reach them with `vagrant ssh NODE`. */
export function* vagrant(argv: readonly string[], io: Io<TerminalWorld>): Run {
  if (argv[1] !== 'ssh') throw only('vagrant ssh NODE; the machines are running already');
  const { operands, values } = readCommandLine(argv, io, VAGRANT);
  const [node = '', ...words] = operands;
  yield* shareKubeconfig(io, node);
  return yield* ssh(['ssh', node, ...values('command'), ...words], io);
}

/** The Vagrantfiles of such courses give kubectl the administrator's credentials on the workers too. */
function* shareKubeconfig(io: Io<TerminalWorld>, name: string): Run<void> {
  const host = yield* askMachine(io.world.wallNow, { kind: 'find', name });
  if (host) yield* askMachine(io.world.wallNow, { kind: 'shareKubeconfig' }, host);
}

declare module '../../os/node/machine-requests.ts' {
  interface MachineQueries {
    readonly shareKubeconfig: { readonly asked: object; readonly result: true };
  }
}

const KUBECONFIG = '/root/.kube/config';

export function answerShareKubeconfig(_asked: object, { site, message, laptop }: Arrival): true {
  const host = hostOf(message.to);
  const files = filesOn(site, host, laptop.files);
  const configs = [...site.kernel.machines.values()].map(({ config }) => config as MachineConfig);
  const source = configs.find(({ role, isBare }) => role === 'control-plane' && !isBare);
  const text = source && filesOn(site, source.name, laptop.files).readFile(KUBECONFIG);
  if (text && files.readFile(KUBECONFIG) === undefined) install(files, { [KUBECONFIG]: text });
  return true;
}
