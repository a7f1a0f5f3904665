import type { Answer, Call } from '../../api/client/messages.ts';
import { toRFC3339Micro } from '../../api/time.ts';
import { SERVER } from '../../os/node/credentials.ts';
import { statusLine } from '../../os/shell/network.ts';
import type { Invocation } from '../laptop/program.ts';
import type { Flags } from './flags.ts';
import { pathOf } from './kubeconfig.ts';

/** Source: staging/src/k8s.io/client-go/features/known_features.go */
const GATES = {
  ClientsAllowCBOR: false,
  ClientsPreferCBOR: false,
  InOrderInformers: true,
  InOrderInformersBatchProcess: true,
  InformerResourceVersion: true,
  WatchListClient: true,
};

/** A line of kubectl's own log. */
export function log(invocation: Invocation, level: 'I' | 'W' | 'E', source: string, text: string): void {
  const [, month, day, time] = /-(\d+)-(\d+)T(.*)Z/.exec(toRFC3339Micro(invocation.now())) ?? [];
  invocation.err(`${level}${month}${day} ${time}   16561 ${source}] ${text}\n`);
}

/** What `-v=6` says before the first request. */
export function logStart(invocation: Invocation, flags: Flags): void {
  if ((flags.number('v') ?? 0) < 6) return;
  log(invocation, 'I', 'loader.go:405', `Config loaded from file:  ${pathOf(invocation, flags)}`);
  for (const [name, isOn] of Object.entries(GATES))
    log(invocation, 'I', 'envvar.go:172', `"Feature gate default state" feature="${name}" enabled=${isOn}`);
}

/** A request at `-v=6`, its headers at 7, bodies from 8. Source: staging/src/k8s.io/client-go/transport/round_trippers.go */
export function logExchange(invocation: Invocation, flags: Flags, call: Call, answer: Answer, since: number): void {
  const level = flags.number('v') ?? 0;
  if (level < 6) return;
  const query = Object.entries(call.query ?? {}).map(([name, value]) => `${name}=${encodeURIComponent(value)}`);
  const asked = `verb="${call.method}" url="${SERVER}${call.path}${query.length > 0 ? '?' : ''}${query.sort().join('&')}"`;
  const came = `status="${statusLine(answer.status)}" milliseconds=${Math.round(invocation.now() - since)}`;
  const logBody = (title: string, body: unknown): void => {
    if (level < 8 || body === undefined) return;
    const text = JSON.stringify(body);
    const most = level === 8 ? 1024 : level === 9 ? 10_240 : text.length;
    const cut = text.length > most ? ` [truncated ${text.length - most} chars]` : '';
    log(invocation, 'I', 'helper.go:113', `"${title} Body" body=${JSON.stringify(text.slice(0, most) + cut)}`);
  };
  logBody('Request', call.body);
  const headers = `headers=<\n\tAccept: ${call.accept ?? 'application/json'}\n >`;
  if (level > 6) log(invocation, 'I', 'round_trippers.go:527', `"Request" ${asked} ${headers}`);
  log(invocation, 'I', 'round_trippers.go:632', `"Response" ${level === 6 ? `${asked} ` : ''}${came}`);
  logBody('Response', answer.body);
}
