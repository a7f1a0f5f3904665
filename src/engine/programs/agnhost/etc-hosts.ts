import { print, read } from '../../os/shell/tools/io.ts';
import type { Subcommand } from './subcommand.ts';

export const etcHosts: Subcommand = {
  summary: 'Prints /etc/hosts',
  run: ({ io }) => print(io, [read(io, '/etc/hosts')]),
};
