import { spoken } from '../../../words/spoken.ts';

/** What the timeline says. */
export const TEXT = spoken('timeline', {
  timeline: 'Timeline',
  lanesOf: 'Messages by component',
  more: 'Show the messages of each component over time',
  less: 'Hide the messages of each component',
  skipped: (text: string) => `${text} skipped`,
  scrubber: 'Playhead: the whole run',
  inThePast: (at: string, behind: string) => `${at}, ${behind} before the newest moment`,
  atNewest: (at: string) => `${at}, the newest moment`,
  branches: (name: string, count: number) => `Branch ${name}${count > 1 ? `, one of ${count}` : ''}`,
  manage: 'Branches and comparing…',
  pastLabel: 'In the past',
  past: (behind: string) => `${behind} before the newest moment`,
  pastHint: 'What you do here begins a new branch; this future stays.',
  toNewest: 'Return to newest',
  begun: (name: string, parent: string) =>
    `A new branch begins here: “${name}”. What came next is kept in “${parent}”.`,
  back: (name: string) => `Back to “${name}”`,
  close: 'Close',
  help: 'Messages over time, one lane per component. Below them is what you did and what broke. Left and right arrow keys go from one to the next, up and down between lanes, Enter selects.',
  lanes: {
    user: 'you',
    etcd: 'etcd',
    apiserver: 'API server',
    scheduler: 'scheduler',
    controllers: 'controllers',
    kubelets: 'kubelets',
    proxies: 'kube-proxies',
    requests: 'requests',
  },
  spokenMark: (text: string, at: string) => `${text.replace(/\.$/, '')}, ${at}`,
  markHint: 'Press to see what this caused',
  spoken: (label: string, from: string, to: string, at: string) => `${label}, from ${from} to ${to}, ${at}`,
} as const);
