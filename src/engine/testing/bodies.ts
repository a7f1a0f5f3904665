/** Messages that only tests send, to components that only tests have. */

import type { BaseBody } from '../kernel/types.ts';

interface MadeUp extends BaseBody {
  readonly type: 'ask' | 'answer' | 'go' | 'gossip' | 'news' | 'small' | 'x';
  readonly n?: number;
}

/** Tells a stand-in for a component what to do. */
interface Instruction extends BaseBody {
  readonly type: 'put' | 'remove' | 'relay' | 'say' | 'tell';
}

declare module '../kernel/types.ts' {
  interface Bodies {
    tests: MadeUp | Instruction;
  }
}
