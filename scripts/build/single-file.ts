/**
 * Packs the built site into one HTML file that works from file://. src/single-file/ is the script that unpacks it.
 *
 * It packs the finished build, without a second bundling. Each script gets a `location` of its own in which the file
 * looks like a folder, so pages must use the plain name `location`, and not `window.location`.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { ADDITIONS_ID, FILES_ID, MODULE_PREFIX, SINGLE_FILE } from '../../src/single-file/contents.ts';
import { filesForOffline } from './classic-scripts.ts';
import { gzipped, plainScript } from './data-script.ts';
import { smallScript } from './small-script.ts';
import { withoutRepeats } from './without-repeats.ts';

const BINARY: Readonly<Record<string, string>> = { '.woff2': 'font/woff2', '.gif': 'image/gif', '.jpg': 'image/jpeg' };

/** It holds whatever the browser keeps of the site for offline use, so a new page or part needs no entry here. */
export async function writeSingleFile(outDir: string): Promise<void> {
  // The engine can do without the recorded runs, which would make the file larger and slower to open.
  const paths = filesForOffline(outDir)
    .filter((path) => !path.includes('recorded-run'))
    .sort();
  const read = (path: string): string => {
    const bytes = readFileSync(join(outDir, path));
    const type = BINARY[posix.extname(path)];
    return type === undefined ? plainScript(bytes.toString()) : `data:${type};base64,${bytes.toString('base64')}`;
  };
  const files = Object.fromEntries(paths.map((path) => [path, relocated(path, read(path), new Set(paths), read)]));
  const html = `<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<title>Orrery</title>
</head>
<body>
<noscript>Orrery runs a Kubernetes cluster in this page, which needs JavaScript.</noscript>
<!-- All of Orrery is in this file, compressed. The licences of what it contains are at ${SINGLE_FILE}?page=LICENSES.txt -->
<script type="application/json" id="${ADDITIONS_ID}">{}</script>
<script type="text/plain" id="${FILES_ID}">${gzipped(withoutRepeats(JSON.stringify(files)))}</script>
<script>${await startScript()}</script>
</body>
</html>
`;
  writeFileSync(join(outDir, SINGLE_FILE), html);
}

/** Code that is loaded from a blob has no address, so what it names by a relative one is written out. */
function relocated(path: string, text: string, paths: ReadonlySet<string>, read: (path: string) => string): string {
  const beside = (name: string): string => posix.join(posix.dirname(path), name);
  if (path.endsWith('.css'))
    return text.replace(/url\((\.[^)]+)\)/g, (all, name) =>
      paths.has(beside(name)) ? `url(${read(beside(name))})` : all,
    );
  if (!path.endsWith('.js')) return text;
  return text
    .replace(/\b(from|import\(?)(["`])(\.\.?\/[\w./-]+\.js)\2/g, (all, keyword, _, name) =>
      paths.has(beside(name)) ? `${keyword}"${MODULE_PREFIX}${beside(name)}"` : all,
    )
    .replaceAll('import.meta.url', `(orreryFile.root+\`${path}\`)`);
}

async function startScript(): Promise<string> {
  const code = await smallScript('single-file/start.ts');
  if (/<\/script|<!--/i.test(code)) throw new Error('src/single-file/start.ts cannot stand inside a script element.');
  return code;
}
