import { releaseOf } from '../../../model/versions/releases.ts';
import { Host } from '../../nodes/host.ts';
import type { MachineConfig } from '../../os/node/config.ts';
import { print } from '../../os/shell/tools/io.ts';
import type { NodeIo, NodeWorld } from './tool.ts';

/** The version of etcd and its tools on a machine: that of its member's image, or else the one that it was set up with. */
export function etcdVersionAt({ kernel, hostname }: NodeWorld, host = hostname): string {
  const [container] = Host.named(kernel, host)?.runtime.containers.by('component', 'etcd') ?? [];
  const tagged = /:v?(\d+\.\d+\.\d+)/.exec(container?.image ?? '')?.[1];
  return tagged ?? releaseOf((kernel.machine(host).config as MachineConfig).version).etcd;
}

export const storageVersionOf = (version: string): string => version.replace(/\d+$/, '0');

export function printVersion(io: NodeIo, tool: string): number {
  const version = etcdVersionAt(io.world);
  return print(io, [`${tool} version: ${version}`, `API version: ${version.replace(/\.\d+$/, '')}`]);
}
