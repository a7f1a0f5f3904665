/** Source: etcd-io/etcd server/etcdmain and server/embed at v3.6 */
import { isIP } from '../../../api/ip.ts';
import { machineFor } from '../../../os/network/machine-names.ts';
import { StartError } from '../../../os/node/flags.ts';
import { databasePath, dataFiles } from '../../../os/node/given-files.ts';
import { addressIn } from '../../../os/node/kubeconfig.ts';
import { authoritiesAt, pairAt, type Settings, type Start } from '../../../os/node/start.ts';
import { install } from '../../../os/shell/file-system.ts';
import type { EtcdConfig, Serving } from '../state.ts';
import { readDatabase } from './data.ts';

export function etcd(start: Start): Settings {
  const { flags, files, machine } = start;
  if (flags.operands.length > 0) throw new StartError(`"${flags.operands[0]}" is not a valid flag`);
  const name = flags.text('name') ?? 'default';
  const quotaBytes = quotaOf(start);
  const serving = servingOf(start);
  const listening = [...serving.urls, ...urlsOf(start, 'listen-peer-urls'), ...urlsOf(start, 'listen-metrics-urls')];
  for (const { host, port } of listening.map((url) => addressIn(url))) {
    if (host !== 'localhost' && !isIP(host)) throw new StartError(`expected IP in URL for binding (${host}:${port})`);
    if (machineFor(machine, host) !== machine.name)
      throw new StartError(`listen tcp ${host}:${port}: bind: cannot assign requested address`);
  }
  pairAt(start, flags.text('peer-cert-file'), flags.text('peer-key-file'));
  authoritiesAt(start, flags.text('peer-trusted-ca-file'));
  const peers = flags.list('initial-cluster').map((member) => {
    const [peer = '', url = ''] = member.split('=');
    return { name: peer, host: machineFor(machine, addressIn(url).host) ?? peer };
  });
  const clusterState = flags.text('initial-cluster-state') ?? 'new';
  if (clusterState !== 'new' && clusterState !== 'existing')
    throw new StartError(`invalid value "${clusterState}" for flag -initial-cluster-state: invalid value`, true);
  const directory = `/${flags.text('data-dir') ?? `${name}.etcd`}`.replace(/^\/+/, '/').replace(/\/+$/, '');
  const text = files.readFile(databasePath(directory));
  if (text === undefined && peers.length > 0 && !peers.some((peer) => peer.name === name))
    throw new StartError(`couldn't find local name "${name}" in the initial cluster configuration`);
  const data = text === undefined ? { id: start.containerId.slice(0, 16) } : readDatabase(text);
  if (data === undefined) throw new StartError(`failed to open database ${databasePath(directory)}: invalid database`);
  // From now on the file only names the data, which the member keeps itself.
  if (text === undefined || data.snapshot !== undefined) install(files, dataFiles(directory, { id: data.id }));
  if (files.readFile(databasePath(directory)) === undefined)
    throw new StartError(
      `cannot access data directory: mkdir ${directory}: ${files.refusal(directory)?.toLowerCase() ?? 'not a directory'}`,
    );
  const config: EtcdConfig = { name, peers, data, serving, ...(quotaBytes !== 0 && { quotaBytes }) };
  return { ports: listening.map((url) => addressIn(url).port), config };
}

function quotaOf({ flags }: Start): number {
  const text = flags.text('quota-backend-bytes') ?? '0';
  if (/^[-+]?(\d{1,18}|0x[\da-f]{1,15})$/i.test(text)) return Number(text);
  throw new StartError(`invalid value "${text}" for flag -quota-backend-bytes: parse error`, true);
}

function urlsOf({ flags }: Start, flag: string): string[] {
  const urls = flags.list(flag);
  const odd = urls.find((url) => !/^https?:\/\/[^/:]+:\d+\/?$/.test(url));
  if (odd)
    throw new StartError(
      `invalid value "${odd}" for flag -${flag}: URL must have the scheme http or https and the form "host:port"`,
      true,
    );
  return urls;
}

export function servingOf(start: Start): Serving {
  const { flags } = start;
  const given = urlsOf(start, 'listen-client-urls');
  const urls = given.length > 0 ? given : ['http://localhost:2379'];
  const certificate = pairAt(start, flags.text('cert-file'), flags.text('key-file'));
  const secure = urls.find((url) => url.startsWith('https'));
  if (secure && !certificate)
    throw new StartError(
      `TLS key/cert (--cert-file, --key-file) must be provided for client url ${secure} with HTTPS scheme`,
    );
  const clientAuthorities = authoritiesAt(start, flags.text('trusted-ca-file'));
  const isChecking = flags.isOn('client-cert-auth') || clientAuthorities !== '';
  return { urls, ...(certificate && { certificate }), ...(isChecking && { clientAuthorities }) };
}
