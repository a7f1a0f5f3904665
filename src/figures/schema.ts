/** What a figure may say, once its short forms are spelled out. Acts and conditions are those of a lesson. */

import { LESSON_SCHEMA } from '../lessons/read/schema/lesson.ts';
import { ADD_ONS } from '../model/figures/figure.ts';
import { MAP_LAYERS } from '../model/map-layers.ts';
import { type Fields, map, oneOf, type Schema } from '../runs/schema/forms.ts';
import { LANGUAGES } from '../words/languages.ts';

const LESSON = LESSON_SCHEMA.properties as Record<'cluster' | 'stops', Schema>;
export const STOP = LESSON.stops.items?.properties as Record<
  'prepare' | 'until' | 'let' | 'view' | 'show' | 'choices' | 'control',
  Schema
>;
const STEPS = STOP.prepare;
const [, ACT] = STEPS.items?.anyOf ?? [];
const [USERS] = ACT?.properties?.users?.anyOf ?? [];

const fields = (properties: Fields, ...required: string[]): Schema => ({
  type: 'object',
  properties,
  required,
  additionalProperties: false,
});
const text = (description: string, maxLength?: number): Schema => ({ type: 'string', description, maxLength });
const number = (description: string, minimum = 0): Schema => ({ type: 'number', description, minimum, maximum: 1e9 });
const list = (items: Schema, maxItems: number): Schema => ({ type: 'array', items, minItems: 1, maxItems });

const described = (schema: Schema, description: string): Schema => ({ ...schema, description });

const LABEL = text('What the reader sees on the control.', 40);
const FIELD = text('A field of the manifests: a key at any depth, or the end of a path such as `requests.cpu`.');

const MANIFEST = list(text('A file, or a manifest.'), 12);
const LOOK = list(text('A part, an object, or words of the picture.'), 12);
const FLOWS: Schema = {
  ...list(
    {
      ...USERS,
      required: [],
      properties: { ...USERS?.properties, perSecond: { type: 'number', minimum: 0.1, maximum: 1_000 } },
    },
    12,
  ),
  minItems: 0,
};

const CAPTION = fields(
  {
    when: {
      anyOf: [{ type: 'string', examples: ['start', 'throughout', 'end'] }, ...(STOP.until.anyOf ?? [])],
      description:
        'It is shown at the `start`, at the `end` of the script, or while a condition holds. With `throughout`, it stays until another caption appears or the reader acts.',
    },
    say: text('The sentence. Words in `**bold**` highlight what they name.', 200),
    look: described(LOOK, 'What is highlighted while it is shown.'),
    switch: { type: 'boolean', description: 'It is only for this position of the first switch.' },
  },
  ...['when', 'say'],
);

const SWITCH = fields(
  {
    label: described(LABEL, 'What the reader sees on the control. With "field" or "manifest", their names stand in.'),
    field: described(list(FIELD, 8), 'Fields, or kinds of objects, that the manifests lack while it is off.'),
    manifest: described(MANIFEST, 'Files that are applied while it is on. They replace objects of the same name.'),
    prepare: described(STEPS, 'Actions that come before the first frame while it is on.'),
    on: described(STEPS, 'What is done to the running cluster when it is switched on.'),
    off: described(STEPS, 'What is done to the running cluster when it is switched off.'),
    start: { type: 'boolean', description: 'Whether it begins on, as it does by default.' },
  },
  'label',
);

const SLIDER = fields(
  {
    label: LABEL,
    name: {
      ...text('A variable for its value, which tells several sliders apart.', 20),
      pattern: '^[a-z]\\w*$',
      examples: ['replicas'],
    },
    run: described(STEPS, 'What is done to the running cluster when it is moved. `$value` is its own value here.'),
    field: FIELD,
    rest: text('A field that gets 100 minus the value, such as the other weight.'),
    unit: text('What is shown after the number.', 12),
    from: number('The minimum.'),
    to: number('The maximum.'),
    step: number('The distance between two values.', 0.001),
    start: number('The value to begin with. The default is the minimum.'),
  },
  ...['label', 'from', 'to'],
);

const BUTTON: Schema = {
  ...fields({ label: LABEL, exec: text('A command in `$pod`.'), run: described(STEPS, 'Its actions.') }, 'label'),
  ...oneOf(['exec', 'run']),
};

