import { compareVersions, parseVersion, TAIL, type Version } from './versions.ts';

/** Versions and constraints as Helm reads them, which differs from npm. Source: github.com/Masterminds/semver */
const CONSTRAINT = new RegExp(`^(=>|=<|~>|[<>!]=|[=<>~^]?)v?([\\dxX*]+)(?:\\.([\\dxX*]+))?(?:\\.([\\dxX*]+))?${TAIL}$`);
export const MAX_LENGTH = 512;

/** `>=1.2, <2 || ^3`. A prerelease matches only a group of conditions that names a prerelease. */
export function parseRange(text: string, improper: () => never): (version: Version) => boolean {
  if (text.length > MAX_LENGTH) improper();
  const groups = text.split('||').map((group) => {
    const words = group.replace(/(\S+) +- +(\S+)/g, '>=$1 <=$2').replace(/([=<>~^])\s+/g, '$1');
    return (words.match(/[^\s,]+/g) ?? improper()).map((word) => CONSTRAINT.exec(word) ?? improper());
  });
  return (version) =>
    groups.some(
      (group) =>
        (version.prerelease === '' || group.some((parts) => parts[5] !== undefined)) &&
        group.every((parts) => holds(parts, version)),
    );
}

function holds([, operator, major, minor, patch, prerelease = '']: RegExpExecArray, version: Version): boolean {
  const given = [major, minor, patch].map(Number);
  const known = [...given, Number.NaN].findIndex(Number.isNaN);
  const numbers = given.map((number, i) => (i < known ? number : 0)) as [number, number, number];
  const order = compareVersions(version, { numbers, prerelease, metadata: '' });
  const shares = (count: number): boolean =>
    numbers.slice(0, count).every((number, i) => number === version.numbers[i]);
  const isEqual = known === 3 ? order === 0 : order >= 0 && shares(known);
  switch (operator) {
    case '!=':
      return !isEqual;
    case '>':
      return order > 0 && (known === 0 || !isEqual);
    case '<':
      return order < 0;
    case '>=':
    case '=>':
      return order >= 0;
    case '<=':
    case '=<':
      return order <= 0 || isEqual;
    case '~':
    case '~>':
      return order >= 0 && shares(Math.min(known, 2));
    case '^':
      return order >= 0 && shares(Math.min(known, numbers.findIndex((number) => number > 0) + 1 || 3));
    default:
      return isEqual;
  }
}

/** False also if either cannot be read. */
export function isInRange(constraint: string, text: string): boolean {
  const version = parseVersion(text);
  try {
    return version !== undefined && parseRange(constraint, unreadable)(version);
  } catch {
    return false;
  }
}

function unreadable(): never {
  throw new RangeError('improper constraint');
}
