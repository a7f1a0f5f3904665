/** The most that each part of a film's map has needed. Every frame leaves that much room, so that nothing jumps. */
export class Reserve {
  readonly most: Record<string, number>;

  constructor(known: Readonly<Record<string, number>> = {}) {
    this.most = { ...known };
  }

  /** Notes what a part needs in this frame, and returns what it gets. */
  keep(part: string, need: number): number {
    if (need > (this.most[part] ?? 0)) this.most[part] = Math.ceil(need);
    return this.most[part] ?? 0;
  }
}
