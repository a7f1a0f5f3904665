/** Until 1.1.0, a tab kept its work in `sessionStorage`, where a reload after an update still finds it. */
import { stored, storedKeys } from '../../kit/stored.ts';

/** This key had the cluster of free play that was used last. Each other key goes on with an address. */
const PREFIX = 'orrery.moment';

export interface ReleasedWork {
  readonly key: string;
  readonly address: string;
  /** A run with its sight, as JSON. */
  readonly text: string;
  readonly isOwn?: boolean;
  readonly isUnsolved?: boolean;
}

/** Each has up to three lines: the address, the moment, and the rest as JSON. An address's own key comes first. */
export const releasedWork = (): ReleasedWork[] =>
  storedKeys(PREFIX, 'sessionStorage')
    .sort((a, b) => b.length - a.length)
    .flatMap((key) => {
      const [address = '', text, rest = '{}'] = stored('sessionStorage', key)?.split('\n') ?? [];
      return text !== undefined && URL.canParse(address) ? { ...JSON.parse(rest), key, address, text } : [];
    });
