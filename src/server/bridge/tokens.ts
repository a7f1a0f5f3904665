import { createHmac, randomBytes, timingSafeEqual } from 'node:crypto';
import { userOfToken } from '../../engine/api/tokens.ts';
import type { Secret } from '../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../model/api/object.ts';
import type { Piece } from '../../model/protocol/bridge.ts';

/** The header and the claims of a JSON Web Token. */
export const withoutSignature = (token: string): string => token.split('.', 2).join('.');

/**
 * The model does not sign the tokens of service accounts, so anybody could write one. The bridge therefore signs each
 * token that it hands to a client, with a key that is new at each start, and accepts no other.
 */
export class TokenSigner {
  private readonly key = randomBytes(32);

  isOwn(token: string): boolean {
    const given = Buffer.from(token);
    const own = Buffer.from(this.sign(token));
    return given.length === own.length && timingSafeEqual(given, own);
  }

  /** Signs the tokens in a part of the answer to a request for that path. */
  signIn(piece: Piece, path: string): Piece {
    const isOfSecrets = /^\/api\/v1\/(watch\/)?(namespaces\/[^/]+\/)?secrets(\/[^/]+)?$/.test(path);
    if (piece.is === 'events' && isOfSecrets)
      return { ...piece, events: piece.events.map((event) => ({ ...event, object: this.inSecret(event.object) })) };
    if (piece.is !== 'answer' || piece.response.status >= 300) return piece;
    const body = piece.response.body as KubernetesObject & { items?: KubernetesObject[]; status?: { token?: string } };
    const withBody = (signed: object): Piece => ({ ...piece, response: { ...piece.response, body: signed } });
    if (isOfSecrets)
      return withBody(
        body.items ? { ...body, items: body.items.map((one) => this.inSecret(one)) } : this.inSecret(body),
      );
    const token = /^\/api\/v1\/namespaces\/[^/]+\/serviceaccounts\/[^/]+\/token$/.test(path) && body.status?.token;
    return token ? withBody({ ...body, status: { ...body.status, token: this.sign(token) } }) : piece;
  }

  /** Whoever may write a Secret can put any token there, so only that of the Secret's own account is signed. */
  private inSecret(object: KubernetesObject): KubernetesObject {
    const { type, data, metadata } = object as Secret;
    if (type !== 'kubernetes.io/service-account-token' || !data?.token) return object;
    const token = Buffer.from(data.token, 'base64').toString();
    const account = metadata.annotations?.['kubernetes.io/service-account.name'];
    if (userOfToken(token) !== `system:serviceaccount:${metadata.namespace}:${account}`) return object;
    return { ...object, data: { ...data, token: Buffer.from(this.sign(token)).toString('base64') } } as Secret;
  }

  private sign(token: string): string {
    const content = withoutSignature(token);
    return `${content}.${createHmac('sha256', this.key).update(content).digest('base64url')}`;
  }
}
