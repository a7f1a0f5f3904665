/** The script of orrery.html. It unpacks the site, and turns the document into the page that the address names. */

import { jsonIn } from '../loading/data-scripts.ts';
import { Addresses } from './addresses.ts';
import { ADDITIONS_ID, type Additions, FILES_ID, type Files, SINGLE_FILE } from './contents.ts';
import { redirectLoading } from './loading.ts';
import { locationIn, redirectNavigation } from './navigation.ts';
import type { SingleFileScope } from './scope.ts';

const contentOf = (id: string): string => document.getElementById(id)?.textContent ?? '';

start().catch((error: unknown) => {
  // In English: the translations are among what could not be unpacked.
  const notice = `Orrery could not start. This file may be incomplete, or this browser too old. (${error})`;
  document.body.replaceChildren(Object.assign(document.createElement('p'), { role: 'alert', textContent: notice }));
});

async function start(): Promise<void> {
  const own = `<!doctype html>\n${document.documentElement.outerHTML}`;
  const additions: Additions = JSON.parse(contentOf(ADDITIONS_ID));
  const files: Files = { ...JSON.parse(await jsonIn(contentOf(FILES_ID))), ...additions.files, [SINGLE_FILE]: own };
  const addresses = new Addresses(location.href, additions.start !== undefined);
  redirectNavigation(addresses);
  // A learning platform may add parameters of its own.
  if (additions.start !== undefined && !/[?&]page=/.test(location.search))
    history.replaceState(null, '', addresses.root + additions.start);
  const path = addresses.pathOf(addresses.inner(location.href)) ?? '';
  if (path.endsWith('.txt') && Object.hasOwn(files, path))
    return document.body.replaceChildren(Object.assign(document.createElement('pre'), { textContent: files[path] }));
  if (!path.endsWith('.html') || path === SINGLE_FILE || !Object.hasOwn(files, path)) {
    const link = Object.assign(document.createElement('a'), { href: addresses.root, textContent: 'Open Orrery' });
    document.body.replaceChildren(`This file has no page “${path}”. `, link);
    return;
  }
  (globalThis as SingleFileScope).orreryFile = {
    root: addresses.root,
    location: locationIn(addresses),
    outer: (address) => (address.startsWith(addresses.root) ? addresses.outer(new URL(address)) : address),
  };
  redirectLoading(addresses, files);
  await show(new DOMParser().parseFromString(files[path] as string, 'text/html'));
}

/** Takes the page's styles first, then its content, and then its scripts, as a browser would. */
async function show(page: Document): Promise<void> {
  const taken = (selector: string): Element[] => [...page.querySelectorAll(selector)].map((one) => page.adoptNode(one));
  taken('link[rel$=preload]');
  const links = taken('link').map(recreated);
  const scripts = taken('script[src]').map(recreated);
  // The page keeps its own policy. Its files are blobs here, and the import map is in place already.
  for (const policy of page.querySelectorAll<HTMLMetaElement>('meta[http-equiv=Content-Security-Policy]'))
    policy.content = policy.content.replaceAll("'self'", 'blob:').replace('connect-src', 'connect-src data:');
  for (const replaced of document.head.querySelectorAll('title, meta')) replaced.remove();
  document.head.append(...page.head.childNodes, ...links);
  const styles = links.filter((link) => link.matches('[rel=stylesheet]'));
  await Promise.all(styles.map((link) => new Promise((done) => Object.assign(link, { onload: done, onerror: done }))));
  document.body.replaceWith(page.body);
  for (const noscript of document.querySelectorAll('noscript')) noscript.remove();
  document.head.append(...scripts);
}

/** A parsed script never runs, and an address is translated only when it is set as a property. */
function recreated(parsed: Element): HTMLElement {
  const name = parsed.localName === 'link' ? 'href' : 'src';
  const element = document.createElement(parsed.localName);
  for (const attribute of parsed.attributes)
    if (attribute.name !== name) element.setAttribute(attribute.name, attribute.value);
  if (element instanceof HTMLScriptElement) element.async = parsed.hasAttribute('async');
  return Object.assign(element, { [name]: parsed.getAttribute(name) });
}
