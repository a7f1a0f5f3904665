import { type ReactNode, useLayoutEffect, useRef } from 'react';
import type { Drawing } from '../../../../scene/figure/drawing.ts';
import { FilmScreen } from '../../figure/picture.ts';
import styles from './LinkPicture.module.css';

/** Covers the stage with the picture from a link while the link's run is replayed. */
export default function LinkPicture({ drawing }: { readonly drawing: Drawing }): ReactNode {
  const holder = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    const screen = new FilmScreen();
    screen.setFonts(getComputedStyle(document.body).fontFamily, 'monospace');
    try {
      screen.draw(drawing);
      holder.current?.append(screen.element);
    } catch {
      // A link may say anything, and its run opens without a picture too.
    }
    return () => screen.element.remove();
  }, [drawing]);
  return <div ref={holder} className={styles.picture} data-link-picture="" />;
}
