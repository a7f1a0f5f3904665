import { INSTALLED_MARK } from '../../components/runtime/programs.ts';
import { NotModelled, warn } from '../../os/shell/assumptions.ts';
import { quoted } from '../../os/shell/state.ts';
import { baseName } from '../../os/shell/tools/io.ts';
import type { Io, Outcome, Run } from '../../os/shell/world.ts';
import { node } from './node-command.ts';
import { packageManager } from './npm/index.ts';
import { hasPackage, mainOf } from './npm/project.ts';
import { runUnknown, UnknownProject } from './unknown-files.ts';

/** Each program of `OF_NODE`, by the name that it is called by. It works in any shell's world. */
export function* run(argv: readonly string[], io: Io): Run {
  const [path = '', ...args] = argv;
  const name = baseName(path);
  if (name === 'node' || name === 'nodejs') return yield* node(argv, io);
  if (io.world.has?.(name) === false && !hasPackage(io, name) && !path.includes('node_modules/')) {
    io.err(`${io.get('0')}: ${name}: not found`);
    return 127;
  }
  if (name === 'nodemon') return nodemon(args, io);
  // It makes pnpm available.
  if (name === 'corepack') return io.world.writeFile(INSTALLED_MARK, '', false) ? 0 : 1;
  if (name === 'npx') return npx(args, io);
  try {
    return packageManager(name, args, io);
  } catch (error) {
    if (!(error instanceof UnknownProject)) throw error;
    return yield* runUnknown(argv, io);
  }
}

/** Those of nodemon's own options that take a value, and those that take none. */
const WITH_VALUE = /^(-[wiedx]|--(watch|ignore|ext|delay|signal|config|exec))$/;
const WITHOUT_VALUE = /^(-[LVq]|--(legacy-watch|verbose|quiet|exitcrash))$/;

function nodemon(args: readonly string[], io: Io): Outcome {
  const rest = args.filter(
    (word, at) => !WITH_VALUE.test(word) && !WITH_VALUE.test(args[at - 1] ?? '') && !WITHOUT_VALUE.test(word),
  );
  const command = args.find((_word, at) => /^(-x|--exec)$/.test(args[at - 1] ?? ''));
  const hasScript = command !== undefined || rest.some((word) => !word.startsWith('-'));
  warn(io, "nodemon's watching of files", 'the app is started once');
  return { script: `${command ?? 'node'} ${quoted(hasScript ? rest : [...rest, mainOf(io)])}` };
}

function npx(args: readonly string[], io: Io): Outcome {
  const words = args.slice(args.findIndex((word) => !word.startsWith('-')));
  if (words[0] === 'nodemon') return nodemon(words.slice(1), io);
  throw new NotModelled('running a package with npx');
}
