/** Chooses the title, the picture and the sentences for something that was done in a run. */

import english from '../../../languages/en/recorded-stop.json';
import type { DraftedStop } from '../../../lessons/format/calls.ts';
import type { Stop } from '../../../lessons/format/lesson.ts';
import { componentOf } from '../../../model/machines/address.ts';
import { splitKey } from '../../../model/objects/keys.ts';
import { says } from '../../../model/says.ts';
import type { BeatFact } from '../../../words/beat-facts.ts';
import { catalogue } from '../../../words/catalogue.ts';
import { durationText } from '../../../words/duration.ts';
import { beatText } from '../../../words/index.ts';
import { listed } from '../../../words/lists.ts';
import { paragraphOf } from '../../../words/writing.ts';

type Steps = DraftedStop['steps'];

const TEXT = catalogue('recorded-stop', english);

/** What has gone wrong, with causes before their symptoms. */
const TROUBLES: readonly BeatFact['say'][] = [
  'objects-refused',
  'refused',
  'image-missing',
  'pods-unplaced',
  'container-crashed',
  'starts-delayed',
  'probe-failed',
  'drain-blocked',
  'app-stuck',
  'rollout-stuck',
];
const PODS_MADE = ['pods-made', 'apps-pods-made', 'rollout-pods-made'] as const;
/** These may follow any command, and say nothing about it. */
const ASIDES: readonly BeatFact['say'][] = ['only-retries', 'again', 'rules-written', 'requests-counted', 'pods-gone'];

/** A longer wait between two steps of a story belongs to its conclusion. */
const LONG_WAIT_MS = 20_000;

/** Without a view, the stop keeps that of the one before. */
export function recordedStop(
  stop: DraftedStop,
  earlier: readonly DraftedStop[],
): Partial<Pick<Stop, 'name' | 'view' | 'intro' | 'say' | 'mark'>> {
  const { command, output, subjects, stopped = [], changesNothing, isRefused } = stop;
  const steps =
    changesNothing || isRefused ? [] : ownSteps(stop.steps, earlier).filter(({ fact }) => !isUndone(fact, stopped));
  const [first, ...later] = steps;
  if (first === undefined)
    return { name: command && titleOfCommand(command), say: isRefused ? TEXT.refused : statusesIn(output) };
  const { fact } = first;
  const { lead, rest } = beatText(fact);
  const trouble = TROUBLES.flatMap((say) => steps.filter((step) => step.fact.say === say))[0]?.fact;
  const standstill = standstillOf(steps, stopped);
  const view = standstill ? 'idea/cluster' : viewOf(fact, trouble, subjects);
  if (fact.say === 'node-closed' && /\bdrain\b/.test(command ?? '')) {
    const isDrained = output.some((line) => line.endsWith(' drained'));
    const isReplaced = later.some(({ fact }) => says(fact, ...PODS_MADE));
    const ending = standstill ?? (isReplaced ? undefined : conclusionOf(later));
    const outcome = trouble ? sentencesOf(trouble) : isDrained ? ending : TEXT.refused;
    const say = [isDrained && TEXT.drained(fact.node), isDrained && isReplaced && TEXT.replaced, outcome]
      .filter(Boolean)
      .join(' ');
    return {
      name: TEXT.drain(fact.node),
      view,
      intro: TEXT.draining(fact.node),
      say,
      mark: isDrained ? `node/${fact.node} ` : undefined,
    };
  }
  const say = trouble
    ? troubleText(trouble, [...later, ...(stop.unfinished ?? [])])
    : (standstill ?? conclusionOf(later, /\brollout undo\b/.test(command ?? '')));
  const { name = titleOf(fact), intro = lead } = intentOf(command ?? '', fact);
  return { name, view, ...(say === undefined ? { say: `${intro} ${rest}` } : { intro, say }) };
}

/** Whether a step says that a component is at work, although it is down when the stop ends. */
const isUndone = (fact: BeatFact, stopped: readonly string[]): boolean =>
  (fact.say === 'leaders-chosen' || fact.say === 'parts-started') &&
  fact.who.some((who) => stopped.includes(componentOf(who)));

