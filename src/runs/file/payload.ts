/** A payload in an address: at most so many characters, and so many bytes when inflated. */
export const MAX_LINK_CHARS = 64 * 1024;
const MAX_LINK_BYTES = 16 * 1024 * 1024;
const MIB = 1024 * 1024;

/** What is wrong with a link, as a sentence. */
class LinkError extends Error {
  override name = 'LinkError';
}

/** A text as a part of an address: deflated, in the alphabet of base64url. Errors say `what` it is: a run, a lesson. */
export async function toPayload(plain: string, what: string): Promise<string> {
  const bytes = new TextEncoder().encode(plain);
  if (bytes.length > MAX_LINK_BYTES)
    throw new LinkError(
      `the ${what} is too long for a link (more than ${MAX_LINK_BYTES / MIB} MiB): save it to a file`,
    );
  const deflated = await bytesOf(streamOf(bytes).pipeThrough(new CompressionStream('deflate-raw')), what);
  let text = '';
  for (let i = 0; i < deflated.length; i += 0x8000) text += String.fromCharCode(...deflated.subarray(i, i + 0x8000));
  const payload = btoa(text).replaceAll('+', '-').replaceAll('/', '_').replace(/=+$/, '');
  if (payload.length > MAX_LINK_CHARS)
    throw new LinkError(
      `the ${what} is too long for a link (${Math.ceil(payload.length / 1024)} KiB; at most ${MAX_LINK_CHARS / 1024}): save it to a file`,
    );
  return payload;
}

/** Reads what `toPayload` made; throws a `LinkError` for what is too long, cut off or damaged. */
export async function fromPayload(payload: string, what: string): Promise<string> {
  if (payload.length > MAX_LINK_CHARS) throw new LinkError(`the link is longer than ${MAX_LINK_CHARS / 1024} KiB`);
  const wrong = payload.search(/[^A-Za-z0-9_-]/);
  if (wrong >= 0) throw new LinkError(`the link is damaged at character ${wrong + 1} of its ${what}`);
  let deflated: Uint8Array<ArrayBuffer>;
  try {
    deflated = Uint8Array.from(atob(payload.replaceAll('-', '+').replaceAll('_', '/')), (c) => c.charCodeAt(0));
  } catch {
    throw new LinkError('the link is cut off: its last character is missing');
  }
  let bytes: Uint8Array;
  try {
    bytes = await bytesOf(streamOf(deflated).pipeThrough(new DecompressionStream('deflate-raw')), what);
  } catch (error) {
    if (error instanceof LinkError) throw error;
    throw new LinkError('the link is damaged or cut off: it cannot be inflated');
  }
  return new TextDecoder().decode(bytes);
}

const streamOf = (bytes: Uint8Array<ArrayBuffer>): ReadableStream<Uint8Array<ArrayBuffer>> =>
  new ReadableStream({
    start(controller) {
      controller.enqueue(bytes);
      controller.close();
    },
  });

/** All of a stream, given up as soon as it is too long. */
async function bytesOf(stream: ReadableStream<Uint8Array>, what: string): Promise<Uint8Array> {
  const parts: Uint8Array[] = [];
  let length = 0;
  const reader = stream.getReader();
  for (;;) {
    const { done, value } = await reader.read();
    if (done) break;
    length += value.length;
    if (length > MAX_LINK_BYTES) {
      await reader.cancel();
      throw new LinkError(`the ${what} is larger than ${MAX_LINK_BYTES / MIB} MiB when it is inflated`);
    }
    parts.push(value);
  }
  const all = new Uint8Array(length);
  let at = 0;
  for (const part of parts) {
    all.set(part, at);
    at += part.length;
  }
  return all;
}
