import { spoken } from '../../../words/spoken.ts';

/** What the guide says around its lesson. */
export const TEXT = spoken('guide', {
  close: 'Hide the guide',
  steps: 'Steps of the guide',
  told: 'What was told',
  backTo: 'Back to this moment',
  earlier: (count: number) => `${count} earlier`,
  hurry: 'Skip to where all is quiet',
  done: 'Done',
  now: 'Now',
  later: 'Later',
  refused: 'That did not work:',
  learn: 'Learn it part by part',
  next: 'What next?',
  powerBack: (node: string) => `Switch ${node} on again`,
  powerBackWhy: 'It comes back empty-handed: what it ran is gone by then.',
  breakMore: 'Break something else',
  breakMoreWhy: 'The scheduler, the API server, a kubelet: each is missed in its own way.',
  again: 'Start the guide again',
  againWhy: 'With a fresh cluster.',
} as const);
