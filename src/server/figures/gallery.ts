/** Writes the gallery's page, from the Markdown in src/figures/gallery. scripts/build/gallery-page.ts calls it. */
import { type Fit, filesOf, filmsOf, loadFigures, readFigure, type Still, stillOf } from '../../figures/index.ts';
import english from '../../languages/en/gallery.json' with { type: 'json' };
import { heightRule, sizesOf } from '../../model/figures/size.ts';
import type { Files } from '../../model/steps/steps.ts';
import { catalogue } from '../../words/catalogue.ts';
import { blocksInMarkdown } from './blocks.ts';
import { type Cache, cached } from './cache.ts';
import { attributeText, elementOf, escaped } from './element.ts';
import { type RecordedFigure, recordFigure } from './recordings.ts';
import { siteMenuHtml } from './site-menu.ts';

const TEXT = catalogue('gallery', english);

export interface GalleryEntry {
  readonly id: string;
  /** A section of Kubernetes' own documentation. */
  readonly topic: string;
  readonly title: string;
  readonly about: string;
  readonly text: string;
  readonly files: Files;
}

/** `all` has the files of the gallery's folder by their names. */
export function galleryEntries(all: Files): GalleryEntry[] {
  const topics = (all['gallery.md'] ?? '').split(/^# /m).slice(1);
  return topics.flatMap((part) => {
    const [topic = '', ...sections] = part.split(/^## /m);
    return sections.map((section) => {
      const [title = '', about = ''] = section.split('\n\n');
      const text = blocksInMarkdown(section)[0]?.text ?? '';
      const files = Object.fromEntries(filesOf(text).map(({ path }) => [path, all[path.replace('./', '')] ?? '']));
      return { id: title.toLowerCase().replace(/\W+/g, '-'), topic: topic.trim(), title, about, text, files };
    });
  });
}

const prose = (sentence: string): string => escaped(sentence).replace(/`([^`]*)`/g, '<code>$1</code>');

/** YAML with its keys marked. */
const source = (yaml: string): string =>
  `<pre>${yaml
    .trimEnd()
    .split('\n')
    .map((line) => `<span>${escaped(line).replace(/^([ -]*)([\w][\w ./-]*:)(?= |$)/, '$1<b>$2</b>')}</span>`)
    .join('')}</pre>`;

/** The room that each figure needs, as gallery.test.ts has measured it. */
export const fitsIn = (all: Files): Partial<Record<string, Fit>> =>
  Object.fromEntries(
    [...(all['fits.txt'] ?? '').matchAll(/^(\S+) (.*)/gm)].map(([, id, fit = '']) => [id, JSON.parse(fit)]),
  );

interface Pictures {
  readonly still: Still;
  readonly recordings: RecordedFigure;
}

type Drawn = GalleryEntry & Pictures;

function picturesOf({ title, text, files }: GalleryEntry, fit: Fit | undefined): Pictures {
  const read = readFigure(text, files);
  if ('mistakes' in read) throw new Error(`The figure "${title}": ${read.mistakes[0]?.what}`);
  const films = filmsOf(read.figure, fit);
  const still = stillOf(read.figure, fit, films);
  return { still, recordings: recordFigure(films, still.controls) };
}

/**
 * Draws and records figures until none is left, or `only` those with the given IDs. Threads share `taken`, whose one
 * number counts those that are begun.
 */
export async function drawShare(
  all: Files,
  taken: Int32Array,
  cache: Cache,
  only?: readonly string[],
): Promise<Drawn[]> {
  await loadFigures();
  const entries = galleryEntries(all).filter(({ id }) => only?.includes(id) ?? true);
  const fits = fitsIn(all);
  const share: Drawn[] = [];
  for (;;) {
    const entry = entries[Atomics.add(taken, 0, 1)];
    if (entry === undefined) return share;
    const fit = fits[entry.id];
    share.push({ ...entry, ...cached(cache, [entry.text, entry.files, fit], () => picturesOf(entry, fit)) });
  }
}

function sectionOf({ id, title, about, text, files, still, recordings }: Drawn): string {
  const { attributes, words } = elementOf({ text, files, still, recorded: recordings.id });
  const manifests = Object.entries(files).map(
    ([path, yaml]) => `<details><summary>${escaped(path.replace('./', ''))}</summary>${source(yaml)}</details>`,
  );
  return `<section id="${id}"><div class="about"><h3>${prose(title)}</h3><p>${prose(about)}</p></div>
<kube-orrery${attributeText('data-figure', attributes['data-figure'] ?? '')}><div>${escaped(words)}</div></kube-orrery>
<div class="source">${source(text)}${manifests.join('')}<a href="#playground" data-edit="${id}" aria-label="${TEXT.editNamed(escaped(title))}">${TEXT.edit}</a></div></section>`;
}

/** The page, its recordings, and the rules that reserve the room of its figures. Orrery's pages allow no inline styles. */
export function galleryPage(
  all: Files,
  figures: readonly Drawn[],
  policy: string,
): { readonly html: string; readonly css: string; readonly scripts: Files } {
  const entries = galleryEntries(all).flatMap(({ id }) => figures.filter((one) => one.id === id));
  const byTopic = (write: (topic: string, own: Drawn[]) => string): string =>
    [...new Set(entries.map(({ topic }) => topic))]
      .map((topic) =>
        write(
          escaped(topic),
          entries.filter((entry) => entry.topic === topic),
        ),
      )
      .join('\n');
  const linkTo = ({ id, title }: Drawn): string => `<a href="#${id}">${escaped(title)}</a>`;
  const html = `<!doctype html>
<html lang="en"><head><meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="${policy}">
<meta name="viewport" content="width=device-width, initial-scale=1"><meta name="color-scheme" content="light dark">
<title>${TEXT.pageTitle}</title><meta name="description" content="${TEXT.description}">
<link rel="icon" type="image/svg+xml" href="../favicon.svg"><link rel="stylesheet" href="gallery.css">
<script defer src="../kube-orrery.js"></script><script defer src="playground.js"></script></head>
<body><header>${siteMenuHtml('figures', '../')}<a href="#playground">${TEXT.playground}</a></header>
<main><h1>${TEXT.title}</h1><p class="lead">${prose(TEXT.lead)}</p>
<nav class="contents" aria-label="${TEXT.contents}">${byTopic((topic, own) => `<div><b>${topic}</b>${own.map(linkTo).join('')}</div>`)}</nav>
${byTopic((topic, own) => `<h2 class="topic">${topic}</h2>\n${own.map(sectionOf).join('\n')}`)}
<section id="playground"><div class="about"><h2>${TEXT.playground}</h2><p>${prose(TEXT.playgroundAbout)}</p></div>
<div class="result"><div id="drawn"></div><p id="verdict" role="status"></p></div>
<div class="source"><label>${TEXT.figure}<textarea id="text" rows="15" spellcheck="false" autocapitalize="off" aria-describedby="verdict"></textarea></label><div id="files"></div>
<button type="button" id="copy">${TEXT.copy}</button></div></section>
<section id="publish"><div class="about"><h2>${TEXT.publish}</h2><p>${prose(TEXT.publishAbout)}</p><p><a href="../manual/authors/index.html">${TEXT.toManual}</a></p></div></section>
</main></body></html>
`;
  return {
    html,
    scripts: Object.fromEntries(entries.flatMap(({ recordings }) => Object.entries(recordings.scripts))),
    css: entries
      .map(({ id, text, still }) => `#${id} kube-orrery>div{height:${heightRule(sizesOf(text, still))}}`)
      .join('\n'),
  };
}
