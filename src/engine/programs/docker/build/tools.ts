/** The programs that matter only while an image is built. */
import { imageFor } from '../../../components/runtime/images.ts';
import { option } from '../../../components/runtime/software/behaviour.ts';
import { GLIBC_LOADER } from '../../../components/runtime/software/hello-apps/go-files.ts';
import type { Container } from '../../../components/runtime/state.ts';
import { install } from '../../../os/shell/file-system.ts';
import { baseName } from '../../../os/shell/tools/io.ts';
import type { Program, ShellWorld } from '../../../os/shell/world.ts';
import { accountTools } from './accounts.ts';
import { goTool } from './go-tool.ts';

export function withBuildTools(world: ShellWorld, { config }: Container): ShellWorld {
  const usual = (argv: readonly string[]): Program | undefined => world.find?.(argv) as Program | undefined;
  const find = (argv: readonly string[]): Program | undefined => {
    const name = baseName(argv[0] ?? '');
    // Debian's images have adduser too.
    if (Object.hasOwn(accountTools, name) && (name.startsWith('add') || world.has?.(name))) return accountTools[name];
    const line = [name, ...argv.slice(1)].join(' ');
    if (!world.has?.(argv[0] ?? '')) return usual(argv);
    if (/^go (build|install|mod|get|env -w)\b/.test(line) && !/^go install .*@/.test(line))
      return goTool(imageFor(config), config.image);
    if (/^(pip3?|python[\d.]* -m pip) (.* )?install\b/.test(line)) return pip(usual(['pip', 'install']));
    if (/^apk (.* )?add .*\b(gcompat|libc6-compat)\b/.test(line)) install(world, { [GLIBC_LOADER]: '' });
    return usual(argv);
  };
  // No runtime would go on with a Node.js process here, so it runs to its end by itself.
  const own = { find, driveNode: undefined };
  return { ...world, ...own };
}

/** Source: pypa/pip src/pip/_internal/req/req_file.py */
const pip =
  (installs: Program | undefined): Program =>
  (argv, io) => {
    const file = option(argv, 'r', 'requirement');
    if (file === undefined || io.world.readFile(io.path(file)) !== undefined) return installs?.(argv, io) ?? 127;
    io.err(`ERROR: Could not open requirements file: [Errno 2] No such file or directory: '${file}'`);
    return 1;
  };
