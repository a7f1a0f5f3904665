import type { Mark } from '../../../model/cluster.ts';
import type { Finding, Lesson, Step, Stop } from '../../../model/lessons/lesson.ts';
import type { BeatText } from '../../../words/language.ts';
import type { Input, Run } from '../../../worker/protocol.ts';
import { TEXT } from './text.ts';

/** What the page has seen of a run. */
interface Seen {
  /** Keys of all pods that there were. */
  readonly pods: readonly string[];
  /** Beats, each with the time of the act that it followed from. */
  readonly told: readonly (BeatText & { readonly since: number })[];
  readonly marks: readonly Pick<Mark, 'at'>[];
}

interface Done {
  readonly at: number;
  step: Step | undefined;
}

/** A stop for each moment at which something was done, with what was told of it as its first words. */
export function lessonOfRun({ options, inputs }: Pick<Run, 'options' | 'inputs'>, { pods, told, marks }: Seen): Lesson {
  const done = doneIn(inputs, marks).filter(({ step }) => step !== undefined);
  const stops = [...new Set(done.map(({ at }) => at))].map((at, i): Stop => {
    const beats = told.filter(({ since }) => since === at);
    const last = beats.at(-1);
    return {
      name: beats[0]?.title ?? TEXT.made.step(i + 1),
      ...withFoundPods(
        done.flatMap((one) => (one.at === at ? (one.step ?? []) : [])),
        pods,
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

/** Names that the cluster made up differ from run to run: the lesson looks for a pod of the same owner. */
function withFoundPods(steps: readonly Step[], pods: readonly string[]): Pick<Stop, 'let' | 'do'> {
  const findings: Record<string, Finding> = {};
  let text = JSON.stringify(steps);
  for (const key of pods) {
    const [, namespace, name, prefix = ''] = /^Pod\/(.+)\/((.+-)[^-aeiouy013]{5})$/.exec(key) ?? [];
    if (name === undefined || !text.includes(name)) continue;
    const called = `pod${Object.keys(findings).length + 1}`;
    findings[called] = { pods: 'all', namespace, where: { 'metadata.generateName': prefix }, take: 'metadata.name' };
    text = text.replaceAll(name, () => `$${called}`);
  }
  return { ...(Object.keys(findings).length > 0 && { let: findings }), do: JSON.parse(text) };
}
