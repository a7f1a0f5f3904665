import type { KindPage } from './kind.ts';

export const cronJob: KindPage = {
  about: 'Creates a Job at each time of its schedule, and clears old ones away.',
};
