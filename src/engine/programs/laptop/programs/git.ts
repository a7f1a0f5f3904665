import { parseJson } from '../../../api/json.ts';
import { OWN_PREFIX } from '../../../os/shell/assumptions.ts';
import { Failure } from '../../../os/shell/failure.ts';
import { install } from '../../../os/shell/file-system.ts';
import { readCommandLine, type Usage } from '../../../os/shell/tools/usage.ts';
import type { Io } from '../../../os/shell/world.ts';
import { fetchByBrowser, wasTried, whyNotFetched } from '../http.ts';
import type { Run } from '../program.ts';
import {
  canFetch,
  type Entry,
  firstFiles,
  isLink,
  isTooMuch,
  MOST_FILES,
  targetOf,
  usefulFiles,
} from './clone-files.ts';

const REPOSITORY = /^(?:https?:\/\/(?:www\.)?github\.com\/|git@github\.com:)(\w[\w-]*\/([\w.-]+?))(?:\.git)?\/?$/;

const MOST_NAMED = 8;

/** @translate subjects */
const BRING_IT = 'Fetch single files with curl -O, or clone it on your own computer and drop the folder on this page.';

export const GIT: Usage = {
  commands: {
    clone: {
      options: 'b|branch=',
      implied: 'depth= single-branch no-tags',
      ignored: 'q|quiet recursive|recurse-submodules filter=',
      operands: 2,
    },
  },
};

/** `git clone` of a public repository on GitHub, whose API and raw files web pages may read. */
export function* git(argv: readonly string[], io: Io): Run {
  if (argv[1] !== 'clone') throw new Failure('this model has only git clone, of public repositories on GitHub.');
  const { operands, value } = readCommandLine(argv, io, GIT);
  const [address = '', given] = operands;
  const fatal = (why: string): number => {
    io.err(`fatal: ${why}`);
    return 128;
  };
  const [, repository, name = ''] = REPOSITORY.exec(address) ?? [];
  if (repository === undefined)
    return fatal(`cannot clone '${address}': this model can read only https://github.com/OWNER/NAME`);
  const folder = given ?? name;
  const branch = value('branch') ?? 'HEAD';
  if (io.world.list(io.path(folder))?.length || io.world.readFile(io.path(folder)) !== undefined)
    return fatal(`destination path '${folder}' already exists and is not an empty directory.`);
  io.err(`Cloning into '${folder}'...`);
  const listing = yield* fetchByBrowser(
    `https://api.github.com/repos/${repository}/git/trees/${encodeURIComponent(branch)}?recursive=1`,
  );
  if (wasTried(listing)) io.err(`Your browser fetches ${repository} from GitHub, which is outside the model.`);
  if (listing.status === 404 && branch === 'HEAD') return fatal(`repository '${address}' not found`);
  /** @translate notes */
  if (listing.status === 404) return fatal(`repository '${address}' or its branch ${branch} not found`);
  const noAccess = (why: string): number => fatal(`unable to access '${address}': ${why}`);
  /** @translate notes */
  if (listing.status === 403 || listing.status === 429)
    return noAccess(
      `GitHub has refused the request (${listing.status}). It allows 60 requests an hour from one address, which a class or an office shares. ${BRING_IT}`,
    );
  const json = parseJson(listing.status === 200 ? listing.text : '');
  const { tree, truncated } = Object('value' in json ? json.value : undefined) as Record<string, unknown>;
  /** @translate notes */
  if (!Array.isArray(tree))
    return noAccess(
      listing.status === 0
        ? whyNotFetched(listing)
        : `GitHub's API has answered with status ${listing.status}, and no list of files`,
    );
  /** @translate notes */
  if (truncated) return fatal(`${repository} has more files than GitHub's API lists in one answer. ${BRING_IT}`);
  const entries = (tree as (Entry | null)[]).filter(
    (one): one is Entry => typeof one?.path === 'string' && one.type !== 'tree',
  );
  /** @translate notes */
  if (isTooMuch(firstFiles(entries)))
    return fatal(
      `${repository} has more than ${MOST_FILES} manifests and scripts, or more than 4 MB of them. ${BRING_IT}`,
    );
  const fetched = yield* fetchFiles(`${repository}/${branch}`, entries, listing.onlyManifests === true);
  if (typeof fetched === 'string') return noAccess(fetched);
  io.world.makeDirectory(io.path(folder));
  if (io.world.list(io.path(folder)) === undefined)
    return fatal(`could not create work tree dir '${folder}': Permission denied`);
  const at = (path: string): string => io.path(`${folder}/${path}`);
  install(io.world, Object.fromEntries(fetched.map((file) => [at(file.path), file.text])));
  for (const file of fetched) {
    if (file.mode === '100755') io.world.change(at(file.path), { mode: 0o755 });
    if (isLink(file) && io.world.remove(at(file.path))) io.world.makeLink(at(file.path), file.text);
  }
  for (const note of notesOn(entries, fetched)) io.err(OWN_PREFIX + note);
  return 0;
}

