/** Finds the English in the Helm charts that were written for Orrery. */

import type { Files } from '../../src/engine/programs/helm/archive.ts';
import { cache, shop, web } from '../../src/engine/programs/helm/charts/own-charts.ts';
import { starterChart } from '../../src/engine/programs/helm/charts/starter.ts';
import { outputOfFile } from './app-output.ts';

const CHARTS: readonly Files[] = [web('1.0.0', '1.27'), cache(), shop(), starterChart('$chart')];

/** What a template fills in becomes a `$name`, after its field or function. */
const withNames = (text: string): string =>
  text
    .replace(/\{\{ include "\w+\.(\w+)".*?\}\}/g, '$$$1')
    .replace(/\{\{ [\w$.]*?(\w+) \}\}/g, (_, name: string) => `$${name.toLowerCase()}`);

const filesLike = (path: RegExp): string[] =>
  CHARTS.flatMap((files) => [...files].flatMap(([name, text]) => (path.test(name) ? text : [])));

/** The lines of the notes and READMEs that are no commands. */
export const notesOfCharts = (): string[] =>
  filesLike(/(NOTES\.txt|README\.md)$/)
    .flatMap((text) => withNames(text).split('\n'))
    .filter((line) => /[.:]$/.test(line))
    .map((line) => line.trim());

/** The descriptions, the comments, and the page with the values that the chart gives it. */
export function outputOfCharts(): string[] {
  const withDefaults = (values: string): string =>
    values.replace(
      /\{\{ \.Values\.(?:\w+\.)*(\w+) \}\}/g,
      (action, key: string) => new RegExp(`^ *${key}: (.+)`, 'm').exec(values)?.[1] ?? action,
    );
  return filesLike(/(Chart\.yaml|values\.yaml|\.helmignore)$/).flatMap((text) => {
    const pages = withNames(withDefaults(text)).match(/(?<=^ *message: ).+/gm) ?? [];
    return [...outputOfFile(text), ...pages];
  });
}
