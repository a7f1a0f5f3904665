import { createImmerStore } from '../kit/immer-store.ts';
import { showTool } from './dock.ts';
import { perSession } from './per-session.ts';
import type { Session } from './session.ts';

/** The address that the Browser is to open once it is shown. */
export const wantedAddress = perSession(() => createImmerStore<{ address?: string | undefined }>({}));

/** A command that opens it leaves the keyboard in the terminal. */
export function openInBrowser(session: Session, address: string, takesKeyboard = true): void {
  wantedAddress(session).setState({ address });
  showTool(session, 'browser', takesKeyboard);
}

/** The keys of the pods that `kubectl port-forward` leads to, by their ports, as the engine has last said. */
export const forwardsStore = perSession(() =>
  createImmerStore<{ pods: Readonly<Record<number, string>> }>({ pods: {} }),
);

export async function askForForwards(session: Session): Promise<void> {
  if (!session.source.isConnected()) return;
  const { forwards = {} } = (await session.source.query({ ask: 'laptop' })) ?? {};
  const pods = Object.fromEntries(Object.entries(forwards).map(([port, { pod }]) => [port, pod]));
  const store = forwardsStore(session);
  if (JSON.stringify(pods) !== JSON.stringify(store.getState().pods)) store.setState({ pods });
}