type FetchedFile = Entry & { readonly text: string };

/**
 * As many of the useful files as the limits allow, and what their links lead to; or why one could not be fetched.
 * @translate notes
 */
function* fetchFiles(source: string, entries: readonly Entry[], onlyManifests: boolean): Run<FetchedFile[] | string> {
  const queue = new Set(firstFiles(entries));
  const add = (more: readonly Entry[]): void => {
    for (const entry of onlyManifests ? [] : more)
      if (queue.size < MOST_FILES && canFetch(entry) && !isTooMuch([...queue, entry])) queue.add(entry);
  };
  add(usefulFiles(entries));
  const files: FetchedFile[] = [];
  // The queue may grow while it is walked.
  for (const entry of queue) {
    const encoded = `${source}/${entry.path}`.split('/').map(encodeURIComponent).join('/');
    const { status, text } = yield* fetchByBrowser(`https://raw.githubusercontent.com/${encoded}`);
    if (status === 403 || status === 429)
      return `GitHub has refused ${entry.path} (${status}), because too many requests came from your address. ${BRING_IT}`;
    if (status !== 200)
      return `${entry.path} could not be fetched: ${status === 0 ? whyNotFetched({ text }) : `status ${status}`}`;
    files.push({ ...entry, text });
    if (isLink(entry)) add(entries.filter(({ path }) => isAt(path, targetOf(entry.path, text))));
  }
  return files;
}

const isAt = (path: string, place: string | undefined): boolean =>
  place !== undefined && `${path}/`.startsWith(`${place}/`);

/**
 * What the clone lacks, with the files that a cluster may need first.
 * @translate notes
 */
function notesOn(entries: readonly Entry[], fetched: readonly Entry[]): string[] {
  const paths = new Set(fetched.map(({ path }) => path));
  const useful = new Set(usefulFiles(entries));
  const missing = entries.filter(({ path }) => !paths.has(path));
  const listed = (some: readonly Entry[], sentence: (files: string) => string): string[] => {
    const names = some
      .slice(0, MOST_NAMED)
      .map(({ path }) => path.replace(/\p{Cc}/gu, '?'))
      .join(', ');
    const count = some.length - MOST_NAMED;
    /** @translate subjects */
    const files = count > 0 ? `${names} and ${count} more` : names;
    return some.length === 0 ? [] : [sentence(files)];
  };
  return [
    `the clone has ${fetched.length} of ${entries.length} files: charts, manifests, scripts and configuration, without any history.`,
    ...listed(
      missing.filter((entry) => useful.has(entry)),
      (files) => `these may be needed, but are too large, too many or submodules: ${files}.`,
    ),
    ...listed(
      missing.filter((entry) => !useful.has(entry)),
      (files) => `these were left out: ${files}.`,
    ),
  ];
}
