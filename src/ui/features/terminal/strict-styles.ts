import type { Terminal } from '@xterm/xterm';

/**
 * Opens xterm.js where the server forbids inline styles, and gives back what removes them again. It writes `<style>`
 * elements and `style` attributes; here both go through the object model, which such a policy allows.
 */
export function openStrictly(terminal: Terminal, inside: HTMLElement): () => void {
  const sheets: CSSStyleSheet[] = [];
  const create = document.createElement.bind(document);
  const createElement = (tag: string): HTMLElement => {
    if (tag !== 'style') return create(tag);
    const sheet = new CSSStyleSheet();
    sheets.push(sheet);
    document.adoptedStyleSheets = [...document.adoptedStyleSheets, sheet];
    return Object.defineProperty(create('template'), 'textContent', { set: (css: string) => sheet.replaceSync(css) });
  };
  // Not by its option `documentOverride`: parts of it ask the page's own document all the same.
  Object.assign(document, { createElement });
  try {
    terminal.open(inside);
  } finally {
    Reflect.deleteProperty(document, 'createElement');
  }
  (terminal as unknown as Insides)._core._renderService._renderer.value._rowFactory._addStyle = (cell, style) => {
    cell.style.cssText += style;
  };
  return () => {
    document.adoptedStyleSheets = document.adoptedStyleSheets.filter((sheet) => !sheets.includes(sheet));
  };
}

/** Where it colours selected text. That is no public part of it: e2e/terminal.spec.ts notices when it moves. */
interface Insides {
  readonly _core: {
    readonly _renderService: {
      readonly _renderer: {
        readonly value: { readonly _rowFactory: { _addStyle(cell: HTMLElement, style: string): void } };
      };
    };
  };
}
