/** `conntrack` and `dmesg`, on a node and in a container. */
import { dropsOf, entriesOf, flush } from '../../../os/network/conntrack.ts';
import { readJournal } from '../../../os/node/journal.ts';
import { NotModelled } from '../../../os/shell/assumptions.ts';
import { formatDate } from '../../../os/shell/date.ts';
import { Failure } from '../../../os/shell/failure.ts';
import { print } from '../../../os/shell/tools/io.ts';
import { readOptions } from '../../../os/shell/tools/options.ts';
import type { Io } from '../../../os/shell/world.ts';
import type { Container, ContainerdState } from '../state.ts';

type KernelTool = (state: ContainerdState, container: Container | undefined, argv: readonly string[], io: Io) => number;

const VERSION = 'conntrack v1.4.7 (conntrack-tools)';

const conntrack: KernelTool = (state, container, argv, io) => {
  const { has, operands } = readOptions(argv);
  if (has('V', 'version')) return print(io, [VERSION]);
  if (container && !io.world.can?.('NET_ADMIN')) {
    io.err(`${VERSION}: Operation failed: sorry, you must be root or get CAP_NET_ADMIN capability to do this`);
    return 1;
  }
  const isOnHost = !container || state.sandboxes.get(container.podSandboxId)?.config.hostNetwork === true;
  const node = isOnHost ? state : { config: state.config, files: state.files, connectionTable: undefined };
  if (argv.length !== 2 + operands.length || operands.some((table) => table !== 'conntrack'))
    throw new NotModelled(argv.join(' '));
  if (has('C', 'count')) return print(io, [entriesOf(node, io.world.now)]);
  if (has('S', 'stats')) {
    const { drops } = dropsOf(node);
    const counters = `found=0 invalid=0 insert=0 insert_failed=0 drop=${drops} early_drop=0 error=0 search_restart=0`;
    return print(io, [`cpu=0   \t${counters} clash_resolve=0 chaintoolong=0 `]);
  }
  if (!has('F', 'flush')) throw new NotModelled(`${argv.join(' ')} (entries are only counted: see -C, -S and -F)`);
  if (node.connectionTable) flush(node.connectionTable);
  io.err(`${VERSION}: connection tracking table has been emptied.`);
  return 0;
};

/** The kernel's log has only what went wrong. */
const dmesg: KernelTool = (state, container, argv, io) => {
  const { has, operands } = readOptions(argv, 'l level');
  if (container && !io.world.can?.('SYSLOG'))
    throw new Failure(`${io.world.isBusybox ? 'klogctl' : 'read kernel buffer failed'}: Operation not permitted`);
  if (operands.length > 0 || has('w', 'follow', 'W', 'c', 'C', 'clear', 'l', 'level'))
    throw new NotModelled(argv.join(' '));
  const timeOf = (at: number): string =>
    has('T', 'ctime') ? formatDate(at, '%a %b %e %H:%M:%S %Y') : (at / 1000).toFixed(6).padStart(12);
  return print(
    io,
    readJournal(state.files)
      .filter(({ unit }) => unit === 'kernel')
      .map(({ at, text }) => `${has('t', 'notime') ? '' : `[${timeOf(at)}] `}${text.replace(/^kernel: /, '')}`),
  );
};

export const KERNEL_TOOLS: Readonly<Record<string, KernelTool>> = { conntrack, dmesg };
