import { spoken } from '../../../../words/spoken.ts';

/** What presenting mode says. */
export const TEXT = spoken('app/presenter', {
  title: 'Orrery, presenting',
  tools: 'Presenting',
  blank: 'The screen is blank, and time stands still. Press any key to go on.',
  paused: 'paused',
  over: 'That was the last stop of the lesson.',
  aim: 'Click a part to light it up.',
  drawing: 'What you have drawn',
  withKey: (label: string, key: string) => `${label} (${key})`,
  lessons: {
    title: 'Present a lesson in a new cluster',
    close: 'Close',
    shelves: { chapters: 'Chapters', paths: 'Paths', challenges: 'Fix it' },
    none: 'No lesson',
    file: 'Open a file…',
  },
  labels: {
    previous: 'Back',
    next: 'Next',
    spotlight: 'Spotlight',
    pen: 'Draw',
    terminal: 'Terminal',
    break: 'Break',
    blank: 'Blank',
    lessons: 'Lesson',
    notes: 'Notes',
    class: 'Class',
    link: 'Link',
    fullScreen: 'Full screen',
    leave: 'Leave',
  },
} as const);
