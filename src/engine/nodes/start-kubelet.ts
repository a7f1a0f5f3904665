import { readKubeletConfig } from '../components/kubelet/startup/config.ts';
import { type Manifests, readManifests } from '../components/kubelet/startup/manifest-files.ts';
import type { MachineState } from '../components/machine/state.ts';
import { withoutDrafts } from '../kernel/draft.ts';
import { cancel, type Effect, type Env, send, timer } from '../kernel/types.ts';
import type { MachineConfig } from '../os/node/config.ts';
import { StartError } from '../os/node/flags.ts';
import { versionIn, wantedLink } from '../os/node/given-files.ts';
import { addToJournal, kubeletLine, ownLine, pidOf } from '../os/node/journal.ts';
import { applyKernelSettings } from '../os/node/kernel-settings.ts';
import { nodeDiskAt, nodeFiles } from '../os/node/node-files.ts';
import { OWN_PREFIX } from '../os/shell/assumptions.ts';
import type { FileSystem } from '../os/shell/file-system.ts';
import { commandOf, loadedUnitFiles, readUnitFiles, unitProblem } from './unit.ts';

/** `RestartSec` of the unit. */
export const RESTART_MS = 10_000;
const START = 'start/kubelet';
export const STARTED = 'systemd[1]: Started kubelet.service - kubelet: The Kubernetes Node Agent.';

/** What the kubelet's configuration has in addition to what its component reads. */
export interface AsStarted {
  readonly staticPodPath: string;
  readonly argv: readonly string[];
}

/** systemd starts the kubelet, which reads its files. If it cannot, systemd tries again every ten seconds. */
export function startKubelet(state: MachineState, env: Env): Effect[] {
  const node = nodeDiskAt(env, env.host);
  // containerd has never run here, so there is no disk to read yet.
  if (node === undefined) return [timer(START, RESTART_MS, { periodic: true })];
  const machine = withoutDrafts(state.config);
  const files = nodeFiles(node, env.wallNow);
  if (state.services.kubelet === 'inactive') {
    state.unitFiles = readUnitFiles(files);
    applyKernelSettings(files);
    if (files.readFile(wantedLink('kubelet')) === undefined && !state.agentsStarted) return stays(state);
  }
  const unit = loadedUnitFiles(state, machine);
  if (unitProblem(unit) !== undefined) return stays(state);
  const lines = [STARTED];
  const result = attempt(commandOf(unit, files), files, machine, env, lines);
  if (typeof result === 'object') {
    // The retries are routine, and what follows from the one that succeeds is not.
    if (env.periodic) return [timer(START, 0, { periodic: false })];
    addToJournal(node.files, 'kubelet', env.wallNow, lines.slice(1));
    state.services.kubelet = 'active';
    return [cancel(START), { effect: 'startProcess', component: 'kubelet', config: result, tag: 'kubelet' }];
  }
  addToJournal(node.files, 'kubelet', env.wallNow, [
    ...lines,
    "systemd[1]: kubelet.service: Failed with result 'exit-code'.",
  ]);
  state.services.kubelet = 'restarting';
  const again = timer(START, RESTART_MS, { periodic: true });
  if (env.periodic || env.now < 0) return [again];
  const fact = { say: 'start-failed', program: 'kubelet', host: env.host, why: result } as const;
  return [again, send(env.self, { type: 'machineNews', fact })];
}

function stays(state: MachineState): Effect[] {
  state.services.kubelet = 'stopped';
  return [];
}

/** The configuration of the process, or why it exits. Adds what it logs to `lines`. */
function attempt(
  argv: string[] | undefined,
  files: FileSystem,
  machine: MachineConfig,
  env: Env,
  lines: string[],
): object | string {
  const exited = (status: string, why: string): string => {
    lines.push(`systemd[1]: kubelet.service: Main process exited, code=exited, status=${status}`);
    return why;
  };
  if (argv === undefined) {
    const why = 'Failed to load environment files: No such file or directory';
    lines.push(`systemd[1]: kubelet.service: ${why}`);
    return why;
  }
  const [program = '', ...args] = argv;
  const text = files.readFile(program.includes('/') ? program : `/usr/bin/${program}`);
  const kubeletVersion = versionIn(text, 'kubelet');
  if (kubeletVersion === undefined) {
    const why = `Failed at step EXEC spawning ${program}: ${text === undefined ? 'No such file or directory' : 'Exec format error'}`;
    lines.push(`(kubelet)[${pidOf('kubelet', env.now)}]: kubelet.service: ${why}`);
    return exited('203/EXEC', why);
  }
  const log = (line: string): void => {
    lines.push(
      line.startsWith(OWN_PREFIX)
        ? ownLine(env.now, line)
        : kubeletLine(env.now, env.wallNow, line[0] as 'I' | 'E', line.slice(2)),
    );
  };
  try {
    const settings = readKubeletConfig(args, files, machine, env.wallNow, log, kubeletVersion);
    const manifests = readManifests(files, machine, settings.staticPodPath, kubeletVersion);
    for (const line of manifestComplaints(manifests, files, settings.staticPodPath)) log(`E ${line}`);
    return { ...settings, manifests: manifests.pods, kubeletVersion, version: kubeletVersion, argv };
  } catch (error) {
    if (!(error instanceof StartError)) throw error;
    log(`E run.go:72] "command failed" err=${JSON.stringify(error.message)}`);
    return exited('1/FAILURE', error.message);
  }
}

/** What the kubelet logs of its directory of static pods. Source: pkg/kubelet/config/file.go */
export function manifestComplaints({ problems }: Manifests, files: FileSystem, directory: string): string[] {
  if (directory !== '' && !files.list(directory) && files.readFile(directory) === undefined)
    return [`file.go:104] "Unable to read config path" err="path does not exist, ignoring" path="${directory}"`];
  return Object.entries(problems).map(
    ([path, why]) => `file.go:187] "Could not process manifest file" err=${JSON.stringify(why)} path="${path}"`,
  );
}
