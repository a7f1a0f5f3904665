import { sha256Hex } from '../kernel/sha256.ts';

/** A uid that follows from a text, for objects whose making shall draw no dice. */
export function uidFrom(text: string): string {
  return sha256Hex(text).replace(/^(.{8})(.{4})(.{3})(.{3})(.{12}).*/, '$1-$2-4$3-8$4-$5');
}
