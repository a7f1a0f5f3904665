import { useEffect, useState } from 'react';
import { THEMES, type Theme } from '../../../client/export/palette.ts';
import { preferences } from '../../session/preferences.ts';

export function shownTheme(): Theme {
  const chosen = THEMES.find((theme) => theme === preferences.getState().theme);
  return chosen ?? (matchMedia('(prefers-color-scheme: dark)').matches ? 'dark' : 'light');
}

export const svgBlob = (svg: string): Blob => new Blob([svg], { type: 'image/svg+xml' });

/** A preview shows the very file that is saved. */
export function useSvgUrl(svg: string | undefined): string | undefined {
  const [url, setUrl] = useState<string>();
  useEffect(() => {
    if (svg === undefined) return;
    const made = URL.createObjectURL(svgBlob(svg));
    setUrl(made);
    return () => URL.revokeObjectURL(made);
  }, [svg]);
  return url;
}
