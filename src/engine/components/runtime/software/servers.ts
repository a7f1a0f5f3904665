import { part } from '../../../kernel/parts.ts';
import { NO_ANSWER, NOT_HTTP_ANSWER } from '../../../os/shell/network.ts';
import { absolute } from '../../../os/shell/streams.ts';
import {
  type Behaviour,
  type Behaviours,
  exits,
  isLoopback,
  type Launch,
  LEAST_BYTES,
  main,
  option,
  portOf,
  serves,
  unknown,
} from './behaviour.ts';
import { coredns } from './coredns.ts';
import { nginx } from './nginx.ts';

/** The usual names of the option that moves a server. */
const PORT_OPTIONS = [
  'secure-port',
  'port',
  'http-port',
  'listen',
  'listen-address',
  'web.listen-address',
  'address',
  'addr',
];

/** The image's own server, where its options or its variable for that say; else at `address`, or where it always is. */
export function server(launch: Launch, address?: string, bind?: string): Behaviour {
  const { image, argv, env } = launch;
  const program = main(launch);
  // An image that a user has described without ports has those that its pod declares.
  if (image.ports.length === 0 && image.routes) return { ...program, ports: launch.declaredPorts ?? [] };
  const [usual, ...others] = image.ports;
  const given = option(argv, ...PORT_OPTIONS) ?? address ?? env(image.portVariable);
  const port = portOf(given) ?? usual;
  if (port === undefined || (image.component && !image.tls.includes(usual ?? 0))) return program;
  const tls = image.tls.map((one) => (one === usual ? port : one));
  const isUrl = (option(argv, 'port') ?? env(image.portVariable))?.includes('://');
  const assumption = isUrl && { unknown: `the effect of the port ${given}`, outcome: `it is assumed to use ${port}` };
  return {
    ...program,
    ports: [port, ...others],
    tls,
    ...(isLoopback(bind ?? given) && { local: [port] }),
    ...(assumption && { assumption }),
  };
}

/** The last value of a setting in a file with `name value`, `name = value` or `name: value` on each line. */
export const setting = (text: string | undefined, name: string): string | undefined =>
  [...(text ?? '').matchAll(new RegExp(`^[ \\t]*${name}[ \\t=:]+['"]?([^'"#\\n]*)`, 'gm'))].at(-1)?.[1]?.trim();

export const fileOf = ({ read, cwd }: Launch, path: string | undefined): string | undefined =>
  path && read(absolute(cwd, path));

const DATABASES = ['postgres', 'mysqld', 'mariadbd', 'mongod', 'redis-server', 'redis-sentinel'] as const;
export type Databases = Readonly<Record<(typeof DATABASES)[number], (launch: Launch) => Behaviour>>;

/** Servers that have settings of their own. Source: the documentation of each image. */
export const servers: Behaviours = {
  nginx,
  'nginx-debug': nginx,
  coredns,
  'httpd-foreground': apache,
  httpd: apache,
  ...Object.fromEntries(
    DATABASES.map((name) => [name, (launch: Launch) => part('server-startup').databases[name](launch)]),
  ),
  'http-echo': (launch) => {
    const text = option(launch.argv, 'text') ?? launch.env('ECHO_TEXT') ?? 'hello-world';
    return { ...server(launch), routes: [{ path: '/health', body: '{"status":"ok"}\n' }, { body: `${text}\n` }] };
  },
  // These images have commands for their installation, beside the controller.
  'envoy-gateway': (launch) =>
    launch.argv.includes('server') ? undefined : launch.taskMs ? unknown(launch) : serves(launch),
  gateway: (launch) => (launch.image.component && launch.taskMs ? unknown(launch) : undefined),
  memcached: (launch) => server(launch, option(launch.argv, 'p'), option(launch.argv, 'l')),
};

function apache(launch: Launch): Behaviour {
  const file = fileOf(launch, option(launch.argv, 'f') ?? '/usr/local/apache2/conf/httpd.conf');
  const pidFile = absolute('/usr/local/apache2', setting(file, 'PidFile') ?? 'logs/httpd.pid');
  const why = launch.image.name === 'httpd' && launch.refusal(pidFile);
  if (why) return exits(launch, 1, [`[core:error] [pid 1:tid 1] ${why}: AH00099: could not create ${pidFile}`]);
  return {
    ...server(launch, setting(file, 'Listen')),
    docRoot: setting(file, 'DocumentRoot') ?? launch.image.docRoot,
    http: 'listing',
  };
}

/** A small tool that listens. */
function listener(launch: Launch, address: string | undefined): Behaviour {
  const ports = [portOf(address) ?? 80];
  return {
    ...serves(launch, ports),
    local: isLoopback(address) ? ports : [],
    startMs: 20,
    memoryBytes: LEAST_BYTES,
    onTerm: undefined,
  };
}

/** It sends its input to whoever connects, so it speaks HTTP only if that is a response. */
function netcat(launch: Launch): Behaviour | undefined {
  const { argv, input = '' } = launch;
  if (!argv.some((word) => /^-\w*l|^--listen$/.test(word))) return undefined;
  const program = listener(launch, option(argv, 'p') ?? argv.findLast((word) => /^\d+$/.test(word)));
  if (argv.some((word) => /^-\w*[ec]$|^--(sh-)?exec/.test(word))) return program;
  const [, status, body = ''] = /^HTTP\/1\.[01] (\d{3})(?:.*?\n\r?\n(.*))?/s.exec(input) ?? [];
  const route = status ? { status: Number(status), body } : { status: NO_ANSWER, body: input && NOT_HTTP_ANSWER };
  return { ...program, routes: [route] };
}

/** The servers of BusyBox, which many images have. */
export const smallServers: Behaviours = {
  nc: netcat,
  ncat: netcat,
  netcat,
  httpd: (launch) => {
    const argv = launch.argv.flatMap((word) =>
      /^-[fv]+\w$/.test(word) ? [...word.slice(1)].map((letter) => `-${letter}`) : word,
    );
    return {
      ...listener(launch, option(argv, 'p')),
      http: 'files',
      docRoot: absolute(launch.cwd, option(argv, 'h') ?? '.'),
      isDaemon: !argv.includes('-f'),
    };
  },
};
