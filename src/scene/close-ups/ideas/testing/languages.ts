import { vi } from 'vitest';
import { translationOf } from '../../../../../scripts/catalogues.ts';
import { IDEAS, type IdeaName } from '../../../../model/view-addresses.ts';
import { LANGUAGES } from '../../../../words/languages.ts';
import type { View } from '../../../kit/scene.ts';

/** `IDEAS=cluster,rules` tests only those pictures. */
export const TESTED_IDEAS: readonly IdeaName[] = IDEAS.filter(
  (idea) => process.env.IDEAS?.split(',').includes(idea) ?? true,
);

export type ViewsByIdea = ReadonlyMap<IdeaName, (subject: string) => View>;

export async function picturesByLanguage(): Promise<(readonly [code: string, views: ViewsByIdea])[]> {
  const all: [string, ViewsByIdea][] = [];
  for (const code of Object.keys(LANGUAGES)) all.push([code, await picturesIn(code)]);
  return all;
}

/** A module takes its words when it is loaded, so each language gets a copy of the pictures' modules. */
async function picturesIn(language: string): Promise<ViewsByIdea> {
  vi.resetModules();
  const { PAGE_TRANSLATION } = await import('../../../../words/catalogue.ts');
  const english = { ...PAGE_TRANSLATION };
  if (language !== 'en') Object.assign(PAGE_TRANSLATION, translationOf(language));
  try {
    const { loadIdea } = await import('../index.ts');
    const views = new Map<IdeaName, (subject: string) => View>();
    for (const idea of TESTED_IDEAS) {
      const maker = await loadIdea(idea);
      views.set(idea, (subject) => maker(idea, subject));
    }
    return views;
  } finally {
    Object.assign(PAGE_TRANSLATION, english);
  }
}
