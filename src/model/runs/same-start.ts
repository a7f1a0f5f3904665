import type { ClusterOptions } from '../state/options.ts';

export interface RunStart {
  readonly options: ClusterOptions;
  readonly hasShop?: boolean | undefined;
}

/** Whether two runs begin alike. The order of the options counts, because a cluster keeps them as they were given. */
export const isSameStart = (one: RunStart, other: RunStart): boolean => textOf(one) === textOf(other);

const textOf = ({ options, hasShop = false }: RunStart): string => JSON.stringify([options, hasShop]);
