import { toRFC3339 } from '../../api/time.ts';
import { readLog } from '../../components/runtime/logs.ts';
import type { Container, ContainerdState } from '../../components/runtime/state.ts';
import { pidOf } from '../../os/node/journal.ts';
import { print } from '../../os/shell/tools/io.ts';
import { type Options, readOptions } from '../../os/shell/tools/options.ts';
import type { Process } from '../../os/shell/world.ts';
import { networkOf } from '../../packets/machine-network.ts';
import { align } from '../kubectl/print/tab-writer.ts';
import { startOf, UNITS } from './journalctl.ts';
import { commandLineOf } from './systemd.ts';
import { fail, type NodeIo, type NodeWorld, only } from './tool.ts';

const short = (id = ''): string => id.replace('sha256:', '').slice(0, 13);
const titled = (state: string): string =>
  state === 'NOTREADY' ? 'NotReady' : state.charAt(0) + state.slice(1).toLowerCase();
const fatal = (io: NodeIo, why: string): number => fail(io, `FATA[0000] ${why}`);

/** What containerd has on a node. Source: kubernetes-sigs/cri-tools cmd/crictl */
export function crictl(argv: readonly string[], io: NodeIo): number {
  const node = io.world;
  const options = readOptions(argv, 'name namespace p pod s state label tail r runtime-endpoint o output t timeout');
  const [verb = '', ...ids] = options.operands;
  const runtime = node.kernel.state<ContainerdState>(`containerd@${node.config.name}`);
  if (runtime === undefined)
    return fatal(
      io,
      'validate service connection: dial unix /run/containerd/containerd.sock: connect: connection refused',
    );
  if (verb === 'ps') return containers(io, runtime, options, node.kernel.now);
  if (verb === 'pods') return pods(io, runtime, options, node.kernel.now);
  if (['images', 'image', 'img'].includes(verb)) return images(io, runtime, options);
  if (!['logs', 'inspect', 'inspectp', 'stop', 'rm'].includes(verb))
    throw only('ps, pods, images, logs, inspect, inspectp, stop and rm');
  if (!ids[0]) return fatal(io, 'ID cannot be empty');
  if (verb === 'inspectp') return inspectPod(io, runtime, ids[0]);
  const found = ids.map((id) => [...runtime.containers.values()].find((one) => one.id.startsWith(id)));
  const missing = ids[found.indexOf(undefined)];
  if (missing !== undefined)
    return fatal(
      io,
      `rpc error: code = NotFound desc = an error occurred when try to find container "${missing}": not found`,
    );
  const busy = found.find((one) => one?.state === 'RUNNING');
  if (verb === 'rm' && busy && !options.has('f', 'force'))
    return fatal(io, `container "${busy.id}" is running, please stop it first`);
  for (const one of found) io.out(withContainer(node, runtime, one as Container, options));
  return 0;
}

function inspectPod(io: NodeIo, runtime: ContainerdState, wanted: string): number {
  const found = [...runtime.sandboxes.values()].find(({ id }) => id.startsWith(wanted));
  if (found === undefined) return fatal(io, `getting the pod sandbox status for "${wanted}": not found`);
  const { id, ip, state, createdAt } = found;
  const { attempt, name, namespace, labels } = found.config;
  const status = {
    createdAt: toRFC3339(createdAt),
    id,
    labels,
    metadata: { attempt, name, namespace },
    network: { ip },
    state: `SANDBOX_${state}`,
  };
  return print(io, [JSON.stringify({ status }, null, 2)]);
}

function withContainer(node: NodeWorld, runtime: ContainerdState, container: Container, options: Options): string {
  const { id, config, state, startedAt, exitCode, reason, image, imageRef } = container;
  const [verb] = options.operands;
  if (verb === 'logs')
    return readLog(
      runtime,
      container,
      node.kernel.now,
      Number(options.value('tail')) || undefined,
      options.has('timestamps'),
    );
  if (verb === 'stop' || verb === 'rm') {
    node.tell('containerd', {
      type: 'stopContainer',
      requestId: 0,
      containerId: id,
      timeoutSeconds: 0,
    });
    if (verb === 'rm') node.tell('containerd', { type: 'removeContainer', requestId: 0, containerId: id });
    return `${short(id)}\n`;
  }
  const { name, attempt, command, args, envs } = config;
  const status = {
    id,
    metadata: { attempt, name },
    state: `CONTAINER_${state}`,
    startedAt: toRFC3339(startedAt),
    exitCode,
    reason,
    image: { image },
    imageRef,
  };
  const info = { sandboxID: container.podSandboxId, pid: pidOf(id, startedAt), config: { command, args, envs } };
  return `${JSON.stringify({ info, status }, null, 2)}\n`;
}

