/** What glances say. */
export const TEXT = {
  ready: (ready: number, wanted: number) => `${ready} of ${wanted} ready`,
} as const;
