/** The container of a kube-proxy that reads its flags and files. */
import { PROXY_FLAGS } from '../components/kube-proxy/startup/known-settings.ts';
import { type ProxyStart, readConfiguration, settingsOf } from '../components/kube-proxy/startup/launch.ts';
import { modeWarning } from '../components/kube-proxy/startup/mode-warning.ts';
import { versionOfImage } from '../components/runtime/component-config.ts';
import type { Launched } from '../components/runtime/component-processes.ts';
import { finish } from '../components/runtime/containers.ts';
import { filesOf } from '../components/runtime/files.ts';
import { appendLog, filledIn } from '../components/runtime/logs.ts';
import { listenerOf, neighboursOf } from '../components/runtime/processes.ts';
import { launchOf } from '../components/runtime/programs.ts';
import { hasNodePrivileges, isProxyAsInstalled } from '../components/runtime/proxy-start.ts';
import { exits } from '../components/runtime/software/behaviour.ts';
import type { Container, ContainerdState } from '../components/runtime/state.ts';
import { KUBELET } from '../components/runtime/volumes.ts';
import { type Effect, type Env, send, timer } from '../kernel/types.ts';
import { Flags, ignoredLine, StartError } from '../os/node/flags.ts';
import { nodeFiles } from '../os/node/node-files.ts';
import { OWN_PREFIX } from '../os/shell/assumptions.ts';

/** The configuration file as it was at the start. */
interface WatchedFile {
  readonly path: string;
  readonly text: string | undefined;
}

/** The kubelet listens on these. */
const PORTS_OF_NODE = [10_248, 10_250];
const WATCH_MS = 1_000;

/** `log` gets what it says before it runs or fails. Throws a `StartError`. */
export function launchProxy(runtime: ContainerdState, container: Container, env: Env, log: string[]): Launched {
  try {
    return launchFromFiles(runtime, container, env, log);
  } catch (error) {
    // The option `proxyConfig` of a cluster is not validated, and saved runs may have such values.
    if (!(error instanceof StartError && /^failed (validate|complete)/.test(error.message))) throw error;
    if (!isProxyAsInstalled(runtime, container)) throw error;
    const line = `${OWN_PREFIX}a real kube-proxy would refuse the cluster's proxyConfig: ${error.message}`;
    return { program: { ...container.program, logs: [...container.program.logs, line] } };
  }
}

function launchFromFiles(runtime: ContainerdState, container: Container, env: Env, log: string[]): Launched {
  const { program } = container;
  const flags = new Flags(program.argv.slice(1), PROXY_FLAGS, { v: 'v', h: 'help' });
  const ends = (...lines: string[]): Launched => ({ program: exits(launchOf(runtime, container), 0, lines) });
  if (flags.isOn('version')) return ends('Kubernetes v{version}');
  if (flags.isOn('help')) return ends(`${OWN_PREFIX}the help text of kube-proxy is not modelled`);
  const others = neighboursOf(runtime, container).filter((one) => one.program.component !== 'kube-proxy');
  const start: ProxyStart = {
    flags,
    files: filesOf(runtime, container, env.wallNow),
    nodeFiles: nodeFiles(runtime, env.wallNow),
    machine: runtime.config,
    containerId: container.id,
    log,
    isTaken: (port) =>
      PORTS_OF_NODE.includes(port) || listenerOf(others, port, env.now, true)?.program.isUnknown === false,
  };
  const configuration = readConfiguration(start);
  if (flags.text('write-config-to')) return ends(`${OWN_PREFIX}--write-config-to is not modelled; no file is written`);
  if (flags.isOn('cleanup'))
    return { ...ends(...log), effects: [send(`machine@${env.host}`, { type: 'cleanUpRules' })] };
  const { process, metrics } = settingsOf(start, configuration);
  if (flags.isOn('init-only')) return ends(...log, `${OWN_PREFIX}--init-only is not modelled; it sets nothing`);
  if (!hasNodePrivileges(runtime, container))
    log.push(ignoredLine("the lack of privileges or of the host's network, which a real kube-proxy needs,"));
  log.push(...flags.unasked().map((flag) => ignoredLine(`the flag ${flag}`)));
  const { version = runtime.config.version } = versionOfImage(container.config.image, runtime.config);
  const warning = modeWarning(configuration, version);
  if (warning) log.push(`{klogError} server_linux.go:193] "${warning.message}"`);
  const withMode = (text: string): string => text.replace('{proxyMode}', process.config.mode ?? '');
  const watched = watchedFile(container, start);
  return {
    program: {
      ...program,
      ports: metrics ? [metrics.port] : [],
      local: metrics?.isLocal ? [metrics.port] : [],
      routes: program.routes?.map((route) => (route.body ? { ...route, body: withMode(route.body) } : route)),
      logs: [...log, ...program.logs.filter((line) => !line.includes('NodeIPs')).map(withMode)],
      ...(watched && { knows: watched }),
    },
    config: { ...process, ...(warning && { warning }) },
    effects: watched ? [watchTimer(container)] : [],
  };
}

/**
 * kube-proxy exits when its file is written to. The kubelet never does that to a file from a ConfigMap: it switches a
 * link and removes the old file, which kube-proxy ignores.
 */
function watchedFile({ config }: Container, { flags, files }: ProxyStart): WatchedFile | undefined {
  const path = flags.text('config') ?? '';
  const mount = config.mounts.findLast(({ containerPath }) => `${path}/`.startsWith(`${containerPath}/`));
  return mount && !mount.hostPath.startsWith(`${KUBELET}pods/`) ? { path, text: files.readFile(path) } : undefined;
}

const watchTimer = ({ id }: Container): Effect => timer(`proxy-file/${id}`, WATCH_MS, { periodic: true });

export function checkProxyFile(runtime: ContainerdState, container: Container, env: Env): Effect[] {
  const { path, text } = container.program.knows as WatchedFile;
  if ((filesOf(runtime, container).readFile(path) ?? text) === text) return [watchTimer(container)];
  const line = `{klogError} run.go:72] "command failed" err="content of the proxy server's configuration file was updated"`;
  appendLog(runtime, container.id, env.wallNow, filledIn(runtime, container, [line], env.wallNow));
  return finish(runtime, container, 1, env);
}
