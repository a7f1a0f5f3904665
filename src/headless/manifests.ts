/** The picture of a new cluster to which manifests were applied. */
import type { Replay } from '../export/replay.ts';
import type { Pod } from '../model/api/generated/types.ts';
import { objectsOf } from '../model/cluster-state.ts';
import { cleanDump } from '../model/dump/clean.ts';
import { isDumped } from '../model/dump/dumped.ts';
import type { ClusterOptions } from '../model/options.ts';
import { podState } from '../model/pod-status.ts';
import { FIRST_VIEW } from '../model/view-addresses.ts';
import { captionOfScene } from '../scene/caption.ts';
import { drawn } from './framing.ts';
import { PictureError } from './picture-error.ts';
import { goToStep, inReplay, type Picture, type Wanted, withoutNote } from './pictures.ts';

export interface Applying {
  readonly cluster: ClusterOptions;
  /** For objects that name none. */
  readonly namespace?: string;
  /** Draws what the cluster accepts, when it refuses some objects. */
  readonly ignoresErrors?: boolean;
}

/** A cluster in which something fails again and again never settles, so it is drawn after so long. */
const LONGEST_MS = 120_000;
const LONGEST_DELAY_SECONDS = 600;
const LOOK_EVERY_MS = 5_000;

/** Applies manifests to a new cluster, which gets the namespaces that they name but do not create. */
export const pictureOfManifests = (given: readonly string[], applying: Applying, wanted: Wanted): Promise<Picture> =>
  inReplay(async (replay) => {
    const { cluster, namespace, ignoresErrors } = applying;
    await replay.create(cluster);
    const { texts, notes } = await withoutDumps(replay, given);
    const namespaces = await missingNamespaces(replay, texts, namespace);
    if (namespaces !== '') await applied(replay, namespaces);
    const refusals: PictureError['places'][number][] = [];
    const beginnings: number[] = [];
    for (const [file, text] of texts.entries()) {
      if (text === '' && given[file] !== '') continue;
      beginnings.push(replay.state.now);
      const { error, results = [], lines = [] } = await applied(replay, text, namespace);
      if (error !== undefined) throw new PictureError([{ file, line: error.line, what: error.message }]);
      for (const [i, { verb, status }] of results.entries())
        if (verb === 'failed')
          refusals.push({
            file,
            line: text === given[file] ? lines[i] : undefined,
            what: `The cluster refuses this: ${status?.message}`,
          });
    }
    if (refusals.length > 0 && !ignoresErrors)
      throw new PictureError([...refusals, { what: 'To draw the other objects, add --ignore-errors.' }]);
    if (wanted.step === undefined) await untilSettled(replay);
    const step = await goToStep(replay, beginnings, wanted);
    const scene = await drawn(replay, wanted, wanted.step === undefined ? 'apps' : FIRST_VIEW, step?.focus);
    return {
      scene,
      caption: withoutNote(step?.caption) ?? captionOfScene(scene),
      warnings: [...notes, ...refusals.map(({ what }) => what)],
    };
  });

/** Turns the output of `kubectl get -o yaml` into manifests, as the editor offers to, and says what that leaves out. */
async function withoutDumps(replay: Replay, given: readonly string[]): Promise<{ texts: string[]; notes: string[] }> {
  const outlines = await Promise.all(given.map((text) => replay.query({ ask: 'outline', text })));
  const dumps = outlines.filter(({ isWhole, objects }) => isWhole && objects.some(isDumped));
  if (dumps.length === 0) return { texts: [...given], notes: [] };
  // An owner may be in another file than what it has made, so all dumps become the first of them.
  const { text, leftOut, missing } = cleanDump(
    dumps.flatMap(({ objects }) => objects),
    (key) => replay.state.object(key) !== undefined,
  );
  const kinds = [...leftOut.values()].flat().map(({ kind }) => kind);
  const counted = [...new Set(kinds)].map((kind) => `${kinds.filter((other) => other === kind).length} × ${kind}`);
  return {
    texts: outlines.map((outline, i) =>
      outline === dumps[0] ? text : dumps.includes(outline) ? '' : (given[i] as string),
    ),
    notes: [
      'These objects were read from a cluster. They are created anew, without their status.',
      ...(kinds.length > 0 ? [`What a cluster makes by itself was left out: ${counted.join(', ')}.`] : []),
      ...(missing.length > 0 ? [`They need these objects, which are missing: ${missing.join(', ')}.`] : []),
    ],
  };
}

/** A probe that begins late counts as routine work, but the picture should wait for it. */
async function untilSettled(replay: Replay): Promise<void> {
  const { state } = replay;
  const since = state.now;
  for (;;) {
    const delays = objectsOf<Pod>(state, state.keysOfKind('Pod'))
      .filter((pod) => podState(pod).look === 'not-ready')
      .flatMap(({ spec }) => spec?.containers ?? [])
      .map((one) => (one.startupProbe?.initialDelaySeconds ?? 0) + (one.readinessProbe?.initialDelaySeconds ?? 0));
    const limit = since + LONGEST_MS + 1000 * Math.min(Math.max(0, ...delays), LONGEST_DELAY_SECONDS);
    if ((state.settled && delays.length === 0) || state.now >= limit) return;
    await replay.pass(state.now + LOOK_EVERY_MS);
  }
}

/** Lets time pass until kubectl has its answers. */
async function applied(replay: Replay, text: string, namespace?: string): ReturnType<Replay['input']> {
  let isAnswered = false;
  const outcome = replay.input({ act: 'apply', text, namespace }).finally(() => {
    isAnswered = true;
  });
  while (!isAnswered) await Promise.race([outcome, replay.pass(replay.state.now + 250)]);
  return outcome;
}

async function missingNamespaces(replay: Replay, texts: readonly string[], namespace?: string): Promise<string> {
  const outlines = await Promise.all(texts.map((text) => replay.query({ ask: 'outline', text })));
  const objects = outlines.flatMap((outline) => outline.objects);
  const named = new Set([namespace, ...objects.map(({ metadata }) => metadata?.namespace)]);
  for (const { kind, metadata } of objects) if (kind === 'Namespace') named.delete(metadata?.name);
  return [...named]
    .filter((name) => name && replay.state.object(`Namespace//${name}`) === undefined)
    .map((name) => JSON.stringify({ apiVersion: 'v1', kind: 'Namespace', metadata: { name } }))
    .join('\n---\n');
}
