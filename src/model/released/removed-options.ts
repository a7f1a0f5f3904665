/** The options that stored files may have and that no longer exist. Such a file is converted as it is opened. */
import type { ClusterOptions } from '../state/options.ts';

export type RemovedOption = 'lenient' | 'formerMinikube' | 'large';

/** What a saved run may have relied on. With `ignoredCalls`, its users did not ask for `followsCalls`, which was off. */
export type Removed = RemovedOption | 'callsFromSpecs' | 'ignoredCalls';

type StoredOptions = Omit<ClusterOptions, 'profile'> & {
  readonly profile?: ClusterOptions['profile'] | 'large';
  readonly lenient?: unknown;
  readonly formerMinikube?: unknown;
};

/** The removed options that were in use. One that was off has only asked for today's behaviour. */
export function removedFrom(options: StoredOptions): RemovedOption[] {
  const flags = (['lenient', 'formerMinikube'] as const).filter((name) => options[name]);
  return options.profile === 'large' ? [...flags, 'large'] : flags;
}

export function todaysOptions(options: StoredOptions): ClusterOptions {
  const { lenient: _lenient, formerMinikube: _formerMinikube, ...kept } = options;
  return (kept.profile === 'large' ? { ...kept, profile: 'kind' } : kept) as ClusterOptions;
}
