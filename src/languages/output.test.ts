import { afterEach, describe, expect, it } from 'vitest';
import { codeIn, outputOfFile } from '../../scripts/texts/app-output.ts';
import { englishPhrases, languageFolders, outputPhrasesOf, translationOf } from '../../scripts/texts/catalogues.ts';
import { notesIn, sourcesOfNotes } from '../../scripts/texts/engine-notes.ts';
import { exampleFiles, lessonAt, lessonPaths } from '../../scripts/texts/lesson-files.ts';
import type { Lesson } from '../lessons/format/lesson.ts';
import { translated } from '../lessons/format/overlay.ts';
import { gradeOf } from '../lessons/grade/grade.ts';
import { Student } from '../lessons/grade/test-student.ts';
import type { PastRequest } from '../model/pictures/past.ts';
import { titleOf } from '../runs/history/act-title.ts';
import { pageOf } from '../scene/kit/sheet/shopfront.ts';
import { PAGE_TRANSLATION } from '../words/catalogue.ts';
import { outputTranslator } from '../words/output-translator.ts';

const english = englishPhrases();
const phrasesOf = (kind: string): readonly string[] => english.get(`output-${kind}`) ?? [];

/** A language that puts every phrase into guillemets. */
const quoting = (kind: string) => Object.fromEntries(phrasesOf(kind).map((one) => [one, `«${one}»`]));
const output = outputTranslator({ apps: quoting('apps'), notes: quoting('notes'), subjects: quoting('subjects') });

const FIRST = lessonAt('src/lessons/course/basics/first-pod.yaml');
const PUZZLE: Lesson = { ...FIRST, stops: FIRST.stops.slice(-1) };

afterEach(() => void Object.assign(PAGE_TRANSLATION, { output: undefined }));

describe('in the terminal', () => {
  const student = new Student(PUZZLE);
  const printed = (line: string): string => {
    const { length } = student.history.cluster.terminal('1').text;
    return student.type(line).history.cluster.terminal('1').text.slice(length).split('\n').slice(1, -1).join('\n');
  };

  it.each([
    ['kubectl logs cook', '# → «It was not me. I would ask the baker.»'],
    ['kubectl logs waiter | grep coins', '# → «I heard coins jingle. Run ls /pocket inside each of us!»'],
    ['kubectl exec cook -- ls /pocket', 'stolen-coins\n# → «stolen-coins»'],
    ['kubectl exec cook -- ls -l /pocket', '# → «stolen-coins»'],
    ['kubectl logs shop', '# → «shop 1.0 is listening on port 8080»'],
    ['kubectl exec shop -- curl -s localhost:8080', '# → «Welcome to the shop»'],
    ['docker compose up', '«Compose is not part of this model.'],
    ['terraform apply', 'orrery: «terraform is not available here. «A cluster is running already,'],
    ['sudo -u ada ls', 'orrery: ««sudo as a user other than root» is not modelled»'],
    ['git clone --help', '«git clone takes '],
    ['helm create demo && cat demo/values.yaml', '# «The defaults of demo. Templates read them as .Values.»'],
    ['helm install demo ./demo --dry-run=client', 'NOTES:\n«To reach the app:»'],
  ])('%s is translated', (line, translation) => {
    expect(output.subtitled(printed(line))).toContain(translation);
  });

  it('help keeps only bare commands in English', () => {
    const lines = output.subtitled(printed('help')).split('\n');
    expect(lines.length).toBeGreaterThan(10);
    expect(lines.filter((line) => !/^ *«.*»$|^ {2}kubectl( \S+)+$/.test(line))).toEqual([]);
  });

  it.each([
    'kubectl describe nodes',
    'kubectl get events -A',
    'kubectl get pods -n kube-system -o yaml',
    'kubectl explain pod.spec',
    'kubectl logs -n kube-system kube-scheduler-kind-control-plane',
    'kubectl get pod nothing',
  ])('%s stays English', (line) => {
    const text = printed(line);
    expect(text).not.toBe('');
    expect(output.subtitled(text)).toBe(text);
  });
});

it.each([
  ['Undone: scale web to 1', '«Undone: «scale web to 1»»'],
  [
    `Undone: ${titleOf({ act: 'etcd', command: { do: 'promote', member: 'b' } })}`,
    '«Undone: «promote «etcd member b»»»',
  ],
  ['Undone: kubectl scale deployment web --replicas=5', '«Undone: kubectl scale deployment web --replicas=5»'],
  ['ls takes no options in this model.', '«ls takes «no options» in this model.»'],
  ['12:00:00Z INFO Website default/a: wrote the status', '12:00:00Z INFO Website default/a: «wrote «the status»»'],
  ['orrery: these were left out: a, b and 2 more.', 'orrery: «these were left out: «a, b and 2 more».»'],
  ['created by me', 'created by me'],
])('%s is shown as %s', (line, shown) => {
  expect(output.replaced(line)).toBe(shown);
});

it('a fault is undone by a name in plain words', () => {
  const title = titleOf({ act: 'inject', fault: { kind: 'node-power-off', target: 'kind-worker' } });
  expect(translationOf('zh').output?.replaced(`Undone: ${title}`)).toBe('已撤销：关闭 kind-worker 的电源');
});

