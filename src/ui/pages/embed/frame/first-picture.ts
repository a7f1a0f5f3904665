import { fromPayload } from '../../../../worker/payload.ts';
import type { EmbedOptions } from '../options.ts';
import { type Picture, readPicture } from '../picture.ts';
import { FRAME_WORDS } from '../poster/words.ts';
import PICTURES from './generated/pictures.json';

/** By language and lesson; pictures.test.ts has the engine make them. */
const KNOWN: Readonly<Record<string, Readonly<Record<string, Picture>>>> = PICTURES;

/** Of a story that nobody has pictured: the architecture, and no word of what happens in it. */
export function plainPicture({ lang }: EmbedOptions): Picture {
  const { title, invitation } = FRAME_WORDS[lang];
  return readPicture({ title, lead: invitation });
}

/** The picture that the address has or names; throws when its link is damaged. */
export async function firstPicture(options: EmbedOptions): Promise<Picture> {
  const { picture, run, lesson, scenario, lang } = options;
  if (run !== undefined) await fromPayload(run, 'run');
  if (picture !== undefined) return readPicture(JSON.parse(await fromPayload(picture, 'picture')));
  return ((run ?? lesson) === undefined && KNOWN[lang]?.[scenario]) || plainPicture(options);
}
