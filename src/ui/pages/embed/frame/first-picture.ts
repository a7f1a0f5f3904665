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
  if ((run ?? lesson) === undefined) return KNOWN[lang]?.[scenario] ?? plainPicture(options);
  // A lesson's name or address is no payload, and the player reports a damaged one.
  const only = firstShowIn(await fromPayload(lesson ?? '', 'lesson').catch(() => ''));
  return { ...plainPicture(options), ...(only && { only }) };
}

/** The first `show` in a lesson's YAML or JSON. The frame has no YAML parser before Play. */
export function firstShowIn(text: string): string[] | undefined {
  const list = /[\s{,]"?show"?: *(\[[^\]]*\]|(\s*\n *- *[^\s:]+ *(?=\r?\n|$))+)/.exec(text)?.[1];
  const parts = list?.match(/\w[\w./@$-]*/g) ?? ['all'];
  return parts.includes('all') ? undefined : parts;
}
