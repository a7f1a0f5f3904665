/** A lesson and its stops. */

import { acts, CLUSTER, steps } from '../../../runs/schema/actions.ts';
import { CONDITION, conditions, counted, WHERE } from '../../../runs/schema/conditions.ts';
import {
  choice,
  either,
  FILE_NAME,
  fields,
  list,
  map,
  number,
  removed,
  type Schema,
  sentence,
  TEXT_OR_NUMBER,
  text,
  whole,
} from '../../../runs/schema/forms.ts';
import { DIFFICULTIES, TOPICS } from '../../format/curriculum.ts';
import { AIDS, ANSWER, CONTROL, DOMAIN, EVIDENCE, EXAM, GOAL, MARKING, TASK } from './exercises.ts';
import { OUTAGE } from './outage.ts';
import { LAYERS, PART, PARTS, VIEW } from './picture.ts';

const ASSUMPTION = either(
  'The name of an object or a node, the tag of an image, a number of pods, `nodes` (which are up), `placement` (which are cordoned) or `requests` (how the users fare).',
  ...TEXT_OR_NUMBER,
);

const STOP = fields(
  'A stop.',
  {
    name: sentence('Its heading.', 100),
    prepare: steps(
      'Done one after the other before the stop is shown. The cluster then runs until it is idle, unless the last action is a "wait".',
    ),
    prepareReason: sentence('Learn gives this reason when "prepare" removes or changes what the reader has made.', 200),
    let: map(
      'Variables for values that are known only at run time, to be used as $name from here on. Each is a condition on "pods" or "objects".',
      counted(
        { take: text('The field of the first pod or object (spec.nodeName), or `count` for their number.') },
        {
          live: { type: 'boolean', description: 'After tasks or a goal, Learn fills its present value into "say".' },
          nth: whole(
            'Takes the first, second or a later one that was created with the metadata.generateName in where.',
            1,
            1_000_000,
          ),
        },
      ),
    ),
    intro: sentence('The text that is shown before the actions.', 800),
    introIf: conditions('Unless this holds when the stop begins, Learn marks the intro as what was planned.'),
    bullets: list('Lines for a stop without a picture, such as an agenda.', sentence('A line.', 160), 1, 8),
    docker: sentence('One sentence that relates the idea to Docker. Learn shows it below the intro.', 240),
    cook: fields('Learn draws the troublemaker of its course above the tasks.', {
      taunt: sentence('What he says while they are open.', 120),
      defeat: sentence('What he says once they are done.', 120),
    }),
    wrongPage: sentence('In Learn, customers are unhappy with a page that contains this text.', 120),
    ...AIDS,
    question: fields(
      'A prediction, made before anything happens. Without actions and "happens", it is plain multiple choice.',
      {
        ask: sentence('The question.'),
        answers: list('One is right.', ANSWER, 2, 5),
        evidence: EVIDENCE,
        points: number('Its weight in a score; 1 if it is left out.', 0, 1_000),
      },
      'ask',
      'answers',
    ),
    writtenAnswer: fields('In homework, students answer the "intro" in their own words, and you mark it.', {
      points: number('Its weight in a score; 1 if it is left out.', 0, 1_000),
      expected: sentence('A model answer, for marking and feedback.', 800),
    }),
    button: sentence('The button that starts the actions.', 60),
    buttonAt: text('The part of the picture on which the button stands (node/kind-worker, scheduler).'),
    typed: { type: 'boolean', description: 'The reader types the first command of "do".' },
    do: acts('Actions that begin together; command lines run one after the other.'),
    until: conditions(
      'The condition that ends the stop, once the commands have finished. Without it, the stop shows all consequences of the actions.',
    ),
    endsAfterSeconds: number('Without "until", later consequences are left to the next stop.', 0, 900),
    stepwise: { type: 'boolean', description: 'In Present mode, each step of the story waits for a press.' },
    say: sentence('The text that is shown at the end of the stop.'),
    sayIf: conditions('Unless this holds at the end, Learn marks the conclusion as what was planned.'),
    assumes: fields(
      'What the sentences take for granted, by name, image tag or number of pods, or with `nodes`, `placement` and `requests`. Learn says so if the reader’s cluster differs in that from the lesson’s own run.',
      {
        intro: list('For the intro, the question and the tasks.', ASSUMPTION),
        say: list('For the conclusion and the right answer.', ASSUMPTION),
      },
    ),
    show: list(
      'The parts that are drawn from here on. Inside a node, the pods need kubelet, containerd or cni, the packet filter needs kube-proxy or services, and the routes need cni. With workers, users and workloads, `idea/cluster` says how many pods each workload wants, and with objects it adds their routes, settings, claims and policies. It also knows calls, capacity, storage, the pods’ addresses and versions, and the status of nodes and other objects, which may give a puzzle away. With node-versions, the map has the versions of the kubelets and of the API server.',
      PART,
    ),
    look: list('The parts that are highlighted.', PART),
    notes: sentence('Notes for the speaker.', 4_000),
    minutes: number('How long the speaker should take for it.', 0, 600),
    view: VIEW,
    choices: {
      ...map(
        'What is chosen in the picture when the stop begins, by the names that the picture uses. With `cards: own`, `idea/cluster` has no numbered steps for what happened before the stop, and with `requests: own`, `idea/request` leaves out earlier requests. With that or `requests: typed`, a picture stays on the request that the reader has sent. With `ports: hidden` it has no ports. With `volumes: hidden`, `idea/storage` has only the container’s own files. `detail: node` shows `idea/pod` on its node, and `detail: chain` gives `idea/owners` the ReplicaSets.',
        { type: 'string' },
      ),
      properties: { layers: LAYERS },
    },
    touch: either(
      "Whether the reader can use the picture's controls for the tasks or the goal. A list such as `[targetPort, 'Pod/*']` allows only those. On the map it adds controls too, such as `switch/scheduler` or `scale-up/*`. A control types its command in the terminal.",
      { type: 'boolean' },
      list('Only those with these ids, which may end in *.', { type: 'string' }),
    ),
    nudge: { type: 'boolean', description: 'The yellow note of the picture says what to try.' },
    shop: { type: 'boolean', description: 'From here on, a browser shows the page that the users get.' },
    speed: {
      type: 'integer',
      description: 'How fast the cluster runs during the tasks or the outage.',
      enum: [1, 2, 5, 10],
    },
    control: CONTROL,
    goal: GOAL,
    exam: EXAM,
    outage: OUTAGE,
    tasks: list('What the reader does in this stop. Each task is ticked off when its condition holds.', TASK, 1, 30),
    request: text('The command line that the button "Send a request" runs in the terminal.'),
    objects: list(
      'Beside tasks, the picture shows only these objects from here on, with what they own. On the map, `used` stands for those that each stop names in its conditions, commands and files, those that are created in it, and those that its users call.',
      {
        type: 'string',
        pattern: '^(all|used|[A-Z]\\w*(/\\S+)?)$',
        examples: ['Service', 'Deployment/web', 'used', 'all'],
      },
    ),
    edit: either(
      'The files that the reader can edit beside the tasks, which the terminal sees too. Each starts as in "files", or empty, and later stops find it as the reader left it.',
      FILE_NAME,
      list('Several files.', FILE_NAME, 1, 6),
    ),
    files: list('Those of the lesson’s "files" that the reader gets besides, also in homework.', FILE_NAME),
  },
  'name',
);

