import { spoken } from '../../../words/spoken.ts';

/** What glances say. */
export const TEXT = spoken('glances', {
  ready: (ready: number, wanted: number) => `${ready} of ${wanted} ready`,
  done: (done: number, wanted: number, failed: number) =>
    `${done} of ${wanted} done${failed > 0 ? `, ${failed} failed` : ''}`,
  failed: 'failed',
  suspended: 'suspended',
  load: (metric: string, current: string | undefined, target: string) =>
    `${metric} ${current ?? '?'}, target ${target}`,
  claim: 'Claim',
  volume: 'Volume',
  claimWaits: 'no volume yet',
  claimLost: 'volume lost',
  claimEnds: 'goes when unused',
  claimBound: (size: string, place: string) => `${size} at ${place}`,
  stored: (objects: number) => `${objects} stored`,
} as const);
