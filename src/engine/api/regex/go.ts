import { Cursor, escaped, PatternError, readCharacter, readNamedClass, readSet } from './go-characters.ts';
import { either, type Instruction, Regex, remembered, repeated } from './matcher.ts';

export { PatternError };

/** The matcher of a pattern in Go's syntax, or what Go has against the pattern. Source: regexp/syntax/parse.go of Go */
export function goRegex(source: string): Regex | PatternError {
  try {
    return remembered(`go ${source}`, () => new Regex(new Parser(source).read(), 'first'));
  } catch (error) {
    if (error instanceof PatternError) return error;
    throw error;
  }
}

const MAX_REPEAT = 1000;
const MAX_DEPTH = 1000;
/** Go's own limit is about 3 million instructions. */
const MAX_SIZE = 200_000;
const REPEAT = /(?:([*+?])|\{(0|[1-9]\d*)(,(0|[1-9]\d*)?)?\})(\??)/y;

interface Piece {
  readonly code: readonly Instruction[];
  /** How often counted repeats copy its innermost part. */
  readonly copies: number;
}

class Parser {
  private readonly cursor: Cursor;
  /** Of `imsU`, those that are on. */
  private flags = '';
  private groups = 0;
  private size = 0;

  constructor(private readonly source: string) {
    this.cursor = new Cursor(source);
  }

  read(): readonly Instruction[] {
    const { code } = this.alternatives(0);
    if (!this.cursor.isAtEnd) throw new PatternError('unexpected )', this.source);
    return code;
  }

  private alternatives(depth: number): Piece {
    if (depth > MAX_DEPTH) throw new PatternError('expression nests too deeply', this.source);
    const branches: Piece[][] = [];
    do branches.push(this.sequence(depth));
    while (this.cursor.take(/\|/y));
    const code = either(branches.map((pieces) => pieces.flatMap((piece) => piece.code)));
    return { code, copies: branches.flat().reduce((most, piece) => Math.max(most, piece.copies), 1) };
  }

  private sequence(depth: number): Piece[] {
    const { cursor } = this;
    const pieces: Piece[] = [];
    let lastRepeat = '';
    while (!cursor.isAtEnd && !'|)'.includes(this.source.charAt(cursor.at))) {
      const repeat = cursor.take(REPEAT);
      if (repeat) pieces.push(this.repeat(pieces.pop(), repeat, lastRepeat));
      else for (const piece of this.atoms(depth)) pieces.push(piece);
      lastRepeat = repeat?.[0] ?? '';
    }
    return pieces;
  }

  private repeat(piece: Piece | undefined, token: RegExpExecArray, lastRepeat: string): Piece {
    const [written, sign, from, comma, to, lazy] = token;
    const least = sign ? Number(sign === '+') : Number(from);
    const bound = sign === '?' ? 1 : comma ? to : from;
    const most = bound === undefined ? undefined : Number(bound);
    if (Math.max(least, most ?? 0) > MAX_REPEAT || least > (most ?? least))
      throw new PatternError('invalid repeat count', lazy ? written.slice(0, -1) : written);
    if (lastRepeat) throw new PatternError('invalid nested repetition operator', lastRepeat + written);
    if (piece === undefined) throw new PatternError('missing argument to repetition operator', written);
    const copies = most === 0 ? 1 : piece.copies * Math.max(1, most ?? least);
    if (copies > MAX_REPEAT) throw new PatternError('invalid repeat count', written);
    this.grow(piece.code.length * (most === undefined ? least : most - 1));
    return { code: repeated(piece.code, least, most, Boolean(lazy) !== this.flags.includes('U')), copies };
  }

  /** None for flags, and one for each character of a quotation. */
  private atoms(depth: number): Piece[] {
    const { cursor } = this;
    if (this.source[cursor.at] === '(') return this.group(depth);
    const [, quoted] = cursor.take(/\\Q(.*?)(?:\\E|$)/sy) ?? [];
    if (quoted !== undefined) return [...quoted].map((one) => this.character(escaped(one.codePointAt(0) as number)));
    const [place] = cursor.take(/[\^$]|\\[AzbB]/y) ?? [];
    if (place) return [this.test(this.placeOf(place), '')];
    if (cursor.take(/\./y)) return [this.test(this.flags.includes('s') ? '[^]' : '[^\\n]', '')];
    return [this.character(readSet(cursor) ?? readNamedClass(cursor) ?? escaped(readCharacter(cursor)))];
  }

  private placeOf(written: string): string {
    if (written === '\\A' || written === '\\z') return written === '\\A' ? '^' : '$';
    if (written.length > 1 || !this.flags.includes('m')) return written;
    return written === '^' ? '(?<=^|\\n)' : '(?=$|\\n)';
  }

  private group(depth: number): Piece[] {
    const { cursor, flags: outer } = this;
    const name = this.groupName();
    const captures = name !== undefined || cursor.take(/\((?!\?)/y) !== undefined;
    if (!captures && this.readFlags() === ')') return [];
    const number = captures ? ++this.groups : 0;
    const { code, copies } = this.alternatives(depth + 1);
    if (!cursor.take(/\)/y)) throw new PatternError('missing closing )', this.source);
    this.flags = outer;
    return [{ code: captures ? [{ save: 2 * number, name }, ...code, { save: 2 * number + 1 }] : code, copies }];
  }

  private groupName(): string | undefined {
    const [whole, name = '', end] = this.cursor.take(/\(\?P?<(?=.)([^>]*)(>?)/sy) ?? [];
    if (whole === undefined) return undefined;
    if (!end || !/^\w+$/.test(name)) throw new PatternError('invalid named capture', whole);
    return name;
  }

  /** Reads `(?i)` or `(?i-s:`, and gives its last character. */
  private readFlags(): string {
    const [whole = '', on = '', minus, off = '', end = ''] =
      this.cursor.take(/\(\?([imsU]*)(-([imsU]*))?(.?)/suy) ?? [];
    if ((end !== ':' && end !== ')') || minus === '-')
      throw new PatternError('invalid or unsupported Perl syntax', whole);
    this.flags = [...new Set(this.flags + on)].filter((flag) => !off.includes(flag)).join('');
    return end;
  }

  private character(source: string): Piece {
    return this.test(source, this.flags.includes('i') ? 'i' : '');
  }

  private test(source: string, flags: string): Piece {
    this.grow(1);
    return { code: [{ test: new RegExp(source, `uy${flags}`) }], copies: 1 };
  }

  private grow(instructions: number): void {
    this.size += instructions;
    if (this.size > MAX_SIZE) throw new PatternError('expression too large', this.source);
  }
}
