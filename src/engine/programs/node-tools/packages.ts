/** apt and its relatives on a node. */

import { nearestVersion } from '../../../model/versions/releases.ts';
import { HELD_PACKAGES, PACKAGES, programText, repositoryOf, versionIn } from '../../os/node/given-files.ts';
import { compareReleases } from '../../os/node/patch-releases.ts';
import { OWN_PREFIX, warn } from '../../os/shell/assumptions.ts';
import { install } from '../../os/shell/file-system.ts';
import { matchesPattern } from '../../os/shell/regex.ts';
import { linesOf, print } from '../../os/shell/tools/io.ts';
import type { Options } from '../../os/shell/tools/options.ts';
import { MANY, readCommandLine, type Usage } from '../../os/shell/tools/usage.ts';
import type { Io, Programs } from '../../os/shell/world.ts';
import type { Run, TerminalWorld } from '../laptop/program.ts';
import { confirm } from './confirm.ts';
import { offeredReleases, updateLists, whyNotOffered } from './package-sources.ts';
import { fail, only } from './tool.ts';

/**
 * What guides install beside Kubernetes, and every node has.
 * @translate nothing
 */
const PRESENT = `apt-transport-https bash-completion ca-certificates conntrack containerd containerd.io cri-tools curl
  etcd-client faketime gnupg gnupg2 gpg iptables jq kubernetes-cni lsb-release nano openssl socat
  software-properties-common vim wget`.split(/\s+/);

const READING = [
  'Reading package lists... Done',
  'Building dependency tree... Done',
  'Reading state information... Done',
];

const debian = (version: string): string => `${version.slice(1)}-1.1`;
const isOurs = (name: string): boolean => (PACKAGES as readonly string[]).includes(name);
const installed = (io: Io, name: string): string | undefined => versionIn(io.world.readFile(`/usr/bin/${name}`), name);
const held = (io: Io): string[] => linesOf(io.world.readFile(HELD_PACKAGES) ?? '');
const originOf = (version: string): string => `${repositoryOf(nearestVersion(version))}  Packages`;

/** The versions on offer and the installed one, newest first. The first is apt's candidate. */
function versionsOf(io: Io, name: string): string[] {
  const has = installed(io, name);
  return [...new Set([...offeredReleases(io), ...(has ? [has] : [])])].sort((a, b) => compareReleases(b, a));
}

function isUpgradable(io: Io, name: string): boolean {
  const has = installed(io, name);
  return has !== versionsOf(io, name)[0] && has !== undefined;
}

export const packageTools: Programs<TerminalWorld> = {
  apt,
  'apt-get': apt,
  'apt-cache': apt,
  'apt-mark': aptMark,
  dpkg,
};

const CHANGE = 'allow-downgrades allow-change-held-packages s|simulate|dry-run';

export const APT: Usage = {
  options: 'y|yes|assume-yes q|quiet',
  implied: 'no-install-recommends allow-unauthenticated f|fix-broken',
  ignored: 'o|option=',
  commands: {
    update: {},
    install: { options: `${CHANGE} only-upgrade`, ignored: 'reinstall', operands: MANY },
    reinstall: { options: CHANGE, operands: MANY },
    'upgrade|dist-upgrade|full-upgrade': { options: CHANGE, operands: MANY },
    madison: { operands: MANY },
    policy: { operands: MANY },
    show: { options: 'a|all-versions', operands: MANY },
    list: { options: 'a|all-versions installed upgradable|upgradeable', operands: MANY },
  },
};

/** The commands that only one of the other programs has. */
const FOREIGN_COMMAND =
  /\b(apt madison|apt-get (madison|policy|show|list)|apt-cache (update|(re)?install|upgrade|list))$/;

/** `-qq` leaves out the reports of progress, and implies `-y`. */
const isSilent = (options: Options): boolean => options.values('quiet').length > 1;

/** The packages that these names or patterns stand for; all if there are none. */
function packagesNamed(io: Io, patterns: readonly string[]): readonly string[] {
  const fitting = (pattern: string): string[] => PACKAGES.filter((name) => matchesPattern(name, pattern));
  for (const pattern of patterns)
    if (fitting(pattern).length === 0) warn(io, `the package ${pattern}`, 'it is left out');
  return patterns.length > 0 ? [...new Set(patterns.flatMap(fitting))] : PACKAGES;
}

