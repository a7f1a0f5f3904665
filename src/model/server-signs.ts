/** What shows that a container runs a database, a broker or an object store, although its image is not a known one. */
import type { Container } from './api/generated/types.ts';
import { anyWord, imageNameOf } from './name-patterns.ts';

export interface Sign {
  /** As it can be quoted, such as `port 1433` or `SA_PASSWORD`. It never has a value that may be secret. */
  readonly text: string;
  /** It needs no second sign. */
  readonly isTelling?: boolean;
}

export interface Port {
  readonly port: number;
  /** Its names and its `appProtocol`, in the container and in a Service. */
  readonly name: string;
}

/** What the rest of the app says about a workload. */
export interface Surroundings {
  readonly ports: readonly Port[];
  /** The form of the address by which a caller reaches it. */
  readonly address?: Sign;
  /** It calls a database itself. */
  readonly isClient?: boolean;
}

export interface ServerSigns {
  readonly signs: readonly string[];
  /** Otherwise it may keep data, which is enough to rule out a second replica. */
  readonly isCertain: boolean;
}

export const BROKER_PORTS = [4150, 5671, 5672, 6650, 11_300, 61_616];
/** Hardly anything but a server with data on its disk listens on these. */
const DATA_PORTS = [
  ...[1433, 1521, 1527, 2181, 2379, 3050, 3301, 3306, 5432, 5433, 6379, 7687, 9042, 26_257, 27_017, 28_015],
  ...BROKER_PORTS,
];
/** Other programs use these too, or their servers keep data only in memory. */
const LIKELY_PORTS = [389, 636, 1389, 1636, 1883, 4222, 5701, 8883, 9092, 11_211, 11_222];
const HTTP_STORE_PORTS = [2113, 3900, 5984, 6333, 7474, 7700, 8333, 8428, 8529, 8983, 9200, 19_530];
const DATA_PROTOCOL = anyWord('postgres(ql)? pgsql pgwire mysql mssql sql tds mongo(db)? redis amqp kafka cql bolt s3');
const WEB_PORT = /^(80|443|[3-5]00\d|8[01]\d\d|8443|5005\d)$/;
const WEB_NAME = /http|grpc|h2c|^web|^ui\b/;
const SIDE_NAME = /metric|health|prom|admin|manage|debug/;

/** With these, a server creates its first account or finds its peers. */
const SERVER_SETTING =
  /(^|_)(SA|ROOT|SYSDBA|SUPERUSER|ORACLE|DB2INST1|ISC|POSTGRES(QL)?)_(PASSWORD|PASS|PWD)(_FILE)?$|INITDB|_DEFAULT_PASS$|ALLOW_EMPTY_PASSWORD|ADVERTISED_LISTENERS|^discovery\.(type|seed_hosts)$/;
const DIRECTORY_VARIABLE = /^(?!.*(GEO|MAXMIND|CACHE|TE?MP|STATIC|TEST))(PGDATA|(.*_)?(DATA|DB)_?(DIR(ECTORY)?|PATH))$/;
const DIRECTORY_FLAG = /(?<!\S)--?[\w.-]*(?<!meta|user-?)(data|db)[-._]?(dir(ectory)?|path)(?=[= ])/i;
const DATA_PATH = /(?<=^|[ =:])\/(\w+[-_])?data(?=$|[/ ])/;
const DATA_IMAGE = /[a-z]{3}(db|sql|mq|kv)(-|$)/;
const DATA_MOUNT = /(^|[^a-z])(data|db)([^a-z]|$)/;

/** These speak a database's protocol, and pass everything on. */
const RELAY = anyWord(
  '\\w*proxy\\w* \\w*bouncer pgpool pooler pgcat odyssey supavisor maxscale mongos vtgate router gateway envoy nginx traefik tunnel socat exporter',
);
const UPSTREAM =
  /(DB|DATABASE|SQL|POSTGRES|PG|MONGO|REDIS|MINIO|S3|UPSTREAM|BACKEND)_?(SERVER_)?(HOST(NAME)?|UR[IL]|ADDR(ESS)?|ENDPOINT|SERVER)$/;

export const isRelay = ({ name, image }: Container): boolean => RELAY.test(`${name} ${imageNameOf(image)}`);

