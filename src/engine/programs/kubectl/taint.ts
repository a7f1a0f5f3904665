import type { Run } from '../laptop/program.ts';
import { at } from './describe/at.ts';
import { joined, visitAll, wrong } from './failure.ts';
import { objectsFound, pathOf } from './found.ts';
import type { Kubectl } from './kubectl.ts';
import { dryRunOf, reporterOf } from './writing.ts';

const KIND = /^(no|nodes?)(\.v1\.?)?$/i;
const EFFECTS = ['NoSchedule', 'PreferNoSchedule', 'NoExecute'];

interface Taint {
  readonly key: string;
  readonly value?: string;
  /** '' in one that is to be removed: whatever it does. */
  readonly effect: string;
}

interface Change {
  readonly added: readonly Taint[];
  readonly removed: readonly Taint[];
  readonly overwrites: boolean;
}

/** Source: staging/src/k8s.io/kubectl/pkg/cmd/taint/taint.go */
export function* taint(kubectl: Kubectl): Run {
  const { named, change } = readArguments(kubectl);
  const dryRun = dryRunOf(kubectl);
  const report = yield* reporterOf(kubectl, dryRun);
  const found = yield* objectsFound(kubectl, named);
  yield* visitAll(found.entries, function* (node) {
    const { taints, done } = changed(node.name, at<readonly Taint[]>(node.object, 'spec.taints') ?? [], change);
    const query = { fieldManager: 'kubectl-taint', ...(dryRun === 'server' && { dryRun: 'All' }) };
    const contentType = 'application/strategic-merge-patch+json';
    const body = { spec: { taints: taints.length === 0 ? null : taints } };
    const call = { method: 'PATCH', path: pathOf(node), contentType, query, body } as const;
    report(dryRun === 'client' ? node.object : yield* kubectl.call(call), done);
  });
  return 0;
}

function readArguments(kubectl: Kubectl): { named: readonly string[]; change: Change } {
  const { flags, args } = kubectl;
  const isTaint = (arg: string): boolean => /[=:]|-$/.test(arg);
  const first = args.findIndex(isTaint);
  const named = first < 0 ? args : args.slice(0, first);
  const specs = first < 0 ? [] : args.slice(first);
  const late = specs.find((arg) => !isTaint(arg));
  if (late !== undefined) throw wrong(`all resources must be specified before taint changes: ${late}`);
  if (named.length < 1) throw wrong('one or more resources must be specified as <resource> <name>');
  if (specs.length < 1) throw wrong('at least one taint update is required');
  const change: Change = {
    added: specs.filter((spec) => !spec.endsWith('-')).map((spec) => read(kubectl, spec, true)),
    removed: specs.filter((spec) => spec.endsWith('-')).map((spec) => read(kubectl, spec.slice(0, -1), false)),
    overwrites: flags.isOn('overwrite'),
  };
  const [kind = ''] = (named[0] as string).split('/');
  if (!KIND.test(kind)) throw wrong(`invalid resource type ${kind}, only node types are supported`);
  const clashes = change.added.filter((one) => isRemoved(one, change)).map(({ key, effect }) => `${key}=${effect}`);
  if (clashes.length > 0)
    throw wrong(`can not both modify and remove the following taint(s) in the same command: ${clashes.join(', ')}`);
  const isPicked = flags.isOn('all') || flags.has('selector');
  if (!isPicked && named.length < 2 && !named[0]?.includes('/'))
    throw wrong("at least one resource name must be specified since 'all' parameter is not set");
  return { named, change };
}

/** `key=value:Effect`, `key:Effect`; to remove one also `key`. */
function read(kubectl: Kubectl, spec: string, needsEffect: boolean): Taint {
  const [front = '', effect = '', ...more] = spec.split(':');
  const [key = '', value, ...rest] = front.split('=');
  if (more.length > 0 || rest.length > 0 || key === '' || (needsEffect && effect === ''))
    throw kubectl.usage(`invalid taint spec: ${spec}`);
  if (effect !== '' && !EFFECTS.includes(effect))
    throw kubectl.usage(`invalid taint effect: ${effect}, unsupported taint effect`);
  return { key, ...(value && { value }), effect };
}

const isSame = (a: Taint, b: Taint): boolean => a.key === b.key && a.effect === b.effect;
const isMeant = (removed: Taint, { key, effect }: Taint): boolean =>
  removed.key === key && (removed.effect === '' || removed.effect === effect);
const isRemoved = (one: Taint, { removed }: Change): boolean => removed.some((other) => isMeant(other, one));

/** Source: staging/src/k8s.io/kubectl/pkg/cmd/taint/utils.go (reorganizeTaints) */
function changed(node: string, old: readonly Taint[], change: Change): { taints: readonly Taint[]; done: string } {
  const { added, removed, overwrites } = change;
  const clash = added.filter((one) => old.some((other) => isSame(one, other))).map(({ key }) => key);
  if (clash.length > 0 && !overwrites)
    throw wrong(`node ${node} already has ${clash.join(',')} taint(s) with same effect(s) and --overwrite is false`);
  const all = [...added, ...old.filter((one) => !added.some((other) => isSame(one, other)))];
  const missing = removed.filter((one) => !all.some((other) => isMeant(one, other)));
  const failure = joined(missing.map(({ key, effect }) => wrong(`taint "${key}${effect && `:${effect}`}" not found`)));
  if (failure !== undefined) throw failure;
  const isMore = old.length !== all.length;
  const done = (isMore && removed.length > 0) || overwrites ? 'modified' : isMore ? 'tainted' : 'untainted';
  return { taints: all.filter((one) => !isRemoved(one, change)), done };
}
