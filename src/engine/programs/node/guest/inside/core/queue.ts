interface Link<Item> {
  readonly item: Item;
  next?: Link<Item>;
}

/**
 * First in, first out. When it is empty it holds no memory, unlike an array. The engine reuses the answer to a request
 * only if that has left the memory exactly as it was.
 */
export class Queue<Item> {
  private first: Link<Item> | undefined = undefined;
  private last: Link<Item> | undefined = undefined;

  get isEmpty(): boolean {
    return this.first === undefined;
  }

  add(item: Item): void {
    const link: Link<Item> = { item, next: undefined };
    if (this.last === undefined) this.first = link;
    else this.last.next = link;
    this.last = link;
  }

  take(): Item | undefined {
    const link = this.first;
    this.first = link?.next;
    if (this.first === undefined) this.last = undefined;
    return link?.item;
  }

  takeAll(): Item[] {
    const all: Item[] = [];
    while (this.first !== undefined) all.push(this.take() as Item);
    return all;
  }

  /** Takes the first item that fits out of the queue. */
  remove(fits: (item: Item) => boolean): Item | undefined {
    let found: Item | undefined;
    for (const item of this.takeAll()) {
      if (found === undefined && fits(item)) found = item;
      else this.add(item);
    }
    return found;
  }

  list(): Item[] {
    const all: Item[] = [];
    for (let link = this.first; link !== undefined; link = link.next) all.push(link.item);
    return all;
  }
}
