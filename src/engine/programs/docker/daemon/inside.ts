/** The calls that reach into a container: its log, its processes, commands beside those, and its files. */

import { bytes } from '../../../../model/api/quantity.ts';
import { sendData } from '../../../api/client/kubelet-api.ts';
import { timeOf } from '../../../api/time.ts';
import { filesOf, userOf } from '../../../components/runtime/files.ts';
import { dropLog, readLog } from '../../../components/runtime/logs.ts';
import { processTable } from '../../../components/runtime/process-table.ts';
import { chargedBytes, cpuOf } from '../../../components/runtime/processes.ts';
import type { Container } from '../../../components/runtime/state.ts';
import { part } from '../../../kernel/parts.ts';
import { NotModelled } from '../../../os/shell/assumptions.ts';
import { putFile } from '../../../os/shell/disk.ts';
import { Failure } from '../../../os/shell/failure.ts';
import { transfer } from '../../node-tools/copied-files.ts';
import { tell } from './runtime.ts';
import { CLIENT, containerOf, type Daemon, type Handler, rowOf } from './state.ts';
import { asUser } from './users.ts';
import { homeOf } from './volumes.ts';

/** Of the runs before a container's latest one. */
const EARLIER_LINES = 1000;

const logFileOf = (id: string): string => `${homeOf(id)}/${id}.log`;

/** With a time at the beginning of each line, and with their line ends. */
function linesOf({ state, laptop, env }: Daemon, row: Container): string[] {
  const latest = row.startedAt === 0 ? '' : readLog(state.runtime, row, env.now, undefined, true);
  return `${laptop.files.get(logFileOf(row.id))?.text ?? ''}${latest}`.match(/[^\n]+\n?/g) ?? [];
}

/** Takes the log out of the runtime before a container starts again. */
export function keepLog(daemon: Daemon, row: Container): void {
  const text = linesOf(daemon, row).slice(-EARLIER_LINES).join('');
  if (text !== '') putFile(daemon.laptop.files, logFileOf(row.id), { text: text.replace(/\n?$/, '\n') });
  dropLog(daemon.state.runtime, row.id);
}

export const logs: Handler<'logs'> = (daemon, asked, requestId) => {
  const { id, tail = Infinity, since = -Infinity, until = Infinity, timestamps = false, follows } = asked;
  const all = linesOf(daemon, rowOf(daemon, id));
  const wanted = all.slice(Math.max(0, all.length - tail)).filter((line) => {
    const at = timeOf(line.slice(0, line.indexOf(' '))) ?? 0;
    return at >= since && at <= until;
  });
  const text = wanted.map((line) => (timestamps ? line : line.slice(line.indexOf(' ') + 1))).join('');
  if (text !== '') daemon.effects.push(sendData(CLIENT, requestId, text));
  if (!follows || containerOf(daemon, id).state !== 'running') return {};
  follow(daemon, id, requestId, { timestamps });
  return undefined;
};

interface Following {
  readonly timestamps?: boolean;
  /** What is typed goes to the container's process. */
  readonly isAttached?: boolean;
  /** It also gets what the container has said since its start. */
  readonly isFromStart?: boolean;
}

/** Streams what a container writes from now on, and answers the request when the container ends. */
export function follow(daemon: Daemon, containerId: string, requestId: number, how: Following): void {
  const { state, env, effects } = daemon;
  const { timestamps = false, isAttached, isFromStart } = how;
  const text = isFromStart ? readLog(state.runtime, rowOf(daemon, containerId), env.now, undefined, false) : '';
  if (text !== '') effects.push(sendData(CLIENT, requestId, text));
  const seen = state.runtime.logLengths.get(containerId) ?? 0;
  const follower = {
    from: CLIENT,
    requestId,
    containerId,
    seen,
    timestamps,
    ...(isAttached && { attach: true as const }),
  };
  state.runtime.followers.set(String(requestId), follower);
  state.waiters = [...state.waiters, { requestId, containerId }];
}

export const exec: Handler<'exec'> = (daemon, asked, requestId) => {
  const { id, command, env, cwd, user, hasTty, isDetached, input, size } = asked;
  const { state } = containerOf(daemon, id);
  if (state === 'restarting') throw new Failure(`Container ${id} is restarting, wait until the container is running`);
  if (state !== 'running') throw new Failure(`container ${id} is not running`);
  const row = rowOf(daemon, id);
  if (user && asUser(daemon, row, user).security?.uid !== userOf(row).uid)
    throw new NotModelled("a command as another user than its container's");
  if (cwd !== undefined && !cwd.startsWith('/')) throw new Failure(`${EXEC_FAILED}Cwd must be an absolute path`);
  if (cwd !== undefined && !filesOf(daemon.state.runtime, row).list(cwd))
    throw new Failure(
      `${EXEC_FAILED}unable to start container process: chdir to cwd ("${cwd}") set in config.json failed: no such file or directory`,
    );
  const common = { type: 'execSync', requestId, containerId: id, command, timeoutSeconds: 0, env, cwd } as const;
  if (isDetached) {
    tell(daemon, common);
    return {};
  }
  const session = { tty: hasTty, ...(hasTty && { size }) };
  tell(daemon, { ...common, session, isTyped: true, ...(input !== undefined && { input }) }, CLIENT);
  return undefined;
};

const EXEC_FAILED = 'OCI runtime exec failed: exec failed: ';

export const activity: Handler<'activity'> = (daemon, { id }) => {
  const { runtime } = daemon.state;
  const row = rowOf(daemon, id);
  if (row.state !== 'RUNNING') return { processes: [], cpuMillis: 0, memoryBytes: 0, memoryLimitBytes: 0 };
  const { cpuLimitMillis, memoryLimitBytes } = row.config.linux;
  return {
    processes: processTable(runtime, row),
    cpuMillis: Math.min(cpuOf(row), cpuLimitMillis || Infinity),
    memoryBytes: chargedBytes(row),
    memoryLimitBytes: memoryLimitBytes || bytes(runtime.config.memory),
  };
};

export const commit: Handler<'commit'> = (daemon, { id, changes }) =>
  part('docker-build').commitImage({
    state: daemon.state.runtime,
    row: rowOf(daemon, id),
    container: containerOf(daemon, id),
    changes,
    now: daemon.env.wallNow,
  });

export const copy: Handler<'copy'> = (daemon, { id, ...asked }) => {
  const row = rowOf(daemon, id);
  const asRoot = { ...row, config: { ...row.config, security: { ...row.config.security, uid: 0, gid: 0 } } };
  const files = filesOf(daemon.state.runtime, asRoot, daemon.env.wallNow);
  if (asked.put && files.refusal(asked.path) !== undefined) {
    const isMounted = row.config.mounts.some(({ containerPath }) => `${asked.path}/`.startsWith(`${containerPath}/`));
    throw new Failure(`${isMounted ? 'mounted volume' : 'container rootfs'} is marked read-only`);
  }
  return { files: transfer(files, asked) };
};