/** A story has no step for what does not happen. This names the stopped component whose turn it is. */
function standstillOf(steps: Steps, stopped: readonly string[]): string | undefined {
  const has = (...kinds: BeatFact['say'][]): boolean => steps.some(({ fact }) => says(fact, ...kinds));
  if (
    stopped.includes('controller-manager') &&
    has('copies-wanted', 'everywhere-wanted', 'members-wanted', 'apps-wanted', 'copies-changed', 'version-changed')
  )
    return TEXT.noControllers;
  const arePending =
    has(...PODS_MADE, 'job-pods-made', 'members-made', 'pods-wanted') &&
    !has('pods-placed', 'containers-started', 'images-fetched');
  return stopped.includes('scheduler') && arePending ? TEXT.noScheduler : undefined;
}

/** The cluster sees only a changed object. The command says what was meant by that. */
function intentOf(command: string, fact: BeatFact): Partial<Pick<Stop, 'name' | 'intro'>> {
  const app =
    'app' in fact ? fact.app : /\b(?:deploy(?:ment)?|sts|statefulset|ds|daemonset)[ /]([\w.-]+)/.exec(command)?.[1];
  const verb = /\b(?:rollout (undo|restart)|set (env|resources)|(create) deploy|(expose) )/
    .exec(command)
    ?.slice(1)
    .find(Boolean);
  return verb && typeof app === 'string' ? { name: TEXT.intent(verb, app), intro: TEXT.intended(verb, app) } : {};
}

function sentencesOf(fact: BeatFact): string {
  const { lead, rest } = beatText(fact);
  return paragraphOf([lead, rest]);
}

/** What a failed rollout teaches is that the app goes on. */
function troubleText(trouble: BeatFact, steps: Steps): string {
  const stuck = steps.map(({ fact }) => fact).find((fact) => fact.say === 'rollout-stuck');
  if (stuck === undefined || stuck === trouble || stuck.ready === 0) return sentencesOf(trouble);
  return `${beatText(trouble).lead} ${TEXT.goesOn(stuck.app, stuck.ready)}`;
}

/** Without the steps of trouble that an earlier stop has caused, which goes on whatever is done next. */
function ownSteps(steps: Steps, earlier: readonly DraftedStop[]): Steps {
  const troubled = earlier.flatMap((stop) => stop.steps).filter(({ fact }) => TROUBLES.includes(fact.say));
  const own = new Set(steps[0]?.objects.filter((key) => !key.startsWith('Node/')));
  return steps.filter(({ fact, objects }) => {
    if (fact.say === 'images-fetched') return fact.why !== 'again';
    if (!TROUBLES.includes(fact.say) || objects.some((key) => own.has(key))) return true;
    return !troubled.some((old) => old.objects.some((key) => !key.startsWith('Node/') && objects.includes(key)));
  });
}

/** The last step alone would hide what it took to get there: that a lost node's pods are missing for minutes. */
function conclusionOf(steps: Steps, isUndo = false): string | undefined {
  const main = steps.filter(({ fact }) => !ASIDES.includes(fact.say));
  const last = main.at(-1);
  if (last === undefined) return undefined;
  const isAwaited = (step: Steps[number]): boolean =>
    step.ms - (steps[steps.indexOf(step) - 1]?.ms ?? 0) >= LONG_WAIT_MS;
  const awaited = main.findLast(isAwaited);
  if (awaited?.fact.say === 'pods-given-up' && says(last.fact, 'containers-started', 'pods-ready'))
    return TEXT.evicted(durationText(awaited.ms));
  const result = resultOf(last.fact, isUndo);
  if (awaited === undefined) return result;
  // Without its replacement, an evicted pod would seem to move.
  const cause = awaited.fact.say === 'pods-given-up' ? sentencesOf(awaited.fact).trim() : beatText(awaited.fact).lead;
  return TEXT.after(durationText(awaited.ms), awaited === last ? result : `${cause} ${result}`);
}