const TASK = fields(
  {
    text: text('What the reader is to do.', 72),
    until: described(STOP.until, 'The condition that ticks it off.'),
    solution: described(STEPS, 'The actions with which it is checked. A task without a button needs them.'),
  },
  ...['text', 'until'],
);

export const FIGURE_SCHEMA: Schema = fields({
  title: text('Its name, for screen readers and exported files. The default is the first caption.', 100),
  lang: text(`Its language: ${Object.keys(LANGUAGES).join(', ')}.`, 40),
  manifest: described(
    MANIFEST,
    'Files beside the page, or YAML below `manifest: |`. They are applied before the first frame, and their pods get up to 90 seconds to become ready.',
  ),
  install: described(
    { ...list({ type: 'string', enum: [...ADD_ONS] }, 3), minItems: 0 },
    'Add-ons, or `none`. By default, a figure gets those that its autoscalers, Ingresses and Gateways need. Their classes are `nginx` and `orrery`. With `ingress-nginx-on-worker`, users come in through `kind-worker` instead of the control plane.',
  ),
  cluster: described(
    LESSON.cluster,
    `${LESSON.cluster.description} Without it, \`view: architecture\` has a cloud, two workers and three members of etcd.`,
  ),
  prepare: described(STEPS, 'Actions that come before the first frame.'),
  let: described(STOP.let, 'More variables, beside `$pod`, `$node` and `$service`.'),
  users: described(FLOWS, 'Flows of requests, or `none`.'),
  traffic: described(FLOWS, 'Another name for "users".'),
  show: described(list(text('A part.'), 40), 'What is drawn. Without a "view", it lists the parts of the figure.'),
  layers: described(
    { ...list({ type: 'string', enum: [...MAP_LAYERS] }, MAP_LAYERS.length), minItems: 0 },
    'The layers of the map, or `none`. Without it, the map has those that its manifests and actions need.',
  ),
  look: described(LOOK, 'The parts, objects or words that are highlighted throughout.'),
  hide: described(
    LOOK,
    'The parts, objects or lines of text that are left out. In `view: architecture`, also `users`, `rules`, and components with their demos.',
  ),
  words: map(
    'Your own words for words of the picture, such as `kind-worker: node-a`. In `view: architecture`, they also apply to its buttons and sentences.',
    text('What is written in their place.', 60),
  ),
  notes: map('Your annotations, by part.', text('The words below it.', 60)),
  fields: map('The fields or labels to show, by part.', list(text('A label, or the end of a path.'), 4)),
  view: described(
    STOP.view,
    'A picture, or one of the denser views. Without it, the figure is the map, or the parts in "show".',
  ),
  links: map(
    'With `view: architecture`, your own link for each part, such as `scheduler: "#the-scheduler"`.',
    text('Where the part is explained.', 500),
  ),
  choices: described(STOP.choices, 'What is chosen in the picture.'),
  height: described(list({ type: 'number' }, 2), 'In pixels, or `[wide, narrow]`. A build measures it.'),
  run: described({ ...STEPS, minItems: 0 }, 'What happens after Play: actions that run in turn, or `none`.'),
  until: described(STOP.until, 'Ends the run. Without it, the run ends when the picture has come to rest.'),
  still: { type: 'string', enum: ['start', 'end'], description: 'The frame that is shown before Play.' },
  counter: described(STOP.control.properties?.readings?.items ?? {}, 'A named counter, or a condition with a "label".'),
  captions: described(list(CAPTION, 24), 'Your sentences. The short form is a map from "when" to "say".'),
  switch: described(list(SWITCH, 4), 'Turns something on and off. The short form lists fields or files.'),
  slider: described(
    list(SLIDER, 4),
    'Sets "field" in the manifests, keeping a unit such as `Mi`, and `$value` in commands.',
  ),
  button: described(list(BUTTON, 8), 'Something for the reader to press, at any time and as often as they like.'),
  interactive: { type: 'boolean', description: 'The reader may pull plugs, delete pods and scale on the map.' },
  task: described(TASK, 'Something for the reader to do. Without a button, the reader types commands.'),
});
