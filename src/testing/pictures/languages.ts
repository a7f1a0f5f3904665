import { IDEAS, type IdeaName } from '../../model/view-addresses.ts';
import type { View } from '../../scene/kit/scene.ts';
import { inEachLanguage } from '../scenes/languages.ts';

/** `IDEAS=cluster,rules` tests only those pictures. */
export const TESTED_IDEAS: readonly IdeaName[] = IDEAS.filter(
  (idea) => process.env.IDEAS?.split(',').includes(idea) ?? true,
);

export type ViewsByIdea = ReadonlyMap<IdeaName, (subject: string) => View>;

export const picturesByLanguage = (): Promise<(readonly [code: string, views: ViewsByIdea])[]> =>
  inEachLanguage(async () => {
    const { loadIdea } = await import('../../scene/pictures.ts');
    const views = new Map<IdeaName, (subject: string) => View>();
    for (const idea of TESTED_IDEAS) {
      const maker = await loadIdea(idea);
      views.set(idea, (subject) => maker(idea, subject));
    }
    return views;
  });
