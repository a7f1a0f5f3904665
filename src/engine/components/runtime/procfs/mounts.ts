import type { Container } from '../state.ts';
import { isInMemory, resolved } from '../volumes.ts';

export interface MountEntry {
  readonly device: string;
  readonly path: string;
  readonly type: string;
  readonly options: string;
}

const NO_DEVICES = 'nosuid,nodev,noexec,relatime';
const FROM_KUBELET = ['/etc/hosts', '/etc/hostname', '/etc/resolv.conf'];

const access = (isReadOnly: boolean | undefined): string => (isReadOnly ? 'ro' : 'rw');
const onDisk = (path: string, isReadOnly?: boolean): MountEntry => ({
  device: '/dev/vda1',
  path,
  type: 'ext4',
  options: `${access(isReadOnly)},relatime`,
});

/** What is mounted in a container, later entries over earlier ones. The paths that runc masks are left out. */
export function mountTable({ config: { mounts, security, terminationMessagePath } }: Container): MountEntry[] {
  const kernel = `${access(!security?.isPrivileged)},${NO_DEVICES}`;
  const volumes = mounts.map((mount): MountEntry => {
    const { containerPath, readonly, files, memoryBytes } = mount;
    const entry = onDisk(resolved(containerPath), readonly || files !== undefined);
    if (mount.image) return { ...entry, device: 'overlay', type: 'overlay' };
    const size = memoryBytes ? `,size=${Math.ceil(memoryBytes / 1024)}k` : '';
    return isInMemory(mount) ? { ...entry, device: 'tmpfs', type: 'tmpfs', options: entry.options + size } : entry;
  });
  const usual: MountEntry[] = [
    { device: 'overlay', path: '/', type: 'overlay', options: `${access(security?.isReadOnly)},relatime` },
    { device: 'proc', path: '/proc', type: 'proc', options: `rw,${NO_DEVICES}` },
    { device: 'tmpfs', path: '/dev', type: 'tmpfs', options: 'rw,nosuid,size=65536k,mode=755' },
    { device: 'sysfs', path: '/sys', type: 'sysfs', options: kernel },
    { device: 'cgroup', path: '/sys/fs/cgroup', type: 'cgroup2', options: kernel },
    ...FROM_KUBELET.map((path) => onDisk(path, security?.isReadOnly)),
    ...(terminationMessagePath ? [onDisk(terminationMessagePath)] : []),
    { device: 'shm', path: '/dev/shm', type: 'tmpfs', options: `rw,${NO_DEVICES},size=65536k` },
  ];
  return [...usual.filter(({ path }) => !volumes.some((volume) => volume.path === path)), ...volumes];
}
