/** The pages about what authors write: lessons, figures and their conditions. */

import { dump } from 'js-yaml';
import { flowsIn } from '../../../src/figures/flows.ts';
import { COUNTERS, conditionOf, OTHER_PHRASES, POD_PHRASES } from '../../../src/figures/phrases.ts';
import { FIGURE_SCHEMA } from '../../../src/figures/schema.ts';
import { LESSON_SCHEMA } from '../../../src/lessons/read/schema/lesson.ts';
import { MAP_LAYERS } from '../../../src/model/map-layers.ts';
import { MEASURES } from '../../../src/model/steps/conditions.ts';
import { OUTCOME, WHERE } from '../../../src/runs/schema/conditions.ts';
import { formOf, type Schema } from '../../../src/runs/schema/forms.ts';
import { RAW_ACTS } from '../../../src/runs/schema/raw-acts.ts';
import { PART_WORDS } from '../../../src/scene/figure/index.ts';
import { COMPONENTS } from '../../../src/scene/figure/kinds.ts';
import { fieldAt, fieldTable, only, type Sections } from './fields.ts';
import { code, codes, explained, page, prose, table } from './markdown.ts';

const exactlyOne = ({ oneOf }: Schema): string =>
  oneOf ? `It has exactly one of ${codes(oneOf.map(({ required }) => required[0]))}.` : '';

export function lessonsPage(): string {
  const inStop = (...path: string[]): Schema => fieldAt(LESSON_SCHEMA, 'stops', ...path);
  const sections: Sections = {
    Lesson: LESSON_SCHEMA,
    Cluster: fieldAt(LESSON_SCHEMA, 'cluster'),
    Stop: inStop(),
    Action: { ...inStop('prepare'), description: 'An action is a command line, or a map.' },
    Users: inStop('prepare', 'users'),
    Question: inStop('question'),
    Answer: inStop('question', 'answers'),
    Evidence: inStop('question', 'evidence'),
    Task: inStop('tasks'),
    Control: inStop('control'),
    Goal: inStop('goal'),
    Outage: inStop('outage'),
    Exam: inStop('exam'),
  };
  return page(
    'Lesson fields',
    'Every field of a lesson file. Homework, challenges, outages and exams are lessons too.',
    'For completion in your own editor, the site has the same as a JSON schema: `learn/lesson.schema.json`.',
    ...Object.entries(sections).flatMap(([title, schema]) => [
      `## ${title}`,
      `${prose(schema.description ?? '')} ${exactlyOne(schema)}`.trim(),
      fieldTable(schema, sections),
    ]),
    '## Acts of saved runs',
    'Each of these may stand under `act`, but the action beside it is shorter. The other acts carry what a browser or a real client has sent.',
    table(
      ['act', 'for example'],
      Object.entries(RAW_ACTS).flatMap(([name, { short }]) => (short ? [[code(name), code(short)]] : [])),
    ),
  );
}

const inOneLine = (value: unknown): string => code(dump(value, { flowLevel: 0, lineWidth: -1 }).trim());

function meaningOf(phrase: string): string[] {
  const condition = conditionOf(phrase, 'default');
  if (condition === undefined) throw new Error(`"${phrase}" is not a phrase.`);
  return [code(phrase), inOneLine(condition)];
}

export function conditionsPage(): string {
  const fields = OUTCOME.properties ?? {};
  const isCounted = (name: string): boolean => [...MEASURES, 'any', 'not', 'seconds'].includes(name);
  const tests = formOf(WHERE.additionalProperties as Schema, 'object')?.properties ?? {};
  const has = { ...WHERE, description: 'A list with one item that passes all of these tests.' };
  const phrases = [...Object.keys(POD_PHRASES).map((state) => `pod ${state}`.trim()), ...Object.keys(OTHER_PHRASES)];
  return page(
    'Conditions',
    'A condition counts something in the cluster, and holds if the number fits its `count`. Lessons and figures use the same conditions. In a list of conditions, all must hold.',
    '## What is counted',
    'A condition has exactly one of these fields.',
    fieldTable(only(fields, isCounted)),
    '## Narrowing',
    fieldTable(only(fields, (name) => !isCounted(name))),
    '## Tests of fields',
    "`where` maps paths to values. A path names a list item by its position, by its `name`, `type` or `key`, or with `*` for any item. Keys with dots need no escaping. A plain value is compared without regard to case, and CPU, memory and storage are compared as quantities. A test can take the value's place, as in `spec.replicas: { atLeast: 2, atMost: 5 }`.",
    fieldTable({ properties: { ...tests, has } }),
    '## Phrases',
    'In a figure, a phrase can stand for a condition. Case and plurals do not matter. A number or `no` before it gives an exact count, or a minimum for requests and restarts. `new` or `old` may come before `pod`, and a new pod is one that was created after the first frame.',
    table(['phrase', 'stands for'], [...phrases, '3 new pods ready', 'old pods gone', 'output TEXT'].map(meaningOf)),
  );
}

const FLOWS: Readonly<Record<string, string>> = {
  '10/s': 'To the first Service, from a node. A cloud’s public Service gets them from outside.',
  'frontend -> api':
    'From a pod of the workload frontend to the Service api, by its DNS name. When that pod stops, another takes over.',
  'frontend -> api.shop:8080/path': 'The same with a namespace, a port and a path.',
  'frontend -> api -> db, frontend -> db 2/s': 'Three flows. A list works too.',
  'outside -> web': "Through the Service's node port or load balancer.",
  'shop.example/api': 'To the Ingress or the HTTPRoute that has this host.',
};

