import { createStore } from 'zustand/vanilla';

interface MissingScripts {
  /** One function for each load that has failed, which starts it again. */
  readonly retries: readonly (() => void)[];
  /** Trying again cannot help: the server has another build by now, or the browser remembers the failure. */
  readonly needsReload: boolean;
  /** How many parts say so in their own places. Such a part may get its own script while another one is still missing. */
  readonly partsTelling: number;
  /** The reader has closed a notice. */
  readonly isDismissed: boolean;
}

/** Of the whole page, as its scripts are. */
export const missingScripts = createStore<MissingScripts>(() => ({
  retries: [],
  needsReload: false,
  partsTelling: 0,
  isDismissed: false,
}));

/** Reports a script that has not arrived; resolves when it should be asked for again. */
export async function waitForRetry(needsReload = false): Promise<void> {
  addEventListener('online', retryScripts);
  void isOutdated().then((is) => is && missingScripts.setState({ needsReload: true }));
  return new Promise((retry) =>
    missingScripts.setState((now) => ({
      retries: [...now.retries, retry],
      needsReload: needsReload || now.needsReload,
      isDismissed: false,
    })),
  );
}

export function retryScripts(): void {
  const { retries } = missingScripts.getState();
  if (retries.length === 0) return;
  missingScripts.setState({ retries: [], needsReload: false });
  for (const retry of retries) retry();
}

/** Whether the server's version of this page starts with another script than this one did. */
async function isOutdated(): Promise<boolean> {
  const main = document.querySelector<HTMLElement>('script[data-main]')?.dataset.main;
  if (main === undefined) return false;
  const html = await fetch(location.pathname, { cache: 'no-cache' }).then(
    (response) => response.text(),
    () => '',
  );
  return html.includes('data-main=') && !html.includes(main);
}
