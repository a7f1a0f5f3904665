import * as administration from './administration.ts';
import * as agnhost from './agnhost.ts';
import * as descriptions from './descriptions.ts';
import * as fullApi from './full-api.ts';
import * as helm from './helm.ts';
import * as installFiles from './install-files.ts';
import * as localClusters from './local-clusters.ts';
import * as networkTools from './network-tools.ts';
import * as procfs from './procfs.ts';
import * as routing from './routing.ts';
import * as terminal from './terminal.ts';

/** The parts of the engine that a page loads on first use (src/worker/parts.ts). Each has a file in this folder. */
const PARTS = {
  terminal,
  administration,
  agnhost,
  descriptions,
  fullApi,
  helm,
  installFiles,
  localClusters,
  networkTools,
  procfs,
  routing,
};

export type PartName = keyof typeof PARTS;

/** For Node, where there is nothing to download. */
export function loadAllParts(): void {
  for (const part of Object.values(PARTS)) part.load();
}