/** Each row begins with its whole id, which is all that `-q` prints. */
function table(io: NodeIo, options: Options, titles: string, rows: readonly (readonly (string | number)[])[]): number {
  if (options.has('q', 'quiet'))
    return print(
      io,
      rows.map(([id]) => String(id)),
    );
  io.out(align([titles, ...rows.map((row) => row.slice(1).join('\t')), ''].join('\n'), { minWidth: 20, padding: 3 }));
  return 0;
}

const isWanted = ({ value }: Options, name: string, namespace: string, state: string): boolean =>
  `^${name}$`.includes(value('name') ?? '') &&
  namespace.includes(value('namespace') ?? '') &&
  (value('s', 'state') ?? state).toUpperCase() === state;

const newestFirst = <Row extends { readonly createdAt: number }>(rows: Iterable<Row>): Row[] =>
  [...rows].sort((a, b) => b.createdAt - a.createdAt);

function containers(io: NodeIo, runtime: ContainerdState, options: Options, now: number): number {
  const rows = newestFirst(runtime.containers.values()).flatMap(
    ({ id, image, createdAt, state, config, podSandboxId }) => {
      const { name = '', namespace = '' } = runtime.sandboxes.get(podSandboxId)?.config ?? {};
      if (state !== 'RUNNING' && !options.has('a', 'all', 's', 'state')) return [];
      if (
        !isWanted(options, config.name, namespace, state) ||
        !podSandboxId.startsWith(options.value('p', 'pod') ?? '')
      )
        return [];
      return [
        [
          id,
          short(id),
          short(runtime.images.get(image)?.id),
          ago(now - createdAt),
          titled(state),
          config.name,
          config.attempt,
          short(podSandboxId),
          name,
          namespace,
        ],
      ];
    },
  );
  return table(io, options, 'CONTAINER\tIMAGE\tCREATED\tSTATE\tNAME\tATTEMPT\tPOD ID\tPOD\tNAMESPACE', rows);
}

function pods(io: NodeIo, runtime: ContainerdState, options: Options, now: number): number {
  const rows = newestFirst(runtime.sandboxes.values())
    .filter(({ config, state }) => isWanted(options, config.name, config.namespace, state))
    .filter(({ config }) =>
      options.values('label').every((pair) => config.labels[pair.replace(/=.*/, '')] === pair.replace(/.*=/, '')),
    )
    .map(({ id, createdAt, state, config }) => [
      id,
      short(id),
      ago(now - createdAt),
      titled(state),
      config.name,
      config.namespace,
      config.attempt,
      '(default)',
    ]);
  return table(io, options, 'POD ID\tCREATED\tSTATE\tNAME\tNAMESPACE\tATTEMPT\tRUNTIME', rows);
}

function images(io: NodeIo, runtime: ContainerdState, options: Options): number {
  const wanted = options.operands.slice(1).find((word) => word !== 'ls') ?? '';
  const rows = [...runtime.images.entries()]
    .filter(([name]) => name.includes(wanted))
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([name, { id, sizeBytes }]) => [
      id,
      ...name.split(/:(?=[^:]*$)/),
      short(id),
      `${Number((sizeBytes / 1e6).toPrecision(3))}MB`,
    ]);
  return table(io, options, 'IMAGE\tTAG\tIMAGE ID\tSIZE', rows);
}

/** Source: docker/go-units duration.go */
function ago(ms: number): string {
  const seconds = Math.floor(ms / 1000);
  if (seconds < 2) return seconds < 1 ? 'Less than a second ago' : '1 second ago';
  if (seconds < 120) return seconds < 60 ? `${seconds} seconds ago` : 'About a minute ago';
  if (seconds < 3600) return `${Math.floor(seconds / 60)} minutes ago`;
  return seconds < 5400 ? 'About an hour ago' : `${Math.round(seconds / 3600)} hours ago`;
}

/** The node's services, and the first process of each container. */
export function processesOn(node: NodeWorld): Process[] {
  const services = UNITS.flatMap((unit) => {
    const since = startOf(node, unit);
    return since === undefined ? [] : [{ pid: pidOf(unit, since), uid: 0, argv: commandLineOf(node, unit) }];
  });
  const running = networkOf(node.kernel, node.config.name).runtime?.containers.by('running', 'yes') ?? [];
  const others = running.map(({ id, startedAt, config, program }) => ({
    pid: pidOf(id, startedAt),
    uid: config.security?.uid ?? 0,
    argv: program.argv.length > 0 ? program.argv : [config.name],
  }));
  return [{ pid: 1, uid: 0, argv: ['/sbin/init'] }, ...services, ...others].sort((a, b) => a.pid - b.pid);
}
