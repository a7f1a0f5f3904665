/** A command cannot go on: the shell prints its name and the message, and takes the code as its status. */
export class Failure extends Error {
  constructor(
    message: string,
    readonly code = 1,
  ) {
    super(message);
  }
}

/** A command wants all of an input that has not ended yet. It runs again once that has. */
export class InputPending extends Error {}

/** A script wants more memory than it may have. */
export class OutOfMemory extends Error {}

/** Characters of one word or line; who makes more is out of memory, whatever the limit. */
const TEXT_MAX = 16_000_000;

/** The text, unless it has grown beyond all bounds. */
export function bounded(text: string): string {
  if (text.length > TEXT_MAX) throw new OutOfMemory();
  return text;
}
