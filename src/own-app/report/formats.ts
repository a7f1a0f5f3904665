/** A drill's report as text and as Markdown. */

import type { DrillReport } from '../../model/drill/protocol.ts';
import { type Block, outlineOf, type ReportOptions } from './outline.ts';
import { commandsOf, patchOf } from './patch.ts';
import { MARKS, plain, TEXT } from './words.ts';

const WIDTH = 100;
const EMOJI = { bad: '❌', warn: '⚠️', unknown: '❔', good: '✅' };

export const asText = (report: DrillReport, options: ReportOptions = {}): string =>
  `${outlineOf(report, options).map(textOf).join('\n\n')}\n`;

export const asMarkdown = (report: DrillReport, options: ReportOptions = {}): string =>
  `${outlineOf(report, options).map(markdownOf).join('\n\n')}\n`;

function textOf(block: Block): string {
  if (block.type === 'patch') return commandsOf(block.changes).replace(/^/gm, '  ');
  if (block.type !== 'list') return wrapped(block.text);
  const labelWidth = Math.max(...Object.values(TEXT.verdict.topics).map(({ length }) => length)) + 2;
  const lines = block.items.flatMap(({ tone, label, text, more = [] }, index) => {
    const bullet = block.isNumbered ? `${index + 1}.` : '-';
    const start = `${tone ? MARKS[tone] : bullet} ${label?.padEnd(labelWidth) ?? ''}`;
    return [wrapped(text, start), ...more.map((one) => wrapped(one, ' '.repeat(start.length)))];
  });
  return [block.title, ...lines].join('\n');
}

function wrapped(text: string, first = '', rest = ' '.repeat(first.length)): string {
  const lines = [first];
  for (const word of plain(text).trim().split(/\s+/)) {
    const line = lines.pop() as string;
    const isEmpty = line === first || line === rest;
    lines.push(
      ...(isEmpty ? [line + word] : line.length + word.length < WIDTH ? [`${line} ${word}`] : [line, rest + word]),
    );
  }
  return lines.join('\n');
}

function markdownOf(block: Block): string {
  if (block.type === 'patch') return `\`\`\`yaml\n${patchOf(block.changes)}\`\`\``;
  if (block.type !== 'list') return `${block.type === 'headline' ? '## ' : ''}${escaped(block.text)}`;
  const lines = block.items.flatMap(({ tone, label, text, more = [] }, index) => [
    `${block.isNumbered ? `${index + 1}.` : '-'} ${tone ? `${EMOJI[tone]} **${label}:** ` : ''}${escaped(text)}`,
    ...more.map((one) => `    - ${escaped(one)}`),
  ]);
  return [`### ${block.title}`, '', ...lines].join('\n');
}

/** Only the report's own backticks are left in a sentence. Nothing outside them may become markup. */
const escaped = (text: string): string =>
  text
    .trim()
    .replace(/\s+/g, ' ')
    .replace(/(?<!`)`[^`]+`(?!`)|[\\`*_<>[|@&#~]/g, (found) => (found.length > 1 ? found : `\\${found}`));
