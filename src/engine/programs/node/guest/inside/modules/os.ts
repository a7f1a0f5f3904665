import { started, system } from '../core/host.ts';
import { withLacking } from '../core/output.ts';
import { nodeProcess, SIGNALS } from '../core/process.ts';

const GIB = 2 ** 30;

/** A process is not told about its node's hardware, so these are the figures of a small machine. */
const CORES = 2;
const MEMORY_BYTES = 4 * GIB;

function device(address: string, netmask: string, bits: number, internal: boolean): object[] {
  const bytes = address.split('.').map((byte) => Number(byte).toString(16).padStart(2, '0'));
  const mac = internal ? '00:00:00:00:00:00' : ['02', '42', ...bytes].join(':');
  return [{ address, netmask, family: 'IPv4', mac, internal, cidr: `${address}/${bits}` }];
}

export const os = {
  EOL: '\n',
  devNull: '/dev/null',
  constants: { signals: SIGNALS },
  hostname: () => started.hostname,
  platform: () => 'linux',
  type: () => 'Linux',
  arch: () => 'x64',
  machine: () => 'x86_64',
  endianness: () => 'LE',
  release: () => system.readFile('/proc/sys/kernel/osrelease')?.trim() ?? '6.8.0',
  homedir: () => nodeProcess.env.HOME ?? '/root',
  tmpdir: () => nodeProcess.env.TMPDIR ?? '/tmp',
  uptime: nodeProcess.uptime,
  loadavg: () => [0, 0, 0],
  totalmem: () => MEMORY_BYTES,
  freemem: () => MEMORY_BYTES / 2,
  availableParallelism: () => CORES,
  cpus: () =>
    Array.from({ length: CORES }, () => ({
      model: 'unknown',
      speed: 0,
      times: { user: 0, nice: 0, sys: 0, idle: 0, irq: 0 },
    })),
  networkInterfaces: () => ({
    lo: device('127.0.0.1', '255.0.0.0', 8, true),
    eth0: device(started.address, '255.255.255.0', 24, false),
  }),
};

withLacking(os, 'os.', 'getPriority setPriority userInfo version');
