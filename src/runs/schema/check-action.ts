/** Says what is wrong with an action, and which valid one is nearest to it. */
import { FAULT_KINDS } from '../../engine/inputs/faults/catalogue.ts';
import type { Act } from '../../model/protocol/act.ts';
import type { FaultKind } from '../../model/state/faults.ts';
import { areOneTypoApart } from '../../model/text/typos.ts';
import { formOf, type Schema, typeOf } from './forms.ts';
import { RAW_ACTS } from './raw-acts.ts';
import { SHORT_ACTIONS, shortAction } from './short-actions.ts';
import { TEXT } from './text.ts';

type Form = readonly [name: string, written: string];
type FirstFlaw = (value: unknown, schema: Schema, name: string) => string | undefined;

const TARGETS: Readonly<Record<FaultKind['on'], string>> = {
  machine: 'kind-worker',
  sides: 'kind-worker',
  zone: 'ZONE',
  component: 'scheduler',
  etcd: 'kind-control-plane',
  pod: 'default/db-0',
  image: 'nginx:1.27',
  balancer: 'default/web',
  cluster: '',
};

const faultForms = (verb: string): Form[] =>
  Object.entries(FAULT_KINDS).map(([kind, { on }]) => [kind, `${verb}: ${kind} ${TARGETS[on]}`.trim()]);

const allForms = (): Form[] => [
  ...Object.entries(SHORT_ACTIONS).flatMap(([name, { example, isOptional, guesses }]) =>
    [name, ...guesses].map((one): Form => [one, isOptional ? name : `${name}: ${example}`]),
  ),
  ...Object.entries(RAW_ACTS).flatMap(([name, { short }]): Form[] =>
    short === undefined ? [] : [name, short.replace(/[: ].*/, '')].map((one) => [one, short]),
  ),
  ...faultForms('break'),
  ['wait', 'wait: { pods: app=web, are: ready }'],
  ['sleep', 'sleep 10'],
  ['repair', 'heal: all'],
  ['uncordon', 'kubectl uncordon kind-worker'],
  ['restart', 'kubectl rollout restart deployment web'],
];

function pairsOf(name: string): string[] {
  const letters = ` ${name.toLowerCase().replace(/[^a-z]/g, '')} `;
  return [...letters.slice(1)].map((letter, i) => letters[i] + letter);
}

/** By the share of the pairs of letters that two names have in common. */
function nearest(given: string, forms: readonly Form[] = allForms()): string {
  const pairs = pairsOf(given);
  const likeness = ([name]: Form): number => {
    const own = pairsOf(name);
    const share = own.filter((pair) => pairs.includes(pair)).length / (own.length + pairs.length);
    return share + Number(areOneTypoApart(name, given));
  };
  return forms.reduce((best, form) => (likeness(form) > likeness(best) ? form : best))[1];
}

const quoted = (value: unknown): string =>
  (typeof value === 'string' ? value : JSON.stringify(value ?? '')).slice(0, 60);

const withNearest = (what: string, given: string, forms?: readonly Form[]): string =>
  `${what} ${TEXT.nearestAction(nearest(given, forms))}`;

const unknown = (name: string): string => withNearest(TEXT.noAction(name), name);

/** Undefined if it is valid, or if its schema says best what is wrong. */
export function flawOfAction(step: unknown, schema: Schema, firstFlaw: FirstFlaw): string | undefined {
  if (typeof step === 'string') {
    const name = /^([a-z-]+)( \S+)?$/.exec(step)?.[1] ?? '';
    const action = shortAction(name);
    // These two are programs as well.
    if (action === undefined || /^(reboot|etcd)$/.test(name) || (action.isOptional && name === step)) return undefined;
    return `${TEXT.noAction(quoted(step))} ${TEXT.nearestAction(`${name}: ${step.slice(name.length + 1) || action.example}`)}`;
  }
  const [entry, other] = typeOf(step) === 'object' ? Object.entries(step as object) : [];
  if (entry === undefined) return undefined;
  const [name, value] = entry;
  if (name === 'act') return ofRawAct(value, firstFlaw);
  if (other !== undefined || name === 'wait' || name === 'seconds') return undefined;
  const field = formOf(schema, 'object')?.properties ?? {};
  if (!Object.hasOwn(field, name)) return /\s/.test(name) ? TEXT.colonInCommand : unknown(quoted(name));
  if (name === 'break' || name === 'heal') return ofFault(name, value);
  const action = shortAction(name);
  if (action === undefined || (typeof value === 'string' && action.pattern.test(value))) return undefined;
  return withNearest(`${TEXT.notForAction(quoted(value), name)} ${action.description}`, name);
}

function ofFault(verb: 'break' | 'heal', value: unknown): string | undefined {
  if (verb === 'heal' && value === 'all') return undefined;
  const isLine = typeof value === 'string';
  const [kind, , rest] = isLine ? value.split(' ') : [(value as { kind?: unknown } | null)?.kind];
  const isKnown = typeof kind === 'string' && Object.hasOwn(FAULT_KINDS, kind);
  if (isKnown && rest === undefined && (isLine || verb === 'break')) return undefined;
  const forms: Form[] = verb === 'heal' ? [['all', 'heal: all'], ...faultForms(verb)] : faultForms(verb);
  return withNearest(TEXT.notForAction(quoted(isKnown ? value : (kind ?? value)), verb), quoted(kind ?? value), forms);
}

function ofRawAct(value: unknown, firstFlaw: FirstFlaw): string | undefined {
  const isMap = typeOf(value) === 'object';
  const name = quoted(isMap ? ((value as { act?: unknown }).act ?? Object.keys(value as object)[0]) : value);
  if (!isMap || !Object.hasOwn(RAW_ACTS, name)) return withNearest(TEXT.noRawAct(name), name);
  const { schema, short } = RAW_ACTS[name as Act['act']];
  const flaw = firstFlaw(value, schema, `"${name}"`);
  return flaw && short ? `${flaw} ${TEXT.nearestAction(short)}` : flaw;
}
