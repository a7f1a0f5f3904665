import { inReplay } from '../headless/pictures.ts';
import type { DrillReport } from '../model/drill/protocol.ts';
import type { DrillRow } from '../model/drill/rows.ts';
import type { Run } from '../model/runs/run.ts';
import type { ClusterOptions } from '../model/state/options.ts';
import { type RowWords, wordsOfRow } from '../own-app/report/costs.ts';
import { asMarkdown } from '../own-app/report/formats.ts';
import { Namer } from '../own-app/report/names.ts';
import { type DrillOrder, drill } from '../own-app/report/run.ts';
import { type Topic, verdictOf } from '../own-app/report/verdict.ts';

export interface Drilled extends DrillReport {
  readonly base: Run;
  readonly say: Namer;
  readonly worst: DrillRow;
}

export const drilled = (texts: string | string[], order: DrillOrder, options: ClusterOptions = {}): Promise<Drilled> =>
  inReplay(async (replay) => {
    await replay.create({ seed: 1, workers: 2, shortcuts: true, ...options });
    for (const [index, text] of [texts].flat().entries())
      await Promise.all([replay.input({ act: 'apply', text }), replay.pass(5000 * (index + 1))]);
    const steps = drill(replay, { perSecond: 4, ...order });
    for (;;) {
      const { value, done } = await steps.next();
      if (!done) continue;
      const base = await replay.query({ ask: 'run', isQuick: true });
      return { ...value, base, say: new Namer(value.survey), worst: value.rows[0] as DrillRow };
    }
  });

export function answerOf(report: Drilled, wanted: Topic): string {
  const { tone, lead, rest = [] } = verdictOf(report, report.say).find(({ topic }) => topic === wanted) ?? {};
  return `${tone}: ${lead}. ${rest.join(' ')}`;
}

export const detailsOf = (report: Drilled): string => asMarkdown(report, { hasDetails: true });

export const wordsOf = ({ survey, say, worst }: Drilled, row = worst): RowWords => wordsOfRow(row, survey, say);
