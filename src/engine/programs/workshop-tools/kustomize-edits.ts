/** What each `kustomize edit` changes. */
import type { Labels } from '../../../model/api/selectors.ts';
import { NotModelled } from '../../os/shell/assumptions.ts';
import { Failure } from '../../os/shell/failure.ts';
import { matchesPattern } from '../../os/shell/regex.ts';
import { exists, tree } from '../../os/shell/tools/io.ts';
import type { Io } from '../../os/shell/world.ts';
import { Flags, readFlag, readWords } from '../kubectl/flags.ts';
import { isRemote, type Kustomization } from '../kubectl/kustomize/kustomization.ts';

/** Returns the fields that get a new value. */
type Edit = (before: Kustomization, args: readonly string[], io: Io) => Kustomization;

class EditFlags extends Flags {
  override refuse(message: string): never {
    throw message.startsWith('unknown') ? new NotModelled(message.replace(/.*: /, 'the flag ')) : new Failure(message);
  }
}

export function flagsIn(table: string, args: readonly string[], mostOperands = 0): Flags {
  const known = (table.match(/\S+/g) ?? []).map((flag) => readFlag(flag, {}, {}));
  const flags = readWords(new EditFlags('kustomize', known), args);
  const surplus = flags.args[mostOperands];
  if (surplus !== undefined) throw new NotModelled(`the argument "${surplus}" of kustomize`);
  return flags;
}

function operands(args: readonly string[], what: string, most = Infinity): string[] {
  const words = flagsIn('', args, most).args;
  if (words.length === 0) throw new Failure(`must specify ${what}`);
  return words;
}

export const pairsIn = (words: readonly string[]): Labels =>
  Object.fromEntries(
    words.flatMap((word) => word.split(',')).map((pair) => [...pair.split(/:(.*)/s, 2), ''].slice(0, 2)),
  );

/** The files or folders that a name or a pattern stands for. An address is not checked. */
export function resourcesAt(io: Io, pattern: string): string[] {
  if (isRemote(pattern) || exists(io, pattern)) return [pattern];
  const below = tree(io, '.', pattern.split('/').length).map((path) => path.slice('./'.length));
  const found = below.filter(
    (path) => path.split('/').length === pattern.split('/').length && path && matchesPattern(path, pattern),
  );
  if (found.length === 0) throw new Failure(`${pattern} has no match: no such file or directory`);
  return found;
}

/** A field of the file that has to be a list. */
function listOf<Item>(list: readonly Item[] | undefined = []): readonly Item[] {
  if (!Array.isArray(list) || list.includes(null)) throw new Failure('invalid Kustomization: a list is expected');
  return list;
}

/** Entries replace those of the same name, and all are sorted. */
function withNamed<Entry extends { readonly name?: string }>(
  list: readonly Entry[] | undefined,
  added: readonly Entry[],
): Entry[] {
  const byName = new Map([...listOf(list), ...added].map((entry) => [String(entry.name), entry]));
  return [...byName].sort(([one], [other]) => (one < other ? -1 : 1)).map(([, entry]) => entry);
}

const IMAGE = /^(?:([^=]+)=)?(.*?)(?::([\w.*-]+))?(?:@(.+))?$/s;

const setImage: Edit = ({ images }, args) => {
  const added = operands(args, 'an image').map((word) => {
    const [, old, image = '', newTag, digest] = IMAGE.exec(word) ?? [];
    if (old === undefined && !newTag && !digest)
      throw new Failure('invalid format of image, use <image>=<newimage>, <image>:<newtag> or <image>@<digest>');
    const name = old ?? image;
    const kept: Record<string, string> = { ...listOf(images).find((one) => one.name === name) };
    const fields = Object.entries({ name, newName: old && image, newTag, digest }).map(([field, value]) => [
      field,
      value === '*' ? kept[field] : value,
    ]);
    return Object.fromEntries(fields.filter(([, value]) => value));
  });
  return { images: withNamed(images, added) };
};

const setReplicas: Edit = ({ replicas }, args) => {
  const added = operands(args, 'a number of replicas').map((word) => {
    const [, name, count] = /^(.+)=(\d+)$/.exec(word) ?? [];
    if (name === undefined) throw new Failure('invalid format of replica, use the following format: <name>=<count>');
    return { name, count: Number(count) };
  });
  return { replicas: withNamed(replicas, added) };
};

const addPairs =
  (field: 'commonLabels' | 'commonAnnotations', what: string): Edit =>
  (before, args) => {
    const flags = flagsIn('force/f', args, Infinity);
    const pairs = pairsIn(operands(flags.args, `a ${what}`));
    const taken = Object.keys(pairs).find((key) => Object.hasOwn(before[field] ?? {}, key));
    if (taken && !flags.isOn('force'))
      throw new Failure(`${what} ${taken} already in kustomization file. Use --force to override.`);
    return { [field]: { ...before[field], ...pairs } };
  };

const addPatch: Edit = ({ patches }, args) => {
  const flags = flagsIn('path:s patch:s group:s version:s kind:s name:s namespace:s label-selector:s', args);
  if (flags.has('path') === flags.has('patch')) throw new Failure('must provide either patch or path');
  const given = (names: string): object =>
    Object.fromEntries(
      names.split(' ').flatMap((name) => (flags.has(name) ? [[name.replace('-s', 'S'), flags.text(name)]] : [])),
    );
  const target = given('group version kind name namespace label-selector');
  return {
    patches: [...listOf(patches), { ...given('path patch'), ...(Object.keys(target).length > 0 && { target }) }],
  };
};

export const EDITS: Readonly<Record<string, Edit>> = {
  'add resource': ({ resources }, args, io) => {
    const added = operands(args, 'a resource file').flatMap((pattern) => resourcesAt(io, pattern));
    return {
      resources: [...new Set([...listOf(resources), ...added.filter((path) => path !== 'kustomization.yaml')])],
    };
  },
  'remove resource': ({ resources }, args) => {
    const patterns = operands(args, 'a resource file');
    return {
      resources: listOf(resources).filter((path) => !patterns.some((one) => matchesPattern(String(path), one))),
    };
  },
  'add patch': addPatch,
  'add label': addPairs('commonLabels', 'label'),
  'add annotation': addPairs('commonAnnotations', 'annotation'),
  'set image': setImage,
  'set replicas': setReplicas,
  'set namespace': (_, args) => ({ namespace: operands(args, 'a namespace', 1)[0] as string }),
  'set nameprefix': (_, args) => ({ namePrefix: operands(args, 'a prefix', 1)[0] as string }),
  'set namesuffix': (_, args) => ({ nameSuffix: operands(args, 'a suffix', 1)[0] as string }),
};
