import { goQuoted } from '../../api/go-value.ts';
import { exists, isDirectory, linesOf, NO_SUCH_FILE, print } from '../../os/shell/tools/io.ts';
import type { Io, Run } from '../../os/shell/world.ts';
import { running, sleep } from './serve.ts';
import type { Call, Subcommand } from './subcommand.ts';

const NEW_CONTENT = 'mount-tester new file\n';
const NEW_MODES = ['0644', '0666', '0660', '0777'];
const RETRY_MS = 2000;
const MISSING = NO_SUCH_FILE.toLowerCase();

/** One thing that it does with a path; false if that has failed. */
type Check = (io: Io, path: string) => boolean;

/** In the order in which they are done, by their flags. */
const CHECKS: Readonly<Record<string, Check>> = {
  fs_type: ofExisting('statfs', (io, path) => [`mount type of ${goQuoted(path)}: ${typeOf(io, path)}`]),
  ...Object.fromEntries(NEW_MODES.map((mode) => [`new_file_${mode}`, writing(Number.parseInt(mode, 8))])),
  file_mode: ofExisting('Stat', (io, path) => [`mode of file ${goQuoted(path)}: ${modeOf(io, path)}`]),
  file_perm: ofExisting('Stat', (io, path) => [`perms of file ${goQuoted(path)}: -${modeOf(io, path).slice(-9)}`]),
  file_owner: ofExisting('stat', (io, path) => {
    const { uid, gid } = io.world.stat(io.path(path));
    return [`owner UID of ${goQuoted(path)}: ${uid}`, `owner GID of ${goQuoted(path)}: ${gid}`];
  }),
  file_content: printContent,
};

export const mounttest: Subcommand = {
  summary: 'Creates and reads files, and prints their modes, owners and file systems',
  flags: `${Object.keys(CHECKS).join(':s ')}:s file_content_in_loop:s retry_time:i=180 break_on_expected_content=true`,
  *run(call) {
    const { flags, io } = call;
    const results = Object.entries(CHECKS).map(([flag, check]) => !flags.text(flag) || check(io, flags.text(flag)));
    const path = flags.text('file_content_in_loop');
    if (path) results.push(yield* readInLoop(call, path));
    return results.includes(false) ? 1 : 0;
  },
};

function ofExisting(call: string, lines: (io: Io, path: string) => string[]): Check {
  return (io, path) => {
    const isThere = exists(io, path);
    const why = call === 'Stat' ? `stat ${path}: ${MISSING}` : MISSING;
    print(io, isThere ? lines(io, path) : [`error from ${call}(${goQuoted(path)}): ${why}`]);
    return isThere;
  };
}

/** It has no umask, so a new file gets exactly this mode. */
function writing(mode: number): Check {
  return (io, path) => {
    const isNew = !exists(io, path);
    if (!io.world.writeFile(io.path(path), NEW_CONTENT, false)) {
      const why = isDirectory(io, path)
        ? 'is a directory'
        : (io.world.refusal(io.path(path))?.toLowerCase() ?? MISSING);
      print(io, [`error writing new file ${goQuoted(path)}: open ${path}: ${why}`]);
      return false;
    }
    if (isNew) io.world.change(io.path(path), { mode });
    return printContent(io, path);
  };
}

/** What `os.ReadFile` returns. */
function contentOf(io: Io, path: string): { text: string } | { error: string } {
  const text = io.world.readFile(io.path(path));
  if (text !== undefined && io.world.isReadable(io.path(path))) return { text };
  if (isDirectory(io, path)) return { error: `read ${path}: is a directory` };
  return { error: `open ${path}: ${text === undefined ? MISSING : 'permission denied'}` };
}

function printContent(io: Io, path: string): boolean {
  const found = contentOf(io, path);
  const name = goQuoted(path);
  print(io, [
    'text' in found
      ? `content of file ${name}: ${found.text}`
      : `error reading file content for ${name}: ${found.error}`,
  ]);
  return 'text' in found;
}

function* readInLoop(call: Call, path: string): Run<boolean> {
  const { flags, io } = call;
  const process = running(call);
  const until = io.world.now + (flags.number('retry_time') ?? 0) * 1000;
  let isRead = true;
  while (io.world.now < until) {
    const found = contentOf(io, path);
    isRead = 'text' in found;
    if ('error' in found) print(io, [`Error reading file ${path}: ${found.error}, retrying`]);
    else {
      print(io, [`content of file ${goQuoted(path)}: ${found.text}`]);
      if (flags.isOn('break_on_expected_content')) {
        if (found.text === NEW_CONTENT) break;
        print(io, [`Unexpected content. Expected: ${NEW_CONTENT}. Retrying`]);
      }
    }
    yield* sleep(call, RETRY_MS, process);
  }
  return isRead;
}

/** As Go prints an `os.FileMode`. */
function modeOf(io: Io, path: string): string {
  const { mode } = io.world.stat(io.path(path));
  const kind = (isDirectory(io, path) ? 'd' : '') + [...'ugt'].filter((_, n) => mode & (0o4000 >> n)).join('');
  return (kind || '-') + [...'rwxrwxrwx'].map((letter, n) => (mode & (0o400 >> n) ? letter : '-')).join('');
}

/** The numbers by which statfs names file systems. Source: linux/include/uapi/linux/magic.h */
const MAGIC: Readonly<Record<string, number>> = {
  ext4: 0xef53,
  overlay: 0x794c7630,
  proc: 0x9fa0,
  sysfs: 0x62656572,
  cgroup2: 0x63677270,
};

function typeOf(io: Io, path: string): string | number {
  const real = io.world.realPath(io.path(path)).replace(/^\/var(?=\/run\b)/, '');
  const mounts = linesOf(io.world.readFile('/proc/mounts') ?? '').map((line) => line.split(' '));
  const fitting = mounts.filter(([, at = '']) => `${real}/`.startsWith(at.replace(/\/?$/, '/')));
  const [, , type = ''] = fitting.sort(([, a = ''], [, b = '']) => a.length - b.length).at(-1) ?? [];
  return MAGIC[type] ?? type;
}
