import type { Event } from '../../../model/api/generated/types.ts';
import { timeOf } from '../../api/time.ts';
import type { Service, ServiceRequest } from '../../components/machine/messages.ts';
import type { MachineState } from '../../components/machine/state.ts';
import { hash32 } from '../../kernel/random.ts';
import { formatDate } from '../shell/date.ts';
import { readOptions } from '../shell/tools/options.ts';
import { failure, lines, only, type Tool, type Visit } from './tool.ts';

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
export const startOf = ({ kernel, config }: Visit, unit: string): number | undefined =>
  kernel.processes.get(`${unit}@${config.name}`)?.startedAt;

const unitNamed = (name: string): Service | undefined =>
  /^(kubelet|containerd)(\.service)?$/.exec(name)?.[1] as Service | undefined;

/** Shows, stops and starts the kubelet and containerd. */
export const systemctl: Tool = (visit, argv) => {
  const options = readOptions(argv, 'n lines');
  const [verb = '', name = ''] = options.operands;
  if (verb === 'daemon-reload') return {};
  if (!['status', 'is-active', 'is-enabled', 'start', 'stop', 'restart', 'enable'].includes(verb) || name === '')
    return only('systemctl', 'status, is-active, start, stop and restart, for kubelet and containerd');
  const service = unitNamed(name);
  if (service === undefined || visit.config.kubeletVersion === '')
    return failure(`Unit ${name.replace(/\.service$/, '')}.service could not be found.`, 4);
  const code = startOf(visit, service) === undefined ? 3 : 0;
  if (verb === 'status') return { ...lines(statusOf(visit, service)), code };
  if (verb === 'is-active') return { ...lines([code === 0 ? 'active' : 'inactive']), code };
  if (verb === 'is-enabled') return lines(['enabled']);
  if (verb === 'stop' || verb === 'restart')
    visit.tell<ServiceRequest>('machine', { type: 'systemctl', action: 'stop', service });
  if (verb.endsWith('start') || options.has('now'))
    visit.tell<ServiceRequest>('machine', { type: 'systemctl', action: 'start', service }, RESTART_MS);
  return {};
};

function statusOf(visit: Visit, unit: Service): string[] {
  const { kernel, config } = visit;
  const since = startOf(visit, unit);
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
    ...journalOf(visit, [unit]).slice(-10),
  ];
}

/** The last start of each unit, and the events that the kubelet has reported. */
export const journalctl: Tool = (visit, argv) => {
  const options = readOptions(argv, 'u unit n lines S since o output p');
  const units = (options.has('u', 'unit') ? options.values('u', 'unit') : Object.keys(UNITS)).flatMap(
    (name) => unitNamed(name) ?? [],
  );
  const isFollowed = options.has('f', 'follow');
  const found = journalOf(visit, units).slice(-Number(options.value('n', 'lines') ?? (isFollowed ? 10 : 0)));
  const err = isFollowed ? 'journalctl: this model cannot follow the journal; kubectl events -w shows the same.\n' : '';
  return { ...lines(found.length === 0 ? ['-- No entries --'] : options.has('r') ? found.reverse() : found), err };
};

function journalOf(visit: Visit, units: readonly Service[]): string[] {
  const host = visit.config.name;
  const entries = units.flatMap((unit) => {
    const at = startOf(visit, unit);
    return at === undefined
      ? []
      : [
          {
            at: at - (((at % 1000) + 1000) % 1000),
            text: `systemd[1]: Started ${unit}.service - ${UNITS[unit].title}.`,
          },
        ];
  });
  const pid = pidOf('kubelet', startOf(visit, 'kubelet') ?? 0);
  for (const event of units.includes('kubelet') ? (visit.list('Event') as readonly Event[]) : []) {
    const { source, involvedObject, type, reason, message } = event;
    if (source?.component !== 'kubelet' || source.host !== host) continue;
    const at = timeOf(event.lastTimestamp) ?? 0;
    const object = [involvedObject.namespace, involvedObject.name].filter(Boolean).join('/');
    const said = `object="${object}" kind="${involvedObject.kind}" type="${type}" reason="${reason}" message=${JSON.stringify(message)}`;
    entries.push({
      at,
      text: `kubelet[${pid}]: ${formatDate(at, 'I%m%d %H:%M:%S.000000')} ${String(pid).padStart(7)} event.go:389] "Event occurred" ${said}`,
    });
  }
  return entries
    .sort((a, b) => a.at - b.at)
    .map(({ at, text }) => `${formatDate(at, '%b %d %H:%M:%S')} ${host} ${text}`);
}
