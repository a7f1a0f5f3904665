import { isInRange } from '../../../../model/helm/version-ranges.ts';
import { PACKAGES, packageFor } from '../guest/packages.ts';

export const hasCodeOf = (name: string): boolean => PACKAGES.some((one) => one.name === name);

const numbersIn = (range: string): string[] => /\d+(\.\d+){0,2}/.exec(range)?.[0].split('.') ?? [];

/** A tag such as `latest` takes any version, and another release of the same major version is close enough. */
export function isWanted(range: string, version: string): boolean {
  const [major] = numbersIn(range);
  return major === undefined || isInRange(range, version) || version.startsWith(`${major}.`);
}

/** Orrery's version for a range, or else its nearest. For a package that Orrery lacks, the lowest of the range. */
export function versionFor(name: string, range: string): string {
  const [major = '1', minor = '0', patch = '0'] = numbersIn(range);
  const wanted = PACKAGES.findLast((one) => one.name === name && isWanted(range, one.version));
  return (wanted ?? packageFor(name, major))?.version ?? `${major}.${minor}.${patch}`;
}
