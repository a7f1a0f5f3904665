/** Fetches the files that a figure names, where no build has put them into the page. */

import { MAX_FIGURE_FILE_BYTES } from '../../../../model/figures/figure.ts';
import type { Files } from '../../../../model/steps/steps.ts';
import { decodeFile } from '../../../../model/text/decode-text.ts';
import { readAnyFile } from '../../../kit/read-any-file.ts';

const fetched = new Map<string, Promise<string | undefined>>();

async function textAt(url: URL): Promise<string | undefined> {
  const response = await fetch(url).catch(() => undefined);
  // Some hosts answer every unknown address with their home page.
  if (!response?.ok || response.headers.get('content-type')?.startsWith('text/html')) return undefined;
  const file = await readAnyFile(await response.blob());
  const read = decodeFile(file);
  // The figure's reader says by line what is wrong with the encoding.
  const text = 'text' in read ? read.text : file;
  return text.length > MAX_FIGURE_FILE_BYTES ? undefined : text;
}

/**
 * MkDocs and Hugo publish `guides/updating.md` as `guides/updating/`, one folder below the files that were beside it.
 * So a file is looked for in both. One that is missing is left out, and the figure's reader reports it by line.
 */
export async function fetchFiles(paths: readonly string[], base: string = document.baseURI): Promise<Files> {
  const isFolder = /\/(index\.html)?$/.test(new URL(base).pathname);
  const folders = [base, ...(isFolder ? [new URL('..', base).href] : [])];
  const found = paths.map(async (path) => {
    for (const url of folders.map((folder) => new URL(path, folder))) {
      if (url.origin !== new URL(base).origin) break;
      fetched.set(url.href, fetched.get(url.href) ?? textAt(url));
      const text = await fetched.get(url.href);
      if (text !== undefined) return [[path, text]];
    }
    return [];
  });
  return Object.fromEntries((await Promise.all(found)).flat());
}
