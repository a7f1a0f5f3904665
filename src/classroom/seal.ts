import * as ed25519 from '@noble/ed25519';
import { sha512 } from '@noble/hashes/sha2.js';

// A page on plain http has no crypto.subtle, which the library would hash with.
ed25519.hashes.sha512 = sha512;

const { bytesToHex, hexToBytes, concatBytes } = ed25519.etc;
const SIGNATURE_BYTES = 64;

/** Whether a text has the form of a secret, or of the name of a room. */
export const isKey = (text: unknown): text is string => typeof text === 'string' && /^[0-9a-f]{64}$/.test(text);

/** What only the teacher's browser knows. */
export const newSecret = (): string => bytesToHex(ed25519.utils.randomSecretKey());

/** A room is named by the teacher's public key, so its link is all that a student needs to tell who speaks. */
export const roomOf = (secret: string): string => bytesToHex(ed25519.getPublicKey(hexToBytes(secret)));

/** A value as JSON, behind its signature. */
export function seal(value: object, secret: string): Uint8Array {
  const text = new TextEncoder().encode(JSON.stringify(value));
  return concatBytes(ed25519.sign(text, hexToBytes(secret)), text);
}

/** What the teacher of that room has sealed; undefined for anything else. */
export function unseal(sealed: Uint8Array, room: string): unknown {
  try {
    const text = sealed.subarray(SIGNATURE_BYTES);
    const isTheirs = ed25519.verify(sealed.subarray(0, SIGNATURE_BYTES), text, hexToBytes(room));
    return isTheirs ? JSON.parse(new TextDecoder().decode(text)) : undefined;
  } catch {
    return undefined;
  }
}
