import type { Invocation } from './program.ts';

/** A path as it was typed, from the root. */
export function absolute({ cwd, env }: Pick<Invocation, 'cwd' | 'env'>, path: string): string {
  const parts: string[] = [];
  const whole = path.startsWith('~/') ? `${env.HOME ?? ''}${path.slice(1)}` : path;
  for (const part of (whole.startsWith('/') ? whole : `${cwd}/${whole}`).split('/')) {
    if (part === '..') parts.pop();
    else if (part !== '' && part !== '.') parts.push(part);
  }
  return `/${parts.join('/')}`;
}
