import type { Page } from '@playwright/test';

/** The visible pieces of text that are drawn smaller than so many pixels, with every transform counted in. */
export const textBelow = (page: Page, pixels: number, except = 'title'): Promise<string[]> =>
  page.evaluate(
    ([least, ignored]) => {
      const scaleOf = (element: Element): number => {
        const own = element instanceof SVGGraphicsElement ? element.getCTM() : null;
        let scale = own ? Math.hypot(own.c, own.d) : 1;
        for (let at: Element | null = own ? element.closest('svg') : element; at !== null; at = at.parentElement) {
          const style = getComputedStyle(at);
          const { c, d } = new DOMMatrix(style.transform);
          scale *= Math.hypot(c, d) * Number(style.scale === 'none' ? 1 : style.scale.split(' ').at(-1));
        }
        return scale;
      };
      const small: string[] = [];
      const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
      while (walker.nextNode()) {
        const { parentElement: element, textContent } = walker.currentNode;
        const text = textContent?.trim();
        if (!element || !text || element.closest(`.visually-hidden, title, ${ignored}`)) continue;
        if (!element.checkVisibility({ opacityProperty: true, visibilityProperty: true })) continue;
        const size = Number.parseFloat(getComputedStyle(element).fontSize) * scaleOf(element);
        if (size < least - 0.01) small.push(`${size.toFixed(1)} px: ${text.slice(0, 40)}`);
      }
      return small;
    },
    [pixels, except] as const,
  );

/** The visible pieces of text that stick out of their button, or of an element that hides what it has no room for. */
export const cutText = (page: Page): Promise<string[]> =>
  page.evaluate(() => {
    const cut: string[] = [];
    const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
    while (walker.nextNode()) {
      const { parentElement: element, textContent } = walker.currentNode;
      // Scenes have their own tests, and the terminal and the editor scroll by themselves.
      if (!element || !textContent?.trim() || element.closest('.visually-hidden, .react-flow, .xterm, svg')) continue;
      if (!element.checkVisibility({ opacityProperty: true, visibilityProperty: true })) continue;
      const range = document.createRange();
      range.selectNode(walker.currentNode);
      const text = range.getBoundingClientRect();
      // A font's box is higher than its letters.
      const slack = Number.parseFloat(getComputedStyle(element).fontSize) / 3;
      for (let at: Element | null = element; at !== null; at = at.parentElement) {
        const { overflow, display, position, clipPath } = getComputedStyle(at);
        const box = at.getBoundingClientRect();
        // What is only for screen readers is hidden on purpose.
        if (/auto|scroll/.test(overflow) || clipPath === 'inset(50%)' || (display !== 'contents' && box.width <= 1))
          break;
        const isOutside =
          text.left < box.left - 1 ||
          text.right > box.right + 1 ||
          text.top < box.top - slack ||
          text.bottom > box.bottom + slack;
        if (isOutside && (overflow !== 'visible' || at.matches('button'))) cut.push(textContent.trim().slice(0, 60));
        if (position === 'fixed') break;
      }
    }
    return [...new Set(cut)];
  });

/** The pairs of texts that are painted into each other. A panel that hides the text beneath it does not count. */
export const overlappingText = (page: Page): Promise<string[]> =>
  page.evaluate(() => {
    const lines: { node: Node; element: Element; text: string; box: DOMRect }[] = [];
    const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
    while (walker.nextNode()) {
      const { parentElement: element, textContent } = walker.currentNode;
      const text = textContent?.trim().slice(0, 40);
      if (!element || !text || element.closest('.visually-hidden, .xterm')) continue;
      if (!element.checkVisibility({ opacityProperty: true, visibilityProperty: true })) continue;
      const range = document.createRange();
      range.selectNode(walker.currentNode);
      // A font's box is higher than its letters.
      for (const { x, y, width, height } of range.getClientRects())
        lines.push({
          node: walker.currentNode,
          element,
          text,
          box: new DOMRect(x, y + height / 5, width, height * 0.6),
        });
    }
    const clipperOf = (element: Element): Element =>
      element.parentElement && getComputedStyle(element).overflow === 'visible'
        ? clipperOf(element.parentElement)
        : element;
    const hasGround = (element: Element): boolean => {
      const { backgroundColor, backdropFilter } = getComputedStyle(element);
      const alpha = /(?:^rgba\(.*,|\/) ([\d.]+)\)$/.exec(backgroundColor)?.[1] ?? 1;
      return Number(alpha) > 0.85 || backdropFilter !== 'none';
    };
    const areBothSeen = (one: Element, other: Element, x: number, y: number): boolean => {
      const stack = document.elementsFromPoint(x, y);
      const [upper = -1, lower] = [stack.indexOf(one), stack.indexOf(other)].sort((a, b) => a - b);
      // What is scrolled out of sight appears together only if it scrolls together.
      if (upper < 0) return lower === -1 && clipperOf(one) === clipperOf(other);
      return !stack.slice(upper, lower).some(hasGround);
    };
    const touchable = new CSSStyleSheet();
    touchable.replaceSync('* { pointer-events: auto !important }');
    document.adoptedStyleSheets.push(touchable);
    const pairs = lines.flatMap((one, i) =>
      lines.slice(0, i).flatMap((other) => {
        const [left, right] = [Math.max(one.box.left, other.box.left), Math.min(one.box.right, other.box.right)];
        const [top, bottom] = [Math.max(one.box.top, other.box.top), Math.min(one.box.bottom, other.box.bottom)];
        if (right - left < 2 || bottom - top < 1) return [];
        // A line that ends in an ellipsis has two boxes.
        if (one.node === other.node && one.box.top === other.box.top) return [];
        // Scenes have their own tests.
        if (one.element.closest('svg') && other.element.closest('svg')) return [];
        const isSeen = areBothSeen(one.element, other.element, (left + right) / 2, (top + bottom) / 2);
        return isSeen ? `${other.text} × ${one.text}` : [];
      }),
    );
    document.adoptedStyleSheets.pop();
    return [...new Set(pairs)];
  });
