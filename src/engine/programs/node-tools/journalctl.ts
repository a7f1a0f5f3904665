import type { Event } from '../../../model/api/generated/types.ts';
import { timeOf } from '../../api/time.ts';
import type { KubeletState } from '../../components/kubelet/state.ts';
import type { Service } from '../../components/machine/messages.ts';
import { pidOf, readJournal } from '../../os/node/journal.ts';
import { formatDate } from '../../os/shell/date.ts';
import { Failure } from '../../os/shell/failure.ts';
import { matchesPattern, regex } from '../../os/shell/regex.ts';
import { print } from '../../os/shell/tools/io.ts';
import { readCommandLine, type Usage } from '../../os/shell/tools/usage.ts';
import { networkOf } from '../../packets/machine-network.ts';
import { type NodeIo, type NodeWorld, only, wholeNumber } from './tool.ts';

type Unit = Service | 'kernel';

export const UNITS: readonly Service[] = ['kubelet', 'containerd'];
export const TITLES = { kubelet: 'kubelet: The Kubernetes Node Agent', containerd: 'containerd container runtime' };

/** When the unit's process was started; undefined when none runs. */
export const startOf = ({ kernel, config }: NodeWorld, unit: string): number | undefined =>
  kernel.processes.get(`${unit}@${config.name}`)?.startedAt;

export const unitNamed = (name: string): Service | undefined =>
  /^(kubelet|containerd)(\.service)?$/.exec(name)?.[1] as Service | undefined;

export const JOURNALCTL: Usage = {
  options: `u|unit= t|identifier= k|dmesg n|lines= r|reverse S|since= U|until= b|boot g|grep= o|output= f|follow
    q|quiet`,
  implied: 'x|catalog e|pager-end l|full a|all no-pager utc system',
  ignored: 'p|priority=',
};

interface Entry {
  readonly at: number;
  readonly text: string;
}

const FORMATS: Readonly<Record<string, (entry: Entry, host: string) => string>> = {
  short: ({ at, text }, host) => `${formatDate(at, '%b %d %H:%M:%S')} ${host} ${text}`,
  'short-iso': ({ at, text }, host) => `${formatDate(at, '%Y-%m-%dT%H:%M:%S')}+0000 ${host} ${text}`,
  cat: ({ text }) => text.replace(/^\S+: /, ''),
};

