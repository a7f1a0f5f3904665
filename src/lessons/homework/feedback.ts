/** The sheet that a student gets back: a page of HTML that needs nothing else. */
import type { Check } from '../format/calls.ts';
import { choiceAt, type HandIn, type Item, isWithheld, itemsOf } from '../format/homework.ts';
import type { Lesson, Stop } from '../format/lesson.ts';
import { MISCONCEPTIONS } from '../format/misconceptions.ts';
import { solutionLines } from '../format/tasks.ts';
import { causesOf, lineOf, reasonBeyond } from './check-lines.ts';
import { fileNameOf } from './file-name.ts';
import {
  answerOf,
  automaticOf,
  isChanged,
  isUnread,
  possibleOf,
  type Row,
  stopAsSeen,
  totalOf,
  typedAt,
} from './gradebook.ts';
import { homeworkOf } from './homework.ts';
import { numberedHeadingAt, TEXT } from './homework-text.ts';

const STYLE = `body { max-width: 46rem; margin: 2rem auto; padding: 0 1rem; font: 1rem/1.45 system-ui, sans-serif }
h2 { margin-top: 2rem; font-size: 1.15rem } p { margin: .35rem 0 }
pre { margin: .35rem 0; padding: .5rem; background: #f2f4f7; white-space: pre-wrap; overflow-wrap: anywhere }
section { margin: .75rem 0; padding-left: .75rem; border-left: 4px solid #b3260f; break-inside: avoid }
section.earned { border-color: #1e6b37 } section.partly { border-color: #9a6700 } section.open { border-color: #667085 } section p { white-space: pre-line }
table { width: 100%; margin: .35rem 0; border-collapse: collapse; table-layout: fixed; font-size: .9rem } th:first-child { width: 45% }
th, td { padding: .25rem .5rem .25rem 0; border-bottom: 1px solid #d0d5dd; text-align: start; vertical-align: top; overflow-wrap: anywhere }
tr.unmet { color: #b3260f }`;

