import { deepEqual } from '../../api/share.ts';
import type { Service } from '../../components/machine/messages.ts';
import type { MachineState } from '../../components/machine/state.ts';
import type { AsStarted } from '../../nodes/start-kubelet.ts';
import {
  commandOf,
  execStartOf,
  loadedUnitFiles,
  readUnitFiles,
  type UnitFiles,
  unitProblem,
} from '../../nodes/unit.ts';
import { ignoredLine } from '../../os/node/flags.ts';
import { UNIT_FILE, wantedLink } from '../../os/node/given-files.ts';
import { pidOf, readJournal } from '../../os/node/journal.ts';
import { formatDate } from '../../os/shell/date.ts';
import { matchesPattern } from '../../os/shell/regex.ts';
import { print, tree, wordsOf } from '../../os/shell/tools/io.ts';
import { type CommandLine, MANY, readCommandLine, type Usage } from '../../os/shell/tools/usage.ts';
import { networkOf } from '../../packets/machine-network.ts';
import { journalOf, startOf, TITLES, UNITS, unitNamed } from './journalctl.ts';
import { fail, type NodeIo, type NodeWorld, only, wholeNumber } from './tool.ts';

/** The old process is gone before the new one starts. */
const RESTART_MS = 10;

const OF_UNITS: Usage = { operands: MANY };
const LIST: Usage = { options: 't|type= state= failed a|all no-legend', operands: MANY };

export const SYSTEMCTL: Usage = {
  options: 'q|quiet',
  implied: 'l|full no-pager no-block no-ask-password plain system',
  commands: {
    'list-units|': LIST,
    'list-unit-files': LIST,
    'daemon-reload|daemon-reexec': {},
    status: { options: 'n|lines=', operands: MANY },
    'is-active': OF_UNITS,
    'is-enabled': OF_UNITS,
    start: OF_UNITS,
    stop: OF_UNITS,
    restart: OF_UNITS,
    enable: { options: 'now', operands: MANY },
    disable: { options: 'now', operands: MANY },
    cat: OF_UNITS,
  },
};

const CHANGED =
  "Warning: The unit file, source configuration file or drop-ins of kubelet.service changed on disk. Run 'systemctl daemon-reload' to reload units.";

const systemOf = ({ kernel, config }: NodeWorld): MachineState | undefined => kernel.state(`machine@${config.name}`);
const loaded = (node: NodeWorld): UnitFiles => loadedUnitFiles(systemOf(node), node.config);
const isEnabled = (node: NodeWorld, unit: Service): boolean =>
  unit !== 'kubelet' || node.readFile(wantedLink(unit)) !== undefined;

function stateOf(node: NodeWorld, unit: Service): 'active' | 'activating' | 'inactive' {
  if (startOf(node, unit) !== undefined) return 'active';
  return systemOf(node)?.services[unit] === 'restarting' ? 'activating' : 'inactive';
}

/** What the unit's running process was started with. */
export function commandLineOf(node: NodeWorld, unit: Service): readonly string[] {
  if (unit === 'containerd') return ['/usr/local/bin/containerd'];
  const { argv } = node.kernel.state<{ config: Partial<AsStarted> }>(`kubelet@${node.config.name}`)?.config ?? {};
  return argv ?? commandOf(loadedUnitFiles(undefined, node.config), { ...node, readFile: () => undefined }) ?? [];
}

/** Shows, stops and starts the kubelet and containerd. */
export function systemctl(argv: readonly string[], io: NodeIo): number {
  const node = io.world;
  const line = readCommandLine(argv, io, SYSTEMCTL);
  const { command: verb, operands: names } = line;
  if (verb === 'daemon-reload') return reload(node);
  if (verb.startsWith('list-')) return list(io, line);
  if (names.length === 0) throw only(`systemctl ${verb} kubelet and systemctl ${verb} containerd`);
  let status = 0;
  for (const name of names) {
    const unit = unitNamed(name);
    const isMissing =
      unit === undefined ||
      node.config.kubeletVersion === '' ||
      (unit === 'kubelet' && Object.keys(loaded(node)).length === 0);
    status =
      (isMissing
        ? fail(io, `Unit ${name.replace(/\.service$/, '')}.service could not be found.`, 4)
        : act(io, line, unit)) || status;
  }
  return status;
}

