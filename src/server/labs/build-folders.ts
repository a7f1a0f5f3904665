/**
 * Finds the files of a workshop's folder that a build needs and the laptop lacks. Readers get only what the settings
 * list, so the check never copies these itself: it offers the author the line that would list them.
 */
import { existsSync, readdirSync } from 'node:fs';
import { join, posix } from 'node:path';
import { isIgnored, readRules } from '../../engine/programs/docker/build/context.ts';
import { MAX_LAB_FILE_BYTES } from '../../labs/settings.ts';
import { textAt } from '../commands/files.ts';
import { inFlow } from './wording.ts';

const MOST_LISTED = 30;
/** Docker reads these even if `.dockerignore` names them. */
const OF_DOCKER = /^(\.dockerignore|Dockerfile(\.[\w.-]+)?)$/;
/** Hidden files and keys are private. Installed packages, pages and the settings are no part of an app. */
const NEVER_OFFERED = /^(\.|id_[a-z\d]+$|node_modules$|__pycache__$|lab\.yaml$)|\.(env|pem|key|p12|pfx|mdx?)$/i;

/** Links are left out, because they may lead anywhere. */
function* filesIn(folder: string, isOffered: (path: string) => boolean, below = ''): Generator<string> {
  for (const entry of entriesOf(join(folder, below))) {
    const path = posix.join(below, entry.name);
    if (entry.isFile() && OF_DOCKER.test(path)) yield path;
    else if (NEVER_OFFERED.test(entry.name)) continue;
    else if (entry.isDirectory()) yield* filesIn(folder, isOffered, path);
    else if (entry.isFile() && isOffered(path)) yield path;
  }
}

/** A folder that cannot be read has nothing to offer. */
function entriesOf(folder: string) {
  try {
    return readdirSync(folder, { withFileTypes: true });
  } catch {
    return [];
  }
}

function rulesIn(file: string) {
  const text = existsSync(file) ? textAt(file, MAX_LAB_FILE_BYTES) : '';
  return readRules(typeof text === 'string' ? text : '');
}

/** `folder` is a path from the site's `root`. The result is undefined if it has no Dockerfile, or nothing is missing. */
export function adviceOnBuildFolder(root: string, folder: string, has: (path: string) => boolean): string | undefined {
  const source = join(root, folder);
  if (/^(\.\.(\/|$)|\/)/.test(folder) || !entriesOf(source).some(({ name }) => name.startsWith('Dockerfile')))
    return undefined;
  const rules = rulesIn(join(source, '.dockerignore'));
  const missing = [...filesIn(source, (path) => !isIgnored(rules, path))].filter((path) => !has(path)).sort();
  if (missing.length === 0) return undefined;
  if (missing.length > MOST_LISTED)
    return `files: [app.tar.gz], and setup: [tar xzf app.tar.gz], with an archive of what readers may see of ${inFlow(folder)}`;
  const list = `[${missing.map(inFlow).join(', ')}]`;
  return `files: ${folder === '.' ? list : `[{ ${inFlow(folder)}: ${list} }]`}`;
}
