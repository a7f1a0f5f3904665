/** The lab's browser asks with curl, at a terminal that is not shown. Its requests are part of the run like any other. */

import { Queue } from '../../../client/queue.ts';
import type { Ingress, Node, Pod, Service } from '../../../model/api/generated/types.ts';
import { quoted } from '../../../model/text/shell-word.ts';
import { createImmerStore } from '../../kit/immer-store.ts';
import { perSession } from '../../session/per-session.ts';
import type { Session } from '../../session/session.ts';
import { plain } from '../terminal/paint.ts';
import { lookAt } from '../terminal/run.ts';
import { TEXT } from './text.ts';

const TERMINAL = 'lesson-browser';
const HEAD = /^HTTP\/[\d.]+ (.*)\n((?:.+\n)*)\n/;

export type Answer =
  /** `node` has answered in the place of the laptop, which does not forward the port. */
  | { readonly status: string; readonly isHtml: boolean; readonly body: string; readonly node?: string }
  | { readonly error: string };

interface Browsing {
  readonly address: string;
  readonly isLoading?: boolean;
  readonly answer?: Answer;
}

export const browserStore = perSession(() => createImmerStore<Browsing>({ address: '' }));
const requestsOf = perSession(() => new Queue());

export function browse(session: Session, typed: string): Promise<void> {
  const address = typed.trim().replace(/^(?!https?:\/\/)/, 'http://');
  browserStore(session).setState({ address, isLoading: true });
  return requestsOf(session).add(async () => {
    const answer = URL.canParse(address) ? await ask(session, new URL(address)) : { error: TEXT.noAddress };
    browserStore(session).setState({ answer, isLoading: false });
  });
}

/** Workshops for Docker Desktop and its like reach a node's ports as localhost, while kind forwards only those that it is told to. */
async function ask(session: Session, url: URL): Promise<Answer> {
  const answer = await request(session, url, resolving(session, url));
  const isLocal =
    /^(localhost|127\.0\.0\.1|.*127\.0\.0\.1\.\w+\.io)$/.test(url.hostname) || ingressOf(session, url.hostname);
  const node = 'error' in answer && isLocal ? nodeWithPort(session, portOf(url)) : undefined;
  const address = addressOf(node);
  if (address === undefined) return answer;
  const atNode = Object.assign(new URL(url), { hostname: address });
  const second = await request(session, atNode, `-H ${quoted(`Host: ${url.host}`)} `);
  return 'error' in second ? second : { ...second, node: node?.metadata.name };
}

const addressOf = (node: Node | undefined): string | undefined =>
  node?.status?.addresses?.find(({ type }) => type === 'InternalIP')?.address;

/** The address of a node that has the port at which a command looks for localhost. */
export function nodeBehindLocalhost(session: Session, command: string): string | undefined {
  const [asked, port = '80'] = /^(?:curl|wget) .*?(?:localhost|127\.0\.0\.1)(?::(\d+))?/.exec(command) ?? [];
  return asked === undefined ? undefined : addressOf(nodeWithPort(session, Number(port)));
}

const portOf = ({ port, protocol }: URL): number => Number(port || (protocol === 'https:' ? 443 : 80));

/** A node that has the port as a pod's host port, or as a node port. */
function nodeWithPort(session: Session, port: number): Node | undefined {
  const nodes = objectsOf<Node>(session, 'Node');
  const pod = objectsOf<Pod>(session, 'Pod').find(({ spec }) =>
    spec.containers.some(({ ports }) => ports?.some(({ hostPort }) => hostPort === port)),
  );
  if (pod !== undefined) return nodes.find(({ metadata }) => metadata.name === pod.spec.nodeName);
  return nodePortsIn(session).includes(port) ? nodes[0] : undefined;
}

const nodePortsIn = (session: Session): number[] =>
  objectsOf<Service>(session, 'Service').flatMap(
    ({ spec }) => spec?.ports?.flatMap(({ nodePort }) => nodePort ?? []) ?? [],
  );

export const ingressOf = (session: Session, hostname: string): Ingress | undefined =>
  objectsOf<Ingress>(session, 'Ingress').find(({ spec }) => spec?.rules?.some(({ host }) => host === hostname));

async function request(session: Session, url: URL, flags: string): Promise<Answer> {
  const { source } = session;
  const type = (text: string): Promise<unknown> => source.input({ act: 'type', terminal: TERMINAL, text });
  const { from } = await lookAt(session, TERMINAL);
  await type(`curl -sSikL -m 10 ${flags}${quoted(url.href)}\n`);
  for (
    let view = await lookAt(session, TERMINAL);
    view.hasUnread || view.waitsFor !== 'command';
    view = await lookAt(session, TERMINAL)
  ) {
    if (view.download !== undefined) return type('\x03').then(() => ({ error: TEXT.outside(url.host) }));
    await new Promise((resolve) => setTimeout(resolve, 40));
  }
  const { text, status } = await source.query({ ask: 'terminal', id: TERMINAL, since: from });
  const output = plain(text).replaceAll('\r', '').replace(/^.*\n/, '').replace(/\$ $/, '');
  return status === 0 ? answerIn(output) : { error: output.replace(/^curl: \(\d+\) /m, '').trim() };
}

/** After redirects, the output has several heads. */
function answerIn(output: string): Answer {
  const [head = '', status = '', headers = ''] = HEAD.exec(output) ?? [];
  const body = output.slice(head.length);
  if (status.startsWith('3') && HEAD.test(body)) return answerIn(body);
  return { status, body, isHtml: /^content-type:.*html/im.test(headers) && /^\s*</.test(body) };
}

const objectsOf = <Kind>({ mirror }: Session, kind: string): Kind[] =>
  mirror.keysOfKind(kind).map((key) => mirror.object(key) as Kind);

/** The host of an Ingress resolves to the Ingress's address, as if the reader had put it into /etc/hosts. */
function resolving(session: Session, url: URL): string {
  const ingress = ingressOf(session, url.hostname);
  if (ingress === undefined || /\.(nip|sslip)\.io$/.test(url.hostname)) return '';
  const address = ingress.status?.loadBalancer?.ingress?.[0]?.ip ?? '127.0.0.1';
  return `--resolve ${quoted(`${url.hostname}:${portOf(url)}:${address}`)} `;
}

/** Where the cluster says that its apps can be reached: the hosts of Ingresses, load balancers and node ports. */
export function addressesIn(session: Session): string[] {
  const hosts = objectsOf<Ingress>(session, 'Ingress').flatMap(({ spec }) =>
    (spec?.rules ?? []).flatMap(({ host = 'localhost', http }) =>
      (http?.paths ?? []).map(({ path = '' }) => host.replace('*', 'www') + path.replace(/\/?(\(.*)?$/, '')),
    ),
  );
  const balancers = objectsOf<Service>(session, 'Service').flatMap(({ spec, status }) =>
    (status?.loadBalancer?.ingress ?? []).map(({ ip, hostname }) => `${ip ?? hostname}:${spec?.ports?.[0]?.port}`),
  );
  return [...hosts, ...balancers, ...nodePortsIn(session).map((port) => `localhost:${port}`)];
}
