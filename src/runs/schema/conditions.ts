/** What a lesson can ask about a cluster. */

import { FAULT_KINDS } from '../../engine/inputs/faults/catalogue.ts';
import { STRAINS } from '../../model/pictures/load.ts';
import { MEASURES, type Measure, POD_STATES } from '../../model/steps/conditions.ts';
import {
  bound,
  choice,
  either,
  type Fields,
  fields,
  list,
  map,
  oneOf,
  range,
  removed,
  SCALARS,
  type Schema,
  scalar,
  scalars,
  text,
} from './forms.ts';

/** Conditions and `where` contain themselves, so their fields are completed after they are defined. */
const FIELD_TEST: Record<string, Schema> = {
  is: scalar('Exactly this value, in the same case.'),
  not: scalar('Any other value, or none.'),
  oneOf: list('One of these values.', scalar('A value.')),
  atLeast: bound('This number or quantity (250m, 64Mi), or more.'),
  atMost: bound('This number or quantity, or less.'),
  above: bound('More than this number or quantity.'),
  below: bound('Less than this number or quantity.'),
  exists: { type: 'boolean', description: 'Whether the field is set.' },
  contains: scalars('Part of a text, an item of a list, or a key of a map.'),
  length: range('How many items the list or map has.'),
};
export const WHERE = map(
  'Only objects with these fields (status.phase: Running). In a path, * is any item of a list.',
  either('A value, "*" for any value, or a test.', ...SCALARS, fields('A test of the field.', FIELD_TEST)),
);
FIELD_TEST.has = WHERE;

const COUNTED: Fields & Record<Measure, Schema> = {
  pods: text('Pods with these labels (app=web), of this name, or `all`. Terminating pods count only when asked for.'),
  restarts: text('Restarts of the containers of these pods.'),
  containers: text('Containers of these pods that really run, whatever the API says.'),
  objects: text('Objects of a kind (Node), or one of them (Deployment/web).'),
  writes: text('How often this object (Lease/kind-worker) was written during the stop.'),
  stoppedApps: text(
    'Workloads of this name, or `all`, that were deleted, scaled to zero or left without a ready pod during the stop.',
  ),
  endpoints: text('Ready endpoints of this Service.'),
  rules: text('Pods that the rules for this Service lead to, on the node that has the fewest.'),
  requests: choice('Requests of users during the stop; pods: how many pods answered them.', [
    'ended',
    'answered',
    'unanswered',
    'pods',
  ]),
  load: choice(
    'Of the users in the last five seconds: requests sent a second, the percentage that failed, and the mean or the longest wait in ms.',
    ['sent', 'failing', 'wait', 'slowest'],
  ),
  queued: text('The requests that these pods have taken and not finished.'),
  throttled: text('The percentage of CPU periods in which one of these pods has been throttled since it started.'),
  strain: choice(
    "How full the fullest node's CPU, memory or connection table is, or the API server's seats, in percent. For dns, 100 is a wait of five seconds.",
    STRAINS,
  ),
  messages: {
    ...text('Messages from one part to another during the stop, heartbeats and probes aside.'),
    pattern: '^\\S+ to \\S+$',
    examples: ['kubelet to apiserver'],
  },
  running: text('Running processes of this part (scheduler).'),
  faults: choice('Active faults of this kind.', Object.keys(FAULT_KINDS)),
  output: text(
    'Lines with this text that any terminal has printed during the stop. A line that ends in `(dry run)` counts only if the text has those words.',
  ),
  ran: text(
    'Lines during the stop, in any terminal, in which the shell has run this program with all these words, in any order and without an error. An `echo` of them, `--help` or a dry run does not count, unless you ask for it. Short names count (`k get po -owide`), and `web-*` is any word that begins so. With "contains", the output must have that text, and may be an error.',
  ),
  latest: { type: 'boolean', description: '"output" and "ran" look only at the last command of each terminal.' },
  strict: {
    type: 'boolean',
    description:
      '"output" also ignores the manifest that a dry run prints, and text that is only echoed. "ran" recognizes the errors of every program, and not only those of kubectl and Helm. For "objects", a newly tainted node is unschedulable, and a paused Deployment has the template that it still runs. In tasks and goals, it is the default for "ran", for a Deployment’s template, and for "output" unless the solution has a dry run or an `echo`.',
  },
  literal: removed('"ran" goes by what the shell has run, and two spellings of one image are equal.'),
  fromFirstLook: removed('"writes" counts from the start of the stop.'),
  logs: text('Lines in the logs of these pods.'),
  file: text('A file on the laptop, on a "node", or "in" the containers of some pods.'),
  reaches: text(
    'How many of ten test requests this address answers; all ten, if "count" is left out. It is a URL, `Service/default/web`, `Pod/default/app=web:80` or `dns:web`.',
  ),
  connects: text('How many of ten TCP connections this address accepts; all ten, if "count" is left out.'),
  can: text('1 if the user in "as" may do this (list pods), and 0 if not.'),
  canBeyond: text(
    'Permissions that the user in "as" has beyond these (`get,list pods,pods/log; list nodes`) and those of every user. With `count: 0`, it says "and nothing else".',
  ),
  succeeds: text(
    '1 if this command succeeds within ten seconds in a copy of the cluster, and prints what "contains" says. Otherwise 0.',
  ),
  are: choice(
    'Only pods in this state. `placed` means scheduled, `leaving` terminating, `new` created during the stop, and `evictable` removed by a drain. Other objects can only be `old` or `new`.',
    POD_STATES,
  ),
  node: text('Only on this node.'),
  namespace: text('Where to count, if not in default; "*" is everywhere.'),
  where: WHERE,
  of: text('The users whose load or requests are measured, if not all.'),
  in: text('The pods that hold the file, by label or by name.'),
  container: text('The container of the file or the log, if not the first.'),
  from: text(
    'Who sends the test requests: pods by label or by name, a node, outside (the default), or `newcomer`, a new pod without labels.',
  ),
  host: text('The Host header of the test requests.'),
  status: range('The HTTP status that counts as an answer, if not 200..399.'),
  as: text('A user, or system:serviceaccount:NAMESPACE:NAME.'),
  contains: scalars('Text that the answer, the file, the log line or the output has to contain.'),
  count: range('How many there have to be; at least one, if it is left out.'),
};

export const counted = (more: Fields = {}, optional: Fields = {}): Schema => ({
  ...fields('Something that is counted.', { ...COUNTED, ...more, ...optional }, ...Object.keys(more)),
  ...oneOf(MEASURES),
});
const CONDITION_FIELDS: Record<string, Schema> = { ...COUNTED };
export const CONDITION: Schema = {
  ...fields('Something that is counted.', CONDITION_FIELDS),
  ...oneOf([...MEASURES, 'any', 'not']),
};
export const conditions = (description: string, one = CONDITION): Schema =>
  either(description, one, list('All of these.', one));
CONDITION_FIELDS.any = list('How many of these hold.', conditions('A condition, or a list that holds together.'));
CONDITION_FIELDS.not = conditions('Holds when this does not.');

/** Time alone completes no task, but an answer may say how long something takes, and a `wait` may be a pause. */
export const OUTCOME: Schema = {
  ...fields('Something that is counted.', {
    ...CONDITION_FIELDS,
    seconds: range('Seconds since the actions began. It is allowed only in an answer or a "wait".'),
  }),
  ...oneOf([...MEASURES, 'any', 'not', 'seconds']),
};
