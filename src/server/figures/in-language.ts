/**
 * Draws a figure that has `lang`. A module takes its words when it is loaded, so that happens in another process
 * (language-process.ts). The caller blocks meanwhile, because markdown-it cannot wait for a promise.
 */
import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { builtSite } from '../commands/built-site.ts';
import type { JOBS } from './language-jobs.ts';

type Jobs = typeof JOBS;

const scriptOf = (code: string): string => join(builtSite(), `languages/${code}.js`);

/** For the key of a cache, whose version covers only the English words. */
export const versionOfLanguage = (code: string): string =>
  createHash('sha256')
    .update(readFileSync(scriptOf(code)))
    .digest('hex');

/** The values and the result have to survive JSON. */
export function inLanguage<Name extends keyof Jobs>(
  code: string,
  name: Name,
  ...values: Parameters<Jobs[Name]>
): Awaited<ReturnType<Jobs[Name]>> {
  const program = join(builtSite(), '../lib/language-process.js');
  const printed = execFileSync(process.execPath, [program, scriptOf(code), name], {
    input: JSON.stringify(values),
    stdio: ['pipe', 'pipe', 'inherit'],
    encoding: 'utf8',
    maxBuffer: Number.POSITIVE_INFINITY,
  });
  return JSON.parse(printed);
}
