import { absolute as fromRoot } from '../../os/shell/streams.ts';
import type { Invocation } from './program.ts';

/** A path as it was typed, from the root. */
export function absolute({ cwd, env }: Pick<Invocation, 'cwd' | 'env'>, path: string): string {
  return fromRoot(cwd, path.startsWith('~/') ? `${env.HOME ?? ''}${path.slice(1)}` : path);
}
