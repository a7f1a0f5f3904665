import { isUtf8 } from 'node:buffer';
import { Refusal } from './refusal.ts';

/** `kubectl cp` runs tar in the container. Those of the model hold only text, so archives begin and end here. */
export interface Copying {
  /** What runs in the place of tar. */
  readonly command: readonly string[];
  /** Its input, of an archive; throws a `Refusal`. */
  readonly unpack?: (archive: Buffer) => string;
  /** An archive, of its output. */
  readonly pack?: (listing: string) => Buffer;
}

const BLOCK = 512;
/** Between the bridge and the container a file is two lines: its name, and its content in base64. */
const WRITE = `while read -r f; do read -r c; f="$0/$f"; mkdir -p "\${f%/*}"; [ -d "$f" ] || echo "$c" | base64 -d > "$f"; done`;
const READ = 'ls "$0" > /dev/null; find "$0" -type f | while read -r f; do echo "$f"; base64 -w0 "$f"; echo; done';

/** Undefined unless it is one of the two commands of staging/src/k8s.io/kubectl/pkg/cmd/cp/cp.go. */
export function copyingOf(command: readonly string[]): Copying | undefined {
  const [, from, to] = /^tar (?:cf - (.+)|(?:--no-same-\w+ )*-xmf - -C (.+))$/.exec(command.join(' ')) ?? [];
  if (from !== undefined) return { command: ['sh', '-ec', READ, from], pack };
  return to === undefined ? undefined : { command: ['sh', '-ec', WRITE, to], unpack };
}

const padded = (length: number): number => Math.ceil(length / BLOCK) * BLOCK;

/** Source: POSIX.1-2017, pax ("ustar Interchange Format") */
function unpack(archive: Buffer): string {
  let listing = '';
  let longName: string | undefined;
  for (let at = 0; archive[at]; ) {
    const field = (from: number, length: number): string =>
      archive.toString('utf8', at + from, at + from + length).split('\0')[0] ?? '';
    const name = longName ?? [field(345, 155), field(0, 100)].filter(Boolean).join('/');
    const type = field(156, 1);
    const size = Number.parseInt(field(124, 12), 8);
    const content = archive.subarray(at + BLOCK, at + BLOCK + size);
    if (content.length !== size) throw new Refusal(400, 'tar: this is no whole archive');
    if (!isUtf8(content) || !'05x'.includes(type) || name.includes('\n'))
      throw new Refusal(400, `tar: ${name}: containers of this model hold only folders and text files`);
    longName = type === 'x' ? /^\d+ path=(.*)/m.exec(String(content))?.[1] : undefined;
    if (type !== 'x') listing += `${name}${type === '5' ? '/' : ''}\n${content.toString('base64')}\n`;
    at += BLOCK + padded(size);
  }
  return listing;
}

function pack(listing: string): Buffer {
  const entries = [...listing.matchAll(/\/*(.+)\n(.*)\n/g)].flatMap(([, name = '', content = '']) => [
    // GNU's entry for a name of any length.
    entry('././@LongLink', 'L', Buffer.from(name)),
    entry(name, '0', Buffer.from(content, 'base64')),
  ]);
  return Buffer.concat([...entries, Buffer.alloc(2 * BLOCK)]);
}

function entry(name: string, type: string, content: Buffer): Buffer {
  const bytes = Buffer.alloc(BLOCK + padded(content.length));
  bytes.write(name, 0, 100);
  bytes.write('0000644', 100);
  bytes.write(content.length.toString(8).padStart(11, '0'), 124);
  bytes.write(' '.repeat(8) + type, 148);
  bytes.write('ustar  ', 257);
  const checksum = bytes.reduce((sum, byte) => sum + byte, 0);
  bytes.write(`${checksum.toString(8).padStart(6, '0')}\0`, 148);
  content.copy(bytes, BLOCK);
  return bytes;
}
