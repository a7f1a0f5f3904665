import { linesOf, print } from '../../os/shell/tools/io.ts';
import type { Call, Subcommand } from './subcommand.ts';

export const dnsServerList: Subcommand = {
  summary: 'Prints the first name server of /etc/resolv.conf',
  run: (call) => printSetting(call, 'nameserver'),
};

export const dnsSuffix: Subcommand = {
  summary: 'Prints the search list of /etc/resolv.conf',
  run: (call) => printSetting(call, 'search'),
};

function printSetting({ io }: Call, name: string): number {
  const line = linesOf(io.world.readFile('/etc/resolv.conf') ?? '').find((one) => one.startsWith(name));
  if (line !== undefined) return print(io, [line.split(' ').slice(1).join(',')]);
  io.err('panic: Could not find DNS search list!');
  return 2;
}