describe('no sentence of ours is missed', () => {
  it('in what lessons and examples run or apply', () => {
    const PROSE =
      /\b[A-Za-z]+,? (the|an?|is|are|to|of|for|from|on|and|not|no|your?|we|with|has) [A-Za-z]+|\b(The|An?|We|Your?|No|I) [a-z]+ [a-z]+/;
    const QUOTES = ['until', 'when', 'also', 'mark', 'wrongPage', 'happens', 'source'];
    const known = phrasesOf('apps')
      .flatMap((phrase) => phrase.replaceAll('`', '').split(/\$\w+/))
      .map((piece) => piece.trim())
      .filter((piece) => piece.includes(' '))
      .sort((one, other) => other.length - one.length);
    const isMissed = (line: string): boolean =>
      PROSE.test(line) && PROSE.test(known.reduce((rest, piece) => rest.replaceAll(piece, '…'), line));
    const codes = [
      ...lessonPaths().flatMap((path) => codeIn(lessonAt(path), QUOTES)),
      ...Object.values(exampleFiles()),
    ];
    const lines = [...new Set(codes)].flatMap((code) => code.replaceAll('`', '').split('\n'));
    expect(lines.filter(isMissed), 'scripts/texts/app-output.ts does not find these').toEqual([]);
    expect(isMissed("printf 'Nobody saw the cook leave'")).toBe(true);
  });

  it('in a note that gets its words from elsewhere', () => {
    const PASSED_ON = /OWN_PREFIX \+ (?!sentenceOf)(\w+)|\{OWN_PREFIX\}\$\{(\w+)\}(?:\\n)?`/g;
    const passedOn = [...sourcesOfNotes()].flatMap(([path, source]) =>
      [...source.matchAll(PASSED_ON)].map(([, ...names]) => `${path.split('/').at(-1)}: ${names.join('')}`),
    );
    expect(passedOn, 'mark the words with @translate where they are written, and add their use here').toEqual([
      'logs.ts: sentence',
      'flask.ts: NO_STATIC_FILES',
      'index.ts: ADVICE',
      'index.ts: ADVICE',
      'server.ts: sentence',
      'command.ts: advice',
      'app-notes.ts: FILL_IN',
      'build-image.ts: note',
      'help.ts: plugin',
      'git.ts: note',
      'system.ts: limit',
    ]);
  });

  it('in code that is marked', () => {
    const source = `/** @translate notes */
      import { a } from './a.ts';
      const TEXTS = { 'a key': 'it went well' };
      /** @translate subjects */
      const title = (kind) => (kind === 'a kind' ? 'heal' : 'stop it');
      /** @translate nothing */
      const command = 'kubectl get pods';`;
    expect(notesIn(source)).toEqual({ notes: ['it went well'], subjects: ['heal', 'stop it'] });
  });
});

it("the shop's sign is translated", () => {
  const request = { end: 'answered', status: 200, body: 'Soup! Pay the cook (version 1.1, pod a)\n' } as PastRequest;
  expect(pageOf(request)).toBe('Soup! Pay the cook');
  Object.assign(PAGE_TRANSLATION, { output });
  expect(pageOf(request)).toBe('«Soup! Pay the cook»');
});

it('every phrase of a file is found again in its line', () => {
  const ofLessons = lessonPaths().flatMap((path) => Object.values(lessonAt(path).files ?? {}));
  const lost = [...new Set([...Object.values(exampleFiles()), ...ofLessons])].flatMap((file) => {
    const found = file.split('\n').map((line) => output.subtitleOf(line));
    // A value is known only when it is printed.
    return outputOfFile(file).filter((phrase) => !phrase.includes('$') && !found.includes(`«${phrase}»`));
  });
  // A single word counts only once it is printed, on a line of its own.
  expect(lost.filter((phrase) => phrase.includes(' '))).toEqual([]);
});

it.each(languageFolders())('a hand-in in %s has the marks that an English teacher gives it', (code) => {
  const { phrases } = translationOf(code);
  Object.assign(PAGE_TRANSLATION, { output });
  const own = translated(PUZZLE, (sentence) => phrases[sentence] ?? sentence);
  const student = new Student(own).type('kubectl exec cook -- ls /pocket | grep stolen');
  const works = [student.handIn(), student.type('kubectl delete pod cook').handIn()];
  const marksBy = (lesson: Lesson) => works.map((work) => gradeOf({ lesson, work }).done);
  const expected = [
    [true, false],
    [true, true],
  ];
  expect(marksBy(own)).toEqual(expected);
  Object.assign(PAGE_TRANSLATION, { output: undefined });
  expect(marksBy(PUZZLE)).toEqual(expected);
});

it.each(languageFolders())('%s has each phrase of the output in the file of its kind', (code) => {
  const { phrases } = translationOf(code);
  for (const [kind, own] of Object.entries(outputPhrasesOf(code)))
    expect(phrasesOf(kind).filter((one) => phrases[one] && !own[one])).toEqual([]);
});
