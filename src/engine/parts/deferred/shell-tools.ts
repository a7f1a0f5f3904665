import '../../components/runtime/software/database-clients.ts';
import '../../programs/shell/tools/files.ts';
import '../../programs/shell/tools/ip.ts';
import '../../programs/shell/tools/listing.ts';
import '../../programs/shell/tools/name-lookups.ts';
import '../../programs/shell/tools/system.ts';
import '../../programs/shell/tools/text.ts';
import { addGeneralTools } from '../../programs/shell/builtins.ts';

/** Gives the shell the tools that only a script or a typed command can name, such as awk, ps and psql. */
export function load(): void {
  addGeneralTools();
}
