/** The pictures of ideas. Each is loaded when it is first shown. To add one, see docs/contributors/extending.md. */
import type { IdeaName } from '../model/view-addresses.ts';
import type { View } from './kit/scene.ts';
import { pictureView } from './kit/sheet/frame.ts';
import type { Picture } from './kit/sheet/sheet.ts';

const PICTURES = import.meta.glob<Picture>(['./close-ups/ideas/*/picture.ts', './map/lesson/picture.ts'], {
  import: 'picture',
});

export function loadPicture(idea: IdeaName): Promise<Picture> {
  const load = PICTURES[`./${idea === 'cluster' ? 'map/lesson' : `close-ups/ideas/${idea}`}/picture.ts`];
  if (load === undefined) throw new Error(`There is no picture "${idea}".`);
  return load();
}

/** The view gets the names in its address: the idea, and its subject. */
export async function loadIdea(idea: IdeaName): Promise<(idea: string, subject?: string) => View> {
  const picture = await loadPicture(idea);
  return (_idea, subject = '') => pictureView(picture, subject);
}