const escaped = (text: string): string => text.replace(/[<>&"]/g, (one) => `&#${one.charCodeAt(0)};`);
const prose = (text: string): string => escaped(text).replace(/`([^`]*)`/g, '<code>$1</code>');
const paragraph = (text: string | undefined, label?: string): string =>
  text ? `<p>${label ? `<b>${label}:</b> ` : ''}${prose(text)}</p>` : '';
const listing = (label: string, lines: readonly string[]): string =>
  lines.length > 0 ? `<p><b>${label}:</b></p><pre>${escaped(lines.join('\n'))}</pre>` : '';

/** A sheet for each row that is marked, by the name of its file. */
export function feedbackFilesOf(lesson: Lesson, rows: readonly Row[], hasSolutions: boolean): Map<string, string> {
  const files = new Map<string, string>();
  for (const row of rows) {
    if (row.work === undefined || row.points === undefined) continue;
    const parts = [row.student, row.work.studentId ?? ''];
    let name = fileNameOf(parts, 'html');
    const isTaken = (): boolean => [...files.keys()].some((other) => other.toLowerCase() === name.toLowerCase());
    for (let count = 2; isTaken(); count++) name = fileNameOf([...parts, String(count)], 'html');
    files.set(name, feedbackOf(lesson, row, row.work, hasSolutions));
  }
  return files;
}

function signOf(isOpen: boolean, isEarned: boolean, points: number): readonly [sign: string, look: string] {
  if (isOpen) return ['○', 'open'];
  if (isEarned) return ['✓', 'earned'];
  return points > 0 ? ['◐', 'partly'] : ['✗', 'missed'];
}

/** It leaves out the row's notes, which are for the teacher and may name other students. */
function feedbackOf(lesson: Lesson, row: Row, work: HandIn, hasSolutions: boolean): string {
  const { student, points = [], grade } = row;
  const handedOut = homeworkOf(lesson).lesson;
  const items = itemsOf(lesson);
  const stops = lesson.stops.flatMap((_, index) => {
    const stop = stopAsSeen(lesson, row, index);
    const sections = items.flatMap((item, i) => {
      if (item.stop !== index) return [];
      const earned = points[i] ?? 0;
      const isOwn = isChanged(row, item, i);
      const isEarned = isOwn || item.isWritten ? earned === item.points : grade?.done[i] === true;
      const isOpen = isUnread(row, item);
      const [sign, look] = signOf(isOpen, isEarned, earned);
      // Without solutions, a sheet shows no condition that the student's link has kept back.
      const { tasks, goal } = handedOut.stops[index] ?? {};
      const checks = hasSolutions || !isWithheld((goal ?? tasks?.[item.mark])?.until) ? grade?.checks[i] : undefined;
      const causes = paragraph(causesOf(checks ?? [], hasSolutions).join(' '), TEXT.feedback.cause);
      const why = index < work.stops.length ? causes + ofChecks(checks, stop, item) : paragraph(TEXT.feedback.unseen);
      const { text = item.text } = (item.kind === 'task' ? stop.tasks?.[item.mark] : stop.goal) ?? {};
      const mark = isOpen ? TEXT.feedback.unmarked(item.points) : TEXT.feedback.points(earned, item.points);
      const head = `${sign} ${TEXT.items[item.kind](item.label)}, ${mark}`;
      const body =
        item.kind === 'question'
          ? paragraph(stop.question?.ask ?? stop.intro ?? text, head) +
            ofQuestion(answerOf(lesson, row, index), stop, work, index, hasSolutions)
          : paragraph(text, head) +
            (grade?.done[i] ? '' : why) +
            (isEarned || !hasSolutions ? '' : ofSolution(stop, item));
      const changed = isOwn ? paragraph(TEXT.feedback.changed(automaticOf(row, item, i), earned)) : '';
      const wasTicked = row.lost?.some((one) => one.wasTicked && one.item.label === item.label);
      const stricter = wasTicked && !isEarned ? paragraph(TEXT.feedback.stricter) : '';
      const comment = paragraph(row.corrections?.[item.label]?.comment?.trim(), TEXT.feedback.comment);
      return `<section class="${look}">${body}${stricter}${changed}${comment}</section>`;
    });
    if (sections.length === 0) return [];
    // The closing sentence of tasks tells what the student has achieved.
    const isAchieved = items.every((item, i) => item.stop !== index || item.kind === 'question' || grade?.done[i]);
    return [
      `<h2>${numberedHeadingAt(lesson, index) ?? `${index + 1}. ${prose(stop.name)}`}</h2>`,
      ...sections,
      listing(TEXT.feedback.typed, typedAt(work, index)),
      hasSolutions && isAchieved ? paragraph(stop.say) : '',
    ];
  });
  const open = possibleOf(items.filter((item) => isUnread(row, item)));
  const title = escaped(TEXT.feedback.title(lesson.title));
  const who = escaped([student, work.studentId].filter(Boolean).join(', '));
  return `<!doctype html>
<meta charset="utf-8"><meta name="viewport" content="width=device-width"><title>${title}</title><style>${STYLE}</style>
<h1>${title}</h1>
<p><bdi>${who}</bdi>: <b>${TEXT.feedback.points(totalOf(points), possibleOf(items))}</b></p>${open > 0 ? paragraph(TEXT.feedback.provisional(open)) : ''}
${stops.filter(Boolean).join('\n')}
`;
}

function ofQuestion(
  text: string | undefined,
  { question, writtenAnswer }: Stop,
  work: HandIn,
  index: number,
  hasSolutions: boolean,
): string {
  const own = text === undefined ? paragraph(TEXT.feedback.unanswered) : paragraph(text, TEXT.feedback.yours);
  const { right, reply, misconception = '' } = question?.answers[choiceAt(work, index).answer ?? -1] ?? {};
  if (right || !hasSolutions) return own;
  if (writtenAnswer) return own + paragraph(writtenAnswer.expected, TEXT.feedback.model);
  const belief = misconception && TEXT.feedback.belief(MISCONCEPTIONS[misconception] ?? misconception);
  return (
    own + paragraph(reply ?? belief) + paragraph(question?.answers.find((one) => one.right)?.text, TEXT.feedback.right)
  );
}

function ofChecks(checks: readonly Check[] | undefined, { tasks }: Stop, { mark }: Item): string {
  if (!checks?.length) return paragraph(TEXT.feedback.missed);
  const cells = (tag: string, texts: readonly string[]): string =>
    texts.map((text) => `<${tag}>${escaped(text)}</${tag}>`).join('');
  const rows = checks
    .map(lineOf)
    .map(
      ({ isMet, subject, expected, found }) =>
        `<tr${isMet ? '' : ' class="unmet"'}>${cells('td', [`${isMet ? '✓' : '✗'} ${subject}`, expected, found])}</tr>`,
    );
  const head = cells('th', [TEXT.checks.subject, TEXT.checks.expected, TEXT.checks.found]);
  return `<table><tr>${head}</tr>${rows.join('')}</table>${paragraph(reasonBeyond(checks, tasks?.[mark]?.afterPrevious))}`;
}

const ofSolution = ({ tasks, goal }: Stop, { mark }: Item): string =>
  listing(TEXT.feedback.solution, solutionLines((goal ?? tasks?.[mark])?.solution ?? []));
