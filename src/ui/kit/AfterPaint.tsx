import { type ReactNode, useEffect, useState } from 'react';

let hasPainted = false;

/** Leaves a part out of a page's first frame. A browser lays that frame out slowly, because each font size is new to it. */
export function AfterPaint({ children }: { readonly children: ReactNode }): ReactNode {
  const [isShown, setShown] = useState(hasPainted);
  useEffect(() => {
    const frame = requestAnimationFrame(() => {
      hasPainted = true;
      setShown(true);
    });
    return () => cancelAnimationFrame(frame);
  }, []);
  return isShown && children;
}
