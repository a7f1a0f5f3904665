import type { Tables } from '../../tables.ts';
import { count, decimal } from '../words/grammar.ts';

const TYPES: Readonly<Record<string, string>> = {
  object: 'Felder (name: wert)',
  array: 'eine Liste',
  string: 'einen Text',
  number: 'eine Zahl',
  integer: 'eine ganze Zahl',
  boolean: 'true oder false',
  null: 'nichts',
};

export const TABLES: Tables = {
  lessons: {
    at: (line, what) => `Zeile ${line}: ${what}`,
    whole: 'der Lektion',
    entry: (list) => `einem Eintrag von ${list}`,
    tooLong: (most) => `Die Datei ist zu groß: Eine Lektion darf höchstens ${decimal(most / 1e6)} MB haben.`,
    notYaml: (why) => `Das ist kein YAML: ${why}.`,
    noLesson: 'Das ist keine Lektion. Eine Lektion beginnt mit "lesson: 1" und hat "title" und "stops".',
    oneDocument:
      'Eine Lektion ist ein einziges Dokument. Schreib Manifeste unter "files" oder eingerückt unter "apply: |".',
    type: (name, wanted, given) =>
      `Schreib bei ${name} ${wanted.map((type) => TYPES[type]).join(' oder ')}; du hast ${TYPES[given]} angegeben.${wanted.includes('string') && given !== 'null' && given !== 'array' ? ' Ist ein Text gemeint, setz ihn in Anführungszeichen.' : ''}`,
    unknown: (field, name, known) => `In ${name} gibt es kein Feld "${field}". Erlaubt sind: ${known.join(', ')}.`,
    misspelt: (field, meant) => `Es gibt kein Feld "${field}". Meinst du "${meant}"?`,
    noSeconds:
      'Eine Station wartet auf ein Ereignis, nie auf Sekunden. Schreib, worauf, etwa { pods: app=web, are: ready }.',
    missing: (field, name, about = '') => `In ${name} fehlt "${field}". ${about}`.trim(),
    oneOf: (name, fields) => `Gib ${name} genau eines von: ${fields.join(', ')}.`,
    value: (given, name, known) =>
      `"${String(given).slice(0, 60)}" geht bei ${name} nicht. Richtig wäre: ${known.join(', ')}.`,
    between: (name, type, least, most) => `Schreib bei ${name} ${TYPES[type]} von ${least} bis ${most}.`,
    entries: (name, least, most) =>
      `Gib ${name} ${least === most ? '' : `${least} bis `}${count(most, 'Eintrag', 'Einträge')}.`,
    long: (name, most) => `Kürz den Text in ${name} auf ${most} Zeichen.`,
    markup: (tag) =>
      `Sätze sind reiner Text, und ${tag} ist Markup. Lass es weg oder setz es als Code in \`Backticks\`.`,
    misconception: (name) =>
      `Kein Irrtum heißt "${name}". Nimm einen, den der Editor anbietet, oder schreib ihn als Satz.`,
    oneRight: 'Genau eine Antwort braucht "right: true".',
    noFile: (name) =>
      `Es gibt keine Datei "${name}". Ergänze sie unter "files" oder schreib das Manifest unter "apply: |".`,
    fileName: (name) =>
      `"${name}" taugt nicht als Dateiname. Nimm Buchstaben, Ziffern, Punkte und Striche, etwa web.yaml.`,
    asked: 'Diese Station hat eine Frage: Sag mit "asked", um welchen Wert des Reglers es geht.',
    alone: (field, other) =>
      `Eine Station mit "${field}" hat kein "${other}". Mach zwei Stationen daraus oder nimm "prepare".`,
    slider: '"to" muss größer als "from" sein.',
  },
};
