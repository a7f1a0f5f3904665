/** Source: ingress-nginx, internal/ingress/annotations */
import type { Ingress } from '../../../model/api/generated/types.ts';
import type { ProxyRule, RateLimit } from '../../os/network/proxy-config.ts';
import { OWN_PREFIX } from '../../os/shell/assumptions.ts';

export const PREFIX = 'nginx.ingress.kubernetes.io/';

const ANYTHING = /(?:)/;
const NUMBER = /^\d+$/;
const RANGES = /^\s*\d+(\.\d+){3}(\/\d+)?\s*(,\s*\d+(\.\d+){3}(\/\d+)?\s*)*$/;

/** The annotations that take effect, with the values for which they do. */
const MODELLED = new Map(
  Object.entries({
    'allowlist-source-range': RANGES,
    'app-root': ANYTHING,
    canary: ANYTHING,
    'canary-by-header': ANYTHING,
    'canary-by-header-value': ANYTHING,
    'canary-weight': NUMBER,
    'canary-weight-total': NUMBER,
    'denylist-source-range': RANGES,
    'force-ssl-redirect': ANYTHING,
    'limit-allowlist': RANGES,
    'limit-burst-multiplier': NUMBER,
    'limit-rpm': NUMBER,
    'limit-rps': NUMBER,
    'limit-whitelist': RANGES,
    'permanent-redirect': ANYTHING,
    'proxy-read-timeout': NUMBER,
    'rewrite-target': ANYTHING,
    'ssl-redirect': ANYTHING,
    'temporal-redirect': ANYTHING,
    'upstream-vhost': ANYTHING,
    'use-regex': ANYTHING,
    'whitelist-source-range': RANGES,
  }),
);

export const isModelled = (name: string, value: string): boolean => MODELLED.get(name)?.test(value) === true;

export function annotation({ metadata }: Ingress, name: string): string | undefined {
  const value = metadata.annotations?.[PREFIX + name];
  return value !== undefined && isModelled(name, value) ? value : undefined;
}

/** A line for the log about each annotation that has no effect. */
export function ignoredAnnotations(ingress: Ingress): string[] {
  const isCanary = annotation(ingress, 'canary') === 'true';
  return Object.entries(ingress.metadata.annotations ?? {}).flatMap(([key, value]) => {
    const name = key.slice(PREFIX.length);
    /** @translate subjects */
    const about = `${OWN_PREFIX}the annotation ${key}`;
    if (!key.startsWith(PREFIX)) return [];
    if (!MODELLED.has(name)) return `${about} is not modelled, and has no effect`;
    if (annotation(ingress, name) === undefined) return `${about} has no effect with the value "${value}"`;
    if (name === 'canary' || isCanary === name.startsWith('canary')) return [];
    return `${about} has no effect on an Ingress that is ${isCanary ? '' : 'not '}a canary`;
  });
}

const USUAL_BURST_MULTIPLIER = 5;

/** Who may ask, how often, and how long NGINX waits for the answer. */
export function limitsOf(
  ingress: Ingress,
): Pick<ProxyRule, 'rates' | 'unlimited' | 'allowed' | 'denied' | 'timeoutMs'> {
  const { namespace, name, uid } = ingress.metadata;
  const number = (key: string): number => Number(annotation(ingress, key) ?? 0);
  const ranges = (key: string): string[] | undefined =>
    annotation(ingress, key)
      ?.split(',')
      .map((range) => range.trim());
  const multiplier = number('limit-burst-multiplier') || USUAL_BURST_MULTIPLIER;
  const rate = (unit: string, seconds: number): RateLimit[] => {
    const count = number(`limit-${unit}`);
    const zone = `${namespace}_${name}_${uid}_${unit}`;
    return count > 0 ? [{ zone, perSecond: count / seconds, burst: count * multiplier }] : [];
  };
  const rates = [...rate('rps', 1), ...rate('rpm', 60)];
  const unlimited = ranges('limit-allowlist') ?? ranges('limit-whitelist');
  const allowed = ranges('allowlist-source-range') ?? ranges('whitelist-source-range');
  const denied = ranges('denylist-source-range');
  const timeoutMs = number('proxy-read-timeout') * 1000;
  return {
    ...(rates.length > 0 && { rates }),
    ...(unlimited && { unlimited }),
    ...(allowed && { allowed }),
    ...(denied && { denied }),
    ...(timeoutMs > 0 && { timeoutMs }),
  };
}
