import { toRFC3339 } from '../api/time.ts';
import { DISK_DRIVER } from '../api/volumes.ts';
import { revisionOf } from '../components/controllers/history.ts';
import type { Parts } from '../kernel/parts.ts';
import { addons } from '../os/node/addons.ts';
import { storable } from '../setup/copy/objects.ts';
import { stagesOfCopy } from '../setup/copy/stages.ts';

/** The boot of a copy of a real cluster, and what the import needs of the engine to prepare one. */
export default {
  stagesOfCopy,
  storable,
  revisionOf,
  addons,
  toRFC3339,
  diskDriver: DISK_DRIVER,
} satisfies Parts['cluster-copy'];
