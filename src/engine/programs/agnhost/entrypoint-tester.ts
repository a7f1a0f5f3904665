import { print } from '../../os/shell/tools/io.ts';
import type { Subcommand } from './subcommand.ts';

export const entrypointTester: Subcommand = {
  summary: 'Prints its whole command line and exits',
  operands: Infinity,
  run: ({ argv, io }) => print(io, [`[${argv.join(' ')}]`]),
};
