/** `docker top` and `docker stats`. Source: docker/cli cli/command/container/top.go and formatter_stats.go */
import { NotModelled, warn } from '../../../os/shell/assumptions.ts';
import { formatDate } from '../../../os/shell/date.ts';
import type { Options } from '../../../os/shell/tools/options.ts';
import type { Io, Process } from '../../../os/shell/world.ts';
import { Struct } from '../../go-template/values.ts';
import { align } from '../../kubectl/print/tab-writer.ts';
import type { Run } from '../../laptop/program.ts';
import { containerNamed, DaemonError, isOwn } from '../containers.ts';
import type { Activity } from '../daemon/messages.ts';
import { allIn, type DockerHost } from '../describe.ts';
import { listed } from '../format.ts';
import type { LaptopContainer } from '../laptop-containers.ts';
import { askDaemon } from './client.ts';

export function* top(io: Io, { id, state }: LaptopContainer, { operands }: Options): Run {
  if (state !== 'running') throw new DaemonError(`container ${id} is not running`);
  if (operands.length > 1) throw new NotModelled('passing options of ps to docker top');
  const { processes } = yield* askDaemon('activity', { id });
  const rows = processes.map((one) => cellsOf(one, io.world.wallNow));
  const lines = [['UID', 'PID', 'PPID', 'C', 'STIME', 'TTY', 'TIME', 'CMD'], ...rows].map(
    (row) => `${row.join('\t')}\n`,
  );
  io.out(align(lines.join(''), { minWidth: 20, padding: 3 }));
  return 0;
}

function cellsOf({ uid, pid, parent = 0, argv, startedAt, cpuMillis = 0 }: Process, now: number): (string | number)[] {
  const cpuMs = ((now - (startedAt ?? now)) * cpuMillis) / 1000;
  return [
    uid || 'root',
    pid,
    parent,
    Math.min(99, Math.floor(cpuMillis / 10)),
    formatDate(startedAt ?? now, '%H:%M'),
    '?',
    formatDate(cpuMs, '%H:%M:%S'),
    argv.join(' ').replace(/\s/g, ' ') || '[not modelled]',
  ];
}

const TABLE =
  'table {{.ID}}\t{{.Name}}\t{{.CPUPerc}}\t{{.MemUsage}}\t{{.MemPerc}}\t{{.NetIO}}\t{{.BlockIO}}\t{{.PIDs}}';

const TITLES = new Struct('formatter.SubHeaderContext', {
  fields: {
    BlockIO: 'BLOCK I/O',
    CPUPerc: 'CPU %',
    Container: 'CONTAINER',
    ID: 'CONTAINER ID',
    MemPerc: 'MEM %',
    MemUsage: 'MEM USAGE / LIMIT',
    Name: 'NAME',
    NetIO: 'NET I/O',
    PIDs: 'PIDS',
  },
});

/** Docker shows this for a figure that it does not have. */
const NO_VALUE = '--';

export function* stats(io: Io, { operands, has, value }: Options, host: DockerHost): Run {
  const chosen =
    operands.length > 0
      ? operands.map((name) => containerNamed(allIn(host), name))
      : allIn(host).filter((one) => !isOwn(one) || one.state === 'running' || has('all'));
  if (!has('no-stream')) warn(io, 'refreshing this table', 'it is printed once');
  if (!chosen.every(isOwn)) warn(io, "measuring the cluster's nodes", 'they are left out');
  const rows: Struct[] = [];
  for (const one of chosen.filter(isOwn).toReversed())
    rows.push(rowOf(one, yield* askDaemon('activity', { id: one.id }), has('no-trunc')));
  const format = value('format') ?? 'table';
  io.out(listed(format === 'table' ? TABLE : format, TITLES, rows));
  return 0;
}

function rowOf({ id, name }: LaptopContainer, activity: Activity, isWhole: boolean): Struct {
  const { cpuMillis, memoryBytes, memoryLimitBytes, processes } = activity;
  const shownId = isWhole ? id : id.slice(0, 12);
  const fields = {
    BlockIO: NO_VALUE,
    CPUPerc: `${(cpuMillis / 10).toFixed(2)}%`,
    Container: shownId,
    ID: shownId,
    MemPerc: `${((100 * memoryBytes) / (memoryLimitBytes || 1)).toFixed(2)}%`,
    MemUsage: `${binarySize(memoryBytes)} / ${binarySize(memoryLimitBytes)}`,
    Name: name,
    NetIO: NO_VALUE,
    PIDs: String(processes.length),
  };
  return new Struct('container.statsContext', { fields });
}

/** Such as `12.5MiB`. */
function binarySize(bytes: number): string {
  const power = Math.min(3, Math.floor(Math.log2(Math.max(1, bytes)) / 10));
  return `${Number((bytes / 1024 ** power).toPrecision(4))}${['B', 'KiB', 'MiB', 'GiB'][power]}`;
}
