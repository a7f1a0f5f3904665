/** Builds a served page in a frame. The real browser learns none of its addresses, so it can neither go there nor prefetch them. */
import { type Files, pictureAt, withFiles } from './css.ts';
import { visitOf } from './forms.ts';
import type { Visit } from './request.ts';
import { type ServedElement, type ServedPage, sheetsOf } from './served-page.ts';

/**
 * Fills an empty document, whose own policy forbids all loading. Styles go through the CSSOM, which is not subject to
 * the policy that it inherits from Orrery's page. `follow` gets the request of a link or a form. The returned function
 * shows the files that have arrived, and keeps what the reader has typed.
 */
export function fillWith(target: Document, page: ServedPage, follow: (visit: Visit) => void): (files: Files) => void {
  const served = new Map<HTMLElement | SVGElement, ServedElement>();
  const copyOf = (element: ServedElement | string): Node | string => {
    if (typeof element === 'string') return element;
    const { name, isSvg, attributes, children } = element;
    const copy = isSvg ? target.createElementNS('http://www.w3.org/2000/svg', name) : target.createElement(name);
    served.set(copy, element);
    for (const [key, value] of attributes) copy.setAttribute(key, value);
    if (name === 'a' && element.target !== undefined) makeLink(copy, element.target, page, follow);
    if (name === 'form') makeForm(copy as HTMLFormElement, served, page, follow);
    if (name === 'input') restrict(copy as HTMLInputElement);
    // All at once, because a form's field hides the method that has its name.
    const content = target.createDocumentFragment();
    for (const child of children) content.append(copyOf(child));
    copy.append(content);
    return copy;
  };
  target.documentElement.replaceWith(copyOf(page.root));
  target.defaultView?.scrollTo(0, 0);
  scrollToFragment(target, page.address);
  return (files) => {
    for (const [copy, element] of served) showFiles(copy, element, page.base, files);
    const view = target.defaultView;
    if (view === null) return;
    target.adoptedStyleSheets = sheetsOf(page, files).map((css) => {
      const sheet = new view.CSSStyleSheet();
      sheet.replaceSync(css);
      return sheet;
    });
  };
}

function showFiles(
  copy: HTMLElement | SVGElement,
  { name, style, picture }: ServedElement,
  base: string,
  files: Files,
): void {
  if (style) Reflect.set(Object.getPrototypeOf(copy), 'style', withFiles(style, base, files), copy);
  const found = picture && name !== 'form' && pictureAt(picture.reference, base, files);
  if (!found) return;
  const attribute = name === 'image' ? 'href' : picture.size ? 'srcset' : 'src';
  if (!['img', 'image', 'input'].includes(name)) copy.style.backgroundImage ||= `url(${JSON.stringify(found)})`;
  else if (!copy.hasAttribute(attribute))
    copy.setAttribute(attribute, picture.size ? `${found} ${picture.size}` : found);
}

/** A served page gets neither the reader's files nor the passwords that their browser has saved. */
function restrict(input: HTMLInputElement): void {
  input.setAttribute('autocomplete', input.type === 'password' ? 'new-password' : 'off');
  if (input.type === 'file') input.disabled = true;
}

function addressOf(reference: string, base: string): string | undefined {
  const url = URL.canParse(reference, base) ? new URL(reference, base) : undefined;
  return url && /^https?:$/.test(url.protocol) ? url.href : undefined;
}

function scrollToFragment(target: Document, address: string): void {
  const id = new URL(address).hash.slice(1);
  const place = id === '' ? undefined : (target.getElementById(id) ?? target.getElementsByName(id)[0]);
  // `scrollIntoView` would scroll Orrery's page too.
  if (place) target.defaultView?.scrollBy(0, Element.prototype.getBoundingClientRect.call(place).top);
}

function makeLink(link: Element, reference: string, page: ServedPage, follow: (visit: Visit) => void): void {
  link.setAttribute('href', 'about:srcdoc#');
  link.addEventListener('click', (event) => {
    event.preventDefault();
    const address = addressOf(reference, page.base);
    if (address?.startsWith(page.address.replace(/(#.*)?$/, '#'))) scrollToFragment(link.ownerDocument, address);
    else if (address !== undefined) follow({ address });
  });
}

function makeForm(
  form: HTMLFormElement,
  served: ReadonlyMap<Element, ServedElement>,
  page: ServedPage,
  follow: (visit: Visit) => void,
): void {
  form.addEventListener('submit', (event) => {
    event.preventDefault();
    const button = event.submitter ? served.get(event.submitter) : undefined;
    const setting = (key: 'target' | 'method' | 'encoding'): string | undefined =>
      button?.[key] ?? served.get(form)?.[key];
    const address = addressOf(setting('target') || page.address, page.base);
    const fields = [...new FormData(form, event.submitter)].map(([name, value]) => [name, String(value)] as const);
    if (address === undefined) return;
    // A field may stand outside its form, and may hide the form's `elements` with its name.
    const inputs = [...served.keys()].filter(({ localName }) => localName === 'input') as HTMLInputElement[];
    const passwordFields = inputs
      .filter((input) => input.form === form && input.type === 'password' && input.name !== '')
      .map(({ name }) => name);
    follow({
      ...visitOf({ address, method: setting('method'), encoding: setting('encoding'), fields }),
      passwordFields,
    });
  });
}
