// @module-tag slow
// @module-tag first

import { describe, expect, it } from 'vitest';
import { sampleInCi } from '../engine/testing/effort.ts';
import { actionsOf } from '../lessons/draft/actions-of-run.ts';
import type { Act } from '../model/protocol/act.ts';
import type { Run, RunInput } from '../model/runs/run.ts';
import { choicesToSave } from '../runs/saving/saved-choices.ts';
import { blocksInMarkdown } from '../server/figures/blocks.ts';
import { TESTED_IDEAS } from '../testing/pictures/languages.ts';
import { Reader } from '../testing/pictures/reader.ts';
import { figureText } from '../ui/lessons/as-figure/figure-text.ts';
import { checkFigure, loadFigures, readFigure } from './index.ts';

await loadFigures();

class RecordedReader extends Reader {
  readonly inputs: RunInput[] = [];

  override act(input: Act): this {
    this.inputs.push({ ...this.cluster.position, input });
    return super.act(input);
  }

  mistakesOfCopy(idea: string, command?: string) {
    const { options, position: until, kernel } = this.cluster;
    const drawn = choicesToSave(kernel.choices.last, JSON.stringify(this.inputs));
    const run = {
      format: 'orrery-run',
      version: 2,
      options,
      inputs: this.inputs,
      until,
      choices: drawn,
    } as unknown as Run;
    const choices = { ...this.focus.choices, ...(command !== undefined && { command }) };
    const markdown = figureText(actionsOf(run), ['idea', idea, this.subject || []].flat().join('/'), choices);
    const read = readFigure(blocksInMarkdown(markdown)[0]?.text ?? '');
    const { mistakes } = 'mistakes' in read ? read : checkFigure(read.figure);
    return mistakes.length === 0 ? [] : [...mistakes, markdown.slice(0, 1_500)];
  }
}

describe.each(sampleInCi(TESTED_IDEAS, 1))('"Copy as a figure" in the picture %s', (idea) => {
  const open = async (name?: string) => new RecordedReader((await Reader.of(idea)).picture).example(name).wait(2_000);

  it('passes the check after a click', async () => {
    const reader = await open();
    const control = reader.scene().boxes.find(({ action }) => action?.do === 'acts' && action.acts.length > 0);
    if (control) reader.press(control.id).wait(3_000);
    expect(reader.mistakesOfCopy(idea, control && '')).toEqual([]);
  });

  it('passes the check in its last example', async () => {
    const reader = await open((await Reader.of(idea)).picture.examples.at(-1)?.name);
    expect(reader.mistakesOfCopy(idea)).toEqual([]);
  });
});
