/** Replays a run, and notes what the cluster gets: the values of Secrets, the names of things, and reads of files. */
import {
  continueFrom,
  createCluster,
  type FileUse,
  KUBECTL,
  type Moment,
  type SimulatedCluster,
  whileNotingFiles,
} from '../../engine/cluster.ts';
import { stopIfPartMissed } from '../../engine/kernel/parts.ts';
import type { Message } from '../../engine/kernel/types.ts';
import type { Act } from '../../model/protocol/act.ts';
import type { Run } from '../../model/runs/run.ts';
import { decodeBase64 } from '../../model/text/base64.ts';
import { Playhead, scriptOf } from '../history/playhead.ts';
import { hashedObjectsOf } from './hashes.ts';
import { stringsIn } from './texts.ts';

/** `entered` is how many inputs had been entered by then. */
export type Seen = { readonly entered: number } & (
  | { readonly is: 'value'; readonly secret: string; readonly key: string; readonly text: string; readonly at: number }
  /** Of an object, an image, a label or the like. */
  | { readonly is: 'name'; readonly text: string }
  /** What a terminal or an editor has shown. */
  | { readonly is: 'shown'; readonly text: string }
  /** The next input closes the editor of this file. */
  | { readonly is: 'edited'; readonly path: string }
  /** The next input answers a prompt for a password. */
  | { readonly is: 'prompt' }
  | { readonly is: 'file'; readonly use: FileUse; readonly path: string }
);

export type Replayed = Pick<Run, 'options' | 'choices' | 'inputs' | 'until'>;

export interface Observation {
  readonly run: Replayed;
  readonly seen: readonly Seen[];
  /** Just before each input. */
  readonly checkpoints: readonly Checkpoint[];
  /** The keys of the objects that are named after a hash. */
  readonly hashed: readonly string[];
  /** The share of the users' requests that were served, from 0 to 1. Absent if the run was not followed to its end. */
  readonly served: number | undefined;
}

interface Checkpoint {
  readonly moment: Moment;
  readonly seen: number;
  readonly differs: Playhead['differs'];
  /** How much each terminal had shown. */
  readonly lengths: ReadonlyMap<string, number>;
}

/** A command that was typed just before the chosen moment has not reached the cluster yet. */
const LOOK_AHEAD_MS = 10_000;
/** By then the last command has done what it does with files and Secrets. */
const AFTER_LAST_INPUT_MS = 600_000;
const NAMING = /^(name|namespace|image|key|host|mountPath|path|serviceName|secretName|claimName)$/;

/** As far as the run is the same as one that is `known`, it is not replayed again. */
export function observe(run: Replayed, known: readonly Observation[] = []): Observation {
  const [{ shared = 0, base = undefined } = {}] = known
    .map((one) => ({ base: one, shared: Math.min(sharedInputs(run, one.run), one.checkpoints.length - 1) }))
    .filter((one) => one.shared >= 0)
    .sort((one, other) => other.shared - one.shared);
  const from = base?.checkpoints[shared];
  const cluster = (from ? continueFrom(from.moment) : createCluster(run.options, run.choices)).outlive();
  const head = new Playhead(cluster, shared);
  head.differs = from?.differs;
  const seen = base?.seen.slice(0, from?.seen) ?? [];
  const checkpoints = base?.checkpoints.slice(0, shared) ?? [];
  const lengths = new Map(from?.lengths);

  const beforeInput = (_: SimulatedCluster, act: Act): Act => {
    checkpoints.push({ moment: cluster.moment(), seen: seen.length, differs: head.differs, lengths: new Map(lengths) });
    seen.push(...atTerminal(cluster, act, lengths, head.entered));
    return act;
  };
  const { tap } = cluster.kernel;
  cluster.kernel.tap = (message) => {
    tap?.(message);
    if (message.body.type === 'apiRequest') seen.push(...inRequest(message, head.entered, cluster.now));
  };
  const last = run.inputs.at(-1) ?? run.until;
  const script = { ...scriptOf({ inputs: run.inputs, until: last }), translate: beforeInput };
  try {
    whileNotingFiles(
      (use, path) => seen.push({ is: 'file', use, path, entered: head.entered }),
      () => {
        head.replayTo(script, script.end.at);
        cluster.advanceTo(Math.min(run.until.at, last.at + AFTER_LAST_INPUT_MS) + LOOK_AHEAD_MS);
      },
    );
  } catch {
    // A run that stops the engine is the one that a report is about. What it has done until then is known.
    stopIfPartMissed();
  }
  const { sent, answered } = cluster.usersTotal();
  const served = cluster.now < run.until.at ? undefined : sent > 0 ? answered / sent : 1;
  return { run, seen, checkpoints, hashed: hashedObjectsOf(cluster), served };
}

