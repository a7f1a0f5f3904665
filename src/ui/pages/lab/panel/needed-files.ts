/** Finds the files of a page that a command needs, and the file that an excerpt is from. */
import { buildsFrom } from '../../../../labs/builds.ts';
import type { Command } from '../../../../labs/commands.ts';
import type { ExcerptOffer, Step } from '../../../../labs/offers.ts';
import type { NeededFile } from '../../../../labs/saved-lab.ts';
import type { FileBlock } from '../api.ts';

const baseOf = (path: string): string => path.replace(/.*\//, '');
const folderOf = (path: string): string => path.replace(/^\.\//, '').replace(/(^|\/)[^/]*$/, '');

/** A command such as these makes the file that it names, or does without it. */
const DOES_NOT_READ = /^(vim?|nano|emacs|code|touch|rm|wget|curl|git) /;

/** Whether the command names the file, or gives its folder to kubectl, kustomize or a build. */
export function reads({ text }: Pick<Command, 'text'>, path: string): boolean {
  if (DOES_NOT_READ.test(text)) return false;
  if (buildsFrom(text, path) && !/\.ya?ml$/.test(path)) return true;
  const input = text.replace(/https?:\/\/\S+|(>|\btee( -a)? ) *\S+/g, '');
  if (input.split(/[\s=,;|<'"()]+/).some((word) => baseOf(word) === baseOf(path))) return true;
  const folders = [...input.matchAll(/(?:\b(?:apply|create) (?:\S+ )*?-[fk] |kustomize (?:build )?)([\w./-]+)/g)];
  return folders.some(([, folder = '']) => folder.replace(/^\.(\/|$)|\/$/g, '') === folderOf(path));
}

/** Of several blocks with the same path, the nearest counts. */
export function neededBy(steps: readonly Step[], above: readonly FileBlock[]): NeededFile[] {
  return above.flatMap(({ id, offer: { name, text, mayReplace } }, i) => {
    const namesakes = above.filter(({ offer }) => offer.name === name);
    if (name === undefined || namesakes.at(-1) !== above[i] || !steps.some((step) => reads(step, name))) return [];
    return { id, path: name, text, mayReplace, isUpdate: namesakes.length > 1 };
  });
}

export const keysIn = (text: string): string[] =>
  [...text.matchAll(/^[\s-]*([\w./-]+) *[:=]/gm)].map(([, key = '']) => key);

/**
 * The file that an excerpt is from, among `files` by their paths from the home directory: the one that the page names,
 * or else the only one that has the most of its lines and keys. `directory` is the terminal's, from there too.
 */
export function sourceOf(
  { of, text }: ExcerptOffer,
  files: ReadonlyMap<string, string>,
  directory: string,
): string | undefined {
  const wanted = of?.replace(/^[.~]\//, '');
  const exact = [`${directory}/${wanted}`, wanted].find((path) => path !== undefined && files.has(path));
  if (exact !== undefined) return exact;
  const keys = keysIn(text);
  const lines = text
    .split('\n')
    .map((line) => line.trim())
    .filter(Boolean);
  const [best, second] = [...files]
    .filter(([path]) => (wanted === undefined ? !path.endsWith('.bak') : baseOf(path) === baseOf(wanted)))
    .map(([path, own]) => {
      const ownKeys = keysIn(own);
      const shared =
        keys.filter((key) => ownKeys.includes(key)).length + lines.filter((line) => own.includes(line)).length;
      return { path, shared };
    })
    .sort((one, other) => other.shared - one.shared);
  const isClear = best !== undefined && best.shared > (second?.shared ?? (wanted === undefined ? 0 : -1));
  return isClear ? best.path : undefined;
}
