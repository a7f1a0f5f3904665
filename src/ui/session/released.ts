/** The first release stored no `version`. It opened the dock on a high screen, and kept that as if it had been chosen. */
export const upgradedPreferences = (kept: object): object =>
  'version' in kept ? kept : { ...kept, dockOpen: undefined };