function* apt(argv: readonly string[], io: Io<TerminalWorld>): Run {
  const options = readCommandLine(argv, io, APT);
  const { command: verb, operands: names } = options;
  if (FOREIGN_COMMAND.test(`${argv[0]} ${verb}`)) return fail(io, `E: Invalid operation ${verb}`, 100);
  if (verb === 'reinstall') warn(io, 'reinstalling a package', 'this does the same as install');
  const wanted = verb.endsWith('install') || verb === 'upgrade' ? [] : packagesNamed(io, names);
  switch (verb) {
    case 'update':
      return updateLists(io, isSilent(options));
    case 'install':
    case 'reinstall':
      return yield* installPackages(io, names, options);
    case 'upgrade':
      return yield* installPackages(
        io,
        [
          ...names,
          ...PACKAGES.filter(
            (name) =>
              !names.some((word) => word.startsWith(name)) && !held(io).includes(name) && isUpgradable(io, name),
          ),
        ],
        options,
      );
    case 'madison':
      return print(
        io,
        wanted.flatMap((name) =>
          offeredReleases(io).map((version) => `${name.padStart(10)} | ${debian(version)} | ${originOf(version)}`),
        ),
      );
    case 'policy':
      return print(
        io,
        wanted.flatMap((name) => policyOf(io, name)),
      );
    case 'show':
      return print(
        io,
        wanted.flatMap((name) =>
          versionsOf(io, name)
            .slice(0, options.has('a') ? undefined : 1)
            .map((version) => `Package: ${name}\nVersion: ${debian(version)}\n`),
        ),
      );
    default:
      return print(io, ['Listing... Done', ...wanted.flatMap((name) => listed(io, name, options))]);
  }
}

function policyOf(io: Io, name: string): string[] {
  const has = installed(io, name);
  const versions = versionsOf(io, name);
  const offered = offeredReleases(io);
  const shown = (version: string | undefined): string => (version ? debian(version) : '(none)');
  const rows = versions.map((version) => {
    const priority = offered.includes(version) ? 500 : 100;
    const origin = offered.includes(version) ? originOf(version) : '/var/lib/dpkg/status';
    return ` ${version === has ? '***' : '   '} ${debian(version)} ${priority}\n        ${priority} ${origin}`;
  });
  return [`${name}:\n  Installed: ${shown(has)}\n  Candidate: ${shown(versions[0])}\n  Version table:`, ...rows];
}

function listed(io: Io, name: string, options: Options): string[] {
  const has = installed(io, name);
  const [newest] = versionsOf(io, name);
  if (newest === undefined) return [];
  const line = (version: string): string => {
    const remark =
      version === has ? ' [installed]' : version === newest && has ? ` [upgradable from: ${debian(has)}]` : '';
    return `${name}/unknown ${debian(version)} amd64${remark}`;
  };
  if ((options.has('installed') && !has) || (options.has('upgradable') && !isUpgradable(io, name))) return [];
  if (options.has('all-versions')) return versionsOf(io, name).map(line);
  return [line(has && options.has('installed') ? has : newest)];
}

