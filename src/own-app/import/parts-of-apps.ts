import { type PartName, part } from '../../engine/kernel/parts.ts';

/** Most of these are declared deep in the engine, where the worker's types do not reach. */
const PARTS_OF_APPS = [
  'kustomize',
  'terminal',
  'helm',
  'archives',
  'custom-resources',
  'rare-kinds',
  'rare-requests',
  'optional-components',
  'routing',
  'shell-tools',
  'server-startup',
  'database-clients',
  'controllers',
  'full-api',
  'node-files',
  'procfs',
  'workshop-images',
] as readonly PartName[];

/** Work that misses a part starts again, so an import asks at its very beginning for those that real apps tend to need. */
export function requirePartsOfApps(): void {
  for (const name of PARTS_OF_APPS) part(name);
}
