import { parseJson } from '../../../api/json.ts';
import { OWN_PREFIX } from '../../../os/shell/assumptions.ts';
import { Failure } from '../../../os/shell/failure.ts';
import { install } from '../../../os/shell/file-system.ts';
import { readOptions } from '../../../os/shell/tools/options.ts';
import type { Io } from '../../../os/shell/world.ts';
import { fetchByBrowser } from '../http.ts';
import type { Run } from '../program.ts';

const REPOSITORY = /^(?:https?:\/\/(?:www\.)?github\.com\/|git@github\.com:)(\w[\w-]*\/([\w.-]+?))(?:\.git)?\/?$/;

/** Each file is a request of the browser and becomes part of the run, so a clone has only what a cluster can use. */
const USEFUL = /\.(ya?ml|json|tpl|sh|conf|env|txt|properties|html|crt|key|pem)$|(^|\/)\.helmignore$/;
const HIDDEN = /(^|\/)(\.[^/]*|vendor|node_modules)\/|(^|\/)package(-lock)?\.json$|(^|\/)\.{0,2}$|\p{Cc}/u;
const MOST_FILE_BYTES = 500_000;
const MOST_FILES = 500;
const MOST_BYTES = 4_000_000;

interface Entry {
  readonly path: string;
  readonly type: string;
  readonly mode: string;
  readonly size: number;
}

/** `git clone` of a public repository on GitHub, whose API and raw files web pages may read. */
export function* git(argv: readonly string[], io: Io): Run {
  const { operands, value } = readOptions(argv, 'b branch depth');
  const [verb, address = '', given] = operands;
  if (verb !== 'clone') throw new Failure('this model has only git clone, of public repositories on GitHub.');
  const fatal = (why: string): number => {
    io.err(`fatal: ${why}`);
    return 128;
  };
  const [, repository, name = ''] = REPOSITORY.exec(address) ?? [];
  if (repository === undefined)
    return fatal(`cannot clone '${address}': this model can read only https://github.com/OWNER/NAME`);
  const [folder, branch] = [given ?? name, value('b', 'branch') ?? 'HEAD'];
  if (io.world.list(io.path(folder))?.length || io.world.readFile(io.path(folder)) !== undefined)
    return fatal(`destination path '${folder}' already exists and is not an empty directory.`);
  io.err(`Cloning into '${folder}'...\nYour browser fetches ${repository} from GitHub, which is outside the model.`);
  const listing = yield* fetchByBrowser(
    `https://api.github.com/repos/${repository}/git/trees/${encodeURIComponent(branch)}?recursive=1`,
  );
  if (listing.status === 404)
    return fatal(`repository '${address}'${branch === 'HEAD' ? '' : ` or its branch ${branch}`} not found`);
  const entries = listing.status === 200 ? filesIn(listing.text) : undefined;
  if (entries === undefined)
    return fatal(`unable to access '${address}': GitHub's API cannot be reached, or has refused to list the files`);
  const wanted = entries.filter(({ path, size }) => USEFUL.test(path) && !HIDDEN.test(path) && size <= MOST_FILE_BYTES);
  if (wanted.length > MOST_FILES || wanted.reduce((sum, { size }) => sum + size, 0) > MOST_BYTES)
    return fatal(
      `${repository} has more than ${MOST_FILES} manifests and scripts, or more than 4 MB of them. Fetch single files with curl -O, or drop a folder on the page.`,
    );
  const files: Record<string, string> = {};
  for (const { path } of wanted) {
    const encoded = `${branch}/${path}`.split('/').map(encodeURIComponent).join('/');
    const { status, text } = yield* fetchByBrowser(`https://raw.githubusercontent.com/${repository}/${encoded}`);
    if (status !== 200) return fatal(`unable to access '${address}': ${path} could not be fetched`);
    files[io.path(`${folder}/${path}`)] = text;
  }
  io.world.makeDirectory(io.path(folder));
  if (io.world.list(io.path(folder)) === undefined)
    return fatal(`could not create work tree dir '${folder}': Permission denied`);
  install(io.world, files);
  for (const { path, mode } of wanted)
    if (mode === '100755') io.world.change(io.path(`${folder}/${path}`), { mode: 0o755 });
  io.err(
    `${OWN_PREFIX}the clone has ${wanted.length} of ${entries.length} files: manifests, scripts and configuration, without any history.`,
  );
  return 0;
}

function filesIn(listing: string): Entry[] | undefined {
  const json = parseJson(listing);
  const { tree, truncated } = Object('value' in json ? json.value : undefined) as Record<string, unknown>;
  if (!Array.isArray(tree) || truncated) return undefined;
  return (tree as (Entry | null)[]).filter((one): one is Entry => one?.type === 'blob' && typeof one.path === 'string');
}
