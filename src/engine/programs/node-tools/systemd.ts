import type { Event } from '../../../model/api/generated/types.ts';
import { timeOf } from '../../api/time.ts';
import type { Service } from '../../components/machine/messages.ts';
import type { MachineState } from '../../components/machine/state.ts';
import { hash32 } from '../../kernel/random.ts';
import { formatDate } from '../shell/date.ts';
import { print } from '../shell/tools/io.ts';
import { readOptions } from '../shell/tools/options.ts';
import { fail, type NodeIo, type NodeWorld, only } from './tool.ts';

export const UNITS = {
  kubelet: {
    title: 'kubelet: The Kubernetes Node Agent',
    command: '/usr/bin/kubelet --kubeconfig=/etc/kubernetes/kubelet.conf --config=/var/lib/kubelet/config.yaml',
  },
  containerd: { title: 'containerd container runtime', command: '/usr/local/bin/containerd' },
} as const;

/** The old process is gone before the new one starts. */
const RESTART_MS = 10;

/** A process keeps its number as long as it lives. */
export const pidOf = (what: string, startedAt: number): number => 300 + (hash32(`${what} ${startedAt}`) % 29_000);

/** When the unit's process was started; undefined when none runs. */
export const startOf = ({ kernel, config }: NodeWorld, unit: string): number | undefined =>
  kernel.processes.get(`${unit}@${config.name}`)?.startedAt;

const unitNamed = (name: string): Service | undefined =>
  /^(kubelet|containerd)(\.service)?$/.exec(name)?.[1] as Service | undefined;

/** Shows, stops and starts the kubelet and containerd. */
export function systemctl(argv: readonly string[], io: NodeIo): number {
  const node = io.world;
  const options = readOptions(argv, 'n lines');
  const [verb = '', name = ''] = options.operands;
  if (verb === 'daemon-reload') return 0;
  if (!['status', 'is-active', 'is-enabled', 'start', 'stop', 'restart', 'enable'].includes(verb) || name === '')
    throw only('status, is-active, start, stop and restart, for kubelet and containerd');
  const service = unitNamed(name);
  if (service === undefined || node.config.kubeletVersion === '')
    return fail(io, `Unit ${name.replace(/\.service$/, '')}.service could not be found.`, 4);
  const code = startOf(node, service) === undefined ? 3 : 0;
  if (verb === 'status') return print(io, statusOf(node, service)) || code;
  if (verb === 'is-active') return print(io, [code === 0 ? 'active' : 'inactive']) || code;
  if (verb === 'is-enabled') return print(io, ['enabled']);
  if (verb === 'stop' || verb === 'restart') node.tell('machine', { type: 'systemctl', action: 'stop', service });
  if (verb.endsWith('start') || options.has('now'))
    node.tell('machine', { type: 'systemctl', action: 'start', service }, RESTART_MS);
  return 0;
}

function statusOf(node: NodeWorld, unit: Service): string[] {
  const { kernel, config } = node;
  const since = startOf(node, unit);
  const head = [
    `${since === undefined ? '○' : '●'} ${unit}.service - ${UNITS[unit].title}`,
    `     Loaded: loaded (/etc/systemd/system/${unit}.service; enabled; preset: enabled)`,
  ];
  const isComing = kernel.state<MachineState>(`machine@${config.name}`)?.services[unit] === 'restarting';
  if (since === undefined)
    return [...head, `     Active: ${isComing ? 'activating (auto-restart)' : 'inactive (dead)'}`];
  const seconds = Math.floor((kernel.now - since) / 1000);
  const ago = seconds < 60 ? `${seconds}s` : `${Math.floor(seconds / 60)}min`;
  return [
    ...head,
    `     Active: active (running) since ${formatDate(since, '%a %Y-%m-%d %H:%M:%S %Z')}; ${ago} ago`,
    `   Main PID: ${pidOf(unit, since)} (${unit})`,
    `     CGroup: /${unit === 'kubelet' ? unit : 'system'}.slice/${unit}.service`,
    `             └─${pidOf(unit, since)} ${UNITS[unit].command}`,
    '',
    ...journalOf(node, [unit]).slice(-10),
  ];
}

/** The last start of each unit, and the events that the kubelet has reported. */
export function journalctl(argv: readonly string[], io: NodeIo): number {
  const node = io.world;
  const options = readOptions(argv, 'u unit n lines S since o output p');
  const units = (options.has('u', 'unit') ? options.values('u', 'unit') : Object.keys(UNITS)).flatMap(
    (name) => unitNamed(name) ?? [],
  );
  const isFollowed = options.has('f', 'follow');
  const found = journalOf(node, units).slice(-Number(options.value('n', 'lines') ?? (isFollowed ? 10 : 0)));
  print(io, found.length === 0 ? ['-- No entries --'] : options.has('r') ? found.reverse() : found);
  if (isFollowed) io.err('journalctl: this model cannot follow the journal; kubectl events -w shows the same.');
  return 0;
}

const START_PLACES = ['server.go:525', 'server.go:1257', 'kubelet.go:2501'];

function journalOf(node: NodeWorld, units: readonly Service[]): string[] {
  const host = node.config.name;
  const entries = units.flatMap((unit) => {
    const at = startOf(node, unit);
    return at === undefined
      ? []
      : [
          {
            at: at - (((at % 1000) + 1000) % 1000),
            text: `systemd[1]: Started ${unit}.service - ${UNITS[unit].title}.`,
          },
        ];
  });
  const pid = pidOf('kubelet', startOf(node, 'kubelet') ?? 0);
  const klog = (at: number, place: string, said: string) => ({
    at,
    text: `kubelet[${pid}]: ${formatDate(at, 'I%m%d %H:%M:%S.000000')} ${String(pid).padStart(7)} ${place}] ${said}`,
  });
  const since = units.includes('kubelet') ? startOf(node, 'kubelet') : undefined;
  if (since !== undefined) {
    const version = `"Kubelet version" kubeletVersion="${node.config.kubeletVersion}"`;
    const lines = [version, '"Started kubelet"', '"Starting kubelet main sync loop"'];
    entries.push(...lines.map((said, n) => klog(Math.floor(since / 1000) * 1000, START_PLACES[n] ?? '', said)));
  }
  for (const event of units.includes('kubelet') ? (node.site.list('Event') as readonly Event[]) : []) {
    const { source, involvedObject, type, reason, message } = event;
    if (source?.component !== 'kubelet' || source.host !== host) continue;
    const at = timeOf(event.lastTimestamp) ?? 0;
    const object = [involvedObject.namespace, involvedObject.name].filter(Boolean).join('/');
    const said = `object="${object}" kind="${involvedObject.kind}" type="${type}" reason="${reason}" message=${JSON.stringify(message)}`;
    entries.push(klog(at, 'event.go:389', `"Event occurred" ${said}`));
  }
  return entries
    .sort((a, b) => a.at - b.at)
    .map(({ at, text }) => `${formatDate(at, '%b %d %H:%M:%S')} ${host} ${text}`);
}
