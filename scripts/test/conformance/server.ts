import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { appendFileSync, cpSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

export interface Server {
  readonly name: string;
  readonly kubeconfig: string;
  stop(): ServerFigures;
}

export interface ServerFigures {
  readonly name: string;
  readonly hasSurvived: boolean;
  /** The most resident memory that it had, in millions of bytes. */
  readonly peakMegabytes: number;
  readonly cpuSeconds: number;
  /** How many lines it wrote to its log. Each is a bug in the model. */
  readonly errors: number;
}

/** Builds `kube-orrery serve` in a folder of its own, so that the source may change while the tests run. */
export function buildServer(work: string): void {
  const build = ['scripts/build/build-library.mjs', '--serve-only', join(work, 'lib')];
  if (spawnSync(process.execPath, build, { stdio: 'inherit' }).status !== 0) throw new Error('The build failed.');
  for (const path of ['bin', 'package.json']) cpSync(path, join(work, path), { recursive: true });
}

/** Starts a default cluster. What it complains of goes to `server-NAME.log` in the folder `out`. */
export async function startServer(work: string, name: string, out: string, version: string): Promise<Server> {
  const kubeconfig = join(work, `kubeconfig-${name}`);
  const log = join(out, `server-${name}.log`);
  const flags = ['--kubeconfig', kubeconfig, '--kubernetes-version', version];
  const child = spawn(process.execPath, [join(work, 'bin/kube-orrery.mjs'), 'serve', ...flags]);
  const kill = (): boolean => child.kill('SIGKILL');
  process.setMaxListeners(0).on('exit', kill);
  let errors = 0;
  child.stderr.setEncoding('utf8').on('data', (text: string) => {
    if (text.startsWith('A cluster is at')) return;
    errors += text.trimEnd().split('\n').length;
    appendFileSync(log, text);
  });
  const isRunning = (): boolean => child.exitCode === null && child.signalCode === null;
  await Promise.race([once(child.stdout, 'data'), once(child, 'exit')]);
  if (!isRunning()) throw new Error(`The server did not start: see ${log}.`);
  const stop = (): ServerFigures => {
    const figures = { name, hasSurvived: isRunning(), errors, ...usageOf(isRunning() ? child.pid : undefined) };
    process.off('exit', kill);
    kill();
    return figures;
  };
  return { name, kubeconfig, stop };
}

/** Source: proc_pid_status(5) and proc_pid_stat(5), which counts hundredths of a second. */
function usageOf(pid: number | undefined): Pick<ServerFigures, 'peakMegabytes' | 'cpuSeconds'> {
  if (pid === undefined) return { peakMegabytes: 0, cpuSeconds: 0 };
  const peakKiB = Number(/^VmHWM:\s*(\d+)/m.exec(readFileSync(`/proc/${pid}/status`, 'utf8'))?.[1]);
  const [user, system] = readFileSync(`/proc/${pid}/stat`, 'utf8').split(' ').slice(13, 15);
  return {
    peakMegabytes: Math.round((peakKiB * 1024) / 1e6),
    cpuSeconds: Math.round((Number(user) + Number(system)) / 100),
  };
}
