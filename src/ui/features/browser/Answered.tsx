import { type ReactNode, useEffect, useState } from 'react';
import { splitKey } from '../../../model/objects/keys.ts';
import { translatedOutput } from '../../../words/output.ts';
import { useSession } from '../../session/context.ts';
import { select } from '../../session/view.ts';
import { TEXT as REQUESTS } from '../requests/text.ts';
import styles from './Browser.module.css';
import { browse } from './browse.ts';
import { fillWith } from './inert-page.ts';
import { type Answer, headerOf, type Page } from './request.ts';
import { TEXT } from './text.ts';

const EMPTY_PAGE = `<!doctype html><meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'; img-src data:; form-action 'none'"><body>`;

const isHtml = (page: Page): boolean =>
  /html/i.test(headerOf(page, 'content-type') ?? '') && /<[a-z!]/i.test(page.body);

export function Answered({ address, page }: { readonly address: string; readonly page: Page }): ReactNode {
  if (isHtml(page)) return <Html address={address} html={page.body} />;
  return (
    <section className={styles.text} aria-label={TEXT.page}>
      <pre>{translatedOutput(page.body)}</pre>
    </section>
  );
}

/** The frame runs no scripts. It has the page's origin only so that the page can fill it, and hear clicks on its links. */
function Html({ address, html }: { readonly address: string; readonly html: string }): ReactNode {
  const session = useSession();
  const [target, setTarget] = useState<Document | null>(null);
  useEffect(() => {
    const follow = (href: string): void =>
      void browse(session, URL.canParse(href, address) ? new URL(href, address).href : href);
    if (target !== null) fillWith(target, html, follow);
  }, [session, target, address, html]);
  return (
    <iframe
      className={styles.page}
      title={TEXT.page}
      sandbox="allow-same-origin"
      srcDoc={EMPTY_PAGE}
      onLoad={({ currentTarget }) => setTarget(currentTarget.contentDocument)}
    />
  );
}

/** Says who has answered. */
export function StatusLine({ answer, page }: { readonly answer: Answer; readonly page: Page }): ReactNode {
  const session = useSession();
  const { endpoint, failure, atNode } = answer;
  return (
    <p className={styles.status}>
      <b className={page.status < 400 ? styles.good : styles.bad}>{page.status}</b>
      {endpoint && (
        <button type="button" onClick={() => select(session, { type: 'object', key: endpoint.pod })}>
          {TEXT.answeredBy(splitKey(endpoint.pod).name, endpoint.node)}
        </button>
      )}
      {failure && <span>{REQUESTS.failure(failure)}</span>}
      {atNode !== undefined && <span>{TEXT.atNode(atNode)}</span>}
      {isHtml(page) && /<script\b/i.test(page.body) && <span>{TEXT.noScripts}</span>}
    </p>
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
    other: translatedOutput(message),
  }[trouble];
  return (
    <div className={styles.failed}>
      <b className={styles.bad}>{TEXT.cannotOpen(host)}</b>
      <p>{failure && trouble !== 'no-name' ? REQUESTS.failure(failure) : why}</p>
    </div>
  );
}
