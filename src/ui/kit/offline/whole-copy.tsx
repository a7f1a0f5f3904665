/** Fetches the whole offline copy, and tells the reader how that has gone. */
import { createPortal } from 'react-dom';
import { createRoot, type Root } from 'react-dom/client';
import english from '../../../languages/en/offline.json' with { type: 'json' };
import type { OfflineAnswer } from '../../../loading/offline-messages.ts';
import { SINGLE_FILE_SITE } from '../../../single-file/scope.ts';
import { catalogue, PAGE_TRANSLATION } from '../../../words/catalogue.ts';
import { Button } from '../Button.tsx';
import { ask, register } from './keep-used.ts';
import styles from './whole-copy.module.css';

const TEXT = catalogue('offline', english);

/** A browser ends a service worker that has had no message for minutes, even in the middle of its work. */
const ASK_EVERY_MS = 30_000;
const SHOWN_MS = 8_000;

type Outcome = Exclude<OfflineAnswer, 'working'> | 'impossible';

let underWay: Promise<Outcome> | undefined;
let notice: Root | undefined;
let hiding: ReturnType<typeof setTimeout> | undefined;

/** For a reader who has installed the page. It speaks only of news. */
export async function keepWholeCopy(): Promise<void> {
  if (SINGLE_FILE_SITE) return;
  const outcome = await fetchWhole();
  if (outcome === 'ready' || outcome === 'failed') show(outcome, SHOWN_MS);
}

/** For a reader who presents, and must not be interrupted. */
export async function keepWholeCopyQuietly(): Promise<void> {
  if (!SINGLE_FILE_SITE) await fetchWhole();
}

export async function askForWholeCopy(): Promise<void> {
  show('working');
  const outcome = await fetchWhole();
  if (outcome === 'ready' || outcome === 'already') show('ready', SHOWN_MS);
  else show(outcome);
}

function fetchWhole(): Promise<Outcome> {
  underWay ??= outcomeOfWorker().finally(() => {
    underWay = undefined;
  });
  return underWay;
}

async function outcomeOfWorker(): Promise<Outcome> {
  const registration = await register();
  if (registration === undefined) return navigator.onLine ? 'impossible' : 'failed';
  // The server no longer has the files of an earlier build. Without a network, the present worker answers.
  await registration.update().catch(() => {});
  let timer: ReturnType<typeof setInterval> | undefined;
  return new Promise<Outcome>((resolve) => {
    let hasAnswered = true;
    const askAgain = (): void => {
      if (!hasAnswered) resolve('failed');
      hasAnswered = false;
      const { port1, port2 } = new MessageChannel();
      port1.onmessage = ({ data }: MessageEvent<OfflineAnswer>) => {
        hasAnswered = true;
        if (data !== 'working') resolve(data);
      };
      ask(registration, { keep: 'whole', language: PAGE_TRANSLATION.code }, port2);
    };
    askAgain();
    timer = setInterval(askAgain, ASK_EVERY_MS);
  }).finally(() => clearInterval(timer));
}

function show(state: 'working' | 'ready' | 'failed' | 'impossible', forMs?: number): void {
  const hide = (): void => notice?.render(null);
  clearTimeout(hiding);
  if (forMs !== undefined) hiding = setTimeout(hide, forMs);
  notice ??= createRoot(document.createElement('div'));
  // A popover is seen above a lesson in full screen too, but can be clicked only as a part of it.
  const box = (
    <div role="status" popover="manual" className={styles.notice} ref={(element) => element?.showPopover()}>
      {TEXT[state]}
      {state === 'failed' && <Button onClick={() => void askForWholeCopy()}>{TEXT.retry}</Button>}
      <Button look="plain" icon="close" label={TEXT.close} onClick={hide} />
    </div>
  );
  notice.render(createPortal(box, document.fullscreenElement ?? document.body));
}
