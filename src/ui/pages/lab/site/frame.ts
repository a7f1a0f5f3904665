/** The panel's frame. It needs no page on Orrery's server, because CDNs serve HTML as plain text. */
import { tagOf } from '../../../../words/languages.ts';
import type { LabFrame, LabSite } from '../api.ts';
import { element } from './dom.ts';
import type { LabOptions } from './options.ts';

/** The player's style sheets and its script, which the build puts here. */
declare const LAB_FILES: readonly string[];

const FILES = LAB_FILES.slice();

/** Their names have hashes of all that they load. */
export const BUILD = FILES.join(' ');

export function frameFor(site: LabSite, { home, lang }: LabOptions, title: string): LabFrame {
  const files = [...(lang === 'en' ? [] : [`languages/${lang}.js`]), ...FILES];
  const loaderOf = (file: string): Element =>
    file.endsWith('.css')
      ? element('link', { rel: 'stylesheet', href: home + file })
      : element('script', { defer: true, src: home + file });
  // What a cluster's app answers is shown in a further frame, which must not be able to go anywhere.
  const policy = `<meta http-equiv="Content-Security-Policy" content="frame-src 'none'">`;
  const head = `${policy}<title>${title}</title>${files.map((file) => loaderOf(file).outerHTML).join('')}`;
  const srcdoc = `<!doctype html><html lang="${tagOf(lang)}"><head>${head}</head><body><div id="root"></div></body></html>`;
  const frame = Object.assign(element('iframe', { title, srcdoc }), { site });
  frame.onload = () => {
    if (!('openPlayer' in (frame.contentWindow as object)))
      site.fail(new Error(`The scripts in ${home} could not be loaded.`));
  };
  return frame;
}
