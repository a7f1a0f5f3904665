import { createCluster, perform } from '../../engine/index.ts';
import type { Act } from '../../model/protocol/act.ts';
import { Host } from '../../worker/host.ts';
import type { Api } from './api.ts';
import { runHeadless } from './headless.ts';

const OPTIONS = { seed: 1, workers: 1 };
const SPEED = 20;

export interface Plugged {
  act(input: Act): void;
  stop(): void;
}

/** The two things that can be behind the API. */
export const CLUSTERS = {
  'without a page': ({ board }: Api): Plugged => {
    const cluster = createCluster(OPTIONS);
    return { act: (input) => perform(cluster, input), stop: runHeadless(cluster, board, SPEED) };
  },
  'of a page': ({ board }: Api): Plugged => {
    const clock = { now: () => performance.now(), after: (ms: number, call: () => void) => void setTimeout(call, ms) };
    const host = new Host((message) => message.type === 'visited' && board.hear(message), clock);
    host.receive({ type: 'create', options: OPTIONS, playing: true, speed: SPEED });
    host.receive({ type: 'visible', visible: false });
    board.plug((visit) => host.receive({ type: 'visit', visit }));
    return {
      act: (input) => host.receive({ type: 'input', id: 1, input }),
      stop: () => host.receive({ type: 'visit', visit: null }),
    };
  },
};
