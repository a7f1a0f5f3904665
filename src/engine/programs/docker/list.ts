/** `docker ps`. Source: docker/cli cli/command/container/list.go and cli/command/formatter/container.go */
import { NotModelled } from '../../os/shell/assumptions.ts';
import { formatDate } from '../../os/shell/date.ts';
import { Failure } from '../../os/shell/failure.ts';
import { regex } from '../../os/shell/regex.ts';
import type { Options } from '../../os/shell/tools/options.ts';
import type { Io } from '../../os/shell/world.ts';
import { Struct } from '../go-template/values.ts';
import type { Run } from '../laptop/program.ts';
import { humanDuration } from '../node-tools/human-duration.ts';
import { DaemonError } from './containers.ts';
import type { DockerHost } from './describe.ts';
import { listed } from './format.ts';
import { findImage, type LocalImage, localImages } from './local-images.ts';
import { type Summary, summariesOf } from './summary.ts';

const TABLE = 'table {{.ID}}\t{{.Image}}\t{{.Command}}\t{{.RunningFor}}\t{{.Status}}\t{{.Ports}}\t{{.Names}}';
const STATES = ['created', 'restarting', 'running', 'removing', 'paused', 'exited', 'dead'];
const SHORT_COMMAND = 20;

const TITLES = new Struct('formatter.SubHeaderContext', {
  fields: {
    Command: 'COMMAND',
    CreatedAt: 'CREATED AT',
    ID: 'CONTAINER ID',
    Image: 'IMAGE',
    Labels: 'LABELS',
    Mounts: 'MOUNTS',
    Names: 'NAMES',
    Networks: 'NETWORKS',
    Ports: 'PORTS',
    RunningFor: 'CREATED',
    State: 'STATE',
    Status: 'STATUS',
  },
  methods: { Label: ['s', (name) => name.replace(/.*\./, '').replace(/[-_]/g, ' ')] },
});

export function* list(io: Io, { has, value, values }: Options, host: DockerHost): Run {
  const last = has('latest') ? 1 : Number(value('last') ?? -1);
  if (!Number.isInteger(last)) throw new Failure(`invalid argument "${value('last')}" for "-n, --last" flag`, 125);
  const filters = values('filter');
  const showsAll = has('all') || last > 0 || filters.some((filter) => filter.startsWith('status='));
  const images = yield* localImages();
  const rows = summariesOf(host, io.world.now, images)
    .filter((one) => passes(one, filters, images) && (showsAll || !['created', 'exited'].includes(one.state)))
    .toReversed()
    .slice(0, last > 0 ? last : undefined)
    .map((one) => rowOf(one, io.world.now, has('no-trunc')));
  const format = value('format') ?? 'table';
  if (has('quiet') && has('format'))
    io.err('WARNING: Ignoring custom format, because both --format and --quiet are set.');
  io.out(listed(has('quiet') ? '{{.ID}}' : format === 'table' ? TABLE : format, TITLES, rows));
  return 0;
}

/** A container needs all of the labels, and one of the values of each other filter. */
function passes(one: Summary, filters: readonly string[], images: readonly LocalImage[]): boolean {
  const results = filters.map((filter) => {
    const [name = '', wanted] = filter.split(/=(.*)/s);
    if (wanted === undefined)
      throw new Failure(
        `invalid argument "${filter}" for "-f, --filter" flag: bad format of filter (expected name=value)`,
        125,
      );
    return { group: name === 'label' ? filter : name, fits: fits(one, name, wanted, images) };
  });
  return results.every(({ group }) => results.some((other) => other.group === group && other.fits));
}

function fits(one: Summary, filter: string, wanted: string, images: readonly LocalImage[]): boolean {
  switch (filter) {
    case 'name':
      return [one.name, `/${one.name}`].some((name) => regex(wanted).test(name));
    case 'id':
      return one.id.startsWith(wanted);
    case 'label':
      return Object.entries(one.labels).some(([name, text]) => [name, `${name}=${text}`].includes(wanted));
    case 'status':
      if (!STATES.includes(wanted)) throw new DaemonError(`invalid filter 'status=${wanted}'`);
      return one.state === wanted;
    case 'exited':
      return one.state === 'exited' && one.exitCode === Number(wanted);
    case 'ancestor':
      return one.imageId ? findImage(images, wanted)?.id === one.imageId : one.image === wanted;
    case 'network':
      return one.networks.includes(wanted);
    case 'volume':
      return one.mounts.includes(wanted);
    default:
      throw new NotModelled(`the filter ${filter} of docker ps`);
  }
}

function rowOf(one: Summary, now: number, isWhole: boolean): Struct {
  const { command, labels } = one;
  const isShort = isWhole || command.length <= SHORT_COMMAND;
  return new Struct('*formatter.ContainerContext', {
    fields: {
      Command: JSON.stringify(isShort ? command : `${command.slice(0, SHORT_COMMAND - 1)}…`),
      CreatedAt: formatDate(one.createdAt, '%Y-%m-%d %H:%M:%S +0000 UTC'),
      ID: isWhole ? one.id : one.id.slice(0, 12),
      Image: one.image,
      Labels: Object.entries(labels)
        .map((pair) => pair.join('='))
        .join(),
      Mounts: one.mounts.join(),
      Names: one.name,
      Networks: one.networks.join(),
      Ports: one.ports,
      RunningFor: `${humanDuration(now - one.createdAt)} ago`,
      State: one.state,
      Status: one.status,
    },
    methods: { Label: ['s', (name) => (Object.hasOwn(labels, name) ? labels[name] : '')] },
  });
}
