import '../../components/runtime/software/database-clients.ts';
import '../../os/shell/tools/files.ts';
import '../../os/shell/tools/ip.ts';
import '../../os/shell/tools/listing.ts';
import '../../os/shell/tools/name-lookups.ts';
import '../../os/shell/tools/system.ts';
import '../../os/shell/tools/text.ts';
import { addGeneralTools } from '../../os/shell/builtins.ts';

/** Gives the shell the tools that only a script or a typed command can name, such as awk, ps and psql. */
export function load(): void {
  addGeneralTools();
}
