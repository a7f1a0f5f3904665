/** The one way by which a run leaves the page: in a link, an embed, a report, a figure or to a class. */
import { createCluster } from '../../engine/cluster.ts';
import { stopIfPartMissed } from '../../engine/kernel/parts.ts';
import type { LoadReport, Run, RunInput } from '../../model/runs/run.ts';
import {
  type Changes,
  type Private,
  type Shareable,
  type ShareRequest,
  withNewHashes,
} from '../../model/runs/sharing.ts';
import { History } from '../history/history.ts';
import { Loading } from '../saving/loading.ts';
import { emptyRunOf, runUpToHere } from '../saving/run-of.ts';
import { renamedBetween } from './hashes.ts';
import { type Observation, observe, seenAs } from './observe.ts';
import { StandIns, writtenIn } from './stand-ins.ts';
import { looseTexts, stringsIn, textsOf } from './texts.ts';
import { withoutUnreadFiles } from './unread-files.ts';
import { piecesOf } from './values.ts';

/** A Secret has to be named, or come out of a file, a chart or encoded text. Without any of this no replay is needed. */
const MAY_MAKE_SECRET = /secret|helm|base64|mysql|mariadb|psql|passw|login|\s(-[fk]|--filename|--kustomize)\b/i;
const BRINGS_FILES = /^(copyFiles|saveFile|leaveEditor|request)$/;
/** Two replays of the same users differ by less. */
const SERVED_TOLERANCE = 0.05;

/**
 * Takes any run, also one that shows an earlier moment than its end, and copies only the fields that may leave.
 * `known` keeps replays for the next call with a run that begins the same way.
 */
export function shareable({ run: given, published, isLive }: ShareRequest, known: Observation[] = []): Shareable {
  const run = given.shown === undefined ? listedFieldsOf(given) : upToShown(given, given.shown);
  const nothing = { run, withSecrets: run, replaced: [], others: [], inArchives: [] };
  if (!mayHoldPrivate(run.inputs)) return nothing;

  const observation = observe(run, known);
  known.splice(0, known.length - 1);
  known.push(observation);
  const { inputs, idle } = withoutUnreadFiles(observation);
  const lesson = [JSON.stringify(published ?? null), ...stringsIn(published).map(([, text]) => text)].join('\n---\n');
  const standIns = new StandIns(inputs, observation, lesson, known);
  const hasArchive = seenAs(observation, 'file').some(
    ({ use, path }) => use === 'read' && /\.(tgz|gz|zip)$/.test(path),
  );
  const replaced = standIns.replaced.length > 0 ? observe({ ...run, inputs: standIns.inputs }, known) : observation;
  const renamed = renamedBetween(observation.hashed, replaced.hashed);
  const found = {
    ...(renamed.length > 0 && { renamed }),
    replaced: standIns.replaced,
    others: standIns.others,
    inArchives: hasArchive ? [...standIns.ofUnknownOrigin] : [],
  };
  const { digest: _, ...unchecked } = run;
  const having = (all: readonly RunInput[]): Run => ({
    ...unchecked,
    inputs: all.filter((_, i) => isLive || !idle.has(i)),
  });
  const lacksFiles = JSON.stringify(inputs) !== JSON.stringify(run.inputs);
  if (!lacksFiles && found.replaced.length === 0) return { ...nothing, ...found };
  const safe = withNewHashes(having(standIns.inputs), renamed);
  if (isLive) return { ...found, run: safe, withSecrets: having(inputs) };

  // A replay of a long run takes seconds, so the original gets none if its outcome is known.
  const isKnown = !lacksFiles && run.ending !== undefined && observation.served !== undefined;
  const before: Replay = isKnown ? { run, served: observation.served } : replay(having(inputs));
  const baseline = { ending: run.ending ?? before.run.ending };
  const after = found.replaced.length === 0 ? before : replay({ ...safe, ...baseline });
  return { ...found, run: after.run, withSecrets: before.run, changes: changesOf(before, after) };
}

/** The Secrets and logins in a run's branches and in texts, whether or not anything has read them. */
export function privateIn(saved: Run, texts: readonly string[]): Private[] {
  const runs = branchesOf(saved);
  const written = [
    ...writtenIn(texts.flatMap(looseTexts)),
    ...runs.flatMap(({ inputs }) => writtenIn(textsOf(inputs), inputs)),
  ];
  const known: Observation[] = [];
  const all = [
    ...written.filter(({ value }) => piecesOf(value).length > 0).map(({ of }) => of),
    ...runs.flatMap(({ shown: _, ...run }) => shareable({ run, isLive: true }, known).replaced),
  ];
  return [...new Map(all.map((one) => [`${one.is} ${one.name}`, one])).values()];
}

function branchesOf(run: Run): Run[] {
  const byId = new Map([[run.branches?.shown.id, run]]);
  for (const { id, shares, inputs, until } of run.branches?.others ?? []) {
    const shared = shares ? (byId.get(shares.branch)?.inputs.slice(0, shares.inputs) ?? []) : [];
    byId.set(id, { ...run, inputs: [...shared, ...inputs], until });
  }
  return [...byId.values()];
}

/** A branch is named after a command, which may hold a password, so its name stays behind too. */
function listedFieldsOf({ options, inputs, until, digest, ending, choices }: Run): Run {
  return {
    ...emptyRunOf(options),
    inputs: inputs.map(({ at, after, input, refused, failed, joins }) => ({
      at,
      after,
      input,
      ...(refused && { refused }),
      ...(failed && { failed }),
      ...(joins && { joins }),
    })),
    until,
    ...(digest && { digest }),
    ...(ending && { ending }),
    ...(choices && { choices }),
  };
}

/** A time does not tell whether the inputs at that very time came before, so they are left out. */
function upToShown(run: Run, shown: number): Run {
  const { digest: _, ending: __, ...rest } = listedFieldsOf(run);
  return replay({ ...rest, inputs: rest.inputs.filter(({ at }) => at < shown), until: { ...run.until, at: shown } })
    .run;
}

function mayHoldPrivate(inputs: readonly RunInput[]): boolean {
  if (
    inputs.some(({ input }) => BRINGS_FILES.test(input.act) || (input.act === 'patch' && input.ref.kind === 'Secret'))
  )
    return true;
  const texts = textsOf(inputs);
  return texts.some(({ text }) => MAY_MAKE_SECRET.test(text)) || writtenIn(texts).length > 0;
}

interface Replay {
  /** As it has been recorded anew. */
  readonly run: Run;
  /** Absent if the engine has stopped. */
  readonly report?: LoadReport;
  readonly served?: number;
}

function replay(run: Run): Replay {
  try {
    const history = new History(
      createCluster(run.options, run.choices),
      () => 0,
      () => {},
    );
    // With a digest that cannot match, the endings are compared.
    const loading = new Loading({ ...run, digest: '' }, history);
    while (loading.goOn(() => false) !== undefined);
    const { sent, answered } = history.cluster.usersTotal();
    return { run: runUpToHere(history), report: loading.report(), served: sent > 0 ? answered / sent : 1 };
  } catch {
    stopIfPartMissed();
    return { run };
  }
}

function changesOf({ served: was = 1 }: Replay, { report, served: is = 1 }: Replay): Changes | undefined {
  if (report === undefined) return { isUnchecked: true };
  const { differences, missed } = report;
  const changes = {
    ...(differences && { differences }),
    ...(missed && { missed }),
    ...(Math.abs(was - is) > SERVED_TOLERANCE && { served: { was, is } }),
  };
  return Object.keys(changes).length > 0 ? changes : undefined;
}
