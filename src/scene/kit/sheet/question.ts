/** The question that a picture answers, as its heading. */
import { point, rect } from '../geometry.ts';
import { includes } from '../staging.ts';
import type { Sheet } from './sheet.ts';
import { addPage, shopfrontOf } from './shopfront.ts';
import { TITLE, text } from './type.ts';

/** One line in the upper left corner, which is 44 high. */
export function addQuestion(sheet: Sheet, words: string, width = sheet.width - 16): void {
  if (!includes(sheet.focus, 'heading')) return;
  const style = { width, size: sheet.by(28, TITLE), isBold: true, align: 'start' } as const;
  sheet.add('question', text(point(8, 21), words, style));
  // In free play the reader's shop stays in sight, whichever part of it the picture shows.
  const shop = sheet.choice('shop') === 'small' && !sheet.isNarrow && shopfrontOf(sheet);
  if (shop) addPage(sheet, rect(690, 2, 264, 42), shop.shown);
}
