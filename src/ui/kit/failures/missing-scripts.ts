import { createStore } from 'zustand/vanilla';
import { ENGINE_MISSING, isPageOutdated } from '../../../loading/updates.ts';

interface MissingScripts {
  /** One function for each load that has failed, which starts it again. */
  readonly retries: readonly (() => void)[];
  /** Trying again cannot help, because the browser remembers the failure. */
  readonly needsReload: boolean;
  /** The server is being asked for its build, so the reason for a failure is not known yet. */
  readonly isChecking: boolean;
  /** The server has another build by now, and no longer the scripts of this one. */
  readonly isOutdated: boolean;
  /** How many parts say so in their own places. Such a part may get its own script while another one is still missing. */
  readonly partsTelling: number;
  /** The reader has closed a notice. */
  readonly isDismissed: boolean;
}

/** Of the whole page, as its scripts are. */
export const missingScripts = createStore<MissingScripts>(() => ({
  retries: [],
  needsReload: false,
  isChecking: false,
  isOutdated: false,
  partsTelling: 0,
  isDismissed: false,
}));

/** How a page learns of another build, and goes on in it with the reader's work. */
export interface Updates {
  isOutdated(): Promise<boolean>;
  reload(): void;
}

let updates: Updates = { isOutdated: isPageOutdated, reload: () => location.reload() };

/** For the frame of a lab or an embed, which is not a page of Orrery's own. */
export function updateWith(own: Updates): void {
  updates = own;
}

export const reloadPage = (): void => updates.reload();

/** A server that is slower than this is reported as a bad connection, until it answers. */
const CHECK_MS = 3_000;

function checkForUpdate(): void {
  const { isChecking, isOutdated } = missingScripts.getState();
  missingScripts.setState({ isChecking: !isOutdated, isDismissed: false });
  if (isChecking || isOutdated) return;
  const timer = setTimeout(() => missingScripts.setState({ isChecking: false }), CHECK_MS);
  void updates.isOutdated().then((is) => {
    clearTimeout(timer);
    missingScripts.setState({ isChecking: false, ...(is && { isOutdated: true }) });
  });
}

globalThis.addEventListener?.(ENGINE_MISSING, checkForUpdate);

/** Reports a script that has not arrived; resolves when it should be asked for again. */
export async function waitForRetry(needsReload = false): Promise<void> {
  addEventListener('online', retryScripts);
  checkForUpdate();
  return new Promise((retry) =>
    missingScripts.setState((now) => ({
      retries: [...now.retries, retry],
      needsReload: needsReload || now.needsReload,
    })),
  );
}

export function retryScripts(): void {
  const { retries } = missingScripts.getState();
  if (retries.length === 0) return;
  missingScripts.setState({ retries: [], needsReload: false });
  for (const retry of retries) retry();
}
