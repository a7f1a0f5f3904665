/** Reads a page that a pod has served into plain data, with only the elements and attributes that neither run nor load anything. */
import { absolute, type Files, withFiles } from './css.ts';

export interface ServedElement {
  readonly name: string;
  readonly isSvg: boolean;
  readonly attributes: readonly (readonly [name: string, value: string])[];
  readonly style: string;
  /** Where a link or a form leads, as it is written. */
  readonly target?: string | undefined;
  /** The method and the encoding of a form, or of a button that overrides them. */
  readonly method?: string | undefined;
  readonly encoding?: string | undefined;
  readonly picture?: Picture | undefined;
  readonly children: readonly (ServedElement | string)[];
}

interface Picture {
  readonly reference: string;
  /** As in `srcset`: `2x` or `800w`. */
  readonly size?: string | undefined;
}

export interface ServedPage {
  readonly address: string;
  /** What relative addresses are resolved against. */
  readonly base: string;
  readonly root: ServedElement;
  /** A `<link>` is given as an `@import`. */
  readonly sheets: readonly string[];
  readonly hasScripts: boolean;
  /** Without a doctype, browsers take a style sheet of any content type. */
  readonly hasDoctype: boolean;
}

const setOf = (names: string): ReadonlySet<string> => new Set(names.split(/\s+/));

const ELEMENTS = setOf(
  `html body a abbr address article aside b big blockquote br button caption center cite code col colgroup datalist dd del
  details dfn dialog div dl dt em fieldset figcaption figure font footer form h1 h2 h3 h4 h5 h6 header hgroup hr i img input
  ins kbd label legend li main mark marquee menu meter nav ol optgroup option output p picture pre progress q s samp section
  select small span strike strong sub summary sup table tbody td textarea tfoot th thead time tr tt u ul var wbr`,
);
const SVG_ELEMENTS = setOf(
  `svg a circle clipPath defs ellipse feBlend feColorMatrix feComposite feDropShadow feFlood feGaussianBlur feMerge
  feMergeNode feOffset filter g image line linearGradient marker mask path pattern polygon polyline radialGradient rect stop
  symbol text textPath title tspan use`,
);
/** What is inside these is no text of the page. Of any other element that is not listed, the content is kept. */
const WITHOUT_CONTENT = setOf('audio embed head iframe math noembed noframes object script style template title video');
const ATTRIBUTES = setOf(
  `align alt bgcolor border cellpadding cellspacing checked class color cols colspan dir disabled face for form
  formnovalidate height hidden id label lang list max maxlength min minlength multiple novalidate open pattern placeholder
  readonly required reversed role rows rowspan selected size sizes start step title type valign value width`,
);
/** On other elements, a name would replace a property of the document. */
const NAMED = setOf('a button input select textarea');
const SVG = 'http://www.w3.org/2000/svg';
/** The width in pixels for which a picture is chosen from a `srcset`. */
const USUAL_WIDTH = 800;

/** A form's fields and a document's pictures hide the properties that have their names. */
const own = <Owner extends Node, Key extends keyof Owner>(node: Owner, key: Key): Owner[Key] =>
  Reflect.get(Object.getPrototypeOf(node), key, node);

export function readPage(html: string, address: string): ServedPage {
  const source = new DOMParser().parseFromString(withoutStyles(html), 'text/html');
  const root = own(source, 'documentElement');
  const href = root.querySelector('meta[data-base][href]')?.getAttribute('href') ?? '';
  const sheets = [...root.querySelectorAll('noembed, link[rel~="stylesheet" i]:not([rel~="alternate" i])')];
  return {
    address,
    base: absolute(href, address) ?? address,
    root: elementsOf(root)[0] as ServedElement,
    sheets: sheets.map(cssOf),
    hasScripts: root.querySelector('script, [onclick], [onload], [onsubmit]') !== null,
    hasDoctype: own(source, 'doctype') !== null,
  };
}

/** The texts of the page's style sheets, with the files that have arrived. */
export function sheetsOf({ sheets, base }: ServedPage, files: Files): string[] {
  const imported = new Set<string>();
  return sheets.map((css) => withFiles(css, base, files, imported));
}

