/** Elements without a framework. Whatever an author wrote becomes a text node, and never markup. */
export type Child = Node | string | false | undefined;

export function h<Tag extends keyof HTMLElementTagNameMap>(
  tag: Tag,
  properties: Partial<HTMLElementTagNameMap[Tag]> = {},
  ...children: Child[]
): HTMLElementTagNameMap[Tag] {
  const element = Object.assign(document.createElement(tag), properties);
  element.append(...present(children));
  return element;
}

export const present = (children: readonly Child[]): (Node | string)[] =>
  children.filter((child): child is Node | string => Boolean(child));

export function svg(tag: string, attributes: Readonly<Record<string, unknown>> = {}): SVGElement {
  const element = document.createElementNS('http://www.w3.org/2000/svg', tag);
  for (const [name, value] of Object.entries(attributes)) element.setAttribute(name, `${value}`);
  return element;
}

/** A line icon on a grid of 16. */
export function icon(d: string): SVGElement {
  const element = svg('svg', { class: 'icon', viewBox: '0 0 16 16', 'aria-hidden': true });
  element.append(svg('path', { d }));
  return element;
}

/** Text between backticks is code, and text between double asterisks is bold. */
export const prose = (sentence: string): (Node | string)[] =>
  sentence.split(/(`[^`]*`|\*\*.+?\*\*)/).map((piece, index) => {
    // What the pattern has matched stands at the odd places.
    if (index % 2 === 0) return piece;
    return piece.startsWith('`') ? h('code', {}, piece.slice(1, -1)) : h('b', {}, piece.slice(2, -2));
  });
