/** What the reader does: questions, controls, goals, tasks and exams. */

import { CLUSTER, steps } from '../../../runs/schema/actions.ts';
import { conditions, counted, OUTCOME } from '../../../runs/schema/conditions.ts';
import {
  bound,
  choice,
  either,
  FILE_NAME,
  fields,
  list,
  number,
  oneOf,
  removed,
  type Schema,
  sentence,
  text,
  whole,
} from '../../../runs/schema/forms.ts';
import { DOMAINS } from '../../format/curriculum.ts';
import { FIGURES } from '../../format/lesson.ts';
import { MISCONCEPTIONS } from '../../format/misconceptions.ts';
import { VIEW } from './picture.ts';

export const AIDS = {
  example: { ...text('YAML that is shown as an example, or commands, which Learn offers to run.'), maxLength: 1_500 },
  mark: text('The lines of the file and of the output that have this text are highlighted and scrolled to.'),
};

export const MARKING: Schema = choice('Marking is always strict, so this can be left out.', ['strict']);

const MARKED = {
  marking: MARKING,
  always: list(
    'What has to hold from the start of the stop until this is done. Once it is broken, the reader has to rewind.',
    fields(
      'An invariant.',
      {
        holds: conditions('It is checked after every change, from the first moment at which it holds.'),
        broken: sentence('Says what happened when it did not hold.'),
      },
      'holds',
      'broken',
    ),
    1,
    10,
  ),
  lasts: {
    type: 'boolean',
    description:
      'Whether the work has to survive the replacement of its pods. If it is left out, marking asks that of a working app, as far as the solution survives it too.',
  },
} satisfies Record<string, Schema>;

export const ANSWER: Schema = fields(
  'An answer.',
  {
    text: sentence('What it says.', 120),
    right: { type: 'boolean', description: 'This is the right one.' },
    misconception: {
      ...sentence('The belief behind a wrong answer: the name of a known one, or a sentence.'),
      examples: Object.keys(MISCONCEPTIONS),
    },
    reply: sentence('What is said to somebody who has chosen it.'),
    happens: conditions('How the cluster would be at the end of the stop if this answer were right.', OUTCOME),
    momentary: { type: 'boolean', description: 'The right answer need not be true any more a minute later.' },
  },
  'text',
);

export const CONTROL: Schema = {
  ...fields(
    'Something to play with; each value is tried in a copy of the cluster.',
    {
      label: sentence('What it changes.', 80),
      slider: fields(
        'A number: $value in the actions, and $valueMs for that number times 1,000.',
        {
          from: number('The minimum.'),
          to: number('The maximum.'),
          step: number('One press of an arrow key.', 0.001),
          unit: sentence('The unit that is shown after the number.', 20),
          free: number('How far it goes before the question is answered.'),
        },
        'from',
        'to',
      ),
      choices: list(
        'One of several.',
        fields(
          'A choice.',
          {
            label: sentence('Its name.', 60),
            cluster: CLUSTER,
            do: steps('What it does, before the actions of the control.'),
          },
          'label',
        ),
        2,
        8,
      ),
      start: number('The value to begin with; choices count from 0.'),
      asked: number('The value that the question is about.'),
      do: steps('What is done with each value.'),
      seconds: number('For how long the copy is watched afterwards; without it, until it is idle.', 0, 900),
      figures: list('How the copy is drawn.', choice('A figure.', FIGURES), 1, 3),
      readings: list('What the figures chain and timeline show.', counted({ label: sentence('Its name.', 60) }), 1, 8),
    },
    'label',
    'figures',
  ),
  ...oneOf(['slider', 'choices']),
};

export const DOMAIN = choice('A domain of the CKAD or CKA curriculum.', Object.keys(DOMAINS));

const CAUSE = fields(
  'What is shown once the goal is met, from the cluster as it was while it was broken.',
  {
    view: { ...VIEW, description: 'The view that shows the cause.' },
    look: list('The boxes of that view that are outlined.', text('The id of a box. A final * stands for any ending.')),
    commands: list(
      'Commands that would have found the cause. Their output is shown.',
      fields(
        'A command.',
        {
          run: text('The command line.'),
          mark: text('The lines of its output that have this text are marked.'),
          text: sentence('What the output says.'),
        },
        'run',
        'mark',
      ),
      1,
      5,
    ),
  },
  'look',
  'commands',
);

