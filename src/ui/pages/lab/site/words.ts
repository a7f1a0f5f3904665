/** What a lab says in the site's page. translated-words.ts has the other languages. */
export const SITE_WORDS = {
  cluster: 'Your cluster',
  run: 'Run',
  fillIn: 'Fill in and run',
  apply: 'Apply',
  saveAs: (name: string) => `Save as ${name}`,
  saveFile: 'Save as a file',
  edit: (name = 'the file') => `Edit ${name}`,
  installed: 'Nothing needs installing. Your cluster comes with kubectl, Helm, kind and minikube.',
  toTerminal: 'Go to the terminal',
  waiting: 'Waiting…',
  running: 'Running…',
  yours: 'Waiting for your answer',
  open: 'Still running',
  done: 'Done',
  failed: 'Ended with an error',
  notLoaded: 'The cluster could not be loaded. Check the connection, and try again.',
};

export type SiteWords = typeof SITE_WORDS;

/** Only `lab-dock.js` has these. */
export const DOCK_WORDS = {
  resize: 'Size of the panel',
  starting: 'Your cluster is starting…',
  updated: 'Your cluster is starting in a new version of Orrery…',
  replaying: 'Your earlier steps are being replayed…',
  retry: 'Try again',
  close: 'Close',
};

export type DockWords = typeof DOCK_WORDS;
