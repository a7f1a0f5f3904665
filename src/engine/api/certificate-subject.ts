import { base64Bytes, fromUtf8 } from './base64.ts';

/** Whom a certificate signing request names. */
export interface CertificateSubject {
  commonName: string;
  readonly organizations: string[];
  /** Subject alternative names. */
  readonly names: Record<'DNS' | 'IP' | 'email' | 'URI', string[]>;
}

/**
 * Reads the content of a PEM block: real DER, or the stand-in that the model's openssl writes, which is the text
 * `CN=a,O=b` with a second line such as `DNS:a,IP:10.0.0.1`.
 */
export function subjectOf(content: string): CertificateSubject {
  const subject = { commonName: '', organizations: [], names: { DNS: [], IP: [], email: [], URI: [] } };
  const bytes = base64Bytes(content);
  if (bytes[0] === SEQUENCE && (bytes[1] ?? 0) > 0x80) readDer(subject, bytes, 0);
  else readStandIn(subject, fromUtf8(bytes).replace(/^0/, ''));
  return subject;
}

function readStandIn(subject: CertificateSubject, text: string): void {
  for (const part of text.split(/[,\n]/)) {
    const [, key, value = ''] = /^(CN=|O=|DNS:|IP:|email:|URI:)(.*)/.exec(part.trim()) ?? [];
    if (key === 'CN=') subject.commonName = value;
    else if (key === 'O=') subject.organizations.push(value);
    else if (key) subject.names[key.slice(0, -1) as keyof CertificateSubject['names']].push(value);
  }
}

const SEQUENCE = 0x30;
const OBJECT_IDENTIFIER = 6;
const CONSTRUCTED = 0x20;
const MAX_DEPTH = 10;
/** The encoded identifiers 2.5.4.3, 2.5.4.10 and 2.5.29.17. */
const COMMON_NAME = '85,4,3';
const ORGANIZATION = '85,4,10';
const ALTERNATIVE_NAMES = '85,29,17';
/** The tags of GeneralName in RFC 5280. */
const NAME_TAGS: Readonly<Record<number, keyof CertificateSubject['names']>> = {
  129: 'email',
  130: 'DNS',
  134: 'URI',
  135: 'IP',
};

interface Element {
  readonly tag: number;
  readonly content: readonly number[];
}

function readDer(subject: CertificateSubject, bytes: readonly number[], depth: number): void {
  const elements = elementsOf(bytes);
  const identifier = elements[0]?.tag === OBJECT_IDENTIFIER ? elements[0].content.join() : '';
  const value = elements.at(-1)?.content ?? [];
  if (identifier === COMMON_NAME) subject.commonName = fromUtf8(value);
  else if (identifier === ORGANIZATION) subject.organizations.push(fromUtf8(value));
  else if (identifier === ALTERNATIVE_NAMES) {
    for (const { tag, content } of elementsOf(elementsOf(value)[0]?.content ?? [])) {
      const kind = NAME_TAGS[tag];
      if (kind) subject.names[kind].push(kind === 'IP' ? addressOf(content) : fromUtf8(content));
    }
  } else if (depth < MAX_DEPTH)
    for (const { tag, content } of elements) if (tag & CONSTRUCTED) readDer(subject, content, depth + 1);
}

function addressOf(bytes: readonly number[]): string {
  if (bytes.length === 4) return bytes.join('.');
  return bytes.flatMap((byte, i) => (i % 2 ? [] : (byte * 256 + (bytes[i + 1] ?? 0)).toString(16))).join(':');
}

/** The DER elements that follow each other in these bytes. */
export function elementsOf(bytes: readonly number[]): Element[] {
  const elements: Element[] = [];
  for (let at = 0; at + 1 < bytes.length; ) {
    const [tag = 0, first = 0] = bytes.slice(at, at + 2);
    const start = at + 2 + (first < 0x80 ? 0 : first - 0x80);
    const length = first < 0x80 ? first : bytes.slice(at + 2, start).reduce((sum, byte) => sum * 256 + byte, 0);
    elements.push({ tag, content: bytes.slice(start, start + length) });
    at = start + length;
  }
  return elements;
}
