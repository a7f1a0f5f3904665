import { spoken } from '../../../words/spoken.ts';

/** What the page answers to acts on the whole run. */
export const TEXT = spoken('acts', {
  allTold: 'That is all. Ask for something, or break something, and it goes on.',
  linkCopied: 'The link is on the clipboard: whoever opens it gets the same run.',
  linkInAddress: 'The link is now the address of this page: copy it from there.',
  tooLargeForReload: 'This run has grown too large to outlive a reload. Save it to a file to keep it.',
  backAfterReload: 'Your cluster is back as you left it. “New cluster…” in the menu begins anew.',
  beforeReload: 'the cluster from before the reload',
  noLink: (why: string) => `No link: ${why}.`,
});
