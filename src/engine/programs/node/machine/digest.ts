/** A quick hash of 64 bits. It tells states and inputs apart, and guards nothing. */
export class Digest {
  private low = 0x811c9dc5 | 0;
  private high = 0x27d4eb2f;

  add(word: number): void {
    const low = Math.imul(this.low ^ word, 0x85ebca6b);
    const high = Math.imul(this.high + word, 0xc2b2ae35);
    this.low = ((low << 13) | (low >>> 19)) ^ high;
    this.high = (((high << 17) | (high >>> 15)) + this.low) | 0;
  }

  addText(text: string): void {
    this.add(text.length);
    for (let index = 0; index < text.length; index++) this.add(text.charCodeAt(index));
  }

  get text(): string {
    return `${(this.high >>> 0).toString(36)}-${(this.low >>> 0).toString(36)}`;
  }
}

export function digestOf(...texts: readonly string[]): string {
  const digest = new Digest();
  for (const text of texts) digest.addText(text);
  return digest.text;
}
