import { once } from 'node:events';
import type { IncomingMessage } from 'node:http';
import { request } from 'node:https';
import { checkServerIdentity } from 'node:tls';
import { WEBHOOK_AGENT } from '../../engine/os/network/messages.ts';
import { loopbackOf, type WebhookAnswer, type WebhookCall } from '../../model/protocol/bridge.ts';
import { bytesOf } from './requests.ts';

/** Source: staging/src/k8s.io/api/admissionregistration/v1/types.go (TimeoutSeconds) */
const LONGEST_MS = 30_000;

/**
 * Sends a review to a webhook on this computer. It goes only to a loopback address, only over TLS that the webhook's
 * `caBundle` vouches for, and follows no redirect. Never rejects.
 */
export async function callLocalWebhook(call: WebhookCall): Promise<WebhookAnswer> {
  const { server, call: id } = call;
  try {
    return { server, call: id, ...(await post(call)) };
  } catch (error) {
    return { server, call: id, status: 0, text: reasonOf(error as Failure) };
  }
}

async function post({ url, caBundle, review, timeoutMs }: WebhookCall): Promise<{ status: number; text: string }> {
  const { hostname, port, pathname, search } = new URL(url);
  const address = loopbackOf(url);
  if (address === undefined) throw new Error(`Orrery calls only https://127.0.0.1, [::1] and localhost, not ${url}`);
  if (!caBundle) throw new Error('tls: failed to verify certificate: the webhook has no caBundle');
  const sent = request({
    method: 'POST',
    host: address,
    port,
    path: pathname + search,
    agent: false,
    ca: Buffer.from(caBundle, 'base64'),
    checkServerIdentity: (_, certificate) => checkServerIdentity(hostname.replace(/[[\]]/g, ''), certificate),
    headers: { 'content-type': 'application/json', accept: 'application/json', 'user-agent': WEBHOOK_AGENT },
    signal: AbortSignal.timeout(Math.min(timeoutMs, LONGEST_MS)),
  });
  // An error after the head of the answer also ends the reading of its body.
  sent.on('error', () => {});
  const [answer] = (await once(sent.end(review), 'response')) as [IncomingMessage];
  return { status: answer.statusCode ?? 0, text: (await bytesOf(answer)).toString() };
}

type Failure = NodeJS.ErrnoException & { address?: string; port?: number };

/** As Go words it, where it has words for it. */
function reasonOf({ code = '', name, message, address, port }: Failure): string {
  if (code === 'ECONNREFUSED') return `dial tcp ${address}:${port}: connect: connection refused`;
  if (name === 'AbortError') return 'context deadline exceeded';
  return /CERT|SIGNATURE|ISSUER/.test(code) ? `tls: failed to verify certificate: x509: ${message}` : message;
}
