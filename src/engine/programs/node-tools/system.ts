/** The commands with which guides prepare a machine for kubeadm. */

import { gitVersionOf } from '../../../model/versions/releases.ts';
import { versionIn } from '../../os/node/given-files.ts';
import { applySettings, settingFiles, settingPath } from '../../os/node/kernel-settings.ts';
import { pauseImage } from '../../os/node/manifests.ts';
import { NotModelled, OWN_PREFIX, warn } from '../../os/shell/assumptions.ts';
import { Failure } from '../../os/shell/failure.ts';
import { install } from '../../os/shell/file-system.ts';
import { linesOf, print, read, tree, write } from '../../os/shell/tools/io.ts';
import { MANY, readCommandLine } from '../../os/shell/tools/usage.ts';
import type { Io, Programs } from '../../os/shell/world.ts';
import { only } from './tool.ts';

const MODULES = '/proc/modules';
const modulesOf = (io: Io): string[] => linesOf(io.world.readFile(MODULES) ?? 'overlay\n');

const containerdConfig = (version: string): string => `# ${OWN_PREFIX}this file is not modelled; it has no effect.
version = 3

[plugins.'io.containerd.cri.v1.images'.pinned_images]
  sandbox = '${pauseImage(version)}'

[plugins.'io.containerd.cri.v1.runtime'.containerd.runtimes.runc.options]
  SystemdCgroup = false`;

export const systemTools: Programs = {
  sysctl,
  // A node has no swap.
  swapoff: swap,
  swapon: swap,
  modprobe: (argv, io) => {
    const { operands, has } = readCommandLine(argv, io, {
      options: 'r|remove a|all',
      implied: 'q|quiet',
      operands: MANY,
    });
    const modules = has('all', 'remove') ? operands : operands.slice(0, 1);
    for (const setting of operands.slice(modules.length)) warn(io, `the parameter ${setting}`, 'it has no effect');
    const others = modulesOf(io).filter((name) => !modules.includes(name));
    install(io.world, { [MODULES]: [...others, ...(has('r') ? [] : modules), ''].join('\n') });
    return 0;
  },
  lsmod: (argv, io) => {
    readCommandLine(argv, io, {});
    return print(io, ['Module', ...modulesOf(io)]);
  },
  lsb_release: (argv, io) => {
    const { has } = readCommandLine(argv, io, { options: 'a|all i|id d|description r|release c|codename s|short' });
    const fields = {
      i: ['Distributor ID', 'Debian'],
      d: ['Description', 'Debian GNU/Linux 12 (bookworm)'],
      r: ['Release', '12'],
      c: ['Codename', 'bookworm'],
    };
    return print(
      io,
      Object.entries(fields).flatMap(([letter, [title, value = '']]) =>
        has(letter, 'a') ? (has('s') ? value : `${title}:\t${value}`) : [],
      ),
    );
  },
  gpg: (argv, io) => {
    const { has, value, operands } = readCommandLine(argv, io, {
      options: 'dearmor o|output=',
      implied: 'yes batch no-tty',
      operands: 1,
    });
    if (!has('dearmor')) throw only('gpg --dearmor');
    const [file = '-'] = operands;
    const output = value('output') ?? (file === '-' ? '-' : `${file}.gpg`);
    const path = output === '-' ? '/dev/stdout' : output;
    if (path.startsWith('/usr/share/keyrings/')) io.world.makeDirectory('/usr/share/keyrings');
    write(io, path, read(io, operands[0]));
    return 0;
  },
  'apt-key': (argv, io) => {
    read(io, readCommandLine(argv, io, { commands: { add: { operands: 1 } } }).operands[0]);
    return print(io, ['OK']);
  },
  containerd: (argv, io) => {
    const commands = { '': { options: 'v|version' }, config: { commands: { 'default|dump': {} } } };
    const { command, has } = readCommandLine(argv, io, { commands });
    if (has('version')) return print(io, ['containerd github.com/containerd/containerd/v2 v2.2.0']);
    if (command === '') throw only('containerd config default and --version; systemctl starts it');
    return print(io, [containerdConfig(gitVersionOf(versionIn(io.world.readFile('/usr/bin/kubelet'), 'kubelet')))]);
  },
};

function swap(argv: readonly string[], io: Io): number {
  const [device] = readCommandLine(argv, io, { implied: 'a|all s|summary show v|verbose', operands: 1 }).operands;
  if (device !== undefined) throw new NotModelled(`swap on ${device}`);
  return 0;
}

/** The name of a setting may also be written with slashes. */
const withDots = (word: string): string => word.replace(/^[^=]*/, (name) => name.replaceAll('/', '.'));

function sysctl(argv: readonly string[], io: Io): number {
  const { world } = io;
  const { operands, has } = readCommandLine(argv, io, {
    options: 'a|A|all n|values q|quiet p|f|load system w|write',
    ignored: 'e|ignore',
    operands: MANY,
  });
  for (const word of has('system', 'all') ? operands : [])
    warn(io, `the argument "${word}" of sysctl`, 'it has no effect');
  const set = (text: string): void => {
    const lines = applySettings(world, text);
    print(io, has('q') ? [] : lines.map((line) => (has('n') ? line.replace(/^\S+ = /, '') : line)));
    if (lines.includes('net.ipv4.ip_forward = 0'))
      io.err(`${OWN_PREFIX}kubeadm checks this setting, but the model's nodes go on forwarding packets.`);
  };
  const apply = (paths: readonly string[]): number => {
    for (const path of paths) {
      if (has('system') && !has('q')) print(io, [`* Applying ${path} ...`]);
      set(read(io, path));
    }
    return 0;
  };
  if (has('system')) return apply(settingFiles(world));
  if (has('p', 'load'))
    return apply(operands.length > 0 ? operands : settingFiles(world).filter((path) => path === '/etc/sysctl.conf'));
  const all = (): string[] =>
    tree(io, '/proc/sys')
      .filter((path) => !world.list(path))
      .map((path) => path.slice('/proc/sys/'.length).replaceAll('/', '.'));
  for (const word of has('a', 'all') ? all() : operands.map(withDots)) {
    if (has('write') && !word.includes('=')) throw new Failure('command line(0): invalid syntax, continuing...');
    const value = world.readFile(settingPath(word))?.trim();
    const [, name, number] = /^(net\.netfilter\.\w+)=(.*)/.exec(word) ?? [];
    if (name?.endsWith('_count')) throw new Failure(`setting key "${name}": Operation not permitted`);
    if (name && !/^\d+$/.test(number ?? '')) throw new Failure(`setting key "${name}": Invalid argument`);
    if (/^[\w-]+(\.[\w-]+)+ *=/.test(word)) set(word);
    else if (value === undefined)
      throw new Failure(`cannot stat ${settingPath(word.replace(/=.*/s, ''))}: No such file or directory`);
    else print(io, [has('n') ? value : `${word} = ${value}`]);
  }
  return 0;
}
