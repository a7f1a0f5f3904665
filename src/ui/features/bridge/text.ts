import { spoken } from '../../../words/spoken.ts';

/** What the page says about real programs that talk to its cluster. */
export const TEXT = spoken('bridge', {
  title: 'Use your own kubectl',
  close: 'Close',
  intro:
    'kubectl, curl and other Kubernetes clients on this computer can talk to this cluster. Their requests fly over the diagram.',
  absent:
    'For that, Orrery has to run on your computer. Run this in a copy of its repository, and open the address that it prints:',
  allow: 'Let programs on this computer use this cluster',
  states: {
    ours: 'Paste this into your shell, then try kubectl get nodes.',
    taken: 'Another tab is their cluster. This one takes over when that tab is closed or switches this off.',
    off: 'Their requests are refused.',
    lost: 'The server of this page does not answer. The cluster goes on without it.',
    calling: 'Connecting…',
  },
  again: 'Connect again',
  copy: 'Copy the command',
  who: 'Who has connected',
  nobody: 'Nobody yet.',
  unnamed: 'a program',
  requests: (count: number, open: number) =>
    `${count} ${count === 1 ? 'request' : 'requests'}${open > 0 ? `, ${open} open` : ''}`,
  time: 'Time runs while a program is connected, and for two minutes afterwards unless you pause. Writes become part of the run; reads change nothing.',
  connected: (names: readonly string[]) =>
    `${names.length > 2 ? `${names.length} programs` : names.join(' and ')} connected`,
  elsewhere: 'kubectl: other tab',
} as const);
