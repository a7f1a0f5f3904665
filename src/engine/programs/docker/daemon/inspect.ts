/** The fields of `docker inspect` that the model knows. Source: moby/moby api/types/container */
import { toRFC3339 } from '../../../api/time.ts';
import { imageFor } from '../../../components/runtime/images.ts';
import { environmentOf } from '../../../components/runtime/programs.ts';
import { macOf } from '../../../os/shell/network.ts';
import type { Dict } from '../../go-template/values.ts';
import type { MountSpec } from '../container-spec.ts';
import { bindingsOf, byPort, NEVER } from '../describe.ts';
import type { LaptopContainer } from '../laptop-containers.ts';
import { networksOf } from './networks.ts';
import { endpointOf } from './ports.ts';
import { containerOf, type Daemon, type Handler, rowOf } from './state.ts';
import { dataOf } from './volumes.ts';

export const inspect: Handler<'inspect'> = (daemon, { id }) => {
  const one = containerOf(daemon, id);
  const [Path = '', ...Args] = [...one.entrypoint, ...one.cmd];
  const unpublished = one.state === 'running' ? one.exposed.map((port) => [port, null]) : [];
  return {
    Id: id,
    Created: toRFC3339(one.createdAt),
    Path,
    Args,
    State: stateOf(one),
    Image: one.imageId,
    Name: `/${one.name}`,
    RestartCount: one.restarts,
    Platform: 'linux',
    HostConfig: hostConfigOf(one),
    Mounts: one.mounts.filter(({ type }) => type !== 'tmpfs').map(describeMount),
    Config: configOf(daemon, one),
    NetworkSettings: {
      Ports: { ...Object.fromEntries(unpublished), ...byPort(bindingsOf(one.published)) },
      Networks: endpointsOf(daemon, one),
    },
  };
};

const stateOf = ({ state, isOomKilled, exitCode, error, startedAt, finishedAt }: LaptopContainer): Dict => ({
  Status: state,
  Running: state === 'running' || state === 'restarting',
  Paused: false,
  Restarting: state === 'restarting',
  OOMKilled: isOomKilled,
  Dead: false,
  ExitCode: exitCode,
  Error: error,
  StartedAt: startedAt === undefined ? NEVER : toRFC3339(startedAt),
  FinishedAt: finishedAt === undefined ? NEVER : toRFC3339(finishedAt),
});

function hostConfigOf({ spec }: LaptopContainer): Dict {
  const binds = spec.mounts
    .filter(({ source }) => source !== '')
    .map(({ source, target, isReadOnly }) => `${source}:${target}${isReadOnly ? ':ro' : ''}`);
  const asked = spec.ports.map(({ port, hostIP, hostPort }) => ({
    port,
    HostIp: hostIP,
    HostPort: String(hostPort || ''),
  }));
  return {
    Binds: binds.length > 0 ? binds : null,
    NetworkMode: spec.network,
    PortBindings: byPort(asked),
    RestartPolicy: { Name: spec.restart.policy, MaximumRetryCount: spec.restart.retries },
    AutoRemove: spec.isRemovedAtExit,
    Privileged: false,
    PublishAllPorts: spec.publishesAll,
    ReadonlyRootfs: spec.isReadOnly,
    Memory: spec.memoryBytes,
    NanoCpus: spec.cpuMillis * 1_000_000,
  };
}

const describeMount = ({ type, source, target, isReadOnly }: MountSpec): Dict => ({
  Type: type,
  ...(type === 'volume' && { Name: source }),
  Source: type === 'volume' ? dataOf(source) : source,
  Destination: target,
  ...(type === 'volume' && { Driver: 'local' }),
  RW: !isReadOnly,
});

function configOf(daemon: Daemon, { id, spec, exposed, cmd, entrypoint, labels }: LaptopContainer): Dict {
  const row = rowOf(daemon, id);
  // The runtime adds these when a process starts.
  const given = Object.entries(environmentOf(daemon.state.runtime, row)).filter(
    ([name]) => !/^(HOSTNAME|HOME|TERM)$/.test(name),
  );
  return {
    Hostname: spec.hostname ?? id.slice(0, 12),
    User: spec.user ?? imageFor(row.config).user ?? '',
    ...(exposed.length > 0 && { ExposedPorts: Object.fromEntries(exposed.map((port) => [port, {}])) }),
    Tty: spec.hasTty,
    OpenStdin: spec.isInteractive,
    Env: Object.entries({ ...spec.env, ...Object.fromEntries(given) }).map((pair) => pair.join('=')),
    Cmd: cmd.length > 0 ? [...cmd] : null,
    Image: spec.image,
    WorkingDir: row.config.workingDir,
    Entrypoint: entrypoint.length > 0 ? [...entrypoint] : null,
    Labels: labels,
  };
}

function endpointsOf(daemon: Daemon, { id, addresses }: LaptopContainer): Dict {
  const describe = (network: string, address: string): Dict => ({
    NetworkID: networksOf(daemon).find(({ name }) => name === network)?.id ?? '',
    EndpointID: address && endpointOf(id),
    Gateway: address.replace(/\d+$/, '1'),
    IPAddress: address,
    MacAddress: address && macOf(address),
    IPPrefixLen: address ? 16 : 0,
  });
  return Object.fromEntries(
    Object.entries(addresses).map(([network, address]) => [network, describe(network, address)]),
  );
}
