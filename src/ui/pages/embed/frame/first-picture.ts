import { showsControlPlane } from '../../../../model/lessons/shown-parts.ts';
import { fromPayload } from '../../../../worker/payload.ts';
import { loadFile } from '../../../kit/load-file.ts';
import type { EmbedOptions } from '../options.ts';
import { readPicture, type Still, stillLayoutFor } from '../picture.ts';
import { FRAME_WORDS } from '../poster/words.ts';

/** One of those that scripts/embed-stills.ts has the engine draw. The development server has none. */
async function builtPicture(name: string, { lang }: EmbedOptions): Promise<Still | undefined> {
  await loadFile(`./embed-stills/${lang}-${name}-${stillLayoutFor(innerWidth, innerHeight) ?? 'low'}.js`).catch(
    () => {},
  );
  return (globalThis as { orreryStill?: Still }).orreryStill;
}

/** Of a story that nobody has pictured: the architecture, and no word of what happens in it. */
export function plainPicture({ lang }: EmbedOptions): Still {
  const { title, invitation } = FRAME_WORDS[lang];
  return readPicture({ title, lead: invitation });
}

/** The picture that the address has or names; throws when its link is damaged. */
export async function firstPicture(options: EmbedOptions): Promise<Still> {
  const { picture, run, lesson, scenario } = options;
  if (run !== undefined) await fromPayload(run, 'run');
  if (picture !== undefined) return readPicture(JSON.parse(await fromPayload(picture, 'picture')));
  if ((run ?? lesson) === undefined) return (await builtPicture(scenario, options)) ?? plainPicture(options);
  // A lesson's name or address is no payload, and the player reports a damaged one.
  const only = firstShowIn(await fromPayload(lesson ?? '', 'lesson').catch(() => ''));
  const empty = await builtPicture(only === undefined || showsControlPlane(only) ? 'empty' : 'workers', options);
  return { ...plainPicture(options), only, drawings: empty?.drawings };
}

/** The first `show` in a lesson's YAML or JSON. The frame has no YAML parser before Play. */
export function firstShowIn(text: string): string[] | undefined {
  const list = /[\s{,]"?show"?: *(\[[^\]]*\]|(\s*\n *- *[^\s:]+ *(?=\r?\n|$))+)/.exec(text)?.[1];
  const parts = list?.match(/\w[\w./@$-]*/g) ?? ['all'];
  return parts.includes('all') ? undefined : parts;
}
