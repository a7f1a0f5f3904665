import { isFields } from '../../../../model/api/unvalidated.ts';
import { durationMs } from '../../../api/go-duration.ts';
import { checkShape, configurationIn, type Fields } from '../../../os/node/documents.ts';
import { type Flags, StartError } from '../../../os/node/flags.ts';
import { type KnownField, PROXY_FIELDS } from './known-settings.ts';

const KIND = 'KubeProxyConfiguration';
const SCHEME = 'pkg/proxy/apis/config/scheme/scheme.go:29';

/** Numbers and switches for which zero and false are values of their own, and do not ask for the default. */
const KEEPS_ZERO = /maxPerCore|\.min$|masqueradeBit|oomScoreAdj|localhostNodePorts|conntrack\.tcp\w+Timeout/;

const fieldAt = (path: string): KnownField => PROXY_FIELDS[path] as KnownField;

/** A KubeProxyConfiguration. It remembers which fields kube-proxy has used, because the others have no effect. */
export class Configuration {
  /** The paths in the file that are no fields. */
  readonly unknown: string[] = [];
  private readonly values = new Map<string, unknown>();
  private readonly used = new Set<string>();

  /** Throws a `StartError`. */
  static fromFile(text: string): Configuration {
    const fields = configurationIn(text, 'kubeproxy.config.k8s.io/v1alpha1', KIND, SCHEME);
    const { apiVersion: _version, kind: _kind, ...settings } = fields;
    const configuration = new Configuration();
    configuration.read(settings, '');
    return configuration;
  }

  static fromFlags(flags: Flags): Configuration {
    const configuration = new Configuration();
    const isNft = flags.peek('proxy-mode') === 'nftables';
    for (const [path, { flag, type }] of Object.entries(PROXY_FIELDS)) {
      const text = flag && flags.text(flag);
      if (flag === undefined || text === undefined) continue;
      // The nftables mode has no flags of its own, and takes these from those for iptables.
      const target = isNft ? path.replace(/^iptables(?=\.(masqueradeAll|\w+Period))/, 'nftables') : path;
      if (type === 'bool') configuration.set(target, flags.isOn(flag));
      else if (type === 'list') configuration.set(target, flags.list(flag));
      else configuration.set(target, type === 'int32' || type === 'float32' ? Number(text) : text);
    }
    for (const server of ['healthz', 'metrics']) {
      const port = flags.number(`${server}-port`);
      const path = `${server}BindAddress`;
      // The default address has a port already, so this flag only completes an address or turns the server off.
      if (port === 0) configuration.values.set(path, '');
      else if (port !== undefined) configuration.set(path, withPort(String(configuration.peek(path)), port));
    }
    return configuration;
  }

  private read(fields: Fields, prefix: string): void {
    for (const [name, value] of Object.entries(fields)) {
      const path = prefix + name;
      if (Object.hasOwn(PROXY_FIELDS, path) && !name.includes('.')) {
        checkType(value, path);
        this.set(path, value);
      } else if (!Object.keys(PROXY_FIELDS).some((known) => known.startsWith(`${path}.`))) this.unknown.push(path);
      else if (isFields(value)) this.read(value, `${path}.`);
      else checkShape(value, {}, KIND, path);
    }
  }

  private set(path: string, value: unknown): void {
    const isEmpty = typeof value === 'object' && Object.keys(value as object).length === 0;
    const isZero = !value || isEmpty || value === '0' || durationMs(String(value)) === 0;
    if (!isZero || KEEPS_ZERO.test(path)) this.values.set(path, value);
  }

  /** The value or its default, for a check that gives it no effect. */
  peek = (path: string): unknown => this.values.get(path) ?? fieldAt(path).usual;

  isSet = (path: string): boolean => this.values.has(path);

  private use(path: string): unknown {
    this.used.add(path);
    return this.peek(path);
  }

  text = (path: string): string => String(this.use(path) ?? '');
  number = (path: string): number => Number(this.use(path) ?? 0);
  isOn = (path: string): boolean => this.use(path) === true;
  list = (path: string): string[] => (this.use(path) as string[] | undefined) ?? [];

  /** The fields that differ from their defaults, and that kube-proxy has not used. */
  unused(): string[] {
    const isUsual = (path: string, value: unknown): boolean => {
      const { usual } = fieldAt(path);
      const ms = durationMs(String(value));
      return value === usual || (ms !== undefined && ms === durationMs(String(usual)));
    };
    return [...this.values].flatMap(([path, value]) => (this.used.has(path) || isUsual(path, value) ? [] : path));
  }
}

/** An address of `healthzBindAddress` or `metricsBindAddress` may leave out the port. */
export const withPort = (address: string, port: number): string =>
  /^[\d.]+$/.test(address) ? `${address}:${port}` : address;

function checkType(value: unknown, path: string): void {
  const { type } = fieldAt(path);
  if (type === 'float32' && typeof value === 'number') return;
  if (type === 'list') checkShape(value, ['string'], KIND, path);
  else checkShape(value, type === 'duration' ? 'string' : type === 'float32' ? 'int32' : type, KIND, path);
  if (type !== 'duration' || durationMs(value as string) !== undefined) return;
  const problem = /^\d+$/.test(value as string) ? 'missing unit in' : 'invalid';
  throw new StartError(`time: ${problem} duration ${JSON.stringify(value)}`);
}
