/** etcdctl and etcdutl in a container. The machine runs them with the container's files (machine-calls.ts). */
import { machineFor } from '../../os/network/machine-names.ts';
import type { ToolResult } from '../../os/node/machine-requests.ts';
import { baseName } from '../../os/shell/tools/io.ts';
import type { Io, Program, Run, ShellWorld } from '../../os/shell/world.ts';
import type { ToolCall } from './machine-calls.ts';
import { neighboursOf, programsOf } from './processes.ts';
import { isLoopback, option } from './software/behaviour.ts';
import { clientNamed } from './software/clients.ts';
import type { Container, ContainerdState } from './state.ts';

const CLIENT_PORT = 2379;

export interface EtcdToolWorld extends ShellWorld {
  leadsToMachine(host: string): boolean;
}

/** Undefined for any other program. `etcd` itself is a tool only beside the cluster's own member. */
export function etcdToolNamed(name: string, { program }: Container): Program<EtcdToolWorld> | undefined {
  return /^etcd(ctl|utl)$/.test(name) || (name === 'etcd' && program.component === 'etcd') ? etcdTool : undefined;
}

/** Whether a host is a machine, so that the etcd there is the cluster's own and not an app's. */
export function leadsToMachine(state: ContainerdState, container: Container, host: string): boolean {
  if (!isLoopback(host)) return machineFor(state.config, host) !== undefined;
  const programs = neighboursOf(state, container).flatMap(programsOf);
  return (
    state.sandboxes.get(container.podSandboxId)?.config.hostNetwork === true &&
    !programs.some(({ program }) => program.component === undefined && program.ports.includes(CLIENT_PORT))
  );
}

function* etcdTool(argv: readonly string[], io: Io<EtcdToolWorld>): Run {
  const endpoints = option(argv, 'endpoints') ?? io.get('ETCDCTL_ENDPOINTS') ?? '127.0.0.1';
  const host = endpoints.replace(/^\[?(\w+:\/\/)?\[?/, '').replace(/[\]:,].*/, '');
  const needsServer =
    baseName(argv[0] ?? '') === 'etcdctl' && !/ (version$|snapshot (status|restore))/.test(argv.join(' '));
  // Of an app's etcd, the model knows only whether it listens.
  if (needsServer && !io.world.leadsToMachine(host)) {
    const address = option(argv, 'host') ? [] : [`--host=${endpoints.replace(/\w+:\/\/|[[\]]/g, '')}`];
    return yield* clientNamed('etcdctl')([...argv, ...address], io) as Run;
  }
  const variables = io.env().filter((entry) => entry.startsWith('ETCDCTL_'));
  const call: ToolCall = {
    ask: 'tool',
    argv,
    cwd: io.cwd,
    env: Object.fromEntries(variables.map((entry) => entry.split(/=(.*)/s, 2))),
    ...(io.isPiped && { input: io.input() }),
  };
  const { out, err, code } = (yield call) as ToolResult;
  io.errText(err);
  io.out(out);
  return code;
}
