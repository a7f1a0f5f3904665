import { showsControlPlane } from '../../../../model/shown-parts.ts';
import { fromPayload } from '../../../../runs/file/payload.ts';
import { loadFile } from '../../../kit/load-file.ts';
import type { EmbedOptions } from '../options.ts';
import { PICTURED_WORKERS, readPicture, type Still, stillLayoutFor } from '../picture.ts';
import { frameWords } from '../poster/words.ts';

const USUAL_WORKERS = 3;

/** One of those that scripts/build/stills.ts has the engine draw. The development server has none. */
async function builtPicture(name: string, { lang }: EmbedOptions): Promise<Still | undefined> {
  await loadFile(`./embed-stills/${lang}-${name}-${stillLayoutFor(innerWidth, innerHeight) ?? 'low'}.js`).catch(
    () => {},
  );
  return (globalThis as { orreryStill?: Still }).orreryStill;
}

/** Of a story that nobody has pictured: the architecture, and no word of what happens in it. */
export function plainPicture(): Still {
  const { title, invitation } = frameWords();
  return readPicture({ title, lead: invitation });
}

/** The picture that the address has or names; throws when its link is damaged. */
export async function firstPicture(options: EmbedOptions): Promise<Still> {
  const { picture, run, lesson, scenario } = options;
  if (run !== undefined) await fromPayload(run, 'run');
  if (picture !== undefined) return readPicture(JSON.parse(await fromPayload(picture, 'picture')));
  if ((run ?? lesson) === undefined) return (await builtPicture(scenario, options)) ?? plainPicture();
  // A lesson's name or address is no payload, and the player reports a damaged one.
  const text = await fromPayload(lesson ?? '', 'lesson').catch(() => undefined);
  if (text === undefined) return plainPicture();
  const only = firstShowIn(text);
  const workers = PICTURED_WORKERS.find((count) => count === workersIn(text));
  const parts = only === undefined || showsControlPlane(only) ? 'empty' : 'workers';
  const empty = workers === undefined ? undefined : await builtPicture(`${parts}-${workers}`, options);
  return { ...plainPicture(), only, drawings: empty?.drawings };
}

/** The first `show` in a lesson's YAML or JSON. The frame has no YAML parser before Play. */
export function firstShowIn(text: string): string[] | undefined {
  const list = /[\s{,]"?show"?: *(\[[^\]]*\]|(\s*\n *- *[^\s:]+ *(?=\r?\n|$))+)/.exec(text)?.[1];
  const parts = list?.match(/\w[\w./@$-]*/g) ?? ['all'];
  return parts.includes('all') ? undefined : parts;
}

/** How many workers a lesson's cluster has. Undefined if its machines differ from the usual ones in any other way. */
export function workersIn(text: string): number | undefined {
  const cluster = /(?:^|[{,] *)"?cluster"?: *(\{(?:[^{}]|\{[^{}]*\})*\}|(\r?\n +.*)+)/m.exec(text)?.[1] ?? '';
  if (/\b(profile|controlPlanes|etcdMembers|zones|bare|machines|ready)\b/.test(cluster)) return undefined;
  return Number(/workers"?: *(\d+)/.exec(cluster)?.[1] ?? USUAL_WORKERS);
}
