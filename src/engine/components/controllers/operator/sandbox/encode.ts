/** JSON data in QuickJS's binary format, which it reads several times faster than text. Source: quickjs.c (JS_ReadObject) */

const VERSION = 5;
const NULL = 1;
const FALSE = 3;
const TRUE = 4;
const INT32 = 5;
const FLOAT64 = 6;
const STRING = 7;
const OBJECT = 8;
const ARRAY = 9;

/** The table of keys, and then the value. */
export function encoded(data: unknown): readonly [Uint8Array, Uint8Array] {
  const body = new Writer();
  body.value(data);
  const head = new Writer();
  head.count(VERSION);
  head.count(body.keys.size);
  for (const key of body.keys.keys()) head.text(key);
  return [head.written, body.written];
}

class Writer {
  readonly keys = new Map<string, number>();
  private bytes = new Uint8Array(16_384);
  private length = 0;

  get written(): Uint8Array {
    return this.bytes.subarray(0, this.length);
  }

  value(value: unknown): void {
    if (typeof value === 'string') {
      this.count(STRING);
      this.text(value);
    } else if (typeof value === 'number') this.number(value);
    else if (typeof value === 'boolean') this.count(value ? TRUE : FALSE);
    else if (Array.isArray(value)) {
      this.count(ARRAY);
      this.count(value.length);
      for (const item of value) this.value(item);
    } else if (typeof value === 'object' && value !== null) this.fields(value as Record<string, unknown>);
    else this.count(NULL);
  }

  private fields(object: Record<string, unknown>): void {
    const keys = Object.keys(object).filter((key) => object[key] !== undefined);
    this.count(OBJECT);
    this.count(keys.length);
    for (const key of keys) {
      const known = this.keys.get(key);
      if (known === undefined) this.keys.set(key, this.keys.size + 1);
      this.count(2 * (known ?? this.keys.size));
      this.value(object[key]);
    }
  }

  private number(value: number): void {
    const isSmall = value === (value | 0);
    this.count(isSmall ? INT32 : FLOAT64);
    if (isSmall) this.count(((value << 1) ^ (value >> 31)) >>> 0);
    else {
      this.makeRoom(8).set(new Uint8Array(Float64Array.of(value).buffer), this.length);
      this.length += 8;
    }
  }

  /** One byte for each character, or two if any needs them. */
  text(text: string, width = 1): void {
    const start = this.length;
    this.count(2 * text.length + width - 1);
    const bytes = this.makeRoom(width * text.length + 1);
    let at = this.length;
    let all = 0;
    for (let i = 0; i < text.length; i++, at += width) {
      const code = text.charCodeAt(i);
      all |= code;
      bytes[at] = code;
      bytes[at + 1] = code >> 8;
    }
    const fits = width === 2 || all < 256;
    this.length = fits ? at : start;
    if (!fits) this.text(text, 2);
  }

  /** LEB128, in which a tag is one byte. */
  count(count: number): void {
    const bytes = this.makeRoom(5);
    let rest = count;
    for (; rest > 127; rest >>>= 7) bytes[this.length++] = (rest & 127) | 128;
    bytes[this.length++] = rest;
  }

  private makeRoom(more: number): Uint8Array {
    if (this.length + more > this.bytes.length) {
      const larger = new Uint8Array(2 * (this.length + more));
      larger.set(this.bytes);
      this.bytes = larger;
    }
    return this.bytes;
  }
}