/** The last start of each unit, the errors that the node has recorded, and the events that the kubelet has reported. */
export function journalctl(argv: readonly string[], io: NodeIo): number {
  const node = io.world;
  const { has, value, values } = readCommandLine(argv, io, JOURNALCTL);
  const format = value('output') ?? 'short';
  if (!Object.hasOwn(FORMATS, format)) throw only(`the formats ${Object.keys(FORMATS).join(', ')}`);
  const named = values('unit').flatMap(
    (name) => unitNamed(name) ?? UNITS.filter((unit) => matchesPattern(`${unit}.service`, name)),
  );
  const chosen: readonly Unit[] = has('unit') ? [...new Set(named)] : [...UNITS, 'kernel'];
  const units = chosen.filter((unit) => !has('dmesg') || unit === 'kernel');
  const bootedAt = has('boot') ? startOf(node, 'machine') : undefined;
  const since = Math.max(bootedAt ?? -Infinity, momentOf(value('since'), node.wallNow) ?? -Infinity);
  const until = momentOf(value('until'), node.wallNow) ?? Number.POSITIVE_INFINITY;
  const pattern = value('grep') ?? '';
  const wanted = regex(pattern, 'extended', pattern === pattern.toLowerCase());
  const all = entriesOf(node, units)
    .filter(({ at, text }) => at >= since && at <= until && wanted.test(text))
    .filter(({ text }) => !has('identifier') || values('identifier').includes(text.replace(/[[:].*/s, '')));
  const lines = value('lines') ?? (has('follow') ? '10' : 'all');
  const shown = all.slice(lines === 'all' ? 0 : Math.max(0, all.length - wholeNumber(lines, '--lines')));
  if (has('reverse')) shown.reverse();
  print(
    io,
    shown.map((entry) => FORMATS[format]?.(entry, node.config.name) ?? ''),
  );
  if (all.length === 0 && !has('quiet')) print(io, ['-- No entries --']);
  if (has('follow')) io.err('journalctl: this model cannot follow the journal; kubectl events -w shows the same.');
  return 0;
}

const DAY_MS = 86_400_000;
const UNIT_MS: Readonly<Record<string, number>> = { s: 1000, m: 60_000, h: 3_600_000, d: DAY_MS };

/** Reads a time such as `5 min ago`, `-1h`, `today` or `2026-01-01 00:05`. Source: systemd.time(7) */
function momentOf(text: string | undefined, now: number): number | undefined {
  if (text === undefined) return undefined;
  const today = Math.floor(now / DAY_MS) * DAY_MS;
  const named = new Map(Object.entries({ now, today, yesterday: today - DAY_MS })).get(text);
  if (named !== undefined) return named;
  const [, count, unit = ''] =
    /^(?=-|.* ago$)-?(\d+) ?(s|sec|second|m|min|minute|h|hr|hour|d|day)s?( ago)?$/.exec(text) ?? [];
  if (count !== undefined) return now - Number(count) * (UNIT_MS[unit.charAt(0)] as number);
  const [whole, date = formatDate(now, '%Y-%m-%d'), time = '00:00', seconds = ':00'] =
    /^(\d{4}-\d\d-\d\d)? ?(?:(\d\d:\d\d)(:\d\d)?)?$/.exec(text) ?? [];
  const at = whole ? timeOf(`${date}T${time}${seconds}Z`) : undefined;
  if (at === undefined) throw new Failure(`Failed to parse timestamp: ${text}`);
  return at;
}

export const journalOf = (node: NodeWorld, units: readonly Unit[]): string[] =>
  entriesOf(node, units).map((entry) => FORMATS.short?.(entry, node.config.name) ?? '');

const START_PLACES = ['server.go:525', 'server.go:1257', 'kubelet.go:2501'];

function entriesOf(node: NodeWorld, units: readonly Unit[]): Entry[] {
  const host = node.config.name;
  const entries = units.flatMap((unit) => {
    const at = startOf(node, unit);
    return at === undefined || unit === 'kernel'
      ? []
      : [
          {
            at,
            text: `systemd[1]: Started ${unit}.service - ${TITLES[unit]}.`,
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
    const version = `"Kubelet version" kubeletVersion="${node.kernel.state<KubeletState>(`kubelet@${host}`)?.config.kubeletVersion}"`;
    const lines = [version, '"Started kubelet"', '"Starting kubelet main sync loop"'];
    entries.push(...lines.map((said, n) => klog(since, START_PLACES[n] ?? '', said)));
  }
  for (const event of units.includes('kubelet') ? (node.site.list('Event') as readonly Event[]) : []) {
    const { source, involvedObject, type, reason, message } = event;
    if (source?.component !== 'kubelet' || source.host !== host) continue;
    const second = timeOf(event.lastTimestamp) ?? 0;
    // An Event knows only its second, and comes after the start that it follows from.
    const at = since !== undefined && since > second && since < second + 1000 ? since : second;
    const object = [involvedObject.namespace, involvedObject.name].filter(Boolean).join('/');
    const said = `object="${object}" kind="${involvedObject.kind}" type="${type}" reason="${reason}" message=${JSON.stringify(message)}`;
    entries.push(klog(at, 'event.go:389', `"Event occurred" ${said}`));
  }
  const recorded = readJournal(networkOf(node.kernel, host).runtime?.files);
  entries.push(...recorded.filter(({ unit }) => units.includes(unit as Unit)));
  return entries.sort((a, b) => a.at - b.at);
}
