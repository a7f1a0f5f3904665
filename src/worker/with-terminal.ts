import type { ToWorker } from './protocol.ts';

type Receive = (message: ToWorker) => void;

/** Wherever it stands: in an input, a saved run, or what a teacher's page sends. A lesson that leads may type. */
const NEEDS_TERMINAL = /"act":"type"|"ask":"(terminal|completions)"|"call":"(enter|begin|attempt)"|etcdctl/;

/** Loads the terminal before the first message that needs it; that one and all after it wait, in their order. */
export function withTerminal(receive: Receive, load: () => Promise<void>): Receive {
  let isLoaded = false;
  let waiting: ToWorker[] | undefined;
  const goOn = (hasCome: boolean): void => {
    const messages = waiting ?? [];
    // Without it what is typed is refused, and it is asked for again the next time.
    isLoaded = hasCome;
    waiting = undefined;
    for (const message of messages) receive(message);
  };
  return (message) => {
    if (waiting !== undefined) waiting.push(message);
    else if (isLoaded || !NEEDS_TERMINAL.test(JSON.stringify(message))) receive(message);
    else {
      waiting = [message];
      load().then(
        () => goOn(true),
        () => goOn(false),
      );
    }
  };
}
