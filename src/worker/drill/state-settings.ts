/** The variables, flags and lines of mounted files that tell an app to keep its data in memory, in SQLite or in local files. */
import { withoutComments } from '../../model/mentions.ts';
import type { Setting } from '../../model/workload-settings.ts';

interface Option {
  /** In a file, with the sections around it: `storage.type`. */
  readonly key: string;
  readonly value: string;
  readonly isInFile?: true;
}

const OF_STORE =
  /(^|_)(dsn|db|database|datasource|(data)?store|storage|backend|persistence)(_(type|kind|driver|engine|provider|mode|client|dialect|adapter|connection|url|uri|path|file))*$/;
const OF_FILES = /(^|_)(storage|(object|blob|file)_?store)(_bucket)?_(type|kind|driver|provider|backend)$/;
const DISPOSABLE = /cach|limit|throttl|buffer|(^|_)(logs?|te?mp|test|dev|development|metrics|tracing)(_|$)/;
const MEMORY = /^(in[-_]?)?mem(ory|db|map)?(?=$|:\/\/)|^keyvalue$|:mem(ory)?:|mode=memory/i;
const MEMORY_SWITCH = /(^|(^|_)(enable|use|db|database|store|storage)_)in_?memory(_(mode|db|database|store|storage))?$/;
const SQLITE = /^(jdbc:|better-)?sqlite3?($|[:+])|\.sqlite3?$/i;
export const ON_DISK = /^(local([-_]?(fs|disk|files?|storage))?|file([-_]?system)?|fs|disk)$/i;
const CONFIG_FILE = /^[^.]*$|\.(ya?ml|json|toml|ini|conf|cfg|hcl|properties|env)$/;

/** `--storage-type`, `storageType` and `STORAGE_TYPE` are all `storage_type`. */
const wordsOf = (key: string): string =>
  key
    .replace(/^-+/, '')
    .replace(/(?<=[a-z])(?=[A-Z])|[-._]+/g, '_')
    .toLowerCase();

function indented(text: string): string {
  try {
    return JSON.stringify(JSON.parse(text), undefined, 1);
  } catch {
    return text;
  }
}

/** Files may be templates that no parser accepts, so this goes by indentation and `[sections]`. */
function optionsInFile(text: string): Option[] {
  let around: { readonly indent: number; readonly name: string }[] = [];
  return text.split('\n').flatMap((line): Option | [] => {
    const [, section] = /^\s*\[+([\w.-]+)\]/.exec(line) ?? [];
    if (section) around = [{ indent: -1, name: section }];
    const [, before = '', name, value = ''] = /^([\s-]*)"?(\w[\w.-]*)"?\s*[:= ]\s*["']?([^\s"',]*)/.exec(line) ?? [];
    if (name === undefined) return [];
    around = [...around.filter(({ indent }) => indent < before.length), { indent: before.length, name }];
    return { key: around.map((one) => one.name).join('.'), value, isInFile: true };
  });
}

function optionsIn({ name, value, in: where, isAtStart }: Setting): Option[] {
  if (where === 'env') return [{ key: name, value }];
  if (where === 'file') return CONFIG_FILE.test(name) ? optionsInFile(withoutComments(indented(value))) : [];
  const flags = isAtStart ? [] : [...value.matchAll(/(?<!\S)(--?\w[\w.-]*)(?:[= ]["']?([^-\s"'][^\s"']*))?/g)];
  return flags.map(([, key = '', value = 'true']) => ({ key, value }));
}

/** Of a value, which may be secret, only the telling word is shown. */
const shown = ({ key, value, isInFile }: Option, word: string): string =>
  `${key}${isInFile ? ': ' : '='}${word}${value === word ? '' : '…'}`;

/** Each as it can be quoted, such as `storage.type: memory`. */
export function stateSettingsIn(
  settings: readonly Setting[],
): Readonly<Partial<Record<'memory' | 'sqlite' | 'files', string>>> {
  const all = settings.flatMap(optionsIn).map((one) => ({ ...one, words: wordsOf(one.key) }));
  // A feature that is turned off has idle options, and a variable or a flag overrules a file.
  const isInForce = ({ words, isInFile }: (typeof all)[number]): boolean =>
    !DISPOSABLE.test(words) &&
    !all.some(
      (other) =>
        (/^(false|no|off)$/i.test(other.value) && words.startsWith(`${other.words.replace(/_enabled?$/, '')}_`)) ||
        (isInFile && !other.isInFile && other.value !== '' && `_${other.words}`.endsWith(`_${words}`)),
    );
  const memory = all
    .filter(({ words, value }) =>
      /^true$/i.test(value) ? MEMORY_SWITCH.test(words) : MEMORY.test(value) && OF_STORE.test(words),
    )
    .find(isInForce);
  const sqlite = all
    .filter(({ words, value, isInFile }) => SQLITE.test(value) && (!isInFile || OF_STORE.test(words)))
    .find((one) => !MEMORY.test(one.value) && isInForce(one));
  const files = all
    .filter(({ words, value, isInFile }) => isInFile && ON_DISK.test(value) && OF_FILES.test(words))
    .find(isInForce);
  return {
    files: files && shown(files, files.value),
    memory: memory && shown(memory, MEMORY.exec(memory.value)?.[0] ?? memory.value),
    sqlite: sqlite && shown(sqlite, 'sqlite'),
  };
}
