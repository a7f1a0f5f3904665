import type { ClusterOptions } from '../state/options.ts';
import { CURRENT_VERSION } from '../versions/releases.ts';

/** The cluster that the full page shows when its address asks for nothing else. */
export const DEFAULT_CLUSTER: ClusterOptions = { seed: 1, version: CURRENT_VERSION };

export interface RunStart {
  readonly options: ClusterOptions;
  readonly hasShop?: boolean | undefined;
}

/** Whether two runs begin alike. The order of the options counts, because a cluster keeps them as they were given. */
export const isSameStart = (one: RunStart, other: RunStart): boolean => textOf(one) === textOf(other);

const textOf = ({ options, hasShop = false }: RunStart): string => JSON.stringify([options, hasShop]);