/** A step of a story says who did what, and a conclusion says how the app is now. */
function resultOf(fact: BeatFact, isUndo: boolean): string {
  if (fact.say === 'pods-ready' && fact.ready === fact.wanted) return TEXT.ready(fact.app, fact.ready);
  if (fact.say === 'rollout-done') return TEXT.version(fact.app, fact.ready, isUndo);
  if (fact.say !== 'pods-leaving' || fact.apps > 1 || fact.left === 0) return sentencesOf(fact);
  return isUndo ? TEXT.version(fact.app, fact.left, true) : TEXT.ready(fact.app, fact.left);
}

function titleOf(fact: BeatFact): string {
  switch (fact.say) {
    case 'copies-wanted':
    case 'everywhere-wanted':
      return TEXT.deploy(fact.app);
    case 'pods-wanted':
      return TEXT.deploy(listed(fact.pods));
    case 'apps-wanted':
    case 'manifest-applied':
      return TEXT.apply;
    case 'objects-kept':
      return TEXT.write(fact.verb, `${listed(fact.kinds)} ${listed(fact.names)}`);
    case 'copies-changed':
      return TEXT.scale(fact.app, fact.now);
    case 'version-changed':
      return fact.isRollback ? beatText(fact).title : TEXT.update(fact.app);
    case 'static-pods-changed':
      return TEXT.staticPod(fact.how, listed(fact.pods));
    default:
      return beatText(fact).title;
  }
}

/** For a command that has no story. */
function titleOfCommand(command: string): string {
  const words = command.replace(/ (-[nol]|--namespace) \S+/g, '').split(/\s+/);
  const [program = '', verb = '', ...operands] = words.filter((word) => !word.startsWith('-'));
  if (!/^k(ubectl)?$/.test(program)) return TEXT.run(program);
  if (verb === 'logs') return TEXT.logs;
  // A pod's generated name is another one each time that the lesson is played.
  const what = operands[0]?.split('/')[0];
  return /^(get|describe|top)$/.test(verb) && what ? TEXT.look(what) : TEXT.run(`kubectl ${verb}`);
}

function viewOf(fact: BeatFact, trouble: BeatFact | undefined, subjects: readonly string[]): string {
  const of = (idea: string, ...kinds: string[]): string | undefined => {
    const key = subjects.find((one) => kinds.includes(splitKey(one).kind));
    return key && `idea/${idea}/${key.replace('//', '/')}`;
  };
  const fitting: Partial<Record<BeatFact['say'], string>> = {
    'version-changed': of('rollout', 'Deployment'),
    'copies-changed': of('replicas', 'Deployment', 'StatefulSet'),
    'pods-deleted': of('replicas', 'Deployment', 'StatefulSet'),
    'node-closed': fact.say === 'node-closed' && fact.pods > 0 ? of('drain', 'Node') : undefined,
  };
  const lacksRoom = trouble?.say === 'pods-unplaced' && trouble.short !== undefined && fact.say !== 'node-closed';
  return lacksRoom ? 'idea/capacity' : (fitting[fact.say] ?? 'idea/cluster');
}

/** Says which rows of one table stand out by their status. */
function statusesIn([head = '', ...rows]: readonly string[]): string | undefined {
  const start = head.search(/\bSTATUS\b/);
  const isTable =
    head.startsWith('NAME') && start > 0 && rows.length > 0 && !rows.some((row) => row.startsWith('NAME'));
  if (!isTable) return undefined;
  const statuses = rows.map((row) => row.slice(start).split(' ')[0] ?? '');
  const countOf = (status: string): number => statuses.filter((one) => one === status).length;
  const kinds = [...new Set(statuses)];
  if (kinds.length === 1) return TEXT.allAre(rows.length, kinds.join());
  const unusual = kinds.filter((status) => !/^(Running|Ready|Bound|Active)$/.test(status));
  return unusual.map((status) => TEXT.someAre(countOf(status), rows.length, status)).join(' ');
}
