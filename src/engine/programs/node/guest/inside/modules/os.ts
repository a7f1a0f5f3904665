import { started, system } from '../core/host.ts';
import { lacks, withLacking } from '../core/output.ts';
import { nodeProcess, numberIn, SIGNALS } from '../core/process.ts';

const GIB = 2 ** 30;

/** Where /proc does not tell, these are the figures of a small machine. */
const CORES = 2;
const MEMORY_BYTES = 4 * GIB;

function cores(): number {
  const last = /^Cpus_allowed_list:\s*(?:0-)?(\d+)/m.exec(system.readFile('/proc/self/status') ?? '')?.[1];
  return last === undefined ? CORES : Number(last) + 1;
}

function memory(field: string): number | undefined {
  const kib = numberIn('/proc/meminfo', field);
  return kib === undefined ? undefined : kib * 1024;
}

function userInfo(): object {
  const uid = nodeProcess.getuid();
  const users = (system.readFile('/etc/passwd') ?? '').split('\n').map((line) => line.split(':'));
  const [username, , , gid, , homedir, shell] =
    users.find((fields) => fields[2] === String(uid)) ?? lacks('os.userInfo');
  return { uid, gid: Number(gid), username, homedir, shell };
}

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
  totalmem: () => memory('MemTotal') ?? MEMORY_BYTES,
  freemem: () => memory('MemAvailable') ?? MEMORY_BYTES / 2,
  userInfo,
  availableParallelism: cores,
  cpus: () =>
    Array.from({ length: cores() }, () => ({
      model: 'unknown',
      speed: 0,
      times: { user: 0, nice: 0, sys: 0, idle: 0, irq: 0 },
    })),
  networkInterfaces: () => ({
    lo: device('127.0.0.1', '255.0.0.0', 8, true),
    eth0: device(started.address, '255.255.255.0', 24, false),
  }),
};

withLacking(os, 'os.', 'getPriority setPriority version');
