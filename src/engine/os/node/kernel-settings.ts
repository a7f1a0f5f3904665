import { type FileSystem, install } from '../shell/file-system.ts';

export const settingPath = (name: string): string => `/proc/sys/${name.replaceAll('.', '/')}`;

/** The files that `sysctl --system` reads, in its order. */
export const settingFiles = (files: FileSystem): string[] =>
  [...(files.list('/etc/sysctl.d') ?? []).map((name) => `/etc/sysctl.d/${name}`), '/etc/sysctl.conf'].filter(
    (path) => path.endsWith('.conf') && files.readFile(path) !== undefined,
  );

/** Sets what a text of lines such as `net.ipv4.ip_forward = 1` says, and gives those lines as sysctl prints them. */
export function applySettings(files: FileSystem, text: string): string[] {
  return [...text.matchAll(/^[ \t]*([\w-]+(?:\.[\w-]+)+)[ \t]*=[ \t]*(.*)/gm)].map(([, name = '', value = '']) => {
    if (files.readFile(settingPath(name)) !== `${value.trim()}\n`)
      install(files, { [settingPath(name)]: `${value.trim()}\n` });
    return `${name} = ${value.trim()}`;
  });
}

/** At boot the kernel has its defaults, and then gets what the files say. */
export function applyKernelSettings(files: FileSystem): void {
  applySettings(
    files,
    ['net.ipv4.ip_forward = 0', ...settingFiles(files).map((path) => files.readFile(path))].join('\n'),
  );
}
