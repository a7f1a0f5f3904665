import { spoken } from '../../../words/spoken.ts';

/** What the pages of Learn say. */
export const TEXT = spoken('learn', {
  product: 'Orrery',
  learn: 'Learn',
  language: 'Language',
  machineTranslated: 'machine-translated',
  freePlay: 'Free play',
  title: 'Kubernetes in twelve parts',
  description:
    'Learn how Kubernetes works on a model that runs in your browser: a short chapter for every part, and broken clusters to mend.',
  pageTitle: (title: string) => `${title} · Learn Kubernetes with Orrery`,
  known: (count: number, all: number) => {
    if (count === 0) return 'A few minutes each. A part gets its colour when you have learnt it.';
    return count === all
      ? 'You know them all. Now mend some broken clusters.'
      : `You know ${count} of ${all}. Each part gets its colour when you have learnt it.`;
  },
  onEveryNode: 'On every node',
  users: 'Users',
  minutes: (count: number) => `${count} min`,
  startPart: (place: number) => `Start part ${place}`,
  goOn: 'Continue',
  start: 'Start',
  done: 'done',
  paths: 'Short paths',
  fixIt: 'Fix it: twelve broken clusters',
  fixItAbout: 'Customers are waiting. You have a terminal, and three hints.',
  count: (done: number, all: number) => `${done} of ${all}`,
  place: {
    chapters: (place: number, all: number) => `Part ${place} of ${all}`,
    paths: () => 'A short path',
    challenges: (place: number, all: number) => `Fix it, ${place} of ${all}`,
  },
  picture: (parts: string) => `The parts of Kubernetes, and among them: ${parts}.`,
  asText: 'Read it as text',
  needsScript: 'The cluster runs in this page, which needs JavaScript. The text is below.',
  answer: 'The answer',
  steps: 'Steps',
  starting: 'Starting a cluster…',
  notLoaded: 'This part of the page could not be loaded. Check the connection, and reload.',
  cannotPlay: 'This lesson cannot be played',
  again: 'Start again',
  present: 'Open on the full stage',
  panels: { label: 'Tools', terminal: 'Terminal', yaml: 'YAML', object: 'Object', events: 'Events' },
  end: {
    title: (title: string) => `Done: ${title}`,
    score: (right: number, all: number) => `You predicted ${right} of ${all}.`,
    comesBack: 'Tomorrow Learn will ask whether you still know it.',
    next: (title: string) => `Next: ${title}`,
    home: 'Back to Learn',
  },
  review: {
    title: (title: string) => `Do you still know “${title}”?`,
    about: 'Two questions, 1 min',
    over: (right: number, all: number) => `You knew ${right} of ${all}.`,
    again: 'See it happen again',
  },
  own: {
    kept: 'Your progress stays in this browser.',
    notKept: 'This browser does not keep your progress.',
    save: 'Save it to a file',
    load: 'Load it',
    loaded: 'Your progress is loaded.',
    notProgress: (name: string) => `${name} is not a file of saved progress. Nothing was changed.`,
    teachers: 'A lesson is a file.',
    open: 'Open one',
    write: 'Write your own',
  },
} as const);
