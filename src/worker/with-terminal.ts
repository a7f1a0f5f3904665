import type { ToWorker } from './protocol.ts';

type Receive = (message: ToWorker) => void;

/** Wherever it stands: in an input, a saved run, or what a teacher's page sends. A lesson that leads may type,
 * and a container may use one of the tools that come with the terminal. */
const NEEDS_TERMINAL =
  /"act":"type"|"ask":"(terminal|completions)"|"call":"(enter|begin|attempt)"|etcdctl|jq\b|openssl/;

/**
 * Loads the terminal before the first message that needs it; that one and all after it wait, in their order. If the
 * script does not arrive, only the messages that need it go on waiting, until the page asks to try again.
 */
export function withTerminal(receive: Receive, load: () => Promise<void>, onMissing: () => void): Receive {
  let state: 'unasked' | 'loading' | 'missing' | 'loaded' = 'unasked';
  const waiting: ToWorker[] = [];
  const settle = (outcome: typeof state): void => {
    state = outcome;
    if (outcome === 'missing') onMissing();
    for (const message of waiting.splice(0)) take(message);
  };
  const begin = (): void => {
    state = 'loading';
    load().then(
      () => settle('loaded'),
      () => settle('missing'),
    );
  };
  const take: Receive = (message) => {
    if (message.type === 'retryScript') {
      if (state === 'missing') begin();
    } else if (state === 'loaded' || (state !== 'loading' && !NEEDS_TERMINAL.test(JSON.stringify(message))))
      receive(message);
    else {
      waiting.push(message);
      if (state === 'unasked') begin();
    }
  };
  return take;
}
