/** The mistakes in files that end an import, because nothing else would be worth saying. */
import { readYaml } from '../../../engine/api/read-yaml.ts';
import type { ImportPlan, Omission, Repository } from '../../../model/import/protocol.ts';

const OF_WHOLE_FILE: readonly Omission['why'][] = [
  'unreadable',
  'too-large',
  'invalid',
  'cut-off',
  'too-many',
  'too-many-pods',
];

/** In a folder, a bad file is only left out, unless nothing else is there to deploy. */
export function badFilesOf(
  { steps, omissions }: ImportPlan,
  { named = [], files }: Repository,
  ignoresErrors = false,
): readonly Omission[] {
  if (steps.length === 0 && omissions.every(({ why }) => OF_WHOLE_FILE.includes(why))) return omissions;
  const isUnparsed = (path: string): boolean =>
    named.includes(path) && readYaml(files[path] ?? '').mistake !== undefined;
  return omissions.filter(
    ({ why, path }) => why === 'too-many-pods' || (why === 'invalid' && !ignoresErrors && isUnparsed(path)),
  );
}
