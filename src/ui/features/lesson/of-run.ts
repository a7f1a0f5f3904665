import type { SavedChoices } from '../../../model/choices.ts';
import type { Mark } from '../../../model/cluster.ts';
import type { Finding, Lesson, Step, Stop } from '../../../model/lessons/lesson.ts';
import { objectOfChoice } from '../../../model/run.ts';
import type { BeatText } from '../../../words/language.ts';
import type { Input, Run } from '../../../worker/protocol.ts';
import { TEXT } from './text.ts';

/** What the page has seen of a run. */
interface Seen {
  /** Beats, each with the time of the act that it followed from. */
  readonly told: readonly (BeatText & { readonly since: number })[];
  readonly marks: readonly Pick<Mark, 'at'>[];
}

interface Done {
  readonly at: number;
  step: Step | undefined;
}

/** A stop for each moment at which something was done, with what was told of it as its first words. */
export function lessonOfRun(
  { options, inputs, choices }: Pick<Run, 'options' | 'inputs' | 'choices'>,
  { told, marks }: Seen,
): Lesson {
  const done = doneIn(inputs, marks).filter(({ step }) => step !== undefined);
  const generated = findingsOf(choices);
  const known = new Map<string, string>();
  const stops = [...new Set(done.map(({ at }) => at))].map((at, i): Stop => {
    const beats = told.filter(({ since }) => since === at);
    const last = beats.at(-1);
    return {
      name: beats[0]?.title ?? TEXT.made.step(i + 1),
      ...withVariables(
        done.flatMap((one) => (one.at === at ? (one.step ?? []) : [])),
        generated,
        known,
      ),
      say: last ? `${last.lead} ${last.rest}`.trim() : TEXT.made.say,
    };
  });
  return {
    lesson: 1,
    title: TEXT.made.title,
    cluster: options,
    stops: stops.length > 0 ? stops : [{ name: TEXT.made.start, say: TEXT.made.say }],
  };
}

/** What needs somebody at the keyboard is made whole: a command with all its lines, without those that were broken off. */
function doneIn(inputs: Run['inputs'], marks: Seen['marks']): Done[] {
  const done: Done[] = [];
  const running = new Map<string, Done>();
  for (const { at, input } of inputs.filter(({ refused }) => !refused)) {
    const command = 'terminal' in input ? running.get(input.terminal) : undefined;
    if (input.act === 'leaveEditor') {
      if (command) command.step = input.text && edited(String(command.step), input.text);
    } else if (input.act !== 'type') done.push({ at, step: stepOf(input) });
    else if (input.text.includes('\x03')) {
      if (command && ENDLESS.test(String(command.step))) command.step = undefined;
    } else if (marks.some((mark) => mark.at === at)) {
      const begun = { at, step: input.text.trim() || undefined };
      running.set(input.terminal, begun);
      done.push(begun);
    } else if (typeof command?.step === 'string') command.step += `\n${input.text.replace('\x04', 'exit').trimEnd()}`;
  }
  return done;
}

/** Commands that go on until Ctrl-C. */
const ENDLESS = /^(watch|while|sleep) | (-w|--watch|--follow|port-forward|proxy|wait|status)\b| logs .*-f\b/;

function edited(command: string, text: string): Step {
  if (/ edit /.test(command))
    return { apply: text.replace(/^(#| {2}(resourceVersion|uid|creationTimestamp):).*\n/gm, '') };
  return `cat > ${command.split(' ').at(-1)} <<'EOF'\n${text.trimEnd()}\nEOF`;
}

function stepOf(input: Input): Step {
  if (input.act === 'apply' && input.namespace === undefined) return { apply: input.text };
  if (input.act === 'inject') return { break: input.fault };
  if (input.act === 'ask') return { users: input.users };
  return input.act === 'heal' && input.id === undefined ? { heal: 'all' } : { act: input };
}

/** For each generated name, how a lesson finds that object with any seed: by its prefix and its order of creation. */
function findingsOf(choices: SavedChoices = {}): Map<string, Finding> {
  const findings = new Map<string, Finding>();
  for (const [key, suffixes] of Object.entries(choices).filter(([key]) => key.startsWith('name '))) {
    const { kind, namespace, name, node } = objectOfChoice(key);
    for (const [index, suffix] of Object.entries(suffixes))
      findings.set(name + suffix, {
        ...(kind === 'Pod' ? { pods: 'all' } : { objects: kind }),
        ...(namespace && { namespace }),
        ...(node && { node }),
        where: { 'metadata.generateName': name },
        nth: Number(index) + 1,
        take: 'metadata.name',
      });
  }
  return findings;
}

/** Replaces generated names with variables. `known` has the variables of earlier stops, and gets the new ones. */
function withVariables(
  steps: readonly Step[],
  generated: ReadonlyMap<string, Finding>,
  known: Map<string, string>,
): Pick<Stop, 'let' | 'do'> {
  const findings: Record<string, Finding> = {};
  let text = JSON.stringify(steps);
  for (const [name, finding] of generated) {
    if (!text.includes(name)) continue;
    const variable = known.get(name) ?? `${finding.pods === undefined ? 'object' : 'pod'}${known.size + 1}`;
    if (!known.has(name)) findings[variable] = finding;
    known.set(name, variable);
    text = text.replaceAll(name, () => `$${variable}`);
  }
  return { ...(Object.keys(findings).length > 0 && { let: findings }), do: JSON.parse(text) };
}
