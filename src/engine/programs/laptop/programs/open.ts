import { NotModelled } from '../../../os/shell/assumptions.ts';
import { Failure } from '../../../os/shell/failure.ts';
import { readCommandLine } from '../../../os/shell/tools/usage.ts';
import type { Io } from '../../../os/shell/world.ts';
import type { TerminalWorld } from '../program.ts';

/** Hands an address to the page's Browser, and ends without waiting for it. */
export function openInBrowser(io: Io, address: string): void {
  (io as Io<TerminalWorld>).world.noteOpened(address);
}

/** `open` of macOS, `xdg-open` of Linux, and the browsers' own commands. */
export function open(argv: readonly string[], io: Io): number {
  const [address] = readCommandLine(argv, io, { operands: 1 }).operands;
  /** @translate notes */
  if (address === undefined) throw new Failure('it needs an address, such as http://localhost:8080.');
  if (!/^(https?:\/\/|localhost\b|[\w.-]+:\d+)/.test(address))
    throw new NotModelled('opening anything but a web address');
  openInBrowser(io, address);
  return 0;
}
