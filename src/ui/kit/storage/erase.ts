/** Deletes all that Orrery has stored for this site, as somebody does who leaves a shared computer. */
import { stopStoring, store, storedKeys } from '../stored.ts';
import { inTransaction, STORE_NAMES } from './database.ts';
import { erasedChannel, forgetTab } from './erased.ts';

/** Other tabs stop storing within this time. */
const NOTICE_MS = 300;

/** Open tabs start anew, or they would store their work again. Resolves to false if something could not be deleted. */
export async function eraseEverything(): Promise<boolean> {
  stopStoring();
  erasedChannel().postMessage(null);
  await new Promise((resolve) => setTimeout(resolve, NOTICE_MS));
  const cleared = await Promise.allSettled(
    STORE_NAMES.map((name) => inTransaction(name, 'readwrite', async (all) => void all.clear())),
  );
  for (const key of storedKeys('orrery')) store('localStorage', key);
  forgetTab();
  return cleared.every(({ status }) => status === 'fulfilled');
}