function* installPackages(io: Io<TerminalWorld>, words: readonly string[], options: Options): Run {
  const report = (lines: readonly string[]): number => print(io, isSilent(options) ? [] : lines);
  report(READING);
  const changes: { name: string; from: string | undefined; to: string }[] = [];
  for (const word of words) {
    const [name = '', pattern = '*'] = word.split('=');
    if (PRESENT.includes(name)) {
      if (pattern !== '*') warn(io, `the version ${pattern} of ${name}`, 'it has no effect');
      report([`${name} is already the newest version.`]);
      continue;
    }
    if (!isOurs(name))
      return fail(
        io,
        `E: Unable to locate package ${name}\n${OWN_PREFIX}the model's repository has only ${PACKAGES.join(', ')}.`,
        100,
      );
    const to = versionsOf(io, name).find((version) => matchesPattern(debian(version), pattern));
    if (to === undefined)
      return fail(io, `E: Version '${pattern}' for '${name}' was not found\n${whyNotOffered(io, name, pattern)}`, 100);
    const from = installed(io, name);
    if (from === to) report([`${name} is already the newest version (${debian(to)}).`]);
    else if (!from && options.has('only-upgrade'))
      report([`Skipping ${name}, it is not installed and only upgrades are requested.`]);
    else changes.push({ name, from, to });
  }
  const namesOf = (which: (change: (typeof changes)[0]) => unknown): string[] =>
    changes
      .filter(which)
      .map(({ name }) => name)
      .sort();
  const onHold = namesOf(({ name }) => held(io).includes(name));
  const added = namesOf(({ from }) => !from);
  const raised = namesOf(({ from, to }) => from && compareReleases(from, to) < 0);
  const lowered = namesOf(({ from, to }) => from && compareReleases(from, to) > 0);
  const lists = {
    'held packages will be changed': onHold,
    'NEW packages will be installed': added,
    'packages will be upgraded': raised,
    'packages will be DOWNGRADED': lowered,
  };
  for (const [title, names] of Object.entries(lists))
    if (names.length > 0) report([`The following ${title}:`, `  ${names.join(' ')}`]);
  const behind = PACKAGES.filter(
    (name) => (changes.find((one) => one.name === name)?.to ?? installed(io, name)) !== versionsOf(io, name)[0],
  ).length;
  const down = lowered.length > 0 ? `${lowered.length} downgraded, ` : '';
  report([
    `${raised.length} upgraded, ${added.length} newly installed, ${down}0 to remove and ${behind} not upgraded.`,
  ]);
  if (options.has('simulate'))
    return print(
      io,
      changes.map(({ name, to }) => `Inst ${name} (${debian(to)})`),
    );
  if (options.has('yes') || isSilent(options)) {
    if (lowered.length > 0 && !options.has('allow-downgrades'))
      return fail(io, 'E: Packages were downgraded and -y was used without --allow-downgrades.', 100);
    if (onHold.length > 0 && !options.has('allow-change-held-packages'))
      return fail(io, 'E: Held packages were changed and -y was used without --allow-change-held-packages.', 100);
  } else if (onHold.length + lowered.length > 0 && !(yield* confirm(io, 'Do you want to continue? [Y/n] ', true)))
    return fail(io, 'Abort.');
  print(
    io,
    changes.map(
      ({ name, from, to }) => `Unpacking ${name} (${debian(to)})${from ? ` over (${debian(from)})` : ''} ...`,
    ),
  );
  install(io.world, Object.fromEntries(changes.map(({ name, to }) => [`/usr/bin/${name}`, programText(name, to)])));
  for (const { name } of changes) io.world.change(`/usr/bin/${name}`, { mode: 0o755 });
  return print(
    io,
    changes.map(({ name, to }) => `Setting up ${name} (${debian(to)}) ...`),
  );
}

function aptMark(argv: readonly string[], io: Io): number {
  const commands = { hold: { operands: MANY }, unhold: { operands: MANY }, showhold: {} };
  const { command: verb, operands: names } = readCommandLine(argv, io, { commands });
  if (verb === 'showhold') return print(io, held(io).sort());
  const unknown = names.find((name) => !isOurs(name) && !PRESENT.includes(name));
  if (unknown || names.length === 0)
    return fail(io, `${unknown ? `E: Unable to locate package ${unknown}\n` : ''}E: No packages found`, 100);
  const before = held(io);
  const after = [...before.filter((name) => !names.includes(name)), ...(verb === 'hold' ? names : [])];
  install(io.world, { [HELD_PACKAGES]: after.map((name) => `${name}\n`).join('') });
  return print(
    io,
    names.map((name) => {
      if (verb === 'hold') return `${name} ${before.includes(name) ? 'was already set' : 'set'} on hold.`;
      return before.includes(name) ? `Canceled hold on ${name}.` : `${name} was already not on hold.`;
    }),
  );
}

function dpkg(argv: readonly string[], io: Io): number {
  const { has, operands } = readCommandLine(argv, io, { options: 'l|list print-architecture', operands: MANY });
  if (has('print-architecture') && argv.length > 2)
    return fail(io, 'dpkg: error: --print-architecture takes no arguments', 2);
  if (has('print-architecture')) return print(io, ['amd64']);
  if (!has('list')) throw only('dpkg -l');
  const names = packagesNamed(io, operands);
  return print(
    io,
    names.flatMap((name) => {
      const version = installed(io, name);
      return version ? `${held(io).includes(name) ? 'h' : 'i'}i  ${name}  ${debian(version)}  amd64` : [];
    }),
  );
}
