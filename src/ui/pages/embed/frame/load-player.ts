import { isServerNear, startEngineEarly } from '../../../../client/early-engine.ts';
import type { Expected } from '../../../../model/protocol/playback.ts';
import { CURRENT_VERSION } from '../../../../model/versions/releases.ts';
import { optionsOfLesson } from '../../../kit/expected-start.ts';
import { loadLanguage } from '../../../kit/language.ts';
import { loadFile } from '../../../kit/load-file.ts';
import type { EmbedOptions } from '../options.ts';
import type { OpenPlayer, PlayerScope } from '../player-api.ts';

/** Brings React, the diagram and the lessons, from the files that the build has named in the page. */
export async function loadPlayer(options: EmbedOptions): Promise<OpenPlayer> {
  const scope = globalThis as PlayerScope;
  const named = document.querySelector<HTMLMetaElement>('meta[name="orrery-player"]');
  if (named?.dataset.engine && isServerNear()) startEngineEarly(named.dataset.engine, expectedOf(options));
  await loadLanguage(options.lang, './');
  if (import.meta.env.DEV) await import('../player/embed-player.ts');
  if (scope.openPlayer === undefined) await Promise.all(named?.content.split(' ').map(loadFile) ?? []);
  return scope.openPlayer as OpenPlayer;
}

/** Only a scenario's cluster is known before the player has read its story. */
function expectedOf({ run, lesson, seed, version = CURRENT_VERSION }: EmbedOptions): Expected {
  if (run !== undefined) return { parts: [] };
  const parts = ['lessons'] as const;
  return lesson === undefined ? { options: optionsOfLesson({ cluster: { version } }, 1, seed), parts } : { parts };
}
