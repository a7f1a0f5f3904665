/** `figures/playground.js`: draws the figure in the gallery's editor again as its text changes. */

import english from '../../../languages/en/gallery.json';
import type { FigureMistake } from '../../../model/figures/figure.ts';
import { catalogue } from '../../../words/catalogue.ts';
import { copyText } from '../../kit/files.ts';
import { keptTheme } from '../../session/manual-theme.ts';
import { showTheme } from '../../session/preferences.ts';
import type { FigureData } from '../figure/api.ts';
import { h } from '../figure/dom.ts';

const TEXT = catalogue('gallery', english);
/** Typing has paused after so long. */
const PAUSE_MS = 350;
/** A draft outlives a reload of its tab. */
const DRAFT = 'orrery.playground';

showTheme(document.documentElement, keptTheme());

const byId = <T extends HTMLElement>(id: string): T => document.getElementById(id) as T;
const editor = byId<HTMLTextAreaElement>('text');
const drawn = byId('drawn');
const verdict = byId('verdict');
/** By path. A file keeps its text while the figure does not name it. */
const editors = new Map<string, HTMLTextAreaElement>();
let pause: ReturnType<typeof setTimeout> | undefined;

function editorOf(path: string): HTMLTextAreaElement {
  const own =
    editors.get(path) ?? h('textarea', { rows: 12, spellcheck: false, autocapitalize: 'off', oninput: drawSoon });
  editors.set(path, own);
  return own;
}

function current(): FigureData {
  const paths = [...new Set(editor.value.match(/[\w./-]+\.(?:ya?ml|json)\b/g))];
  const files = byId('files');
  if (files.dataset.paths !== `${paths}`)
    files.replaceChildren(...paths.map((path) => h('label', {}, path, editorOf(path))));
  files.dataset.paths = `${paths}`;
  return { text: editor.value, files: Object.fromEntries(paths.map((path) => [path, editorOf(path).value])) };
}

/** The last good figure stays until the new one is drawn, so that a half-typed line does not blank the picture. */
function draw(): void {
  const data = current();
  const figure = document.createElement('kube-orrery');
  figure.dataset.figure = JSON.stringify({ ...data, isChecked: true });
  figure.className = 'coming';
  drawn.querySelector('.coming')?.remove();
  const whileNewest = (event: string, hear: (detail: { message: string; mistakes?: FigureMistake[] }) => void): void =>
    figure.addEventListener(
      `orrery-${event}`,
      (said) => figure === drawn.lastChild && hear((said as CustomEvent).detail),
    );
  whileNewest('ready', () => {
    figure.className = '';
    while (figure.previousSibling) figure.previousSibling.remove();
  });
  whileNewest('checked', ({ mistakes = [] }) =>
    say(
      mistakes.some(({ level }) => level === 'warning') ? 'doubtful' : 'good',
      TEXT.checked,
      ...mistakes.map(mistakeOf),
    ),
  );
  whileNewest('error', ({ message, mistakes }) => say('bad', ...(mistakes?.map(mistakeOf) ?? [message])));
  say('', TEXT.checking);
  drawn.append(figure);
}

function say(className: string, ...content: (Node | string)[]): void {
  verdict.className = className;
  verdict.replaceChildren(...content);
}

/** Its button selects the line in the editor. */
function mistakeOf({ line, what }: FigureMistake): HTMLElement {
  const onclick = (): void => {
    const lines = editor.value.split('\n').slice(0, line);
    const end = lines.join('\n').length;
    editor.focus();
    editor.setSelectionRange(end - (lines.at(-1)?.length ?? 0), end);
  };
  return h('span', {}, h('button', { type: 'button', onclick }, TEXT.line(line)), ` ${what}`);
}

function drawSoon(): void {
  clearTimeout(pause);
  pause = setTimeout(draw, PAUSE_MS);
  try {
    sessionStorage.setItem(DRAFT, JSON.stringify(current()));
  } catch {
    // Without storage, the draft lasts as long as the page.
  }
}

function open({ text, files = {} }: FigureData): void {
  editor.value = text;
  for (const [path, content] of Object.entries(files)) editorOf(path).value = content;
  draw();
}

const dataOf = (section: Element | null): FigureData =>
  JSON.parse(section?.querySelector<HTMLElement>('kube-orrery')?.dataset.figure ?? '');

function draft(): FigureData {
  try {
    return JSON.parse(sessionStorage.getItem(DRAFT) ?? '');
  } catch {
    return dataOf(document.getElementById('the-race-that-prestop-fixes'));
  }
}

editor.oninput = drawSoon;
for (const link of document.querySelectorAll<HTMLElement>('[data-edit]'))
  link.onclick = () => open(dataOf(link.closest('section')));
byId('copy').onclick = () =>
  copyText(`\`\`\`orrery\n${editor.value.trimEnd()}\n\`\`\`\n`).then(
    () => say('good', TEXT.copied),
    () => editor.select(),
  );
open(draft());
