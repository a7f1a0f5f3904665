import type { LanguageCode } from '../../../../words/languages.ts';
import { loadLanguage } from '../../../kit/language.ts';
import { loadFile } from '../../../kit/load-file.ts';
import type { OpenPlayer, PlayerScope } from '../player-api.ts';

/** Brings React, the diagram and the lessons, from the files that the build has named in the page. */
export async function loadPlayer(language: LanguageCode): Promise<OpenPlayer> {
  const scope = globalThis as PlayerScope;
  await loadLanguage(language, './');
  if (import.meta.env.DEV) await import('../player/embed-player.ts');
  const files = document.querySelector<HTMLMetaElement>('meta[name="orrery-player"]')?.content.split(' ') ?? [];
  if (scope.openPlayer === undefined) await Promise.all(files.map(loadFile));
  return scope.openPlayer as OpenPlayer;
}
