import type { WallCopy } from '../../../lessons/teach/notes-line.ts';

const COPY_EVERY_MS = 250;

/** In the single file, a sheet has an address that no other window may load. */
const copyOf = (sheet: CSSStyleSheet): WallCopy['sheets'][number] =>
  sheet.href && !sheet.href.startsWith('blob:')
    ? { href: sheet.href }
    : { text: [...sheet.cssRules].map(({ cssText }) => cssText).join('\n') };

function wallNow(): Omit<WallCopy, 'sheets'> {
  return {
    width: innerWidth,
    height: innerHeight,
    data: { ...document.documentElement.dataset },
    html: document.querySelector('main')?.outerHTML ?? '',
  };
}

/** Tells what this page shows, whenever that has changed. The returned function ends this. */
export function copyWall(tell: (wall: WallCopy) => void): () => void {
  let told = '';
  let sheets: WallCopy['sheets'] = [];
  const timer = setInterval(() => {
    if (sheets.length !== document.styleSheets.length) sheets = [...document.styleSheets].map(copyOf);
    const wall = wallNow();
    const text = JSON.stringify([wall, sheets.length]);
    if (text !== told) tell({ ...wall, sheets });
    told = text;
  }, COPY_EVERY_MS);
  return () => clearInterval(timer);
}
