/** `docker version` and `docker info`, with the fields that the model knows. Source: docker/cli cli/command/system */
import { print } from '../../os/shell/tools/io.ts';
import type { CommandLine } from '../../os/shell/tools/usage.ts';
import type { Io } from '../../os/shell/world.ts';
import type { Run } from '../laptop/program.ts';
import { allIn, type DockerHost } from './describe.ts';
import { filled } from './format.ts';
import { localImages } from './local-images.ts';

const PROGRAM = { Version: '29.0.0', APIVersion: '1.52', Os: 'linux', Arch: 'amd64' };

export const SHORT_VERSION = `Docker version ${PROGRAM.Version}, build orrery`;

const VERSION = `Client:
 Version:           {{.Client.Version}}
 API version:       {{.Client.APIVersion}}
 OS/Arch:           {{.Client.Os}}/{{.Client.Arch}}
 Context:           default

Server: Orrery
 Engine:
  Version:          {{.Server.Version}}
  API version:      {{.Server.APIVersion}} (minimum version 1.44)
  OS/Arch:          {{.Server.Os}}/{{.Server.Arch}}`;

export const version = (io: Io, { value }: CommandLine): number =>
  print(io, [filled(value('format') ?? VERSION, { Client: PROGRAM, Server: PROGRAM })]);

const INFO = `Client:
 Version:    {{.ServerVersion}}
 Context:    default

Server:
 Containers: {{.Containers}}
  Running: {{.ContainersRunning}}
  Paused: {{.ContainersPaused}}
  Stopped: {{.ContainersStopped}}
 Images: {{.Images}}
 Server Version: {{.ServerVersion}}
 Cgroup Version: {{.CgroupVersion}}
 Default Runtime: {{.DefaultRuntime}}
 Operating System: {{.OperatingSystem}}
 OSType: {{.OSType}}
 Architecture: {{.Architecture}}
 Name: {{.Name}}
 Docker Root Dir: {{.DockerRootDir}}`;

export function* info(io: Io, { value }: CommandLine, host: DockerHost): Run {
  const count = (states: RegExp): number => allIn(host).filter(({ state }) => states.test(state)).length;
  const fields = {
    Containers: allIn(host).length,
    ContainersRunning: count(/running|restarting/),
    ContainersPaused: count(/paused/),
    ContainersStopped: count(/created|exited/),
    Images: (yield* localImages()).length,
    ServerVersion: PROGRAM.Version,
    CgroupVersion: '2',
    DefaultRuntime: 'runc',
    OperatingSystem: 'Orrery',
    OSType: 'linux',
    Architecture: 'x86_64',
    Name: 'laptop',
    DockerRootDir: '/var/lib/docker',
  };
  return print(io, [filled(value('format') ?? INFO, fields)]);
}
