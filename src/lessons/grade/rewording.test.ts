// @module-tag slow

/** In today's format, translating or rewording a lesson changes no mark. In format 1, each wording keeps its own. */
import { readFileSync } from 'node:fs';
import { load } from 'js-yaml';
import { describe, expect, it } from 'vitest';
import { translationOf } from '../../../scripts/texts/catalogues.ts';
import { lessonAt, lessonPaths } from '../../../scripts/texts/lesson-files.ts';
import { filled } from '../../model/steps/steps.ts';
import type { Lesson } from '../format/lesson.ts';
import { filesHandedOutAt } from '../format/named-files.ts';
import { translated } from '../format/overlay.ts';
import { isForPicture } from '../format/tasks.ts';
import { variablesOf } from '../format/variation.ts';
import { homeworkOf } from '../homework/homework.ts';
import { lessonOf } from '../homework/test-example.ts';
import { gradeOf } from './grade.ts';
import { Student } from './test-student.ts';

const { phrases } = translationOf('de');
const TRIGGERS = 'cordon 80 8080 kubectl both three nodes requests drain at least shop web';

const WORDINGS: Readonly<Record<string, (sentence: string, lesson: Lesson) => string>> = {
  nonsense: () => 'Bla bla.',
  German: (sentence) => phrases[sentence] ?? sentence,
  'misleading words': (_, { files = {} }) => `${Object.keys(files).join(' ')} ${TRIGGERS}`,
};

/** Reads a built-in lesson's file with other sentences. They are cut, because each field has a limit. */
function reworded(path: string, wording: string, format = 2): Lesson {
  const original = lessonAt(path);
  const written = translated(load(readFileSync(path, 'utf8')) as Lesson, (sentence) =>
    `A ${WORDINGS[wording]?.(sentence, original).replace(/[<>]/g, '')}`.slice(0, sentence.length),
  );
  return lessonOf(JSON.stringify({ ...written, lesson: format, files: original.files }));
}

/** All that is decided without playing. A signature's `title` and `stops` are the lesson's name, and so are left out. */
function behaviourOf(lesson: Lesson): unknown {
  const { of, lesson: forExam } = homeworkOf(lesson);
  return {
    read: translated(lesson, () => ''),
    handedOut: lesson.stops.map((stop) => filesHandedOutAt(lesson.files ?? {}, stop)),
    inPicture: lesson.stops.map((stop) => stop.tasks?.map((task) => isForPicture(stop, task))),
    // A link has the variables that its sentences show.
    forExam: translated(forExam.stops, () => '').map(({ let: _, ...stop }) => stop),
    studentFiles: forExam.files,
    hashes: [of.setup, of.given],
  };
}

const LAB = 'src/lessons/course/lectures/architecture-lab.yaml';

describe.each(Object.keys(WORDINGS))('with %s for sentences', (wording) => {
  it('every built-in lesson is read and handed out as before', { timeout: 120_000 }, () => {
    for (const path of lessonPaths())
      expect(behaviourOf(reworded(path, wording)), path).toEqual(behaviourOf(lessonAt(path)));
  });
});

it('the same comparison notices the guesses of format 1', () => {
  const [one, other] = ['nonsense', 'misleading words'].map((wording) => behaviourOf(reworded(LAB, wording, 1)));
  expect(one).not.toEqual(other);
});

it('work on the lab gets the same marks in every wording', { timeout: 120_000 }, () => {
  const lab = lessonAt(LAB);
  const [create, expose] = filled(
    [
      'kubectl create deployment $app --image=orrery/shop:1.1 --replicas=3',
      'kubectl expose deployment $app --type=NodePort --port=81 --target-port=8080',
    ],
    variablesOf(lab, 1),
  ) as [string, string];
  const work = new Student(lab).type(create).type(expose).handIn();
  for (const lesson of [lab, ...Object.keys(WORDINGS).map((wording) => reworded(LAB, wording))])
    expect(gradeOf({ lesson, work }).done.slice(0, 2)).toEqual([true, false]);
});

const ENGLISH = ['Cordon kind-worker.', 'Expose web at port 8080.', 'Apply menu.yaml.'];
const GERMAN = ['Sperre kind-worker.', 'Mache web erreichbar.', 'Wende die Datei an.'];

const lessonWith = (format: number, [cordon, expose, apply]: readonly string[]): string => `lesson: ${format}
marking: strict
title: Three guesses
cluster: { workers: 2 }
files: { menu.yaml: '{ apiVersion: v1, kind: ConfigMap, metadata: { name: menu } }' }
stops:
  - name: Work
    prepare: [kubectl create deployment web --image=nginx:1.27]
    tasks:
      - text: ${cordon}
        until: { objects: Node/kind-worker, where: { spec.unschedulable: true } }
        solution: [kubectl cordon kind-worker]
      - text: ${expose}
        until: { reaches: Service/default/web }
        lasts: false
        solution: [kubectl expose deployment web --type=NodePort --port=8080 --target-port=80]
      - text: ${apply}
        until: { objects: ConfigMap/menu }
        solution: [kubectl apply -f menu.yaml]
`;

/** A taint closes the node, the Service has another port, and the file is applied if the student has it. */
function marksIn(text: string): readonly boolean[] {
  const lesson = lessonOf(text);
  const work = new Student(lesson)
    .type('kubectl taint node kind-worker closed=yes:NoSchedule', 2)
    .type('kubectl expose deployment web --type=NodePort --port=80', 5)
    .type('kubectl apply -f menu.yaml', 2)
    .handIn();
  return gradeOf({ lesson, work }).done;
}

it.each([
  ['format 1 in English', lessonWith(1, ENGLISH), [false, false, true]],
  ['format 1 in German', lessonWith(1, GERMAN), [true, true, false]],
  ['format 2 in English', lessonWith(2, ENGLISH), [false, true, false]],
  ['format 2 in German', lessonWith(2, GERMAN), [false, true, false]],
])('the same work is marked in %s', { timeout: 60_000 }, (_, text, marks) => expect(marksIn(text)).toEqual(marks));
