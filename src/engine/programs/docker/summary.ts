/** What `docker ps` shows of a container, whether that is a node or one that `docker run` has made. */
import { humanDuration } from '../node-tools/human-duration.ts';
import type { NodeContainer } from './containers.ts';
import {
  bindingsOf,
  commandOf,
  type DockerHost,
  imageOf,
  isConnected,
  labelsOf,
  networkOf,
  type PortBinding,
  placeOf,
  portsOf,
} from './describe.ts';
import type { LaptopContainer } from './laptop-containers.ts';
import { findImage, type LocalImage } from './local-images.ts';

export interface Summary {
  readonly id: string;
  readonly name: string;
  readonly image: string;
  readonly imageId?: string;
  readonly command: string;
  readonly createdAt: number;
  readonly state: string;
  readonly exitCode: number;
  readonly status: string;
  readonly ports: string;
  readonly labels: Readonly<Record<string, string>>;
  readonly networks: readonly string[];
  /** The names of its volumes, and the paths of its bind mounts. */
  readonly mounts: readonly string[];
}

/** Oldest first. The nodes stay together, in their own order. */
export function summariesOf(host: DockerHost, now: number, images: readonly LocalImage[]): Summary[] {
  const nodes = host.containers.map((one) => ofNode(host, one, now));
  const own = host.own.map((one) => ofOwn(one, images, now));
  const older = own.filter(({ createdAt }) => createdAt < (nodes[0]?.createdAt ?? 0));
  return [...older, ...nodes, ...own.slice(older.length)];
}

function ofNode(host: DockerHost, one: NodeContainer, now: number): Summary {
  const { id, name, createdAt, state, exitCode, startedAt = 0, outages } = one;
  const up = `Up ${humanDuration(now - startedAt)}${state === 'paused' ? ' (Paused)' : ''}`;
  const exited = `Exited (${exitCode})${outages[0] ? ` ${humanDuration(now - outages[0].since)} ago` : ''}`;
  return {
    id,
    name,
    image: imageOf(host, one),
    command: commandOf(one).join(' '),
    createdAt,
    state,
    exitCode,
    status: state === 'exited' ? exited : up,
    ports: portsOf(one).map(mappingOf).join(', '),
    labels: labelsOf(host, one),
    networks: isConnected(one) ? [networkOf(host)] : [],
    mounts: [],
  };
}

const mappingOf = (binding: PortBinding): string => `${placeOf(binding)}->${binding.port}`;

function ofOwn(one: LaptopContainer, images: readonly LocalImage[], now: number): Summary {
  const { id, name, imageId, createdAt, state, exitCode, labels, published, exposed } = one;
  const [path = '', ...args] = [...one.entrypoint, ...one.cmd];
  const unpublished =
    state === 'running' ? exposed.filter((port) => published.every((other) => other.port !== port)) : [];
  return {
    id,
    name,
    // An image that has lost its name to a newer one is shown by its id.
    image: findImage(images, one.spec.image)?.id === imageId ? one.spec.image : imageId.slice(7, 19),
    imageId,
    command: [path, ...args.map((word) => (word.includes(' ') ? `'${word}'` : word))].join(' '),
    createdAt,
    state,
    exitCode,
    status: statusOf(one, now),
    ports: [...unpublished, ...bindingsOf(published).map(mappingOf)].join(', '),
    labels,
    networks: Object.keys(one.addresses),
    mounts: one.mounts.map(({ source }) => source).filter(Boolean),
  };
}

/** Source: moby/moby daemon/container/state.go */
function statusOf({ state, exitCode, startedAt = 0, finishedAt = 0 }: LaptopContainer, now: number): string {
  if (state === 'created') return 'Created';
  if (state === 'running') return `Up ${humanDuration(now - startedAt)}`;
  return `${state === 'exited' ? 'Exited' : 'Restarting'} (${exitCode}) ${humanDuration(now - finishedAt)} ago`;
}
