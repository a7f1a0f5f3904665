/** Rebuilds a page that a pod has served from a list of elements and attributes that neither run nor load anything. */

const ELEMENTS = new Set(
  `a abbr address article aside b blockquote br button caption center cite code col colgroup dd del details div dl dt em
  fieldset figcaption figure font footer h1 h2 h3 h4 h5 h6 header hr i img input ins kbd label legend li main mark nav ol
  option p pre q s samp section select small span strong sub summary sup table tbody td textarea tfoot th thead time tr tt
  u ul var`.split(/\s+/),
);
/** What is inside these is no text of the page. Of any other element that is not listed, the content is kept. */
const WITHOUT_CONTENT = new Set(
  'audio embed iframe math noembed noframes object script style svg template title video'.split(' '),
);
const ATTRIBUTES = new Set(
  `align alt bgcolor border cellpadding cellspacing checked class color colspan dir disabled height hidden id lang open
  placeholder rowspan selected size start title valign value width`.split(/\s+/),
);
const INPUT_TYPES = /^(text|submit|button|checkbox|radio|number|hidden)$/i;
const LOADING = /@(import|font-face)\b[^;{]*(;|\{[^}]*\})|url\(\s*(?!['"]?data:)[^)]*\)/gi;

/**
 * Fills an empty document, whose own policy forbids all loading. Styles go through the CSSOM, which is not subject to
 * the policy that it inherits from Orrery's page. `follow` gets the target of a link that is clicked.
 */
export function fillWith(target: Document, html: string, follow: (href: string) => void): void {
  const source = new DOMParser().parseFromString(withoutStyles(html), 'text/html');
  const view = target.defaultView;
  if (view === null) return;
  target.adoptedStyleSheets = [...source.querySelectorAll('noembed')].map(({ textContent }) => {
    const sheet = new view.CSSStyleSheet();
    sheet.replaceSync(textContent.replace(LOADING, ''));
    return sheet;
  });

  const copyOf = (node: Node): (Node | string)[] => {
    if (node instanceof Text) return [node.data];
    if (!(node instanceof Element) || WITHOUT_CONTENT.has(node.localName)) return [];
    const name = node.localName === 'form' ? 'div' : node.localName;
    if (!ELEMENTS.has(name)) return [...node.childNodes].flatMap(copyOf);
    return [filled(target.createElement(name), node)];
  };
  const filled = (copy: HTMLElement, element: Element): HTMLElement => {
    for (const { name, value } of element.attributes) if (isKept(name, value)) copy.setAttribute(name, value);
    copy.style.cssText = element.getAttribute('data-style')?.replace(LOADING, '') ?? '';
    const href = element.localName === 'a' ? element.getAttribute('href') : null;
    if (href !== null) makeLink(copy, href, follow);
    for (const child of [...element.childNodes].flatMap(copyOf)) copy.append(child);
    return copy;
  };
  target.body = filled(target.createElement('body'), source.body);
}

/** Under other names, the parser does not report them as violations of the page's policy. */
const withoutStyles = (html: string): string =>
  html
    .replace(/<(\/?)style\b/gi, '<$1noembed')
    .replace(/<base\b/gi, '<br hidden')
    .replace(/<[a-z][^<>]*>/gi, (tag) => tag.replace(/(?<=[\s"'])style(?=\s*=)/gi, 'data-style'));

function isKept(name: string, value: string): boolean {
  if (name === 'src') return /^data:image\//i.test(value);
  return name === 'type' ? INPUT_TYPES.test(value) : ATTRIBUTES.has(name);
}

/** The real browser never learns the target, so it can neither go there nor prefetch it. */
function makeLink(link: HTMLElement, href: string, follow: (href: string) => void): void {
  link.setAttribute('href', 'about:srcdoc#');
  link.addEventListener('click', (event) => {
    event.preventDefault();
    if (href.startsWith('#')) link.ownerDocument.getElementById(href.slice(1))?.scrollIntoView();
    else if (!/^\s*(javascript|mailto|tel|data):/i.test(href)) follow(href);
  });
}
