/** Loads a film that the site's build has recorded (src/server/figures/recordings.ts). */

import type { Values } from '../../../../model/figures/controls.ts';
import { recordingKey, recordingsName, unpacked } from '../../../../model/figures/recordings.ts';
import type { FigureLayout } from '../../../../model/figures/size.ts';
import type { Film } from '../../../../scene/figure/film.ts';
import { type FigureData, type FigureScope, loadScript } from '../api.ts';

interface Wanted {
  readonly layout: FigureLayout;
  readonly value?: Values;
  readonly moves: readonly unknown[];
}

/** Undefined if it was not recorded, or if its script is missing or damaged. The engine can record the same film. */
export async function recordedFilm(
  { recorded = '', still }: FigureData,
  { layout, value = still?.controls.value, moves }: Wanted,
  home: URL,
): Promise<Film | undefined> {
  // The id comes from an attribute of the page, and becomes part of a script's address.
  if (!/^\w+$/.test(recorded)) return undefined;
  const name = recordingsName(recorded, layout);
  try {
    await loadScript(name, home);
    const base64 = (globalThis as FigureScope).orreryRecordings?.[name] ?? '';
    const zipped = new Response(Uint8Array.from(atob(base64), (sign) => sign.charCodeAt(0)));
    const table = await new Response(zipped.body?.pipeThrough(new DecompressionStream('gzip'))).text();
    return unpacked<Film>(table)[recordingKey(value, moves)];
  } catch {
    return undefined;
  }
}