const LAYERS: Readonly<Record<string, string>> = {
  traffic: 'Unless `show` leaves out the users and the Services.',
  components: 'If `show` names a component, or an action stops, slows or changes one.',
  rules: 'If that component is kube-proxy.',
  capacity:
    'If a command taints a node, or a pod waits for CPU or memory or preempts others for them. Also if pods request resources, and the figure is about requests, the scheduler or pods that wait, or has no traffic.',
  storage: 'If the manifests have claims or volumes, or a command names a ConfigMap or a Secret.',
};

const PARTS: Readonly<Record<string, string>> = {
  map: 'The map with its users, as without `show`. `[map, output]` adds a terminal below it.',
  users: 'Those who send the requests, with their way to the pods.',
  pods: 'A row for each workload, with its pods. `pods/web` draws one row.',
  nodes: 'The whole map. `node/kind-worker` draws one column.',
  zones: 'A column for each zone that `cluster.zones` names.',
  pod: 'A card for `$pod`, with its status and restarts. `pod/db-0` names another.',
  probes: 'The last results of the probes of `$pod`.',
  containers: 'The containers of `$pod`.',
  output: 'What the commands print.',
  logs: 'The log of `$pod`.',
  events: 'The newest events.',
  clock: 'The time in the cluster.',
  counter: 'The counter by itself.',
  steps: 'The main steps so far, the waits between them with their settings, and how the users fared.',
  ...Object.fromEntries(COMPONENTS.map((name) => [name, 'The control plane, with that component.'])),
};

const CAPTION_RULES = [
  [
    '`start`',
    'Until the first action takes effect. If it is the only caption for its position of the switch, it describes the figure and stays, unless the reader can act on the running cluster with more than a single button or a task.',
  ],
  [
    'a state, such as `pod pending`',
    'From when it comes true, for as long as it holds. A fault that the reader begins or ends takes it down, because the API learns of faults late.',
  ],
  ['`request lost`, `request answered`', 'Until six seconds after the last such request.'],
  [
    'another event, such as `new pod` or `restart`',
    'Until the next caption, or the reader’s next move. In a figure with `run`, no event has a caption once the reader has acted on the map.',
  ],
  [
    '`say`',
    'From when the picture is at rest, or a `wait` or `sleep` is over, until the next action takes effect. After a control’s action, it is left out if another move has come between, or an earlier fault is still there.',
  ],
  ['`end`', 'At the end of `run`, of a task, or of the first press of a figure’s only button.'],
];

export function figuresPage(): string {
  const fields = FIGURE_SCHEMA.properties ?? {};
  const isControl = (name: string): boolean => ['switch', 'slider', 'button', 'interactive', 'task'].includes(name);
  const flows = Object.entries(FLOWS).map(([form, meaning]) => {
    if (flowsIn(form) === undefined) throw new Error(`"${form}" is not a flow.`);
    return [code(form), meaning];
  });
  return page(
    'Figure fields',
    'Every field of a fenced `orrery` block. A single value can stand for a list, and a [phrase](conditions.md#phrases) for a condition.',
    '## Fields',
    fieldTable(only(fields, (name) => !isControl(name))),
    '## Requests',
    'These are the short forms of `users`. As an action, `users: 50/s` changes the rate of the first flow, and `users: stop` ends all of them.',
    table(['users', 'sends'], flows),
    '## Captions',
    'Where no caption is true, the figure says how the cluster is. Add `on` or `off` to a key for one position of the first switch. The long form, `- { when: CONDITION, say: SENTENCE }`, takes any [condition](conditions.md).',
    table(['caption', 'is shown'], CAPTION_RULES),
    '## Controls',
    'Buttons, switches with `on` and `off`, and sliders with `run` act on the running cluster at the moment that the reader sees. What is left of `run` is then dropped. A command that fails shows its error in place of the caption.',
    'Time speeds up while nothing changes, to ten times at most, and `sleep` takes three seconds at most. `$node` always names the same node, while `$pod` moves on to another pod when its own is deleted.',
    'Such a switch or slider also does the actions of its starting position before the first frame. A switch that only injects and heals faults follows those faults, and a slider that only runs `kubectl scale` follows the replicas, whatever changes them. Any other shows what the reader has last chosen.',
    'Any other switch or slider starts the figure again. For two weights that add up to 100, write `field: backendRefs.1.weight, rest: backendRefs.0.weight`.',
    fieldTable(only(fields, isControl)),
    '## The map',
    'Unless the figure has `users`, the map sends requests through the first Ingress or Gateway, or else to a Service, preferring one that no app calls. Known databases and queues get none, nor does a figure whose `prepare` ends with `wait`. A script gets neither users nor add-ons if they could change its outcome: if it has an autoscaler, reads output, logs or metrics, deals with the Ingress controller, sends requests itself, or sleeps for over ten minutes. Write `users` or `view: map` to get them anyway. Without `layers`, it chooses these:',
    table(
      ['layer', 'is on'],
      explained([...MAP_LAYERS], LAYERS).map(([name, text]) => [code(name), text]),
    ),
    '## Parts',
    'Without a `view`, `show` lists the parts, and the default is `[map]`. `nodes`, `layers`, or `pods` with two named workloads also bring the whole map. Any kind is a part too: `replicasets` draws all its objects, and `service/web` one.',
    'Otherwise the map has only the named parts, and what requests pass on their way to them. It leaves out the machines, unless the figure breaks something, or shows a component or a volume. ReplicaSets, Jobs, claims, volumes and network policies are listed in the row that they belong to. All other objects are cards below the map, and a figure that has only cards has no map.',
    table(
      ['part', 'draws'],
      explained(PART_WORDS, PARTS).map(([name, text]) => [code(name), text]),
    ),
    '## Counters',
    table(
      ['counter', 'counts'],
      Object.entries(COUNTERS).map(([name, phrase]) => [code(name), meaningOf(phrase)[1] ?? '']),
    ),
  );
}
