/** The Browser asks with curl, at a terminal that is not shown. Its requests are part of the run like any other. */
import { BROWSER_AGENT } from '../../../model/laptop.ts';
import { addressOfHost, addressOfNode, nodeWithPort } from '../../../model/network/browser-addresses.ts';
import { passwordComment } from '../../../model/network/password-fields.ts';
import { storeOf } from '../../../model/objects/object-store.ts';
import { sh } from '../../../model/text/shell-word.ts';
import type { Endpoint } from '../../../model/views/packet.ts';
import type { Failure } from '../../../model/views/users.ts';
import { perSession } from '../../session/per-session.ts';
import type { Session } from '../../session/session.ts';
import { plain } from '../terminal/paint.ts';
import { lookAt } from '../terminal/run.ts';
import { act } from '../terminal/terminals.ts';
import { type Cookie, cookiesFor, withCookies } from './cookies.ts';

const TERMINAL = 'lesson-browser';
const HEAD = /^HTTP\/[\d.]+ (\d+).*\n((?:.+\n)*)\n/;
const LOCALHOST = /^(localhost|127\.0\.0\.1|.*\.localhost|.*127[.-]0[.-]0[.-]1\.\w+\.io)$/;
/** It begins with `HTTP/`. */
const ENCODED_ANSWER = /^SFRUUC[\w+/=]*/m;
const LOOK_EVERY_MS = 20;
const REDIRECTS = [301, 302, 303, 307, 308];
const MOST_REDIRECTS = 10;
/** By curl's exit codes. */
const TROUBLES: Readonly<Record<number, Trouble>> = { 6: 'no-name', 7: 'refused', 28: 'silence' };

export type Trouble =
  | 'no-address'
  | 'outside'
  | 'no-name'
  | 'refused'
  | 'not-forwarded'
  | 'silence'
  | 'redirects'
  | 'too-large'
  | 'other';

export interface Visit {
  readonly address: string;
  /** What a form sends with POST. */
  readonly posted?: { readonly type: string; readonly body: string } | undefined;
  /** The names of the form's password fields, whose values must not be shared. */
  readonly passwordFields?: readonly string[] | undefined;
  /** It is a file of the page that was loaded last. The answer's body then has one character for each byte. */
  readonly isFile?: boolean | undefined;
}

interface Asking extends Omit<Visit, 'address'> {
  readonly cookie: string;
}

export interface Page {
  readonly status: number;
  readonly headers: string;
  readonly body: string;
}

export interface Answer extends Pick<Visit, 'posted' | 'passwordFields'> {
  /** After redirects. */
  readonly address: string;
  readonly page?: Page;
  readonly trouble?: Trouble;
  /** What curl has said about it. */
  readonly message?: string;
  /** Where the request went wrong in the cluster. A page may have one too, such as a proxy's 503. */
  readonly failure?: Failure | undefined;
  /** The pod that the request has reached in the end. */
  readonly endpoint?: Pick<Endpoint, 'pod' | 'node'> | undefined;
  /** It has got the request in the place of the laptop, which does not forward the port. */
  readonly atNode?: string | undefined;
}

export const headerOf = ({ headers }: Page, name: string): string | undefined =>
  new RegExp(`^${name}: *(.*)`, 'im').exec(headers)?.[1];

const jarOf = perSession(() => ({ run: 0, cookies: [] as readonly Cookie[] }));

/** Each redirect is a request of its own, because it may lead to another host. */
export async function load(session: Session, first: Visit): Promise<Answer> {
  const jar = jarOf(session);
  if (jar.run !== session.mirror.run) Object.assign(jar, { run: session.mirror.run, cookies: [] });
  let url = URL.canParse(first.address) ? new URL(first.address) : undefined;
  let { posted } = first;
  for (let redirects = 0; redirects <= MOST_REDIRECTS; redirects++) {
    if (url === undefined || !/^https?:$/.test(url.protocol))
      return { address: url?.href ?? first.address, trouble: 'no-address' };
    const cookie = cookiesFor(jar.cookies, url, session.mirror.now);
    const answer = await ask(session, url, { ...first, posted, cookie });
    const { page } = answer;
    if (page === undefined) return answer;
    jar.cookies = withCookies(jar.cookies, url, page.headers, session.mirror.now);
    const next = REDIRECTS.includes(page.status) && headerOf(page, 'location');
    if (!next || !URL.canParse(next, url)) return { ...answer, posted, passwordFields: first.passwordFields };
    if (page.status < 307) posted = undefined;
    url = new URL(next, url);
  }
  return { address: first.address, trouble: 'redirects' };
}

const portOf = ({ port, protocol }: URL): number => Number(port || (protocol === 'https:' ? 443 : 80));

