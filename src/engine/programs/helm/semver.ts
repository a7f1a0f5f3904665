import { MAX_LENGTH, parseRange } from '../../../model/helm/version-ranges.ts';
import type { Version } from '../../../model/helm/versions.ts';
import { fail } from './failure.ts';

/** Fails with Helm's message if the constraint cannot be read. */
export const parseConstraint = (text: string): ((version: Version) => boolean) =>
  parseRange(text, () => fail(`improper constraint: ${JSON.stringify(text.slice(0, MAX_LENGTH))}`));
