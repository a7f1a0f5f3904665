/** Puts the files that a style sheet names into its text, so that the real browser has nothing to load. */

/** A page's files by their absolute addresses. Each is undefined until it has arrived, and if it has failed. */
export interface Files {
  /** Its address is the one after redirects. */
  sheet(address: string): { readonly address: string; readonly text: string } | undefined;
  /** As a `data:` address. */
  picture(address: string): string | undefined;
}

/** As in CSS, a string or an address need not be closed. A match that could fail at its end would take quadratic time. */
const STRING = String.raw`"(?:[^"\\\n]|\\[^])*"?|'(?:[^'\\\n]|\\[^])*'?`;
const ADDRESS = String.raw`url\((?:${STRING}|[^)"'\\]|\\[^])*\)?`;
/** Comments and strings are matched so that what is inside them is not. */
const TOKENS = new RegExp(
  String.raw`/\*[^]*?(?:\*/|$)|@font-face\s*\{[^{}]*\}|@namespace[^;]{0,200};|@import\s*(${ADDRESS}|${STRING})([^;{}]*);?|(${ADDRESS})|${STRING}`,
  'gi',
);
const NO_PICTURE = 'url("data:,")';

/** Without its fragment. Undefined if it is no address. */
export function absolute(reference: string, base: string): string | undefined {
  return reference.trim() !== '' && URL.canParse(reference, base)
    ? new URL(reference, base).href.replace(/#.*/, '')
    : undefined;
}

/** The `data:` address of the picture that a page or a style sheet refers to. */
export function pictureAt(reference: string, base: string, files: Files): string | undefined {
  if (/^\s*data:/i.test(reference)) return /^\s*data:image\//i.test(reference) ? reference.trim() : undefined;
  const address = absolute(reference, base);
  return address && files.picture(address);
}

/**
 * Whatever this misses is stopped by the frame's content security policy. A sheet is imported once, which ends circles.
 * Web fonts are left out.
 */
export function withFiles(css: string, base: string, files: Files, imported = new Set<string>()): string {
  return css.replace(TOKENS, (token: string, sheet?: string, conditions?: string, picture?: string) => {
    if (picture !== undefined) {
      const reference = unwrapped(picture);
      if (/^(#|data:)/i.test(reference)) return token;
      const found = pictureAt(reference, base, files);
      return found ? `url("${found}")` : NO_PICTURE;
    }
    if (sheet === undefined) return /^(\/\*|@font-face)/i.test(token) ? ' ' : token;
    const address = absolute(unwrapped(sheet), base);
    if (address === undefined || imported.has(address)) return '';
    imported.add(address);
    const found = files.sheet(address);
    return found ? onlyIf(conditions ?? '', withFiles(found.text, found.address, files, imported)) : '';
  });
}

const unwrapped = (token: string): string =>
  token
    .replace(/^url\(|\)$/gi, '')
    .trim()
    .replace(/^(["'])(.*)\1$/s, '$2')
    .replace(/\\([^\da-f])/gi, '$1');

/** The conditions of an `@import` are a layer, a feature query and a media query, in that order. */
function onlyIf(conditions: string, css: string): string {
  const [, layer, name = '', feature, media] =
    /^(layer\b(?:\(([^)]*)\))?)?\s*(?:supports(\((?:[^()]|\([^()]*\))*\)))?\s*(.*)/is.exec(conditions.trim()) ?? [];
  const rules = [layer && `@layer ${name}`, feature && `@supports ${feature}`, media && `@media ${media}`];
  return rules.reduce<string>((inner, rule) => (rule ? `${rule} {${inner}}` : inner), css);
}
