/**
 * What a test's browser has stored, unless the test says otherwise: it has been here, has closed the dock, keeps the details
 * open, and has stories told step by step, so that none is over before the test has looked. pace.spec.ts and dock.spec.ts
 * test the defaults.
 */
export const RETURNING = [
  { name: 'orrery.welcomed', value: 'yes' },
  {
    name: 'orrery.preferences',
    value: JSON.stringify({ version: 3, dockOpen: false, detailsOpen: true, resultsFirst: false }),
  },
];
