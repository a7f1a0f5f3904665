import { toRFC3339, toRFC3339Micro } from '../../api/time.ts';
import { formatDate } from '../../os/shell/date.ts';
import { parseImageReference } from './image-reference.ts';
import { imageFor, softwareName, versionOf } from './images.ts';
import type { Behaviour } from './software/behaviour.ts';
import type { Container, ContainerdState, Incoming } from './state.ts';
import { addressOf } from './system-files.ts';

/** Each is computed only if a text has it. */
export type Placeholders = Readonly<Record<string, () => string | number | undefined>>;

/** What a container's log lines and answers can name, at that time of its clock. */
export function placeholdersOf(state: ContainerdState, container: Container, at: number): Placeholders {
  const { config, podSandboxId, startedAt } = container;
  const sandbox = state.sandboxes.get(podSandboxId);
  const tag = (): string => {
    const parsed = parseImageReference(softwareName(config));
    return parsed.ok ? parsed.reference.tag : '';
  };
  const version = (): string => versionOf(imageFor(config), tag());
  const klog = (level: string): string =>
    `${level}${toRFC3339(at).slice(5, 10).replace('-', '')} ${toRFC3339Micro(at).slice(11, -1)}       1`;
  return {
    tag,
    version,
    major: () => version().split('.')[0],
    klog: () => klog('I'),
    klogError: () => klog('E'),
    klogWarning: () => klog('W'),
    time: () => toRFC3339(at).slice(0, 19).replaceAll('-', '/').replace('T', ' '),
    logTime: () => formatDate(at, '%d/%b/%Y %T'),
    iso: () => toRFC3339(at),
    uptime: () => Math.round(at - startedAt) / 1000,
    hostname: () => sandbox?.config.hostname,
    namespace: () => sandbox?.config.namespace,
    ip: () => sandbox && addressOf(state, sandbox),
    node: () => state.config.name,
    proxyMode: () =>
      (state.config as { proxyConfig?: { mode?: string } }).proxyConfig?.mode === 'nftables' ? 'nftables' : 'iptables',
    nodeIP: () => state.config.internalIP,
    envJson: () =>
      JSON.stringify(
        [`HOSTNAME=${sandbox?.config.hostname}`, ...config.envs.map(({ key, value }) => `${key}=${value}`)],
        null,
        2,
      ),
  };
}

const titled = (name: string): string => name.replace(/\b[a-z]/g, (letter) => letter.toUpperCase());

/** What an answer can name of its request. */
export function placeholdersFor({ method = 'GET', path, host, client = '', headers, body }: Incoming): Placeholders {
  const all = (): [string, string][] => Object.entries({ host, ...headers });
  return {
    method: () => method,
    path: () => path,
    pathname: () => path.split('?')[0],
    query: () => path.split('?')[1],
    host: () => host,
    body: () => body,
    client: () => client,
    clientIP: () => client.split(':')[0],
    headers: () =>
      all()
        .map((pair) => pair.join('='))
        .sort()
        .join('\n'),
    hostHeader: () => headers?.host ?? host,
    headersJson: () => {
      const pairs = all().flatMap(([name, value]) => (name === 'host' ? [] : [[titled(name), [value]]]));
      return JSON.stringify(Object.fromEntries(pairs.sort()), null, 1).replaceAll('\n', '\n ');
    },
    headerLines: () =>
      all()
        .map(([name, value]) => `${titled(name)}: ${value}`)
        .join('\n'),
  };
}

/** Fills in `{name}`, `{env.NAME}` and `{name|what stands there when it is empty}`. Other braces stay. */
export function filled(text: string, container: Container, placeholders: Placeholders, env?: Behaviour['env']): string {
  const { config } = container;
  return text.replace(/\{(env\.)?(\w+)(?:\|((?:[^{}]|\{\w+\})*))?\}/g, (all, isVariable, name: string, other = '') => {
    if (!isVariable && !Object.hasOwn(placeholders, name)) return all;
    const value = isVariable
      ? (env?.[name] ?? config.envs.findLast(({ key }) => key === name)?.value ?? imageFor(config).env[name])
      : placeholders[name]?.();
    return String(value ?? '') || filled(other, container, placeholders, env);
  });
}
