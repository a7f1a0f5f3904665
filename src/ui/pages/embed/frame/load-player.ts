import { isServerNear, startEngineEarly } from '../../../../client/early-engine.ts';
import { uncached } from '../../../../loading/updates.ts';
import type { Expected } from '../../../../model/protocol/playback.ts';
import { CURRENT_VERSION } from '../../../../model/versions/releases.ts';
import { optionsOfLesson } from '../../../kit/expected-start.ts';
import { loadLanguage } from '../../../kit/language.ts';
import { loadFile } from '../../../kit/load-file.ts';
import type { EmbedOptions } from '../options.ts';
import type { OpenPlayer, PlayerScope } from '../player-api.ts';

const scope = globalThis as PlayerScope;
const namedFiles = (): HTMLMetaElement | null => document.querySelector('meta[name="orrery-player"]');

/** Brings React, the diagram and the lessons, from the files that the build has named in the page. */
export async function loadPlayer(options: EmbedOptions): Promise<OpenPlayer> {
  const named = namedFiles();
  if (named?.dataset.engine && isServerNear()) startEngineEarly(named.dataset.engine, expectedOf(options));
  await loadLanguage(options.lang, './');
  if (import.meta.env.DEV) await import('../player/embed-player.ts');
  if (scope.openPlayer === undefined) await Promise.all(named?.content.split(' ').map(loadFile) ?? []);
  return scope.openPlayer as OpenPlayer;
}

/** Whether the server has another player by now. */
export const isPlayerOutdated = (): Promise<boolean> =>
  loadFile(uncached('./embed-build.js')).then(
    () => scope.orreryPlayerFiles !== namedFiles()?.content,
    () => false,
  );

/** Only a scenario's cluster is known before the player has read its story. */
function expectedOf({ run, lesson, seed, version = CURRENT_VERSION }: EmbedOptions): Expected {
  if (run !== undefined) return { parts: [] };
  const parts = ['lessons'] as const;
  return lesson === undefined ? { options: optionsOfLesson({ cluster: { version } }, 1, seed), parts } : { parts };
}