function reload(node: NodeWorld): number {
  const unitFiles = readUnitFiles(node);
  if (!deepEqual(unitFiles, loaded(node)))
    node.kernel.update<MachineState>(`machine@${node.config.name}`, (state) => {
      state.unitFiles = unitFiles;
    });
  return 0;
}

function list(io: NodeIo, { command: verb, operands, has, values }: CommandLine): number {
  const node = io.world;
  const rows = UNITS.toSorted().flatMap((unit) => {
    const state = stateOf(node, unit);
    const detail = { active: 'running', activating: 'auto-restart', inactive: 'dead' }[state];
    const cells =
      verb === 'list-units'
        ? `loaded ${state.padEnd(10)} ${detail.padEnd(12)} ${TITLES[unit]}`
        : isEnabled(node, unit)
          ? 'enabled'
          : 'disabled';
    const states = [...values('state').flatMap((list) => list.split(',')), ...(has('failed') ? ['failed'] : [])];
    const isShown =
      (states.length > 0
        ? wordsOf(cells).some((word) => states.includes(word))
        : has('all') || verb !== 'list-units' || state !== 'inactive') &&
      (!has('type') || values('type').join().split(',').includes('service')) &&
      (operands.length === 0 || operands.some((pattern) => matchesPattern(`${unit}.service`, pattern)));
    return isShown ? `${`${unit}.service`.padEnd(19)}${cells}` : [];
  });
  const title =
    verb === 'list-units'
      ? 'UNIT               LOAD   ACTIVE     SUB          DESCRIPTION'
      : 'UNIT FILE          STATE';
  return print(io, has('no-legend', 'quiet') ? rows : [title, ...rows]);
}

function act(io: NodeIo, { command: verb, has, value }: CommandLine, unit: Service): number {
  const node = io.world;
  const isNow = has('now');
  const say = (line: string): number => print(io, has('quiet') ? [] : [line]);
  const isKubelet = unit === 'kubelet';
  const code = stateOf(node, unit) === 'active' ? 0 : 3;
  if (verb === 'is-active') return say(stateOf(node, unit)) || code;
  if (verb === 'is-enabled')
    return say(isEnabled(node, unit) ? 'enabled' : 'disabled') || Number(!isEnabled(node, unit));
  if (!isKubelet && (verb === 'cat' || verb === 'disable')) throw only('the unit file of the kubelet');
  if (verb === 'enable' || verb === 'disable') setEnabled(io, unit, verb === 'enable', has('quiet'));
  if (isKubelet && !deepEqual(readUnitFiles(node), loaded(node))) io.err(CHANGED);
  if (verb === 'status') return print(io, statusOf(node, unit, wholeNumber(value('lines') ?? '10', '--lines'))) || code;
  if (verb === 'cat')
    return print(io, [
      Object.entries(readUnitFiles(node))
        .map(([path, text]) => `# ${path}\n${text}`)
        .join('\n')
        .trimEnd(),
    ]);
  const starts = verb.endsWith('start') || (verb === 'enable' && isNow);
  const problem = starts && isKubelet && unitProblem(loaded(node));
  if (problem)
    return fail(
      io,
      `Failed to ${verb} kubelet.service: ${problem}\nSee system logs and 'systemctl status kubelet.service' for details.`,
    );
  if (verb === 'stop' || verb === 'restart' || (verb === 'disable' && isNow))
    node.tell('machine', { type: 'systemctl', action: 'stop', service: unit });
  if (starts && !isKubelet) reportIgnoredFiles(io);
  if (starts) node.tell('machine', { type: 'systemctl', action: 'start', service: unit }, RESTART_MS);
  return 0;
}

