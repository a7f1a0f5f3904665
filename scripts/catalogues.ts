/** Reads the message catalogues in src/languages, and checks them against English. */
import { readdirSync, readFileSync } from 'node:fs';
import compile from 'icu-minify/compile';
import { type Catalogue, isGroup, signatureOf } from '../src/words/catalogue.ts';

type Catalogues = Readonly<Record<string, Catalogue>>;

const filesIn = (folder: string): string[] =>
  readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .map((file) => file.replaceAll('\\', '/'))
    .sort();

export const languageFolders = (): string[] =>
  readdirSync('src/languages', { withFileTypes: true }).flatMap((entry) => (entry.isDirectory() ? entry.name : []));

/** A language's catalogues, by name. */
export function cataloguesOf(code: string): Catalogues {
  const files = filesIn(`src/languages/${code}`).filter((file) => /^(?!phrases\/).*\.json$/.test(file));
  return Object.fromEntries(
    files.map((file) => [file.slice(0, -5), JSON.parse(readFileSync(`src/languages/${code}/${file}`, 'utf8'))]),
  );
}

/** Every message, by a path such as `trace › kinds › wait`. */
export function messagesOf(group: Catalogue, above = ''): Map<string, string> {
  return new Map(
    Object.entries(group).flatMap(([key, value]) =>
      isGroup(value) ? [...messagesOf(value, `${above}${key} › `)] : [[above + key, value] as const],
    ),
  );
}

/** What would go wrong on the page with these catalogues. */
export function problemsOf(catalogues: Catalogues, english: Catalogues): string[] {
  const known = messagesOf(english);
  return [...messagesOf(catalogues)].flatMap(([path, message]) => {
    if (!known.has(path)) return `${path}: English has no such message`;
    const { values = [] } = signatureOf(path.split(' › ').at(-1) ?? '');
    try {
      return valuesIn(compile(message)).flatMap((value) =>
        values.includes(value) ? [] : `${path}: the key does not name the value {${value}}`,
      );
    } catch (error) {
      return `${path}: not valid ICU (${error})`;
    }
  });
}

/** A compiled message is text, or a list of text and of `[value, type, options]`. */
function valuesIn(compiled: unknown): string[] {
  if (!Array.isArray(compiled)) return [];
  return compiled.filter(Array.isArray).flatMap(([value, type, options = {}]) => {
    if (type !== undefined && !(type > 0)) throw new Error(`<${value}> is read as a tag: write '<${value}>'`);
    return [value, ...Object.values(options).flatMap(valuesIn)];
  });
}

/** Each call of `catalogue` in the source: the name that it gives, and the English file that it passes. */
export function usesOfCatalogues(): { name?: string; file?: string }[] {
  return filesIn('src')
    .filter((file) => /(?<!\.test)\.tsx?$/.test(file))
    .flatMap((path) => {
      const source = readFileSync(`src/${path}`, 'utf8');
      const imports = source.matchAll(/import (\w+) from '[./]*\/languages\/en\/(.+)\.json'/g);
      return [...imports].map(([, variable, file]) => ({
        name: new RegExp(`\\(\\s*'([^']+)',\\s*${variable}\\b`).exec(source)?.[1],
        file,
      }));
    });
}
