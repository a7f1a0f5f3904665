import type { Translation } from './catalogue.ts';

/** What a language does differently from those that are written in Latin letters. A page gets it with that language. */
export const TYPOGRAPHY: Readonly<Record<string, Pick<Translation, 'comma' | 'spacing'>>> = {
  zh: { comma: '、', spacing: chineseSpacing },
};

/**
 * A placeholder may hold a Latin name, Chinese text or nothing, so a translator cannot know which spaces it needs. This
 * sets them by the rules of Kubernetes' Chinese documentation: one between Chinese and Latin, and none between two Chinese
 * characters or beside full-width punctuation. It changes nothing inside a value or between backticks.
 *
 * The build copies this function's source into the language's script, so it must not use anything outside itself.
 */
function chineseSpacing(message: unknown, format: (message: unknown) => string): string {
  const SEAM = '\ufdd0';
  // A compiled message is text, or a list of text and of `[value, type, cases]`.
  const marked = (part: unknown): unknown =>
    Array.isArray(part)
      ? part.flatMap((node) => (typeof node === 'string' ? node : [SEAM, inCases(node), SEAM]))
      : part;
  const inCases = (node: unknown): unknown => {
    if (!Array.isArray(node) || node[2]?.other === undefined) return node;
    return [node[0], node[1], Object.fromEntries(Object.entries(node[2]).map(([key, one]) => [key, marked(one)]))];
  };
  const text = format(marked(message));
  return text.replace(/ *\ufdd0[ \ufdd0]*/g, (gap, at: number) => {
    const written = gap.replaceAll(SEAM, '');
    const pair = `${text[at - 1] ?? ''}${text[at + gap.length] ?? ''}`;
    if (pair.length < 2 || text.slice(0, at).split('`').length % 2 === 0) return written;
    if (/[\u3001-\u303f\uff01-\uff60“”]|[\u4e00-\u9fff]{2}/.test(pair)) return '';
    return /[\u4e00-\u9fff][\w$]|[\w%][\u4e00-\u9fff]/.test(pair) ? ' ' : written.slice(0, 1);
  });
}