/** The container's own come first. */
export function portsOf({ ports = [] }: Container, more: readonly Port[] = []): Port[] {
  const all = [...ports.map(({ containerPort: port, name = '' }) => ({ port, name })), ...more];
  return [...new Set(all.map(({ port }) => port))]
    .map((port) => ({ port, name: all.flatMap((one) => (one.port === port && one.name) || []).join(' ') }))
    .filter(({ name }) => !SIDE_NAME.test(name));
}

/** Whether its name or a probe says that this port speaks HTTP or gRPC. */
function isSaidToBeWeb({ readinessProbe, livenessProbe, startupProbe }: Container, { port, name }: Port): boolean {
  const probed = [readinessProbe, livenessProbe, startupProbe].map((probe) => (probe?.httpGet ?? probe?.grpc)?.port);
  return WEB_NAME.test(name) || probed.some((one) => one === port || name.split(' ').includes(`${one}`));
}

export const isWebPort = (container: Container, port: Port): boolean =>
  WEB_PORT.test(`${port.port}`) || isSaidToBeWeb(container, port);

/** The variable, the flag or the argument that names the directory of its data. */
export function dataDirectoryOf({
  env = [],
  command = [],
  args = [],
  volumeMounts = [],
}: Container): string | undefined {
  const line = [...command, ...args].join(' ');
  const [path] = DATA_PATH.exec(line) ?? [];
  // What is mounted there may be only its input.
  const isMounted = volumeMounts.some(({ mountPath }) => mountPath.startsWith(`${path}`));
  return (
    env.find(({ name, value }) => value && DIRECTORY_VARIABLE.test(name))?.name ??
    DIRECTORY_FLAG.exec(line)?.[0] ??
    (isMounted ? undefined : path)
  );
}

function portSignOf(container: Container, ports: readonly Port[]): Sign | undefined {
  const own = ports.filter((one) => !isSaidToBeWeb(container, one));
  const found =
    own.find(({ port }) => DATA_PORTS.includes(port)) ??
    own.find(({ port, name }) => LIKELY_PORTS.includes(port) || DATA_PROTOCOL.test(name)) ??
    ports.find(({ port }) => HTTP_STORE_PORTS.includes(port));
  // An app may offer a database's protocol beside its main one.
  return found && { text: `port ${found.port}`, isTelling: found === ports[0] && DATA_PORTS.includes(found.port) };
}

/** Undefined if nothing suggests such a server. A directory alone does not, because many apps have one. */
export function serverSignsOf(container: Container, around?: Surroundings): ServerSigns | undefined {
  if (isRelay(container)) return undefined;
  const { env = [], envFrom = [], volumeMounts = [] } = container;
  const ports = portsOf(container, around?.ports);
  const isClient =
    around?.isClient ??
    env.some(({ name, value = '' }) => UPSTREAM.test(name) && !/^(%|localhost|0\.0\.0\.0|127\.0\.0\.1)/.test(value));
  const isWeb = ports.some(({ port }, index) => index === 0 && WEB_PORT.test(`${port}`));
  // Apps are often given the password of their database under the same name.
  const setting =
    isClient || isWeb || ports.length === 0 ? undefined : env.find(({ name }) => SERVER_SETTING.test(name));
  // Only its Service and its callers can confirm that.
  const hasOwnProtocol = around !== undefined && ports.length > 0 && !ports.some((one) => isWebPort(container, one));
  const image = imageNameOf(container.image);
  const signs = [
    ports.length > 0 && !isClient && DATA_IMAGE.test(image) ? { text: image, isTelling: hasOwnProtocol } : undefined,
    portSignOf(container, ports),
    setting && { text: setting.name, isTelling: hasOwnProtocol && envFrom.length === 0 },
    around?.address && { ...around.address, isTelling: around.address.isTelling || hasOwnProtocol },
  ].flatMap((one) => one ?? []);
  if (signs.length === 0) return undefined;
  const directory =
    dataDirectoryOf(container) ??
    volumeMounts.find(({ name, mountPath, readOnly }) => !readOnly && DATA_MOUNT.test(`${name} ${mountPath}`))
      ?.mountPath;
  const texts = [...signs.map(({ text }) => text), ...(directory ? [directory] : [])];
  // One that calls a database may only translate for it.
  const isCertain = isClient ? directory !== undefined && !isWeb : texts.length > 1;
  return { signs: texts, isCertain: isCertain || (!isClient && signs.some(({ isTelling }) => isTelling)) };
}
