import { Failure } from '../../../os/shell/failure.ts';

/** What a `server` or a `location` says of its answers. */
export interface Location {
  /** The words after `location`. */
  readonly match: readonly string[];
  /** `root`, `alias`, `index`, `return`, `try_files` and the like, with what it inherits. */
  readonly settings: Readonly<Record<string, readonly string[]>>;
}

/** A `server` block. Its last location is the block itself. */
export interface Site {
  /** The words of each `listen`. */
  readonly listens: readonly (readonly string[])[];
  readonly names: readonly string[];
  readonly locations: readonly Location[];
}

export interface Directive {
  readonly name: string;
  readonly args: readonly string[];
  readonly block: readonly Directive[];
  /** File and line. */
  readonly at: string;
}

/** The files that `include` names, each with its text. */
export type Includes = (pattern: string) => (readonly [path: string, text: string])[];

const TOKEN = /#.*|\n|"(?:\\.|[^"\\])*"|'(?:\\.|[^'\\])*'|[{};]|(?:\$\{\w+\}|[^\s{};])+/g;
const FILES_MAX = 200;
const DEPTH_MAX = 50;

/** Reads a configuration with all that it includes; fails in nginx's words. Source: nginx src/core/ngx_conf_file.c. */
export function readConfig(pattern: string, includes: Includes): Directive[] {
  let files = 0;
  const include = (name: string): Directive[] =>
    includes(name).flatMap(([path, text]) => {
      if (++files > FILES_MAX) throw new Failure(`open() "${path}" failed (24: Too many open files)`);
      return readFile(path, text, include);
    });
  return include(pattern);
}

function readFile(path: string, text: string, include: (pattern: string) => Directive[]): Directive[] {
  const top: Directive[] = [];
  const open = [top];
  let words: string[] = [];
  let line = 1;
  const unexpected = (what: string): Failure => new Failure(`unexpected ${what} in ${path}:${line}`);
  for (const token of text.match(TOKEN) ?? []) {
    if (token === '\n') line++;
    else if (token === '}') {
      if (words.length > 0 || open.pop() === top) throw unexpected('"}"');
    } else if (token === ';' || token === '{') {
      const [name, ...args] = words;
      const block: Directive[] = [];
      if (name === undefined || open.length > DEPTH_MAX) throw unexpected(`"${token}"`);
      open
        .at(-1)
        ?.push(...(name === 'include' ? include(args[0] ?? '') : [{ name, args, block, at: `${path}:${line}` }]));
      if (token === '{') open.push(block);
      words = [];
    } else if (!token.startsWith('#'))
      words.push(
        token
          .replace(/^(["'])(.*)\1$/s, '$2')
          .replaceAll('\\n', '\n')
          .replace(/\\(["'])/g, '$1'),
      );
  }
  if (words.length > 0 || open.length > 1)
    throw unexpected(`end of file, expecting ${words.length > 0 ? '";" or ' : ''}"}"`);
  return top;
}

const SETTINGS =
  /^(root|alias|index|return|try_files|autoindex|stub_status|resolver|set|auth_basic|allow|deny|absolute_redirect|server_tokens|error_page|dav_methods|\w+_pass)$/;
const INHERITED =
  /^(root|index|autoindex|return|resolver|set|auth_basic|absolute_redirect|server_tokens|error_page|dav_methods)$/;
const named = (block: readonly Directive[], ...names: string[]): Directive[] =>
  block.filter(({ name }) => names.includes(name));

/** The servers of a configuration. */
export function sitesOf(config: readonly Directive[]): Site[] {
  const sections = named(config, 'http', 'stream');
  const [misplaced] = [
    ...named(config, 'server', 'location', 'upstream'),
    ...sections.flatMap(({ block }) => named(block, 'user', 'worker_processes', 'events', 'http', 'location')),
  ];
  if (misplaced) throw new Failure(`"${misplaced.name}" directive is not allowed here in ${misplaced.at}`);
  if (named(config, 'events').length === 0) throw new Failure('no "events" section in configuration');
  return sections.flatMap((section) =>
    named(section.block, 'server').map(({ block }) => {
      const listens = named(block, 'listen').map(({ args }) => args);
      const names = named(block, 'server_name').flatMap(({ args }) => args);
      return {
        listens: listens.length > 0 ? listens : [['80']],
        names,
        locations: locationsOf([''], block, section.block).map((location) => withUpstream(location, section.block)),
      };
    }),
  );
}

/** `proxy_pass` to an `upstream` block goes to the first server in it. */
function withUpstream(location: Location, section: readonly Directive[]): Location {
  const [address] = location.settings.proxy_pass ?? [];
  const serverOf = (name: string): string =>
    named(named(section, 'upstream').find(({ args }) => args[0] === name)?.block ?? [], 'server')[0]?.args[0] ?? name;
  if (address === undefined) return location;
  return {
    ...location,
    settings: { ...location.settings, proxy_pass: [address.replace(/(?<=:\/\/)[^/]+/, serverOf)] },
  };
}

function locationsOf(match: readonly string[], block: readonly Directive[], outer: readonly Directive[]): Location[] {
  const all = [...outer.filter(({ name }) => INHERITED.test(name)), ...block.filter(({ name }) => SETTINGS.test(name))];
  const settings = Object.fromEntries(
    all.map(({ name, args }) => [name === 'set' ? (args[0] ?? '') : name.replace(/^(?!proxy)\w+_pass$/, 'pass'), args]),
  );
  return [
    ...named(block, 'location').flatMap((inner) => locationsOf(inner.args, inner.block, all)),
    { match, settings },
  ];
}
