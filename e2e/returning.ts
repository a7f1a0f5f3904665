/** What a test's browser has stored, unless the test says otherwise: it has been here, and keeps the details open. */
export const RETURNING = [
  { name: 'orrery.welcomed', value: 'yes' },
  { name: 'orrery.preferences', value: JSON.stringify({ version: 2, detailsOpen: true }) },
];
