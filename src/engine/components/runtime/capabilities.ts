import type { ContainerConfig } from '../../os/cri/messages.ts';

/** In the order of their bits. Source: linux/include/uapi/linux/capability.h */
const ALL =
  `CHOWN DAC_OVERRIDE DAC_READ_SEARCH FOWNER FSETID KILL SETGID SETUID SETPCAP LINUX_IMMUTABLE NET_BIND_SERVICE
NET_BROADCAST NET_ADMIN NET_RAW IPC_LOCK IPC_OWNER SYS_MODULE SYS_RAWIO SYS_CHROOT SYS_PTRACE SYS_PACCT SYS_ADMIN SYS_BOOT
SYS_NICE SYS_RESOURCE SYS_TIME SYS_TTY_CONFIG MKNOD LEASE AUDIT_WRITE AUDIT_CONTROL SETFCAP MAC_OVERRIDE MAC_ADMIN SYSLOG
WAKE_ALARM BLOCK_SUSPEND AUDIT_READ PERFMON BPF CHECKPOINT_RESTORE`.split(/\s/);

/** What containerd gives a container. */
const USUAL = 0xa804_25fbn;

/** The capabilities that a container's processes may have, a bit for each. */
export function capabilitiesOf({ add = [], drop = [], isPrivileged }: ContainerConfig['security'] = {}): bigint {
  const every = (1n << BigInt(ALL.length)) - 1n;
  const [added, dropped] = [add, drop].map((names) => names.map((name) => name.toUpperCase())) as [string[], string[]];
  const bits = (names: string[]): bigint =>
    ALL.reduce((sum, name, bit) => (names.includes(name) ? sum | (1n << BigInt(bit)) : sum), 0n);
  const base = dropped.includes('ALL') ? 0n : added.includes('ALL') ? every : USUAL;
  return isPrivileged ? every : (base | bits(added)) & ~bits(dropped);
}

export const hasCapability = (security: ContainerConfig['security'], name: string): boolean =>
  ((capabilitiesOf(security) >> BigInt(ALL.indexOf(name))) & 1n) === 1n;