/** Workshops for Docker Desktop and its like reach a node's ports as localhost, while kind forwards only those that it is told to. */
async function ask(session: Session, url: URL, asking: Asking): Promise<Answer> {
  const store = storeOf(session.mirror);
  const port = portOf(url);
  const known = /\.(nip|sslip)\.io$|^localhost$/.test(url.hostname) ? undefined : addressOfHost(store, url.hostname);
  const answer = await request(session, url, known ? ['--resolve', `${url.hostname}:${port}:${known}`] : [], asking);
  const isLocal = LOCALHOST.test(known ?? url.hostname);
  if (answer.page !== undefined || answer.trouble === 'too-large' || !isLocal) return answer;
  const node = nodeWithPort(store, port);
  const hostname = addressOfNode(node);
  if (hostname === undefined)
    return answer.trouble === 'refused' ? { address: url.href, trouble: 'not-forwarded' } : answer;
  const second = await request(session, Object.assign(new URL(url), { hostname }), ['-H', `Host: ${url.host}`], asking);
  return { ...second, address: url.href, atNode: node?.metadata.name };
}

/** The address of a node that has the port at which a command looks for localhost. */
export function nodeBehindLocalhost({ mirror }: Session, command: string): string | undefined {
  const [asked, port = '80'] = /^(?:curl|wget) .*?(?:localhost|127\.0\.0\.1)(?::(\d+))?/.exec(command) ?? [];
  return asked === undefined ? undefined : addressOfNode(nodeWithPort(storeOf(mirror), Number(port)));
}

async function request(session: Session, url: URL, flags: readonly string[], asking: Asking): Promise<Answer> {
  const { source } = session;
  const address = url.href;
  const type = (text: string): Promise<void> => act(session, { act: 'type', terminal: TERMINAL, text }, asking.isFile);
  const { from } = await lookAt(session, TERMINAL);
  const before = await source.query({ ask: 'browserRequest' });
  const forwarded = LOCALHOST.test(url.hostname)
    ? (await source.query({ ask: 'laptop' })).forwards?.[portOf(url)]
    : undefined;
  await type(`${lineOf(address, flags, asking)}${passwordComment(asking.passwordFields ?? [])}\n`);
  for (;;) {
    const { hasUnread, waitsFor, download } = await lookAt(session, TERMINAL);
    // Nothing fetches for this terminal, so the address has not been contacted.
    if (download !== undefined) return type('\x03').then(() => ({ address, trouble: 'outside' }));
    if (!hasUnread && waitsFor === 'command') break;
    await new Promise((resolve) => setTimeout(resolve, LOOK_EVERY_MS));
  }
  const { text, from: keptFrom } = await source.query({ ask: 'terminal', id: TERMINAL, since: from });
  const last = await source.query({ ask: 'browserRequest' });
  const { failure, endpoint = forwarded } = (last?.id === before?.id ? undefined : last) ?? {};
  if (asking.isFile && keptFrom > from) return { address, trouble: 'too-large' };
  const printed = plain(text).replaceAll('\r', '').replace(/^.*\n/, '').replace(/\$ $/, '');
  const output = asking.isFile ? atob(ENCODED_ANSWER.exec(printed)?.[0] ?? '') || printed : printed;
  const [head, code, headers = ''] = HEAD.exec(output) ?? [];
  if (head !== undefined)
    return { address, page: { status: Number(code), headers, body: output.slice(head.length) }, failure, endpoint };
  const [, exitCode = ''] = /^curl: \((\d+)\) /m.exec(output) ?? [];
  const message = output.replace(/^curl: \(\d+\) /m, '').trim();
  return { address, trouble: TROUBLES[Number(exitCode)] ?? 'other', message, failure, endpoint };
}

/** A terminal does not pass on every byte, so files and bodies with line breaks cross it in Base64. */
function lineOf(address: string, flags: readonly string[], { posted, isFile, cookie }: Asking): string {
  const isPlain = /^[\w%*+=&.-]*$/.test(posted?.body ?? '');
  const options = [
    ...flags,
    ...(cookie ? ['-b', cookie] : []),
    ...(posted ? ['-H', `Content-Type: ${posted.type}`, '--data-binary', isPlain ? posted.body : '@-'] : []),
  ];
  const curl = sh`curl ${address.replace(/#.*/, '')} ${options} -sSik -m 10 -A ${BROWSER_AGENT}`;
  if (isFile) return `${curl} | base64 -w0`;
  if (isPlain) return curl;
  const bytes = Array.from(new TextEncoder().encode(posted?.body), (byte) => String.fromCharCode(byte));
  return `echo ${btoa(bytes.join(''))} | base64 -d | ${curl}`;
}
