import { fromUtf8 } from '../../model/text/utf8.ts';

/** A file as the laptop's disk holds it: a text that keeps all bytes. The program that reads it there decodes it. */
export const readAnyFile = async (blob: Blob): Promise<string> =>
  fromUtf8(new Uint8Array(await blob.arrayBuffer())).replace(/^\ufeff/, '');