/** What a lesson file may say: for the reader, for the editor's completion, and as lesson.schema.json for other editors. */
export const LESSON_SCHEMA: Schema = fields(
  'A lesson for Orrery.',
  {
    lesson: {
      type: 'integer',
      description:
        'The version of the format, which is 2. Orrery still reads format 1, where some fields are guessed from the sentences.',
      enum: [2, 1],
    },
    rules: removed('Every hand-in is marked by the current rules.'),
    revision: whole(
      'Raise it when you rewrite a built-in lesson, so that saved work goes on in the released text.',
      1,
      1_000,
    ),
    title: sentence('Its name.', 100),
    marking: MARKING,
    independentStops: {
      type: 'boolean',
      description: 'Every `prepare` sets up all that its stop needs, so a jump does not play the stops before it.',
    },
    tagline: sentence('The question that it answers.', 100),
    description: sentence('What it is about.'),
    minutes: number('About how long it takes.', 1, 600),
    parts: list('The parts that it visits; the first gives it its colour.', choice('A part.', PARTS)),
    topic: choice('What a challenge is about.', TOPICS),
    difficulty: choice('How hard a challenge is.', DIFFICULTIES),
    domains: list('The domains of the CKAD and CKA curricula that it practises.', DOMAIN),
    explainedIn: list('Chapters of Learn that explain what happened underneath.', text('The name of one (kubelet).')),
    learned: list('What the reader can do after it.', sentence('One thing.', 140), 1, 6),
    commands: list(
      'The commands that it teaches, for its last page and for the cheat sheet.',
      fields('A command.', { run: text('The command line.'), text: sentence('What it does.', 100) }, 'run', 'text'),
      1,
      10,
    ),
    cluster: CLUSTER,
    vary: map(
      'Variables that the seed chooses, to be used as $name. Each has a range (`8000..8999`), a list of values, or a list of maps of values that belong together.',
      either(
        'The values to choose from.',
        { type: 'string', pattern: '^\\d{1,9}\\.\\.\\d{1,9}$', examples: ['8000..8999'] },
        list(
          'One of these.',
          either(
            'A value, or several variables that belong together.',
            ...TEXT_OR_NUMBER,
            map('Variables.', either('A value.', ...TEXT_OR_NUMBER)),
          ),
        ),
      ),
    ),
    files: map('Manifests by name, for apply and for kubectl -f.', { type: 'string' }),
    stops: list('Its stops, in order.', STOP),
  },
  'lesson',
  'title',
  'stops',
);

/** A schema as JSON for other editors, with references where it contains itself. */
export function schemaJson(schema: Schema): string {
  const shared = new Map<unknown, string>([
    [CONDITION, 'condition'],
    [WHERE, 'where'],
  ]);
  const definitions = { condition: { ...CONDITION }, where: { ...WHERE } };
  return JSON.stringify({ $schema: 'http://json-schema.org/draft-07/schema#', ...schema, definitions }, (_, value) =>
    shared.has(value) ? { $ref: `#/definitions/${shared.get(value)}` } : value,
  );
}
