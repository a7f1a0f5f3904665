import { store, stored } from '../../kit/stored.ts';
import { reportSaving } from '../../kit/unsaved.ts';
import { isOwnRun } from '../../session/authorship.ts';
import { guideOf } from '../../session/guide.ts';
import { say } from '../../session/said.ts';
import type { Session } from '../../session/session.ts';
import { FREE_PLAY, keptUnder, keyOf } from './kept.ts';
import { TEXT } from './later-text.ts';
import { followMoment } from './moment.ts';
import type { Moment } from './read.ts';

/** Browsers give a tab room for about five million. */
const MOST_CHARACTERS = 4_500_000;

/** Keeps what is shown under the address, until the returned function is called; without an address nothing is kept. */
export function keepWork(session: Session, addressOf: () => string | undefined): () => void {
  let isWarned = false;
  const isWanted = (): boolean =>
    addressOf() !== undefined && session.past.getState().loading === undefined && !guideOf(session)?.isUnderWay;
  const take = (moment: Moment): void => {
    const address = addressOf() as string;
    const guide = guideOf(session);
    // The address alone makes such a cluster again.
    if (session.mirror.run === 1 && moment.inputs.length === 0 && guide === undefined) forget(address);
    else if (!keep(address, moment, isOwnRun(session), guide?.isUnsolved ?? false) && !isWarned) {
      say(session, TEXT.tooLargeForReload);
      isWarned = true;
    }
  };
  return followMoment(session, take, isWanted);
}

function forget(address: string): void {
  store('sessionStorage', keyOf(address));
  if (keptUnder(FREE_PLAY)?.address === address) store('sessionStorage', FREE_PLAY);
}

/** False when it is too large for any browser. */
function keep(address: string, moment: Moment, isOwn: boolean, isUnsolved: boolean): boolean {
  const text = [address, JSON.stringify(moment), JSON.stringify({ isOwn, isUnsolved })].join('\n');
  if (text.length > MOST_CHARACTERS) return false;
  reportSaving('run', moment.sight.lesson === undefined ? writeFreePlay(address, text) : write(keyOf(address), text));
  return true;
}

function writeFreePlay(address: string, text: string): boolean {
  const other = keptUnder(FREE_PLAY)?.address;
  if (other !== undefined && other !== address) {
    const moved = stored('sessionStorage', FREE_PLAY);
    store('sessionStorage', FREE_PLAY);
    store('sessionStorage', keyOf(other), moved);
  }
  store('sessionStorage', keyOf(address));
  return write(FREE_PLAY, text);
}

/** When the storage is full, the work at other addresses makes room for what the reader is doing now. */
function write(key: string, text: string): boolean {
  try {
    sessionStorage.setItem(key, text);
    return true;
  } catch (error) {
    // Storage is forbidden, as in a sandbox: making room would not help.
    if ((error as Error).name !== 'QuotaExceededError') return false;
    const other = Object.keys(sessionStorage).find((one) => one !== key && one.startsWith(keyOf('')));
    if (other === undefined) return false;
    sessionStorage.removeItem(other);
    return write(key, text);
  }
}
