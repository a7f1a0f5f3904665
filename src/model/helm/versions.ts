/** Semantic versions, as Helm reads them. */

export interface Version {
  readonly numbers: readonly [major: number, minor: number, patch: number];
  readonly prerelease: string;
  readonly metadata: string;
}

export const TAIL = '(?:-([\\dA-Za-z-]+(?:\\.[\\dA-Za-z-]+)*))?(?:\\+([\\dA-Za-z-]+(?:\\.[\\dA-Za-z-]+)*))?';
const VERSION = new RegExp(`^v?(\\d+)(?:\\.(\\d+))?(?:\\.(\\d+))?${TAIL}$`);

export function parseVersion(text: string): Version | undefined {
  const [, major, minor = 0, patch = 0, prerelease = '', metadata = ''] = VERSION.exec(text) ?? [];
  return major === undefined
    ? undefined
    : { numbers: [Number(major), Number(minor), Number(patch)], prerelease, metadata };
}

export function compareVersions(a: Version, b: Version): number {
  const different = [0, 1, 2].find((i) => a.numbers[i] !== b.numbers[i]);
  if (different !== undefined) return Math.sign((a.numbers[different] as number) - (b.numbers[different] as number));
  if (a.prerelease === '' || b.prerelease === '') return Number(a.prerelease === '') - Number(b.prerelease === '');
  const left = a.prerelease.split('.');
  const right = b.prerelease.split('.');
  for (const [i, one] of left.entries()) {
    const other = right[i];
    if (other === undefined) return 1;
    if (one === other) continue;
    const isNumber = /^\d+$/.test(one);
    const isOtherNumber = /^\d+$/.test(other);
    if (isNumber && isOtherNumber) return Math.sign(Number(one) - Number(other));
    return (isNumber === isOtherNumber ? one < other : isNumber) ? -1 : 1;
  }
  return left.length < right.length ? -1 : 0;
}
