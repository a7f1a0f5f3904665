/** The two ways from the laptop to a Service of minikube. Source: minikube's pkg/minikube/{service,tunnel} */

import type { Pod, Service } from '../../../model/api/generated/types.ts';
import { NotModelled, OWN_PREFIX } from '../../os/shell/assumptions.ts';
import { print } from '../../os/shell/tools/io.ts';
import type { Options } from '../../os/shell/tools/options.ts';
import type { Io } from '../../os/shell/world.ts';
import { TUNNEL_PORT, type TunnelRoute } from '../laptop/ports.ts';
import { next, type Run, request } from '../laptop/program.ts';
import { openInBrowser } from '../laptop/programs/open.ts';
import { fail } from '../node-tools/tool.ts';
import type { MachineSummary } from './machines.ts';

const TUNNEL_ROUND_MS = 5_000;

export function boxed(header: readonly string[], rows: readonly (readonly string[])[]): string[] {
  const widths = header.map((_, i) => Math.max(...[header, ...rows].map((row) => row[i]?.length ?? 0)));
  const rule = (left: string, middle: string, right: string): string =>
    left + widths.map((width) => '─'.repeat(width + 2)).join(middle) + right;
  const line = (row: readonly string[]): string =>
    `│ ${widths.map((width, i) => (row[i] ?? '').padEnd(width)).join(' │ ')} │`;
  return [rule('┌', '┬', '┐'), line(header), rule('├', '┼', '┤'), ...rows.map(line), rule('└', '┴', '┘')];
}

function* services(): Run<readonly Service[]> {
  const { body } = yield* request({ method: 'GET', path: '/api/v1/services' });
  return (body as { items?: Service[] } | undefined)?.items ?? [];
}

export function* service(io: Io, options: Options, address: string): Run {
  const names = options.operands;
  const isList = names[0] === 'list';
  if (isList && names.length > 1) throw new NotModelled(`the argument "${names[1]}" of minikube service list`);
  if (isList && options.has('url')) throw new NotModelled('the option --url of minikube service list');
  const namespace = options.value('n', 'namespace') ?? (isList ? undefined : 'default');
  const all = (yield* services()).filter(({ metadata }) => (namespace ?? metadata.namespace) === metadata.namespace);
  if (options.has('all') ? names.length > 0 : names.length === 0)
    return fail(io, '❌  Exiting due to MK_USAGE: You must specify service name(s) or --all', 14);
  const meant = all.filter(({ metadata }) => isList || options.has('all') || names.includes(metadata.name ?? ''));
  if (meant.length === 0 && !isList)
    return fail(
      io,
      `❌  Exiting due to SVC_NOT_FOUND: ${names[0] ? `Service '${names[0]}' was not` : 'No services were'} found in '${namespace}' namespace.`,
      115,
    );
  for (const name of isList ? [] : names)
    if (!meant.some(({ metadata }) => metadata.name === name))
      io.err(`${OWN_PREFIX}there is no Service ${name} in the namespace ${namespace}, so it is left out`);
  const scheme = options.has('https') ? 'https' : 'http';
  const found = meant.map(({ metadata: { namespace: space = '', name = '' }, spec }) => {
    const open = spec.ports?.filter(({ nodePort }) => nodePort) ?? [];
    const ports = open.map((one) => [
      one.name ? `${one.name}/${one.port}` : String(one.port),
      `${scheme}://${address}:${one.nodePort}`,
    ]);
    const rows = (open.length > 0 ? ports : [['', 'No node port']]).map((row) => [space, name, ...row]);
    return { space, name, spec, urls: ports.map(([, url = '']) => url), rows };
  });
  const rows = found.flatMap((one) => one.rows);
  if (!options.has('url')) print(io, boxed(['NAMESPACE', 'NAME', 'TARGET PORT', 'URL'], rows));
  if (isList) return 0;
  for (const { space, name, spec, urls } of found) {
    if (urls.length === 0) io.err(`😿  service ${space}/${name} has no node port`);
    else if (options.has('url')) print(io, urls);
    if (/^(NodePort|LoadBalancer)$/.test(spec.type ?? '') && !(yield* hasRunningPod(space, spec.selector)))
      return fail(
        io,
        `❌  Exiting due to SVC_UNREACHABLE: service not available: no running pod for service ${name} found`,
        115,
      );
  }
  for (const { space, name, urls } of options.has('url') ? [] : found) {
    if (urls[0] === undefined) continue;
    print(io, [`🎉  Opening service ${space}/${name} in default browser...`]);
    openInBrowser(io, urls[0]);
  }
  return 0;
}

/** The pod need not be ready. */
function* hasRunningPod(namespace: string, selector: Readonly<Record<string, string>> = {}): Run<boolean> {
  const labelSelector = Object.entries(selector)
    .map((pair) => pair.join('='))
    .join(',');
  const { body } = yield* request({
    method: 'GET',
    path: `/api/v1/namespaces/${namespace}/pods`,
    query: { labelSelector },
  });
  return ((body as { items?: Pod[] } | undefined)?.items ?? []).some(({ status }) => status?.phase === 'Running');
}

/** Gives each LoadBalancer Service its cluster IP as its address, and routes to those addresses while it runs. */
export function* tunnel(io: Io, node: MachineSummary, subnet: string): Run {
  if (!(yield { ask: 'listen', port: TUNNEL_PORT }))
    return fail(io, '💡  Exiting due to TUNNEL_ALREADY_RUNNING: Another tunnel process is already running', 111);
  for (let reported = ''; ; ) {
    const balanced = (yield* services()).filter(({ spec }) => spec.type === 'LoadBalancer');
    for (const one of balanced) {
      if (one.status?.loadBalancer?.ingress?.length) continue;
      const path = `/api/v1/namespaces/${one.metadata.namespace}/services/${one.metadata.name}/status`;
      const status = { loadBalancer: { ingress: [{ ip: one.spec.clusterIP }] } };
      yield* request({ method: 'PUT', path, body: { ...one, status } });
    }
    const report = `Status:
\tmachine: ${node.name}
\troute: ${subnet} -> ${node.internalIP}
\tminikube: Running
\tservices: [${balanced.map(({ metadata }) => metadata.name).join(', ')}]`;
    if (report !== reported) print(io, [report]);
    reported = report;
    for (const until = io.world.wallNow + TUNNEL_ROUND_MS; io.world.wallNow < until; ) {
      const event = yield* next(until);
      if (event.type !== 'request') continue;
      const route: TunnelRoute = { node: node.name, addresses: addressesByPort(balanced, node) };
      yield { ask: 'respond', to: event.from, reply: { status: 200, text: JSON.stringify(route) } };
    }
  }
}

/** On macOS and Windows the tunnel opens these ports at 127.0.0.1, and most courses are written for that. */
const addressesByPort = (balanced: readonly Service[], node: MachineSummary): TunnelRoute['addresses'] => ({
  80: node.internalIP,
  443: node.internalIP,
  ...Object.fromEntries(balanced.flatMap(({ spec }) => (spec.ports ?? []).map(({ port }) => [port, spec.clusterIP]))),
});
