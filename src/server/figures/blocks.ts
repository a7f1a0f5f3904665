/** Finds the text of figures in an author's files. */
import { fromMarkdown } from 'mdast-util-from-markdown';
import { isBlock, type MarkdownNode } from './markdown-node.ts';

export interface Block {
  /** In its file, of the first line of its text; from 1. */
  readonly line: number;
  readonly text: string;
}

/** Whether a YAML file is a figure, and not a lesson or a manifest. */
export const isFigure = (text: string): boolean =>
  /^(manifest|show|view|run|captions|button|task|traffic|prepare):/m.test(text) &&
  !/^(lesson|stops|apiVersion):/m.test(text);

/** The fenced `orrery` blocks of a Markdown file, as remark's own parser finds them. */
export const blocksInMarkdown = (markdown: string): Block[] => readMarkdown(markdown).blocks;

/** Also the pieces of HTML in it, which may have elements for figures. */
export function readMarkdown(markdown: string, isMdx = false): { blocks: Block[]; html: Block[] } {
  const found = { blocks: [] as Block[], html: [] as Block[] };
  // Generators take the front matter off before they parse.
  const body = markdown.replace(/^(---|\+\+\+)\r?\n(.*?\n)?\1(?=\r?\n|$)/s, (matter) => matter.replace(/[^\n]/g, ''));
  // MDX has no indented code, and reads Markdown inside of elements.
  const extensions = isMdx ? [{ disable: { null: ['codeIndented', 'htmlFlow'] } }] : [];
  const nodes: MarkdownNode[] = [fromMarkdown(body, { extensions })];
  for (let node = nodes.pop(); node !== undefined; node = nodes.pop()) {
    const { type, value = '', position, children = [] } = node;
    const line = position?.start.line ?? 1;
    if (isBlock(node)) found.blocks.push({ line: line + 1, text: `${value.replace(/\r\n?/g, '\n')}\n` });
    else if (type === 'html') found.html.push({ line, text: value });
    for (const child of children.toReversed()) nodes.push(child);
  }
  return found;
}

/**
 * Where a block stands in the file on the disk. A site's generator counts lines without the front matter, or after it
 * has included other files, so its own number is only a `guess`.
 */
export function lineOfBlock(markdown: string, text: string, guess: number): number {
  const same = blocksInMarkdown(markdown).filter((block) => block.text.trim() === text.trim());
  return same.sort((one, other) => Math.abs(one.line - guess) - Math.abs(other.line - guess))[0]?.line ?? guess;
}