/** Under other names, the parser does not report them as violations of the page's policy. */
const withoutStyles = (html: string): string =>
  html
    .replace(/<(\/?)style\b/gi, '<$1noembed')
    .replace(/<base\b/gi, '<meta data-base')
    .replace(/<[a-z][^<>]*>/gi, (tag) => tag.replace(/(?<=[\s"'])style(?=\s*=)/gi, 'data-style'));

function cssOf(element: Element): string {
  const media = element.getAttribute('media') ?? '';
  if (element.localName === 'link') return `@import ${JSON.stringify(element.getAttribute('href') ?? '')} ${media};`;
  return media ? `@media ${media} {${element.textContent}}` : element.textContent;
}

function elementsOf(node: Node): (ServedElement | string)[] {
  if (node instanceof Text) return [node.data];
  if (!(node instanceof Element)) return [];
  const name = own(node, 'localName');
  const isSvg = own(node, 'namespaceURI') === SVG;
  if (isSvg ? !SVG_ELEMENTS.has(name) : WITHOUT_CONTENT.has(name)) return [];
  const children = [...own(node, 'childNodes')].flatMap(elementsOf);
  if (!isSvg && !ELEMENTS.has(name)) return children;
  const given = new Map([...own(node, 'attributes')].map(({ name, value }) => [name.replace(/^xlink:/, ''), value]));
  const ofForm = (key: string): string | undefined => given.get(name === 'form' ? key : `form${key}`);
  return [
    {
      name,
      isSvg,
      attributes: [...given].filter(([key, value]) => (isSvg ? isKeptInSvg(name, key, value) : isKept(name, key))),
      style: given.get('data-style') ?? '',
      target: name === 'a' ? given.get('href') : ofForm('action'),
      method: ofForm('method'),
      encoding: ofForm('enctype'),
      picture: pictureOf(name, given),
      children,
    },
  ];
}

const isKept = (element: string, name: string): boolean =>
  name === 'name' ? NAMED.has(element) : ATTRIBUTES.has(name) || /^(aria|data)-[a-z-]+$/.test(name);

/** SVG has too many attributes to list. Those that can refer to something may do so only within the page. */
function isKeptInSvg(element: string, name: string, value: string): boolean {
  if (name === 'href') return value.startsWith('#') && element !== 'a' && element !== 'image';
  return /^(?!on|style$|autofocus$|ping$|target$)[a-z][a-z\d-]*$/i.test(name) && !/\\|url\((?!["']?#)/i.test(value);
}

function pictureOf(element: string, given: ReadonlyMap<string, string>): Picture | undefined {
  const isPicture = element === 'img' || (element === 'input' && given.get('type') === 'image');
  const reference = given.get(element === 'image' ? 'href' : isPicture ? 'src' : 'background');
  const plain = reference ? [{ reference, size: undefined }] : [];
  const candidates = [...(given.get('srcset') ?? '').matchAll(/([^\s,]\S*?)(?:,+(?:\s|$)|\s+([\d.]+[wx])|\s|$)/g)];
  const all = [...candidates.map(([, reference = '', size]) => ({ reference, size })), ...plain];
  const densityOf = ({ size = '1x' }: Picture): number =>
    Number.parseFloat(size) / (size.endsWith('w') ? USUAL_WIDTH : 1);
  const sorted = (element === 'img' ? all : plain).toSorted((one, other) => densityOf(one) - densityOf(other));
  // With widths, `src` is only for browsers that know no `srcset`.
  const choice = sorted.some(({ size }) => size?.endsWith('w')) ? sorted.filter(({ size }) => size) : sorted;
  return choice.find((one) => densityOf(one) >= 1) ?? choice.at(-1);
}

/** A page that shows the picture at its own address. */
export const pageOfPicture = (address: string): ServedPage =>
  readPage(
    `<img alt="" style="max-width: 100%" src="${address.replace(/[&"<>]/g, (sign) => `&#${sign.charCodeAt(0)};`)}">`,
    address,
  );
