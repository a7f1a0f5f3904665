import { store, stored } from '../stored.ts';

const ASKED = 'orrery.asked-to-persist';
/** Firefox asks its user, who may never answer. */
const PATIENCE_MS = 15_000;

/** Asks for persistent storage, and says whether the site has it. Only a secure context has `navigator.storage`. */
export async function isPersistent(): Promise<boolean> {
  try {
    if (await navigator.storage.persisted()) return true;
    // Otherwise Firefox would ask on every page of a workshop.
    if (stored('sessionStorage', ASKED) !== undefined) return false;
    store('sessionStorage', ASKED, 'yes');
    const unanswered = new Promise<boolean>((resolve) => setTimeout(resolve, PATIENCE_MS, false));
    return await Promise.race([navigator.storage.persist(), unanswered]);
  } catch {
    return false;
  }
}
