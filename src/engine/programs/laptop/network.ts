import { CLOUD_HOST } from '../../api/client/cloud-api.ts';
import type { Env } from '../../kernel/types.ts';
import { macOf } from '../../os/shell/network.ts';
import { baseName } from '../../os/shell/tools/io.ts';
import type { ShellWorld } from '../../os/shell/world.ts';
import { INTERNET_ADDRESS, OUTSIDE_ADDRESS } from '../../packets/target.ts';
import { FIRST_PID } from './jobs.ts';
import { publishedPorts, TUNNEL_PORT } from './ports.ts';
import type { Laptop } from './state.ts';

/** The laptop has one device, with the address from which the cluster sees its requests come. */
export function laptopNetwork(laptop: Laptop, env: Env): Pick<ShellWorld, 'devices' | 'routes' | 'listeners'> {
  const own = (): { address: string; prefix: number } =>
    env.machineAt?.(CLOUD_HOST) ? { address: INTERNET_ADDRESS, prefix: 32 } : { address: OUTSIDE_ADDRESS, prefix: 16 };
  return {
    devices: () => [{ name: 'eth0', address: `${own().address}/${own().prefix}`, mac: macOf(own().address) }],
    routes: () => {
      const { address, prefix } = own();
      const local = `${address.replace(/\d+$/, '0')}/${prefix} dev eth0 proto kernel scope link src ${address}`;
      return ['default dev eth0 scope link', ...(prefix < 32 ? [local] : [])];
    },
    listeners: () => [
      ...publishedPorts(laptop).map((port) => ({ name: 'docker-proxy', isLocal: false, port })),
      ...[...laptop.processes.entries()].flatMap(([id, { host, shell, ports = [] }]) => {
        const { parent, state } = laptop.shells.get(shell) ?? {};
        const argv = state?.pending?.argv ?? [];
        const program = {
          name: baseName(argv[0] ?? ''),
          // A job is known by the number of its shell, which `kill` takes.
          pid: parent === undefined ? FIRST_PID + Number(id) : Number(shell),
          isLocal: !/--address[= ]\S*0\.0\.0\.0/.test(argv.join(' ')),
        };
        return ports.filter((port) => host === undefined && port !== TUNNEL_PORT).map((port) => ({ ...program, port }));
      }),
    ],
  };
}
