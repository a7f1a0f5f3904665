import { spoken } from '../../../words/spoken.ts';

const students = (count: number): string => `${count} ${count === 1 ? 'student' : 'students'}`;

/** What a teacher reads about a class. */
export const ROOM = spoken('teach/room', {
  title: 'Teach a class',
  close: 'Close',
  intro:
    'Students open a link, see your stage on their own screens, and answer the questions of your lesson. They need no account.',
  broker: 'MQTT broker',
  ownBroker: 'Leave this empty to use the broker of this server.',
  noBroker:
    "Enter the WebSocket address of your school's Mosquitto or NATS. For one room you need none: run this in a copy of Orrery's repository.",
  notAnAddress: "A broker's address begins with wss:// or ws://, as in wss://mqtt.example.org:8081.",
  notSecure: 'A page on https can only reach a broker whose address begins with wss://.',
  notLoaded: 'The classroom could not be loaded. Check your connection and try again.',
  shared: 'Everybody with the link, and whoever runs the broker, can read all that you apply and type.',
  start: 'Start the class',
  end: 'End the class',
  takeBack: 'Teach from this tab',
  code: 'QR code of the link for students',
  scan: 'Scan the code, or open the link.',
  network: 'Address of this computer',
  onlyHere:
    'This link works only on this computer. Use npm run classroom, or a copy of Orrery that your students can reach.',
  copyLink: 'Copy the link',
  copyCommand: 'Copy the command',
  forgery: 'Somebody else has written to the class. It did not have your signature, so nobody saw it.',
  states: {
    calling: 'Connecting to the broker…',
    offline: 'The broker does not answer. Go on: the class catches up when it is back.',
    unheard: 'The broker does not pass your stage on. It may need a user name and password in its address.',
    replaced: 'Another tab teaches this class now. Your stage here is as you left it.',
    'too-large': 'This run is too large to send to students. Start a new cluster to go on with them.',
  },
  following: (count: number) => `${students(count)} in the class`,
  students,
  trouble: 'Class not connected',
} as const);

/** What a student reads. */
export const STUDENT = spoken('teach/student', {
  title: 'Class',
  states: {
    calling: 'Joining the class…',
    waiting: 'Your teacher is not connected. This page follows as soon as they are.',
    behind: 'Catching up…',
    live: 'Following your teacher',
    offline: 'The connection is lost. You will catch up when it is back.',
    over: 'The class is over. The cluster is yours to explore.',
  },
  badLink: 'This link to a class is incomplete. Open your teacher’s link again, or scan their code.',
  unreadable: (why: string) => `Your teacher's stage cannot be shown: ${why}.`,
  otherVersion: 'Your teacher runs another version of Orrery, so details may differ. Reloading both pages mends that.',
  explore: 'Explore',
  alone: 'Your own copy: the class does not see it.',
  asked: 'Your teacher asks a question.',
  back: 'Back to the class',
  blank: 'Your teacher has blanked the screen.',
  terminal: "Your teacher's terminal",
  details: 'Details',
  close: 'Close',
} as const);

export const POLL = spoken('teach/poll', {
  question: 'Question',
  right: 'Right answer',
  yours: 'Your answer',
  hands: 'Hands up! Click an answer once for each hand. Next shows what happens.',
  answered: (count: number, of: number) => `${count} of ${Math.max(count, of)} have answered. Next shows what happens.`,
  choose: 'What do you think? Nobody sees who chose what.',
  chosen: 'You can change your mind until your teacher goes on.',
  share: (count: number, all: number) => `${Math.round((100 * count) / all)} % (${count})`,
} as const);

/** The teacher's second window. */
export const NOTES = spoken('teach/notes', {
  title: 'Speaker notes',
  seen: 'What the class sees',
  notes: 'Notes',
  none: 'This stop has no notes.',
  noLesson: 'No lesson is open, so Next goes from beat to beat. The stops of a lesson bring their notes with them.',
  coming: 'Up next',
  end: 'The end.',
  stop: 'Go to a stop',
  moves: { previous: 'Back', next: 'Next', blank: 'Blank' },
  restart: (elapsed: string) => `${elapsed} since the start. Click to set it back.`,
  gone: 'The stage is not presenting. Press P in its window.',
  blocked: 'The browser has blocked the window with your notes. Allow pop-ups for this page, and press N again.',
} as const);
