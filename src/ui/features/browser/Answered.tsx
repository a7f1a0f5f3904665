import { type ReactNode, useEffect, useState } from 'react';
import { useStore } from 'zustand';
import { splitKey } from '../../../model/objects/keys.ts';
import { translatedOutput } from '../../../words/output.ts';
import { useSession } from '../../session/context.ts';
import { select } from '../../session/view.ts';
import { TEXT as REQUESTS } from '../requests/text.ts';
import styles from './Browser.module.css';
import { browserStore, follow } from './browse.ts';
import { fillWith } from './inert-page.ts';
import { filesOf, MOST_FILE_BYTES, MOST_FILES } from './page-files.ts';
import type { Answer, Page } from './request.ts';
import type { ServedPage } from './served-page.ts';
import { TEXT } from './text.ts';

const EMPTY_PAGE = `<!doctype html><meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'; img-src data:; form-action 'none'"><body>`;

export function Answered({
  page,
  served,
}: {
  readonly page: Page;
  readonly served: ServedPage | undefined;
}): ReactNode {
  if (served !== undefined) return <Html served={served} />;
  return (
    <section className={styles.text} aria-label={TEXT.page}>
      <pre>{translatedOutput(page.body)}</pre>
    </section>
  );
}

/**
 * The frame has the page's origin only so that the page can fill it, and hear of its links and forms. Without
 * `allow-forms` there would be no submit event, and the policy's `form-action` keeps a form from being sent.
 *
 * WebKit calls no listener in a frame without `allow-scripts`, not even one of the page (bugs.webkit.org/218086), so the
 * frame gets it there. The served page still has no script left, and both policies forbid any.
 */
function Html({ served }: { readonly served: ServedPage }): ReactNode {
  const session = useSession();
  const [target, setTarget] = useState<Document | null>(null);
  const [isDeaf, setDeaf] = useState(false);
  useEffect(() => {
    if (target === null) return undefined;
    const store = browserStore(session);
    const showFiles = fillWith(target, served, (visit) => void follow(session, visit));
    showFiles(filesOf(store.getState().files));
    return store.subscribe((now, before) => {
      if (now.served === served && now.files !== before.files) showFiles(filesOf(now.files));
    });
  }, [session, target, served]);
  return (
    <iframe
      key={String(isDeaf)}
      className={styles.page}
      title={TEXT.page}
      sandbox={`allow-same-origin allow-forms${isDeaf ? ' allow-scripts' : ''}`}
      srcDoc={EMPTY_PAGE}
      onLoad={({ currentTarget: { contentDocument } }) => {
        if (isDeaf || contentDocument === null || callsListeners(contentDocument)) setTarget(contentDocument);
        else setDeaf(true);
      }}
    />
  );
}

function callsListeners(target: Document): boolean {
  target.addEventListener('probe', (event) => event.preventDefault(), { once: true });
  return !target.dispatchEvent(new Event('probe', { cancelable: true }));
}

/** Lists the page's files that are not shown, each with the reason. */
function MissingFiles({ address }: { readonly address: string }): ReactNode {
  const files = useStore(browserStore(useSession()), (state) => state.files);
  const missing = [...files].flatMap(([file, { problem }]) => (problem === undefined ? [] : { file, problem }));
  if (missing.length === 0) return null;
  const { origin } = new URL(address);
  const reasons = {
    ...TEXT.problems,
    tooLarge: TEXT.tooLarge(MOST_FILE_BYTES / 1000),
    tooMany: TEXT.tooMany(MOST_FILES),
  };
  return (
    <details className={styles.missing}>
      <summary>{TEXT.missing(missing.length)}</summary>
      <ul>
        {missing.slice(0, MOST_FILES).map(({ file, problem }) => (
          <li key={file}>
            <code>{file.replace(`${origin}/`, '/')}</code>{' '}
            {typeof problem === 'number' ? TEXT.status(problem) : reasons[problem]}
          </li>
        ))}
      </ul>
    </details>
  );
}

/** Says who has answered. */
export function StatusLine({ answer, page }: { readonly answer: Answer; readonly page: Page }): ReactNode {
  const session = useSession();
  const { endpoint, failure, atNode } = answer;
  const hasScripts = useStore(browserStore(session), ({ served }) => served?.hasScripts);
  return (
    <div className={styles.status}>
      <b className={page.status < 400 ? styles.good : styles.bad}>{page.status}</b>
      {endpoint && (
        <button type="button" onClick={() => select(session, { type: 'object', key: endpoint.pod })}>
          {TEXT.answeredBy(splitKey(endpoint.pod).name, endpoint.node)}
        </button>
      )}
      {failure && <span>{REQUESTS.failure(failure)}</span>}
      {atNode !== undefined && <span>{TEXT.atNode(atNode)}</span>}
      {hasScripts && <span>{TEXT.noScripts}</span>}
      <MissingFiles address={answer.address} />
    </div>
  );
}

export function Failed({ answer }: { readonly answer: Answer }): ReactNode {
  const { address, trouble = 'other', failure, message = '' } = answer;
  const { host = address, port = '' } = URL.canParse(address) ? new URL(address) : {};
  const why = {
    'no-address': TEXT.noAddress,
    outside: TEXT.outside(host),
    'no-name': TEXT.outside(host),
    'not-forwarded': TEXT.notForwarded(port || (address.startsWith('https') ? '443' : '80')),
    refused: TEXT.refused,
    silence: TEXT.silence,
    redirects: TEXT.redirects,
    'too-large': TEXT.tooLarge(MOST_FILE_BYTES / 1000),
    other: translatedOutput(message),
  }[trouble];
  return (
    <div className={styles.failed}>
      <b className={styles.bad}>{TEXT.cannotOpen(host)}</b>
      <p>{failure && trouble !== 'no-name' ? REQUESTS.failure(failure) : why}</p>
    </div>
  );
}
