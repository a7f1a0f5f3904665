/** The patch releases of Kubernetes that can be installed on a node. */
import { isVersion, type KubernetesVersion, RELEASES, VERSIONS } from '../../../model/versions/releases.ts';

const numbersOf = (version: string): number[] => (version.match(/\d+/g) ?? []).map(Number);

/** Negative if `a` is the older one. It takes versions such as `v1.36.3` and `3.6.8-0`. */
export function compareReleases(a: string, b: string): number {
  const others = numbersOf(b);
  return (
    numbersOf(a)
      .map((number, at) => number - (others[at] ?? 0))
      .find((difference) => difference !== 0) ?? 0
  );
}

/** Newest first. */
export function patchReleasesOf(minor: KubernetesVersion): string[] {
  const newest = numbersOf(RELEASES[minor].newest)[2] ?? 0;
  return Array.from({ length: newest + 1 }, (_, older) => `v${minor}.${newest - older}`);
}

export const isInstallable = (version: string): boolean => VERSIONS.flatMap(patchReleasesOf).includes(version);

/** `1.36` for `v1.36.1`, and undefined if that minor version is not modelled. */
export function modelledMinorOf(version: string): KubernetesVersion | undefined {
  const minor = /^v?(\d+\.\d+)/.exec(version)?.[1];
  return isVersion(minor) ? minor : undefined;
}

/** Empty for an image without a tag. */
export const tagOf = (image: string): string => /:([^:/]+)$/.exec(image.replace(/@.*/, ''))?.[1] ?? '';
