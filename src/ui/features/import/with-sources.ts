import type { ImportChoice, Source } from '../../../model/import/protocol.ts';

/** The choice after its sources have changed. What the reader has chosen for a source that stays is kept. */
export function withSources(choice: ImportChoice, sources: readonly string[], all: readonly Source[]): ImportChoice {
  const before = all.filter(({ path }) => choice.sources?.includes(path));
  const staying = before.filter(({ path }) => sources.includes(path));
  const kept = (field: 'values' | 'components'): string[] | undefined =>
    staying.some((one) => one[field]?.length)
      ? choice[field]?.filter((path) => staying.some((one) => one[field]?.includes(path)))
      : undefined;
  const release = staying.some(({ kind }) => kind === 'chart') ? choice.release : undefined;
  return { ...choice, sources, values: kept('values'), components: kept('components'), release };
}
