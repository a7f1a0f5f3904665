import { useEffect, useRef, useState } from 'react';
import { useSize } from '../../kit/use-size.ts';
import type { WallCopy } from '../../lessons/teach/notes-line.ts';
import { NOTES } from '../../lessons/teach/text.ts';
import styles from './pages.module.css';

/** A small copy of the wall. Its frame has the wall's size, and so its layout, and runs no scripts. */
export function WallPreview({ wall }: { readonly wall: WallCopy }) {
  const element = useRef<HTMLDivElement>(null);
  const room = useSize(element);
  const [page, setPage] = useState<Document | null>(null);
  useEffect(() => void (page && draw(page, wall)), [page, wall]);
  const { width, height } = wall;
  return (
    <div ref={element} className={styles.wall} inert>
      <iframe
        title={NOTES.seen}
        sandbox="allow-same-origin"
        srcDoc="<!doctype html>"
        style={{ width, height, scale: room ? Math.min(room.width / width, room.height / height) : 0 }}
        onLoad={({ currentTarget }) => setPage(currentTarget.contentDocument)}
      />
    </div>
  );
}

function draw(page: Document, { data, sheets, html }: WallCopy): void {
  Object.assign(page.documentElement.dataset, data);
  // The text of a rule can lose a shorthand that has variables.
  page.body.style.fontFamily = 'var(--font)';
  if (page.head.childElementCount !== sheets.length)
    page.head.replaceChildren(...sheets.map((one) => linkTo(page, one)));
  // The content security policy refuses style attributes, but lets a script set the same styles.
  page.body.innerHTML = html.replace(/(<[^<>]*) style="/g, '$1 data-copied-style="');
  for (const one of page.querySelectorAll<HTMLElement>('[data-copied-style]'))
    one.style.cssText = one.dataset.copiedStyle ?? '';
  // Otherwise everything would fade in again with each copy.
  for (const animation of page.getAnimations()) animation.cancel();
}

function linkTo(page: Document, sheet: WallCopy['sheets'][number]): HTMLLinkElement {
  const link = Object.assign(page.createElement('link'), { rel: 'stylesheet' });
  if ('href' in sheet) link.href = sheet.href;
  else if (sheet.text !== '') {
    link.href = URL.createObjectURL(new Blob([sheet.text], { type: 'text/css' }));
    link.onload = () => URL.revokeObjectURL(link.href);
  }
  return link;
}
