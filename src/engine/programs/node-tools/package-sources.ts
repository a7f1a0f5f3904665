/** Where apt finds Kubernetes. Each minor version has a repository of its own. */
import { type KubernetesVersion, VERSIONS } from '../../../model/versions/releases.ts';
import { PACKAGE_LISTS, PACKAGE_SOURCE, repositoryOf } from '../../os/node/given-files.ts';
import { modelledMinorOf, patchReleasesOf } from '../../os/node/patch-releases.ts';
import { OWN_PREFIX } from '../../os/shell/assumptions.ts';
import { install } from '../../os/shell/file-system.ts';
import { print } from '../../os/shell/tools/io.ts';
import type { Io } from '../../os/shell/world.ts';

const SOURCES = '/etc/apt/sources.list';
const MODELLED = `the model has the repositories of ${VERSIONS.join(', ')}`;

/** The releases that apt can install, newest first. */
export function offeredReleases(io: Io): string[] {
  const named = namedIn(sourcesOf(io));
  // Guides for other versions can be followed with the packages that the node knows already.
  const usable = fetched(io).filter((minor) => named.length === 0 || named.includes(minor));
  return usable.toReversed().flatMap(patchReleasesOf);
}

/** `apt-get update` */
export function updateLists(io: Io, isSilent: boolean): number {
  const named = namedIn(sourcesOf(io));
  const before = fetched(io);
  const after = named.length > 0 ? named : before;
  if (named.length === 0)
    io.err(`${OWN_PREFIX}${MODELLED}. No source names one of them, so the list of packages stays as it is.`);
  if (after.join() !== before.join())
    install(io.world, { [PACKAGE_LISTS]: after.map((minor) => `${repositoryOf(minor)}\n`).join('') });
  if (isSilent) return 0;
  return print(io, [
    'Hit:1 http://deb.debian.org/debian bookworm InRelease',
    ...after.map(
      (minor, at) => `${before.includes(minor) ? 'Hit' : 'Get'}:${at + 2} ${repositoryOf(minor)}  InRelease`,
    ),
    'Reading package lists... Done',
  ]);
}

/** The model's advice when a version of a package is not found. */
export function whyNotOffered(io: Io, name: string, version: string): string {
  const minor = modelledMinorOf(version);
  if (minor === undefined) return `${OWN_PREFIX}${MODELLED}; apt-cache madison ${name} lists what can be installed.`;
  if (offeredReleases(io).some((one) => modelledMinorOf(one) === minor))
    return `${OWN_PREFIX}apt-cache madison ${name} lists the patch releases that the model has.`;
  return `${OWN_PREFIX}each minor version has its own repository. Name v${minor} in ${PACKAGE_SOURCE}, and run apt-get update.`;
}

/** The text of all files with sources, without their comments. */
function sourcesOf({ world }: Io): string {
  const names = (world.list(`${SOURCES}.d`) ?? []).filter((name) => /\.(list|sources)$/.test(name));
  return [SOURCES, ...names.map((name) => `${SOURCES}.d/${name}`)]
    .map((path) => world.readFile(path) ?? '')
    .join('\n')
    .replace(/#.*/g, '');
}

const namedIn = (text: string): KubernetesVersion[] => VERSIONS.filter((minor) => text.includes(repositoryOf(minor)));

const fetched = ({ world }: Io): KubernetesVersion[] => namedIn(world.readFile(PACKAGE_LISTS) ?? '');
