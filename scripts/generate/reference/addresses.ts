/** The page about the options of addresses. Their explanations are here, because the pages have no room for them. */
import type { Grammar } from '../../../src/ui/kit/address.ts';
import { TOUR } from '../../../src/ui/kit/first-visit.ts';
import * as full from '../../../src/ui/kit/start.ts';
import { OPTIONS } from '../../../src/ui/pages/embed/attributes.ts';
import * as embed from '../../../src/ui/pages/embed/options.ts';
import { SCENARIO_NAMES } from '../../../src/ui/pages/embed/scenario-names.ts';
import { lessonAt } from '../../texts/lesson-files.ts';
import { code, codes, explained, page, table } from './markdown.ts';

const SPEED = 'Step by step, or so many seconds in the cluster for each real second.';

const OF_FULL: Readonly<Record<string, string>> = {
  seed: 'The same seed gives the same run.',
  version: "The [version of Kubernetes](versions.md). It also replaces a lesson's own.",
  workers: 'The number of worker nodes.',
  zones: 'The number of zones that they are spread over.',
  pods: 'The number of pods of example apps. The nodes must have room for them.',
  profile: 'One control-plane node, three of them, or a cluster in a cloud.',
  etcd: 'The number of members of etcd. With `profile=ha` the default is 3.',
  proxy: "kube-proxy's mode.",
  paused: 'Time stands still at first. The name alone is enough.',
  shop: 'It begins with a shop and its customers, on the map. The name alone is enough.',
  speed: SPEED,
  lang: 'The language.',
  view: 'The view to begin in.',
  layers: "The map's layers.",
  lesson: 'The name of a lesson, or the address of a lesson file.',
  engine: '`page` runs the engine without a web worker.',
};

const OF_EMBED: Readonly<Record<string, string>> = {
  v: 'The version of these options.',
  scenario: 'A built-in story.',
  lesson:
    "It takes the scenario's place. The element reads a file from its own site, and any other server must allow other origins to read it.",
  yaml: 'The element sets it from a file, or from its own content.',
  run: "The payload after `#run=`. It takes the lesson's place.",
  from: 'Where the embed begins. A stop is given by its name or its number.',
  to: 'Where it ends.',
  picture: 'The still picture before Play.',
  seed: "It replaces a lesson's own. A run brings its seed with it.",
  version: "It replaces a lesson's own [version of Kubernetes](versions.md). A run keeps its version.",
  view: 'The view to begin in. The still picture shows the map, unless “Copy embed” wrote it.',
  layers:
    "The map's layers. Without it, the map shows `traffic`, or what a lesson names. A story opens further layers in a frame of at least 1000 × 760 px, or at a `level` other than `gist`.",
  level: 'The story tells the main steps, every component, or every message.',
  lang: 'The language.',
  theme: "`auto` follows the reader's system, or the `color-scheme` of your page.",
  autoplay: 'Whether it starts without a press of Play.',
  speed: SPEED,
  caption: "`own` shows only the lesson's own sentences, and `0` none.",
  accent: 'The colour of the button, such as `326ce5`.',
  background: 'The colour behind the diagram.',
  allow: 'The origin that may send actions.',
};

const LINKS: Readonly<Record<string, string>> = {
  view: 'a [view](pictures.md#views)',
  scenario: 'a [scenario](#scenarios)',
};

const optionTable = <T>(grammar: Grammar<T>, defaults: T, texts: Readonly<Record<string, string>>): string =>
  table(
    ['option', 'value', 'default', 'meaning'],
    explained(Object.keys(grammar), texts).map(([name, text]) => {
      const usual = grammar[name]?.inForce(defaults);
      const isUnset = !usual || usual === 'left out';
      return [code(name), LINKS[name] ?? grammar[name]?.allowed ?? '', isUnset ? '' : code(usual), text];
    }),
  );

export const addressesPage = (): string =>
  page(
    'Addresses and embeds',
    'The options that the full page and an embed take in their addresses. Both report an invalid option, and use its default.',
    '## The full page',
    `An example is \`index.html?seed=7&profile=ha&etcd=5&paused\`. By itself, \`?${TOUR}\` shows the first visit again, \`?teach\` opens the dialog for teachers, and \`?operator\` the template of an operator.`,
    optionTable(full.GRAMMAR, full.DEFAULTS, OF_FULL),
    '## Embeds',
    'An example is `embed.html?scenario=node-death&theme=auto`. Options may also follow `#`, and are then not sent to the server.',
    optionTable(embed.GRAMMAR, embed.DEFAULTS, OF_EMBED),
    "A reader's act on the map interrupts the story, except in an exercise, where the stop's `touch` says which controls work. The page then hears `beat` events for what follows, but no `end`. **Start again** and the command `seek` return to the story.",
    '## The element',
    `\`<kube-orrery>\` takes all of these as attributes, except ${codes(Object.keys(embed.GRAMMAR).filter((name) => !OPTIONS.includes(name)))}. It also takes:`,
    table(
      ['attribute', 'meaning'],
      [
        ['`label`', 'Its name for screen readers.'],
        ['`height`', 'A fixed height in pixels.'],
        ['`allow-acts`', 'Your page may send it actions.'],
        ['`figure`', 'A file that holds a [figure](figures.md), which is shown in place of an embed.'],
      ],
    ),
    '## Scenarios',
    table(
      ['scenario', 'story'],
      SCENARIO_NAMES.map((name) => [code(name), lessonAt(`src/lessons/course/scenarios/${name}.yaml`).title]),
    ),
  );
