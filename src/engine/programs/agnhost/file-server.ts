import type { HttpAnswer } from '../../components/runtime/software/web-servers.ts';
import type { FileSystem } from '../../os/shell/file-system.ts';
import { absolute } from '../../os/shell/paths.ts';
import { NOT_FOUND, ok, queryUnescape } from './go.ts';
import { serve } from './serve.ts';
import type { Subcommand } from './subcommand.ts';

export const testWebserver: Subcommand = {
  summary: 'Serves the files of its container',
  flags: 'port:i=80',
  run: (call) => serve(call, { ports: [call.flags.number('port') ?? 0] }),
  answer({ files, path }) {
    const { headers, ...answer } = fileAnswer(files, queryUnescape(path.replaceAll('+', '%2B')));
    return { ...answer, headers: { 'Access-Control-Allow-Origin': '*', 'Cache-Control': 'private', ...headers } };
  },
};

/** As Go's `http.FileServer` answers. */
function fileAnswer(files: FileSystem, path: string): HttpAnswer {
  const names = files.list(absolute('/', path));
  if (names && !path.endsWith('/')) return { status: 301, body: '', headers: { Location: `${path}/` } };
  const text = files.readFile(absolute('/', names ? `${path}index.html` : path));
  if (text !== undefined) return ok(text);
  if (names === undefined) return NOT_FOUND;
  const links = names
    .map((name) => (files.list(absolute(path, name)) ? `${name}/` : name))
    .map((name) => `<a href="${name}">${name}</a>\n`);
  return ok(`<!doctype html>\n<meta name="viewport" content="width=device-width">\n<pre>\n${links.join('')}</pre>\n`);
}