/** Where a real containerd and its unit are configured. A new node has no files there. */
const CONTAINERD_SETTINGS = [
  '/etc/containerd',
  '/etc/systemd/system/containerd.service',
  '/etc/systemd/system/containerd.service.d',
];

function reportIgnoredFiles(io: NodeIo): void {
  for (const path of CONTAINERD_SETTINGS.flatMap((top) => tree(io, top)))
    if (io.world.readFile(path)) io.err(ignoredLine(`the file ${path}`));
}

/** Both enabling and disabling make systemd read the unit files again. */
function setEnabled(io: NodeIo, unit: Service, isOn: boolean, isQuiet: boolean): void {
  const node = io.world;
  const link = wantedLink(unit);
  reload(node);
  if (isOn === isEnabled(node, unit)) return;
  node.makeDirectory(link.replace(/\/[^/]*$/, ''));
  if (isOn) node.writeFile(link, node.readFile(UNIT_FILE) ?? '', false);
  else node.remove(link);
  if (!isQuiet) io.err(isOn ? `Created symlink ${link} → ${UNIT_FILE}.` : `Removed "${link}".`);
}

function statusOf(node: NodeWorld, unit: Service, lines: number): string[] {
  const since = startOf(node, unit);
  const state = stateOf(node, unit);
  const files = unit === 'kubelet' ? loaded(node) : {};
  const [path = `/etc/systemd/system/${unit}.service`, ...dropIns] = Object.keys(files);
  const isBad = unit === 'kubelet' && unitProblem(files) !== undefined;
  const head = [
    `${state === 'inactive' ? '○' : '●'} ${unit}.service - ${TITLES[unit]}`,
    isBad
      ? `     Loaded: bad-setting (Reason: ${unitProblem(files)})`
      : `     Loaded: loaded (${path}; ${isEnabled(node, unit) ? 'enabled' : 'disabled'}; preset: enabled)`,
    ...dropIns.map(
      (one, at) =>
        `${at === 0 ? '    Drop-In: ' : ' '.repeat(13)}${one.replace(/\/([^/]*)$/, `\n${' '.repeat(13)}└─$1`)}`,
    ),
  ];
  const sinceText = (at: number): string => {
    const seconds = Math.max(0, Math.floor((node.kernel.now - at) / 1000));
    return `since ${formatDate(at, '%a %Y-%m-%d %H:%M:%S %Z')}; ${seconds < 60 ? `${seconds}s` : `${Math.floor(seconds / 60)}min`} ago`;
  };
  const journal = lines > 0 ? ['', ...journalOf(node, [unit]).slice(-lines)] : [];
  if (since !== undefined)
    return [
      ...head,
      `     Active: active (running) ${sinceText(since)}`,
      `   Main PID: ${pidOf(unit, since)} (${unit})`,
      `     CGroup: /${unit === 'kubelet' ? unit : 'system'}.slice/${unit}.service`,
      `             └─${pidOf(unit, since)} ${commandLineOf(node, unit).join(' ')}`,
      ...journal,
    ];
  if (state === 'inactive') return [...head, '     Active: inactive (dead)'];
  const exit = readJournal(networkOf(node.kernel, node.config.name).runtime?.files).findLast(({ text }) =>
    text.includes('Main process exited'),
  );
  if (exit === undefined || unit !== 'kubelet') return [...head, '     Active: activating (auto-restart)'];
  const how = `(${exit.text.replace(/.*exited, code/, 'code')})`;
  return [
    ...head,
    `     Active: activating (auto-restart) (Result: exit-code) ${sinceText(exit.at)}`,
    `    Process: ${pidOf(unit, exit.at)} ExecStart=${execStartOf(files)[0]} ${how}`,
    `   Main PID: ${pidOf(unit, exit.at)} ${how}`,
    ...journal,
  ];
}
