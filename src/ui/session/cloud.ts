import type { CloudView } from '../../model/cluster.ts';
import { viewOf } from '../../model/views/components.ts';
import { useComponent } from './selectors.ts';

/** The cloud among the machines, and among the components. */
export const CLOUD_HOST = 'cloud';
export const CLOUD = 'cloud@cloud';

/** What the cloud has; undefined in a cluster without one. */
export function useCloud(): CloudView | undefined {
  return viewOf(useComponent(CLOUD), 'cloud');
}
