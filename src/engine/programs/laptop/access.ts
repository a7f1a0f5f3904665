/** Finds out what commands read and write, from the system calls that they make and the answers that they get. */

import { type Access, NO_ACCESS, reading, writing } from '../../../model/protocol/access.ts';
import type { Answer } from '../../api/client/messages.ts';
import { isRead } from '../../api/client/read-requests.ts';
import { deepEqual } from '../../api/share.ts';
import type { Body } from '../../kernel/types.ts';
import type { MachineQuery } from '../../os/node/machine-requests.ts';
import { nodeDiskAt } from '../../os/node/node-files.ts';
import { accessOfQuestion, accessOfRequest } from '../../os/shell/network.ts';
import type { Settings, ShellState } from '../../os/shell/state.ts';
import type { LaptopCall } from './program.ts';
import { noteAccess, noteChange, ranLinesOf, startsProbe } from './ran-lines.ts';
import type { Process } from './state.ts';
import type { LaptopStep } from './step.ts';

const SET_BY_SHELL = /^(COLUMNS|LINES|PIPESTATUS\[\d+\])$/;

/** Runs `work` for a shell, and notes whether it has changed a file on the shell's computer. */
export function notingFiles<Result>(step: LaptopStep, shell: string, work: () => Result): Result {
  const host = step.laptop.shells.get(shell)?.host;
  const disk = (host === undefined ? undefined : nodeDiskAt(step.env, host)?.files) ?? step.laptop.files;
  const before = disk.changes;
  const endedBefore = host === undefined ? 0 : endedIn(step, shell);
  const result = work();
  if (disk.changes === before) return result;
  noteAccess(step, shell, writing(host === undefined ? 'laptop' : 'machines'));
  if (host !== undefined) noteChange(step.laptop, shell, endedIn(step, shell) !== endedBefore);
  return result;
}

/** A shell goes on to its next command before anybody looks at the disk, so a change may be that of the one before. */
function endedIn({ laptop }: LaptopStep, shell: string): number {
  const { commands = [] } = ranLinesOf(laptop, laptop.shells.get(shell)?.terminal ?? shell).at(-1) ?? {};
  return commands.filter((one) => one.shell === shell && one.status !== undefined).length;
}

/** Notes whether the next command at a terminal will find other variables, functions or another directory. */
export function noteSettings(step: LaptopStep, terminal: string, before: ShellState, after: ShellState): void {
  if (!deepEqual(settingsOf(before), settingsOf(after))) noteAccess(step, terminal, writing('shell'));
}

function settingsOf(state: ShellState): Omit<Settings, 'children'> {
  const { vars, exported, functions, options, traps, cwd } = state.subs[0]?.outer ?? state;
  const own = Object.entries(vars).filter(([name]) => !SET_BY_SHELL.test(name));
  return { vars: Object.fromEntries(own), exported, functions, options, traps, cwd };
}

/** Notes what is known when a call is made. Writes to the API server, and tools on nodes, count once they are answered. */
export function noteCall(step: LaptopStep, { shell, ask }: Process): void {
  const access = accessOfCall(ask);
  if (access) noteAccess(step, shell, access, Number(opensCommand(ask)));
  if (access?.writes.includes('machines')) noteChange(step.laptop, shell);
}

/** Unlike `attach`, `exec` starts a command of its own, which says at its end what it has done. */
export const opensCommand = (ask: LaptopCall): boolean => ask.ask === 'open' && ask.call.path.endsWith('/exec');

function accessOfCall(ask: LaptopCall): Access | undefined {
  switch (ask.ask) {
    case 'request':
      return reading('objects');
    case 'open':
      if (opensCommand(ask)) return reading('containers');
      return isRead(ask.call) ? reading('objects') : writing('containers');
    case 'send':
      return ask.data.text === undefined ? undefined : writing('containers');
    case 'machine':
      return accessOfQuery(ask.query);
    case 'docker':
      if (ask.call.verb === 'http') return accessOfRequest(ask.call.request);
      return /^(logs|inspect|wait)$/.test(ask.call.verb) ? reading('laptop') : writing('laptop');
    case 'dial':
      return accessOfRequest(ask.request);
    case 'listen':
    case 'login':
      return writing('shell');
    default:
      return undefined;
  }
}

function accessOfQuery(query: MachineQuery): Access | undefined {
  const onMachines = (change: unknown): Access => (change === undefined ? reading('machines') : writing('machines'));
  switch (query.kind) {
    case 'find':
    case 'apiServer':
      return undefined;
    case 'network':
      return accessOfQuestion(query.question);
    case 'tool':
      return reading('machines');
    case 'docker':
      return onMachines(query.heal?.[0] ?? query.switchOn ?? query.start);
    case 'machines':
      return onMachines(query.power);
    case 'scp':
      return onMachines(query.put);
    case 'kubeadm':
      return onMachines(query.phase ?? query.begins ?? query.role ?? query.forgetsEtcd);
    case 'replaceCluster':
    case 'shareKubeconfig':
      return writing('machines');
  }
}

/** A request whose answer is lost, or is an error of the server, may have been stored all the same. */
export function noteAnswer(step: LaptopStep, { shell, ask }: Process, { status, error }: Answer): void {
  const isRefused = error === 'refused' || (status >= 400 && status < 500);
  if (ask.ask !== 'request' || isRead(ask.call) || isRefused) return;
  noteAccess(step, shell, writing('objects'));
  if (error === undefined && !startsProbe(step.laptop, shell)) noteChange(step.laptop, shell);
}

/** A tool on a node, and a command in a container, say with their result what they have done. */
export function noteEndOfStream(step: LaptopStep, id: string, body: Body): void {
  const stream = step.laptop.streams.get(id);
  const shell = step.laptop.processes.get(stream?.process ?? '')?.shell;
  if (shell === undefined) return;
  if (body.type === 'machineResponse' && body.forDisplay) noteResult(step, shell, body.forDisplay);
  if (body.type !== 'apiResponse' || stream?.forDisplay !== 'session') return;
  const { forDisplay = NO_ACCESS }: { forDisplay?: Access } = Object(body.body);
  noteResult(step, shell, forDisplay, -1);
}

function noteResult(step: LaptopStep, shell: string, access: Access, sessions = 0): void {
  noteAccess(step, shell, access, sessions);
  if (access.writes.some((place) => /^(objects|etcd|machines|containers)$/.test(place))) noteChange(step.laptop, shell);
}
