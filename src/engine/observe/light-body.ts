import type { Body } from '../kernel/types.ts';
import { typeOf } from './message-types/index.ts';

/** Whether only what labels and sentences need is left of a body. */
export const isLight = (body: Body): boolean => 'light' in body;

/** Shrinks the body of an old message: objects become their kind and name. Readers of the log must check `isLight`. */
export function lightBody(body: Body): Body {
  const own = typeOf(body).light?.(body);
  if (own !== undefined) return own as Body;
  return isSmall(body) ? body : (primitives(body) as Body);
}

function isSmall(body: Body): boolean {
  for (const name in body) if (typeof body[name as keyof Body] === 'object') return false;
  return true;
}

function primitives(body: Body): object {
  const { type, requestId, reply } = body;
  const kept: Record<string, unknown> = { type, requestId, reply, light: true };
  for (const name in body) {
    const value = body[name as keyof Body];
    if (typeof value !== 'object') kept[name] = value;
  }
  const { config } = body as { config?: { name?: string; namespace?: string; image?: string } };
  if (config?.name !== undefined) kept.config = { name: config.name, namespace: config.namespace, image: config.image };
  return kept;
}
