/**
 * `btoa` and `atob`. The host does their work, because a loop in the sandbox would use up its steps on a few kilobytes.
 * Source: https://html.spec.whatwg.org/multipage/webappapis.html#atob
 */
import { base64Bytes, encodeBase64, fromUtf8 } from '../../../../../api/base64.ts';

/** The host's side. `null` stands for a text that is not allowed. */
export const BASE64_CALLS = {
  btoa(text: string): string | null {
    const codes = Array.from(text, (one) => one.charCodeAt(0));
    return codes.some((code) => code > 255) ? null : encodeBase64(fromUtf8(codes));
  },
  atob(text: string): string | null {
    const packed = text.replace(/[\t\n\f\r ]/g, '');
    const digits = packed.length % 4 === 0 ? packed.replace(/==?$/, '') : packed;
    if (digits.length % 4 === 1 || /[^A-Za-z0-9+/]/.test(digits)) return null;
    return base64Bytes(digits)
      .map((byte) => String.fromCharCode(byte))
      .join('');
  },
};

/** A piece of the prelude. Texts cross the border as JSON, because a null character would end them. */
export const BASE64 = `
  for (const [name, why] of [
    ['btoa', 'the string has a character outside the Latin-1 range'],
    ['atob', 'the string is not valid base64'],
  ])
    globalThis[name] = (...values) => {
      if (values.length === 0) throw new TypeError(name + ' needs an argument');
      const result = parse(emit(name, stringify(''.concat(values[0]))));
      if (result === null) throw new DOMException(why, 'InvalidCharacterError');
      return result;
    };
`;
