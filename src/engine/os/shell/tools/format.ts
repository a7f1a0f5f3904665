const ESCAPES: Readonly<Record<string, string>> = { n: '\n', t: '\t', r: '\r', a: '\x07', e: '\x1b', '\\': '\\' };

/** A text with the characters that `\n`, `\033` and `\x41` stand for. */
export function unescaped(text: string): string {
  return text.replace(/\\(?:x([\da-fA-F]{1,2})|(0?[0-7]{1,3})|(.))/g, (all, hex?: string, octal?: string, c = '') => {
    if (hex === undefined && octal === undefined) return ESCAPES[c] ?? all;
    return String.fromCharCode(hex ? Number.parseInt(hex, 16) : Number.parseInt(octal as string, 8));
  });
}

const RADIX: Readonly<Record<string, number>> = { x: 16, X: 16, o: 8 };

/** Fills in a format of C's printf; takes what it uses out of `values`. */
export function format(template: string, values: (string | number)[]): string {
  const fill = (all: string, flags: string, width: string, precision: string | undefined, kind: string): string => {
    if (all === '%%') return '%';
    const plain = converted(values.shift() ?? '', kind, precision === undefined ? undefined : Number(precision));
    const text = flags.includes('+') && /[dif]/.test(kind) ? plain.replace(/^(?!-)/, '+') : plain;
    if (flags.includes('-')) return text.padEnd(Number(width));
    return text.padStart(Number(width), flags.includes('0') ? '0' : ' ');
  };
  return template.replace(/%%|%([-+ 0#]*)(\d{0,4})(?:\.(\d{0,2}))?l?([sbqcdiuxXofeg])/g, fill);
}

function converted(value: string | number, kind: string, precision: number | undefined): string {
  const number = Number(value) || Number.parseFloat(String(value)) || 0;
  if (kind === 's' || kind === 'q') return textOf(value).slice(0, precision);
  if (kind === 'b') return unescaped(textOf(value));
  if (kind === 'c') return typeof value === 'number' ? String.fromCharCode(value) : value.slice(0, 1);
  if (kind === 'f') return number.toFixed(precision ?? 6);
  if (kind === 'e') return number.toExponential(precision ?? 6).replace(/e([-+])(\d)$/, 'e$10$2');
  if (kind === 'g') return textOf(number);
  const digits = Math.trunc(number).toString(RADIX[kind] ?? 10);
  return kind === 'X' ? digits.toUpperCase() : digits;
}

/** A number as `%g` prints it, unless it is whole. */
export const textOf = (value: string | number): string =>
  typeof value === 'string' || Number.isInteger(value) ? String(value) : String(Number(value.toPrecision(6)));
