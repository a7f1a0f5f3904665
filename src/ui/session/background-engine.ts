import { createWorkerSource } from '../../client/client.ts';
import type { Call } from '../../model/channel/calls.ts';
import { callsTo } from '../../replay/stepper.ts';
import { TEXT } from './text.ts';

/** An engine of its own for work that takes long, so that the page's cluster keeps running. */
export interface BackgroundEngine {
  readonly call: Call;
  /** Ends it, also in the middle of a call, which then never settles. */
  close(): void;
}

export function openBackgroundEngine(): BackgroundEngine {
  const source = createWorkerSource();
  const failure = new Promise<never>((_, reject) =>
    source.subscribe((event) => {
      if (event.type === 'missing' || event.type === 'scriptMissing') reject(new Error(TEXT.noEngine));
      if (event.type === 'stopped') reject(new Error(event.message));
    }),
  );
  // An engine answers only once it has a cluster.
  source.create({ workers: 0, addons: false }, { playing: false, speed: 1 });
  const call = callsTo(source, () => new Error(TEXT.noEngine));
  return {
    call: (service, name, given) => Promise.race([call(service, name, given), failure]),
    close: () => source.close(),
  };
}
