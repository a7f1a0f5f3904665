/** Which of a repository's source files are searched for the addresses that an app calls. */
import { baseNameOf, folderOf } from './repository-files.ts';

/** A larger file is generated, and so is not read. */
export const MOST_CODE_BYTES = 200_000;
const MOST_FILES = { inAll: 1200, inProject: 150 };

export const BUILD_FILE =
  /(^|\/)(package\.json|pom\.xml|go\.mod|build\.gradle(\.kts)?|Cargo\.toml|pyproject\.toml|requirements\.txt|CMakeLists\.txt|Gemfile|[^/]*\.csproj)$/;
const IMAGE_FILE = /(^|\/)(Docker|Container)file$/;
const SETTINGS = /\.(conf|config|properties|ini|toml|template|env|sh)$|(^|\/)Caddyfile$/;
const CODE = /\.(go|py|rb|[cm]?js|tsx?|java|kt|scala|cs|php|rs|exs?|lua|cpp)$/;
const TELLING = /conf|setting|client|main|server|app|index|startup|program|connect|data|db|proxy|gateway|service/i;

/** Tests, tools, other people's code, and settings for a developer's machine. `com/example` is a Java package. */
export const NOT_RUN =
  /(^|\/)(\.[^/]*|vendor|third_party|dist|target|obj|docs?|(?<!main\/(?:java|kotlin)\/.*)(?:example|sample)s?|hack|static|assets|wwwroot|public)\/|(^|[/_.-])(tests?|testdata|spec|e2e|mocks?|dev|development|local|min|pb|pb2|openapi|swagger)[/_.-]|Tests?[./]/i;

/** Tells whether a file may run in the cluster. A folder with a Dockerfile is a program, even if it is called `docs`. */
export function mayRunAmong(paths: readonly string[]): (path: string) => boolean {
  const programs = new Set(paths.filter((path) => IMAGE_FILE.test(path)).map(folderOf));
  return (path) => {
    const names = path.split('/');
    const others = names.filter((name, i) => name.startsWith('.') || !programs.has(names.slice(0, i + 1).join('/')));
    return !NOT_RUN.test(others.join('/'));
  };
}

/** Tells the folder of the program to which a file belongs: the nearest that is built, or that is in a list of services. */
export function projectsOf(paths: readonly string[]): (path: string) => string | undefined {
  const built = new Set(paths.filter((path) => BUILD_FILE.test(path) || IMAGE_FILE.test(path)).map(folderOf));
  const isListed = (folder: string): boolean => /^((src|internal)\/)?(services|cmd|apps)$/.test(folderOf(folder));
  return (path) => {
    for (let folder = folderOf(path); ; folder = folderOf(folder)) {
      if (built.has(folder) || isListed(folder)) return folder;
      if (folder === '.') return undefined;
    }
  };
}

/** Every program gets its turn, and its likeliest files come first. YAML and JSON are among the repository's `files`. */
export function codeToRead(paths: readonly string[]): string[] {
  const own = paths.filter(mayRunAmong(paths));
  const projectOf = projectsOf(own);
  const kinds = [BUILD_FILE, IMAGE_FILE, SETTINGS, CODE];
  const counts = new Map<string | undefined, number>();
  return own
    .map((path) => ({ path, kind: kinds.findIndex((kind) => kind.test(path)) }))
    .filter(({ path, kind }) => kind >= 0 && projectOf(path) !== undefined)
    .map(({ path, kind }) => ({ path, rank: 2 * kind - +TELLING.test(baseNameOf(path)) + path.length / 1000 }))
    .sort((a, b) => a.rank - b.rank || (a.path < b.path ? -1 : 1))
    .map(({ path }) => {
      const project = projectOf(path);
      const turn = counts.get(project) ?? 0;
      counts.set(project, turn + 1);
      return { path, turn };
    })
    .filter(({ turn }) => turn < MOST_FILES.inProject)
    .sort((a, b) => a.turn - b.turn)
    .slice(0, MOST_FILES.inAll)
    .map(({ path }) => path);
}
