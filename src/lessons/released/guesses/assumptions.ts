/** In format 1, a stop was taken to assume whatever its sentences mentioned. */

import { stringsIn } from '../../../model/api/unvalidated.ts';
import { variablesIn } from '../../../model/steps/steps.ts';
import { isWorkedOn } from '../../format/homework.ts';
import type { Assumption, Lesson, Stop } from '../../format/lesson.ts';
import { translated } from '../../format/overlay.ts';
import { refersTo } from '../../format/references.ts';
import { foundIn, OBJECT_NAME, wordsOf } from './words.ts';

/** The words for each assumption in the page's languages. A `*` stands for any letters. */
const WORDS_FOR: readonly (readonly [Assumption, string])[] = [
  [1, 'one pod|only pod|single|one replica|einzig*|einzeln*|único|un solo'],
  [2, 'both|beide*|ambos|ambas'],
  ['nodes', 'node*|machine*|worker*|Maschine*|nodo*|máquina*'],
  [
    'placement',
    'nodes|(each|every|other|second|jede*|andere*|zweite*) node|*cordon*|drain*|schedul*|spread*|gesperrt*|verteil*|nodos|(cada|otro|segundo) nodo|vacia*|planific*|repart*',
  ],
  [
    'requests',
    'customer*|user*|request*|open|closed|serve[sd]?|answer*|throughout|outage*|Kund*|Nutzer*|Anfrage*|offen|geöffnet|geschlossen|bedien*|*antwort*|durchgehend|ganze Zeit|Ausfall|client(es?)|usuari*|petici*|solicitud*|abiert*|cerrad*|atiend*|atend*|respond(e|en|ió|ido)|respuesta*|todo momento|todo el tiempo|caída*',
  ],
];

const IMAGE_TAG = /\bimage(?:"?: *["']?|=| .*=)(?:[\w./$-]+:)*([\w.$-]+)/g;
const NODE_NAME = /\b(kind-[\w-]+)/g;
const NUMBER = /(?<![\p{L}\d]|\d\.)(\d+)(?![\p{L}\d]|\.\d)/gu;

export function withAssumptions(lesson: Lesson): Lesson {
  const code = translated(lesson, () => '');
  const names = [...foundIn(code, OBJECT_NAME), ...foundIn(code, IMAGE_TAG)];
  // The reader cannot leave the script before they have had a chance to act.
  const first = lesson.stops.findIndex(isWorkedOn);
  const stops = lesson.stops.map((stop, i) => (first < 0 || i < first ? stop : declared(stop, names)));
  return { ...lesson, stops };
}

function declared(stop: Stop, names: readonly string[]): Stop {
  const { intro, say, question, tasks = [], cook } = stop;
  const right = question?.answers.find((answer) => answer.right);
  const passages = Object.entries({
    intro: assumedBy([intro, question?.ask, cook?.taunt, tasks.map(({ text }) => text)], names),
    say: assumedBy([say, right?.text, right?.reply, question?.evidence?.text], names),
  }).filter(([, assumptions]) => assumptions.length > 0);
  return passages.length > 0 ? { assumes: Object.fromEntries(passages), ...stop } : stop;
}

function assumedBy(sentences: readonly unknown[], names: readonly string[]): Assumption[] {
  const text = stringsIn(sentences).join(' ');
  const has = (words: string): boolean =>
    new RegExp(`(?<![\\p{L}\\d])(${words.replaceAll('*', '\\p{L}*')})(?![\\p{L}\\d])`, 'iu').test(text);
  // The word "one" is seldom a count of pods.
  const spelledOut = wordsOf(text.replace(/\d/g, ''))
    .map(Number)
    .filter((number) => number > 1);
  const assumptions = [
    ...names.filter((name) => refersTo(text, name)),
    ...foundIn(text, NODE_NAME),
    ...variablesIn(text).map((name) => `$${name}`),
    ...foundIn(text, NUMBER).map(Number),
    ...spelledOut,
    ...WORDS_FOR.filter(([, words]) => has(words)).map(([assumption]) => assumption),
  ];
  return [...new Set(assumptions)];
}
