/** The part of mdast that is used here. */
export interface MarkdownNode {
  type: string;
  lang?: string | null;
  value?: string;
  position?: { start: { line: number } };
  children?: MarkdownNode[];
  data?: object;
}

/** The plugin and the commands share this, so they find the same figures. */
export const isBlock = ({ type, lang }: MarkdownNode): boolean => type === 'code' && lang === 'orrery';
