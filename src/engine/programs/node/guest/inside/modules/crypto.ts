/** Random values, which come from the model's dice and are no secret, and hashes. */
import { codedError } from '../core/errors.ts';
import { convert, system } from '../core/host.ts';
import { type Callback, events } from '../core/loop.ts';
import { lacks, withLacking } from '../core/output.ts';
import { Buffer, written } from './buffer.ts';

class Hash {
  readonly #algorithm: string;
  readonly #key: string[];
  #text = '';

  constructor(algorithm: string, ...key: string[]) {
    this.#algorithm = algorithm.toLowerCase().replace('-', '');
    this.#key = key;
    if (!HASHES.includes(this.#algorithm)) lacks(`crypto.createHash('${algorithm}')`);
  }

  update(data: unknown, encoding?: string): this {
    this.#text += written(data, encoding, 'data');
    return this;
  }

  digest(encoding?: BufferEncoding | 'buffer'): string | Buffer {
    const hex = convert('digest', this.#algorithm, this.#text, ...this.#key);
    if (encoding === 'hex') return hex;
    if (encoding === 'base64') return convert('hexToBase64', hex);
    const bytes = Buffer.from(hex, 'hex');
    return encoding === undefined || encoding === 'buffer' ? bytes : bytes.toString(encoding);
  }
}

const HASHES = ['md5', 'sha1', 'sha256', 'sha384', 'sha512'];

function randomFillSync<View extends ArrayBufferView>(view: View): View {
  const bytes = new Uint8Array(view.buffer, view.byteOffset, view.byteLength);
  for (let i = 0, bits = 0; i < bytes.length; i++, bits >>>= 8) {
    if (i % 3 === 0) bits = system.random() * 2 ** 24;
    bytes[i] = bits;
  }
  return view;
}

/** With a callback, that gets the value instead. */
function given<Value>(value: Value, callback: unknown): Value | undefined {
  if (typeof callback !== 'function') return value;
  events.add(() => callback(null, value));
  return undefined;
}

function randomUUID(): string {
  const hex = randomFillSync(Buffer.alloc(16)).toString('hex');
  const variant = '89ab'[Number.parseInt(hex.charAt(16), 16) & 3];
  return hex.replace(/(.{8})(.{4}).(.{3}).(.{3})/, `$1-$2-4$3-${variant}$4-`);
}

function randomInt(...args: (number | Callback)[]): number | undefined {
  const [high = 0, low = 0] = args.filter((one) => typeof one === 'number').reverse();
  return given(low + Math.floor(system.random() * (high - low)), args.at(-1));
}

export const webcrypto = withLacking({ randomUUID, getRandomValues: randomFillSync }, 'crypto.', 'subtle');

export const crypto = withLacking(
  {
    webcrypto,
    randomUUID,
    randomInt,
    randomFillSync,
    getRandomValues: randomFillSync,
    randomBytes: (size: number, callback?: Callback) => given(randomFillSync(Buffer.alloc(size)), callback),
    getHashes: () => [...HASHES],
    createHash: (algorithm: string) => new Hash(algorithm),
    createHmac: (algorithm: string, key: unknown) => new Hash(algorithm, written(key, undefined, 'key')),
    hash: (algorithm: string, data: unknown, encoding: BufferEncoding = 'hex') =>
      new Hash(algorithm).update(data).digest(encoding),
    timingSafeEqual(one: Uint8Array, other: Uint8Array): boolean {
      if (one.length === other.length) return one.every((byte, i) => byte === other[i]);
      throw codedError(
        'ERR_CRYPTO_TIMING_SAFE_EQUAL_LENGTH',
        'Input buffers must have the same byte length',
        RangeError,
      );
    },
  },
  'crypto.',
  `KeyObject X509Certificate createCipheriv createDecipheriv createDiffieHellman createECDH createPrivateKey
   createPublicKey createSecretKey createSign createVerify generateKey generateKeyPair generateKeyPairSync getCiphers hkdf
   pbkdf2 pbkdf2Sync privateDecrypt publicEncrypt randomFill scrypt scryptSync sign subtle verify`,
);