export const GOAL = fields(
  'The reader has to fix the cluster.',
  {
    text: sentence('The goal in a few words.', 100),
    until: conditions("What has to hold. Without it, the users' requests have to be answered."),
    countsScripts: removed(
      'The requests of scripts count only if there are no other users. To require them, add a condition to "also".',
    ),
    told: choice(
      'With `all`, the text states everything that the conditions ask for, so a link for an exam includes them.',
      ['all'],
    ),
    seconds: whole(
      'For how long that has to last in a copy of the cluster, so that a crashing pod does not pass; 10, if it is left out.',
      1,
      120,
    ),
    also: conditions('What has to hold as well, to rule out shortcuts.'),
    ...MARKED,
    unmet: sentence(
      'Shown while the goal is met except for "also". If that has several parts, Orrery adds which one fails. If the reader has broken the app’s image, replicas or volumes, it says only that.',
    ),
    unmetIf: list(
      'The first of these that fits is shown in place of "unmet".',
      fields(
        'A more exact reason.',
        { when: conditions('It fits while this holds.'), text: sentence('What it says.') },
        'when',
        'text',
      ),
      1,
      10,
    ),
    hints: list(
      'Three hints: where to look, the rule that applies, and the solution.',
      fields(
        'A hint.',
        { text: sentence('What it says.'), mark: text('The line of the terminal that has this text is marked.') },
        'text',
      ),
      3,
      3,
    ),
    solution: steps('Actions that reach the goal; the last hint shows them.'),
    symptom: text(
      'For a fault that no users would show: a command that is run in a copy every two seconds. Its last three lines are shown above the picture.',
    ),
    cause: CAUSE,
    wrongFixes: list(
      'Tempting actions that must not meet the goal. They are shown once it is met.',
      fields(
        'A wrong fix.',
        { text: sentence('What it is, and why it is wrong.'), do: steps('Its actions.') },
        'text',
        'do',
      ),
    ),
  },
  'text',
  'hints',
  'solution',
);

export const TASK = fields(
  'Something that the reader does.',
  {
    text: sentence('What to do.', 1_000),
    until: conditions('The task is done once this holds, however the reader got there.'),
    told: either(
      'What the reader has been told. Only that is repeated by "What is missing?" and outlined on the map. With `all`, the text states everything that the conditions ask for, so a link for an exam includes them.',
      choice('Everything in the conditions.', ['all']),
      list('Names, kinds, fields, values and commands.', bound('One of them, as the conditions write it.')),
    ),
    ...AIDS,
    ...MARKED,
    afterPrevious: { type: 'boolean', description: 'It counts only once the task before it is done.' },
    target: { type: 'boolean', description: 'With false, the map does not outline what the solution adds.' },
    touch: either(
      'In a stop with "touch": false if this task is done in the terminal, or the ids of the controls that Learn points at.',
      { type: 'boolean' },
      list('Ids, which may end in *.', { type: 'string' }),
    ),
    files: list(
      'Those of the lesson’s "files" that its hints need. The reader gets them and those that the solution uses, except in homework.',
      FILE_NAME,
    ),
    showsAnswer: { type: 'boolean', description: 'Learn answers the stop’s question right after this task.' },
    hints: list(
      'A hint with "when" describes a mistake, and the first that fits appears by itself. The others are shown one by one on request, followed by the solution.',
      fields(
        'A hint.',
        {
          when: conditions('The hint is shown only while this holds.'),
          text: sentence('What it says.'),
          rewind: { type: 'boolean', description: 'In Learn, a hint with "when" offers to start the stop again.' },
        },
        'text',
      ),
      1,
      12,
    ),
    solution: steps(
      'Actions that do the task. Skip plays them, and the check proves that they work. Write whole files rather than patching them, because the reader may have changed them.',
    ),
    points: number('Its weight in a score; 1 if it is left out.', 0, 1_000),
  },
  'text',
  'until',
  'solution',
);

export const EVIDENCE = fields(
  'Where the reader can see the right answer.',
  {
    text: sentence('What there is to see.'),
    view: { ...VIEW, description: 'The view that opens to show it.' },
    look: list('The parts that are outlined (users, node/kind-worker, Pod/default/web-*, reading/2).', {
      type: 'string',
    }),
    mark: text('Printed lines that have this text are marked.'),
  },
  'text',
);

const EXAM_TASK = fields(
  'A task of the exam.',
  {
    title: sentence('Its name in the list of tasks.', 60),
    text: sentence('What has to be done. A line that begins with "- " is an item of a list.', 1_500),
    domain: DOMAIN,
    points: whole('What it is worth.', 1, 100),
    lessons: list('The lessons of Learn that teach it, by their file names.', { type: 'string' }),
    ...MARKED,
    prepare: steps('Done before the exam begins.'),
    checks: list(
      'Each earns an equal share of the points.',
      fields(
        'A check.',
        { text: sentence('What it asks for.'), until: conditions('What has to hold at the end.') },
        'text',
        'until',
      ),
      1,
      10,
    ),
    solution: steps('Actions that earn all its points. They are shown with the result.'),
  },
  ...['title', 'text', 'domain', 'points', 'checks', 'solution'],
);

export const EXAM = fields(
  'Tasks that are done in any order against the clock, and marked at the end.',
  {
    minutes: whole('The time allowed, in real minutes.', 1, 600),
    pass: whole('The share of the points that passes, in percent.', 1, 100),
    tasks: list('Its tasks.', EXAM_TASK, 1, 40),
  },
  'minutes',
  'pass',
  'tasks',
);
