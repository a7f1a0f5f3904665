import { useLayoutEffect } from 'react';

/** Has rules that were made by script hold in the whole page, as long as the caller is shown. */
export function useStyleSheet(css: string): void {
  useLayoutEffect(() => {
    // Not a <style>: a server may forbid those.
    const sheet = new CSSStyleSheet();
    sheet.replaceSync(css);
    document.adoptedStyleSheets = [...document.adoptedStyleSheets, sheet];
    return () => {
      document.adoptedStyleSheets = document.adoptedStyleSheets.filter((other) => other !== sheet);
    };
  }, [css]);
}
