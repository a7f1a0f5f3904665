import { useEffect, useState } from 'react';
import { useStyleSheet } from '../../kit/use-style-sheet.ts';
import { clusterListener } from '../../session/cluster.ts';
import { preferences, showTheme, type Theme } from '../../session/preferences.ts';
import { Diagram } from '../../stage/Diagram.tsx';
import styles from './Compare.module.css';
import type { FromOther, ToOther } from './port.ts';
import { TEXT } from './text.ts';

/** The diagram of the other cluster, in a frame of its own: the page around it sends what there is to show. */
export function OtherDiagram() {
  const [css, setCss] = useState('');
  useStyleSheet(css);
  useEffect(() => {
    preferences.setState({ showMinimap: false });
    const onMessage = ({ origin, source, data }: MessageEvent<ToOther>): void => {
      if (origin !== location.origin || source !== parent) return;
      if (data.type === 'frame') clusterListener.frame(data);
      else {
        setCss(data.css);
        showTheme(document.documentElement, data.theme as Theme);
      }
    };
    addEventListener('message', onMessage);
    const ready: FromOther = { type: 'ready' };
    parent.postMessage(ready, location.origin);
    return () => removeEventListener('message', onMessage);
  }, []);
  if (parent === window) {
    return (
      <main className={styles.lost}>
        <p>{TEXT.noComparison}</p>
        <a href="./index.html">{TEXT.open}</a>
      </main>
    );
  }
  return (
    <main className={styles.alone} aria-label={TEXT.beside}>
      <Diagram />
    </main>
  );
}