const isSame = (one: unknown, other: unknown): boolean =>
  one === other || JSON.stringify(one) === JSON.stringify(other);

/** The index of the last input before which both have the same cluster; -1 if there is none. */
function sharedInputs(run: Replayed, other: Replayed): number {
  if (!isSame([run.options, run.choices], [other.options, other.choices])) return -1;
  let shared = -1;
  for (const [i, { at, after, input }] of run.inputs.entries()) {
    const theirs = other.inputs[i];
    if (theirs?.at !== at || theirs.after !== after) break;
    shared = i;
    if (!isSame(input, theirs.input)) break;
  }
  return shared;
}

function atTerminal(cluster: SimulatedCluster, act: Act, lengths: Map<string, number>, entered: number): Seen[] {
  if (act.act !== 'type' && act.act !== 'leaveEditor') return [];
  const seen: Seen[] = [];
  for (const id of new Set([...lengths.keys(), act.terminal])) {
    const { from, text } = cluster.terminal(id, lengths.get(id) ?? 0);
    lengths.set(id, from + text.length);
    if (text !== '') seen.push({ is: 'shown', text, entered });
    if (id === act.terminal && /(password|passphrase)[^\n]*: ?$/i.test(text)) seen.push({ is: 'prompt', entered });
  }
  const { editor } = cluster.terminal(act.terminal, Number.MAX_SAFE_INTEGER);
  if (editor === undefined || act.act !== 'leaveEditor') return seen;
  return [...seen, { is: 'shown', text: editor.text, entered }, { is: 'edited', path: editor.path, entered }];
}

/** Also a request that is going to be refused. */
function inRequest({ from, body: request }: Message, entered: number, at: number): Seen[] {
  if (request.type !== 'apiRequest' || request.body === undefined) return [];
  const [isSecret, named] = /^\/api\/v1\/namespaces\/[^/]+\/secrets(?:\/([^/]+))?$/.exec(request.path) ?? [];
  if (!isSecret && from !== KUBECTL) return [];
  const { type, metadata } = Object(request.body);
  // Helm keeps a copy of all manifests there, whose Secrets arrive by themselves too.
  if (type === 'helm.sh/release.v1' || named?.startsWith('sh.helm.release.')) return [];
  const secret = String(named ?? metadata?.name ?? metadata?.generateName ?? '');
  const strings = stringsIn(Array.isArray(request.body) ? request.body.map(asMergePatch) : request.body);
  return strings.flatMap(([keys, text]): Seen[] => {
    const [field, key = ''] = keys.slice(-2);
    if (isSecret && (field === 'data' || field === 'stringData'))
      return [
        { is: 'value', secret, key, text: field === 'data' ? decodeBase64(text) : text, at, entered },
        { is: 'name', text: key, entered },
      ];
    return NAMING.test(key) || field === 'labels' ? [{ is: 'name', text, entered }] : [];
  });
}

/** An operation of a JSON patch, as the object that it adds. */
function asMergePatch(operation: unknown): unknown {
  const { path, value } = Object(operation);
  const keys = String(path).split('/').slice(1);
  return keys.reduceRight<unknown>((inner, key) => ({ [key]: inner }), value);
}

export const seenAs = <Is extends Seen['is']>({ seen }: Observation, is: Is): Extract<Seen, { is: Is }>[] =>
  seen.filter((one): one is Extract<Seen, { is: Is }> => one.is === is);
