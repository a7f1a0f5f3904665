import { useEffect, useRef } from 'react';
import styles from './Spotlight.module.css';

/** Darkens its parent but for one part of the diagram in it, wherever that moves. */
export function Spotlight({ part }: { readonly part: string }) {
  const light = useRef<HTMLDivElement>(null);
  useEffect(() => {
    let frame = 0;
    const aim = (): void => {
      frame = requestAnimationFrame(aim);
      const stage = light.current?.parentElement;
      if (!light.current || !stage) return;
      const lit = stage.querySelector(`[data-part="${CSS.escape(part)}"]`)?.getBoundingClientRect();
      light.current.hidden = lit === undefined;
      if (lit === undefined) return;
      const { left, top } = stage.getBoundingClientRect();
      const translate = `${lit.left - left}px ${lit.top - top}px`;
      Object.assign(light.current.style, { translate, width: `${lit.width}px`, height: `${lit.height}px` });
    };
    aim();
    return () => cancelAnimationFrame(frame);
  }, [part]);
  return <div ref={light} className={styles.light} data-spotlight={part} />;
}
