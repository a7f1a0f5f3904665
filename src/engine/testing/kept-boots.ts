/** Most tests begin with one of a few clusters, and copying one takes a tenth of the time of booting it. */
import { isLarge } from '../../model/runs/sizes.ts';
import { withCost } from '../../model/work.ts';
import { continueMoment, type Moment, takeMoment } from '../kernel/moment.ts';
import { booting, bootstrap } from '../setup/bootstrap.ts';

const MOST_KEPT = 24;

/** The one that was used last is at the end. */
const kept = new Map<string, { readonly result: Moment; countAgain(): void }>();

const copyOfBoot: typeof bootstrap = (definitions, layout, options, choices) => {
  if (isLarge(options)) return bootstrap(definitions, layout, options, choices);
  const key = JSON.stringify([Object.entries({ ...options, seed: options.seed ?? 1 }).sort(), choices]);
  const known = kept.get(key);
  known?.countAgain();
  const boot = known ?? withCost(() => takeMoment(bootstrap(definitions, layout, options, choices), undefined));
  kept.delete(key);
  kept.set(key, boot);
  if (kept.size > MOST_KEPT) kept.delete(kept.keys().next().value as string);
  const { kernel } = continueMoment(definitions, boot.result);
  // A long run shrinks the old messages in its log, which other tests must not see.
  // biome-ignore lint/complexity/useLiteralKeys: the field is private.
  const chunks = kernel.log['chunks'];
  for (const [i, chunk] of chunks.entries()) chunks[i] = { ...chunk, news: [...chunk.news] };
  return kernel;
};

export function reuseBoots(isWanted: boolean): void {
  booting.boot = isWanted ? copyOfBoot : bootstrap;
}
