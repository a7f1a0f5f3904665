/** Kubernetes uses SHA-256 for the names of kube-proxy's chains, and images have it as their digest. */
import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex } from '@noble/hashes/utils.js';
import { utf8 } from '../../model/text/utf8.ts';

const BASE32 = 'ABCDEFGHIJKLMNOPQRSTUVWXYZ234567';

/** Digest of `text` as 64 lower-case hexadecimal digits. */
export const sha256Hex = (text: string): string => bytesToHex(sha256(utf8(text)));

/** The first `length` characters of the digest of `text` in standard base32 (A-Z2-7). */
export function sha256Base32(text: string, length: number): string {
  const digest = sha256(utf8(text));
  let out = '';
  let bits = 0;
  let held = 0;
  for (let i = 0; out.length < length && i < digest.length; i++) {
    held = ((held << 8) | (digest[i] as number)) & 0xffff;
    bits += 8;
    while (bits >= 5 && out.length < length) {
      bits -= 5;
      out += BASE32[(held >> bits) & 31];
    }
  }
  return out;
}
