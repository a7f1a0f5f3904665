import type { Setback } from '../../../lessons/results.ts';
import { spoken } from '../../../words/spoken.ts';

const some = (count: number, one: string): string => `${count} ${one}${count === 1 ? '' : 's'}`;

/** What is said around a lesson. */
export const TEXT = spoken('lesson', {
  noCluster: 'there is no cluster',
  setback: (stop: string, line: number | undefined, { why, what, found }: Setback) => {
    const where = `The stop “${stop}”${line === undefined ? '' : ` (line ${line})`}`;
    if (why === 'refused') return `${where} asks for something that the cluster refuses: ${what}`;
    if (why === 'not-found') return `${where} finds nothing in the cluster to call ${what}.`;
    if (found === undefined) return `${where} has a command that never ends: ${what}`;
    return `${where} waits for something that does not happen within 15 minutes of the cluster’s time: ${what}. The count ends at ${found}.`;
  },
  noSuchLesson: (name: string) => `There is no lesson named “${name}”.`,
  noAnswer: (host: string) =>
    `The lesson could not be fetched: ${host} does not answer, or does not let other sites read it.`,
  notServed: (host: string, status: number) => `The lesson could not be fetched: ${host} answers with error ${status}.`,
  notOpened: (why: string) => `The lesson could not be opened: ${why}.`,
  dontKnow: 'I don’t know',
  right: 'You were right:',
  answerIs: (text: string) => `The answer: ${text}.`,
  wrong: (text: string) => `Not quite. You said: ${text}.`,
  youSaid: (text: string) => `You said: ${text}.`,
  belief: (belief: string) => `A common mistake is to think: “${belief}”`,
  otherwise: 'In this run it went otherwise than the lesson expects.',
  goOn: 'Continue',
  conclude: 'What does it show?',
  tryFirst: 'Try it first.',
  preparing: 'Setting the scene…',
  showMe: 'Show me',
  nextBeat: 'Next',
  skip: 'Skip',
  pause: 'Pause',
  play: 'Play',
  finish: 'Finish',
  watch: 'Watch what happens.',
  later: (time: string) => `${time} later`,
  passed: (time: string) => `${time} of the cluster’s time`,
  printed: 'Terminal',
  place: (place: number, count: number, name: string) => `Step ${place} of ${count}: ${name}`,
  spoken: {
    answer: (key: number, text: string) => `Press ${key} for: ${text}.`,
    dontKnow: 'Press 0 if you don’t know.',
    press: (label: string) => `Press Enter for: ${label}.`,
    control: (label: string) => `Shift and Tab lead to a control: ${label}.`,
  },
  locked: 'Answer the question first',
  room: {
    free: (cpu: string) => `${cpu} CPU free`,
    left: (cpu: string) => `${cpu} left`,
    score: (total: number) => `Score ${total}`,
    here: 'Goes here',
    none: 'No room',
    only: 'The only one',
    wins: 'Gets the pod',
    fits: 'Fits too',
  },
  members: {
    name: (place: number) => `Member ${place}`,
    roles: { leader: 'leads', follower: 'follows', down: 'no power' } as Readonly<Record<string, string>>,
    searching: 'finds no majority',
    revision: (revision: number) => `revision ${revision}`,
    count: (up: number, all: number, needed: number) =>
      `${up} of ${all} are up${up < needed ? `, and it takes ${needed}` : ''}`,
  },
  pods: {
    none: 'no pods',
    fresh: 'new',
    listed: 'listed',
    unplaced: 'Without a node',
    count: (count: number) => some(count, 'pod'),
    endpoints: (count: number) => `The Service lists ${some(count, 'endpoint')}`,
  },
  rules: {
    runs: 'kube-proxy runs',
    stopped: 'kube-proxy stopped',
    gone: 'pod is gone',
    missing: 'no rule',
    leads: 'rule',
  },
  requests: (answered: number, all: number) =>
    answered === all ? `All ${all} requests answered` : `${all - answered} of ${all} requests not answered`,
  users: 'Users',
  eachSecond: 'one bar for each second',
  chain: { yes: 'yes', no: 'no', later: 'not reached' },
  timeline: {
    seconds: (count: number) => `${count} s`,
    times: (count: number) => some(count, 'time'),
    always: 'all the time',
    never: 'never',
    part: (seconds: number, all: number) => `${seconds} of ${all} s`,
  },
  goal: {
    name: 'Goal',
    moves: (count: number) => some(count, 'move'),
    free: 'looking is free',
    hints: 'Hints',
    levels: ['Where to look', 'The rule', 'The way'],
    unmet: 'Requests are answered, but the rest of the goal is not met.',
    met: (moves: number) => `Fixed in ${some(moves, 'move')}.`,
  },
  panel: {
    steps: 'Steps of the lesson',
    close: 'Close the lesson',
    none: 'No lesson',
    tryIt: 'Try it',
    done: 'Close',
    save: 'Save as a file',
    link: 'Copy a link for learners',
    copied: 'The link is on the clipboard.',
    notCopied: (why: string) => `No link was copied: ${why}.`,
    edit: 'Edit',
  },
  acts: { learn: 'Learn, part by part', make: 'Make a lesson of this run', open: 'Open a lesson…' },
  made: {
    title: 'My lesson',
    head: '# Ctrl-Space offers what may stand here: a question, notes, where to look.',
    start: 'A cluster is running',
    step: (place: number) => `Step ${place}`,
    say: 'Say here what was seen.',
  },
} as const);
