/** Records a figure's films while its site is built. src/ui/pages/figure/player/recorded.ts reads them. */
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { type Films, slideSteps } from '../../figures/index.ts';
import {
  type FigureControls,
  hasLoneButton,
  listOfValues,
  type Values,
  valuesOf,
} from '../../model/figures/controls.ts';
import { packed, recordingKey, recordingsName } from '../../model/figures/recordings.ts';
import { SetbackError } from '../../model/steps/setback.ts';
import type { Files } from '../../model/steps/steps.ts';

const LAYOUTS = ['wide', 'narrow'] as const;
/** Each combination of positions costs the build two runs. A setting that would exceed this stays at its first. */
const MOST_POSITIONS = 6;

export interface RecordedFigure {
  readonly id: string;
  /** By their paths in a copy of Orrery. */
  readonly scripts: Files;
  /** How many a presenter goes through on a slide. */
  readonly steps: number;
}

function positionsOf({ settings = [], value, parts }: FigureControls): (Values | undefined)[] {
  if (parts) return [value, ...parts.flatMap(({ work, stop }) => [work, stop])];
  let all = [listOfValues(value)];
  for (const [index, { from = 0, to = 1, step = 1, isLive }] of settings.entries()) {
    const length = Math.floor((to - from) / step) + 1;
    if (isLive || all.length * length > MOST_POSITIONS) continue;
    const own = Array.from({ length }, (_, i) => from + i * step);
    all = all.flatMap((values) => [...new Set([values[index] ?? from, ...own])].map((one) => values.with(index, one)));
  }
  return all.map(valuesOf);
}

export function recordFigure(filmIn: Films, controls: FigureControls): RecordedFigure {
  const ways = positionsOf(controls).flatMap((value) =>
    (hasLoneButton(controls) ? [[], [true as const]] : [[]]).map((moves) => ({
      value,
      moves,
    })),
  );
  const tables = LAYOUTS.map((layout) => {
    const films = ways.flatMap(({ value, moves }) => {
      try {
        return [[recordingKey(value, moves), filmIn(layout, value, moves)]];
      } catch (error) {
        // The check tries only a slider's ends. The reader's engine reports what goes wrong between them.
        if (error instanceof SetbackError) return [];
        throw error;
      }
    });
    return gzipSync(packed(Object.fromEntries(films))).toString('base64');
  });
  const id = createHash('sha256').update(tables.join()).digest('hex').slice(0, 12);
  const scripts = LAYOUTS.map((layout, i) => {
    const name = recordingsName(id, layout);
    return [`figures/${name}.js`, `(globalThis.orreryRecordings??={})["${name}"]="${tables[i]}"\n`];
  });
  const moves = hasLoneButton(controls) ? [true as const] : [];
  const steps = controls.canPlay || moves.length > 0 ? slideSteps(filmIn('wide', controls.value, moves)).length : 0;
  return { id, scripts: Object.fromEntries(scripts), steps };
}

/** A script is named after its content, and writing it again would make a development server reload. */
export function saveRecordings(folder: string, scripts: Files): void {
  for (const [name, script] of Object.entries(scripts)) {
    const path = join(folder, name);
    mkdirSync(dirname(path), { recursive: true });
    if (!existsSync(path)) writeFileSync(path, script);
  }
}
