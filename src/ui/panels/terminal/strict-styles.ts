import type { Terminal } from '@xterm/xterm';

/**
 * Opens xterm.js where the server forbids inline styles, and gives back what removes them again. It writes `<style>`
 * elements and `style` attributes; here both go through the object model, which such a policy allows.
 */
export function openStrictly(terminal: Terminal, inside: HTMLElement): () => void {
  const sheets: CSSStyleSheet[] = [];
  const create = document.createElement.bind(document);
  const createElement = (tag: string): HTMLElement => {
    if (tag === 'span') return Object.assign(create(tag), { setAttribute });
    if (tag !== 'style') return create(tag);
    const sheet = new CSSStyleSheet();
    sheets.push(sheet);
    document.adoptedStyleSheets = [...document.adoptedStyleSheets, sheet];
    return Object.defineProperty(create('template'), 'textContent', { set: (css: string) => sheet.replaceSync(css) });
  };
  terminal.options.documentOverride = new Proxy(document, {
    get: (real, name) => {
      const value: unknown = name === 'createElement' ? createElement : Reflect.get(real, name);
      return typeof value === 'function' ? value.bind(real) : value;
    },
  });
  // Its scroll bar asks the page's own document, whatever the option says.
  Object.assign(document, { createElement });
  try {
    terminal.open(inside);
  } finally {
    Reflect.deleteProperty(document, 'createElement');
  }
  return () => {
    document.adoptedStyleSheets = document.adoptedStyleSheets.filter((sheet) => !sheets.includes(sheet));
  };
}

function setAttribute(this: HTMLElement, name: string, value: string): void {
  if (name === 'style') this.style.cssText = value;
  else Element.prototype.setAttribute.call(this, name, value);
}
