/** What the service worker shows in place of a page that can neither be fetched nor found in a copy. */
import type { NotKeptWords } from '../../loading/offline-messages.ts';

const STYLE = 'max-width:32rem;margin:20vh auto 0;padding:0 1.5rem;font:1.0625rem/1.5 system-ui,sans-serif';
const SCRIPT = 'ononline=document.querySelector("button").onclick=()=>location.reload()';

const escaped = (text: string): string => text.replace(/[<>&"]/g, (one) => `&#${one.charCodeAt(0)};`);

/** `home` is the address of a page that is kept, if there is one. */
export function notKeptPage(words: NotKeptWords, home?: string): Response {
  const link = home === undefined ? '' : `<p><a href="${escaped(home)}">${escaped(words.home)}</a></p>`;
  const html = `<!doctype html><html lang="${escaped(words.tag)}"><meta charset="utf-8">
<meta name="viewport" content="width=device-width"><meta name="color-scheme" content="light dark">
<title>${escaped(words.title)}</title>
<main style="${STYLE}"><h1>${escaped(words.title)}</h1><p>${escaped(words.text)}</p>
<p><button style="font:inherit;padding:.5rem 1rem">${escaped(words.retry)}</button></p>${link}</main>
<script>${SCRIPT}</script>`;
  return new Response(html, { status: 503, headers: { 'content-type': 'text/html; charset=utf-8' } });
}
