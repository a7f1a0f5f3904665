import type { KubernetesObject } from '../../../model/api/object.ts';
import { goValue } from '../../api/go-value.ts';
import { findAll, parseJsonPath } from '../../api/jsonpath.ts';
import { type Run, sleep } from '../laptop/program.ts';
import { Failure, visitAll, wrong } from './failure.ts';
import { type Found, objectName, objectsFound } from './found.ts';
import type { Kubectl } from './kubectl.ts';
import { nameOf, printerOf, relaxed } from './print/printer.ts';
import { follow } from './waiting.ts';

const WEEK_MS = 168 * 3_600_000;
const TIMED_OUT = 'timed out waiting for the condition';
const POLL_MS = 500;

type IsMet = (object: KubernetesObject) => boolean;

/** Source: staging/src/k8s.io/kubectl/pkg/cmd/wait/wait.go */
export function* wait(kubectl: Kubectl): Run {
  const { flags, invocation } = kubectl;
  const print = yield* printerOf(kubectl);
  const wanted = kubectl.has('KubectlWaitForSeveral') ? flags.texts('for') : [flags.text('for')];
  if (wanted.length === 0) throw wrong('unrecognized condition: []');
  const conditions = wanted.map(conditionOf);
  const given = flags.duration('timeout') ?? 30_000;
  const end = invocation.now() + (given < 0 ? WEEK_MS : given);
  const isForDelete = conditions.includes(undefined);
  const found = yield* lookFor(kubectl, wanted.some((text) => /^create$/i.test(text)) ? end : undefined);
  const entries = found.entries.filter((one) => !(isForDelete && one instanceof Failure && one.isNotFound));
  yield* visitAll(entries, function* (one) {
    for (const isMet of conditions) {
      const left = end - invocation.now();
      if (given === 0 && !isMet?.(one.object)) throw wrong(`condition not met for ${objectName(one)}`);
      // All objects share the timeout. Once it has passed, kubectl does not look at the remaining ones.
      if (given !== 0 && left <= 0 && isMet) throw wrong(`${TIMED_OUT} on ${objectName(one)}`);
      const object = yield* until(kubectl, one, isMet, Math.max(0, left));
      kubectl.out(print === undefined ? `${nameOf(object)} condition met\n` : print(object));
    }
  });
  if (found.list.length === 0 && !isForDelete) throw wrong('no matching resources found');
  return 0;
}

/** The objects that the command names. With `until`, it waits that long for them to be created. */
function* lookFor(kubectl: Kubectl, until: number | undefined) {
  for (;;) {
    const found = yield* objectsFound(kubectl, kubectl.args, { allowsAll: false });
    const isThere = found.list.length > 0 && found.failure === undefined;
    if (until === undefined || isThere || (found.failure && !found.failure.isNotFound)) return found;
    if (kubectl.invocation.now() >= until) throw wrong(TIMED_OUT);
    yield* sleep(kubectl.invocation, POLL_MS);
  }
}

function* until(kubectl: Kubectl, one: Found, isMet: IsMet | undefined, timeoutMs: number): Run<KubernetesObject> {
  const { uid } = one.object.metadata;
  const result = yield* follow<KubernetesObject | Failure>(
    kubectl,
    one,
    (object) => {
      if (isMet === undefined) return object === undefined || object.metadata.uid !== uid ? one.object : undefined;
      if (object !== undefined) return isMet(object) ? object : undefined;
      const message = `${one.resource.plural} ${JSON.stringify(one.name)} not found`;
      return new Failure(`Error from server (NotFound): ${message}`);
    },
    timeoutMs,
  );
  if (result === undefined) throw wrong(`${TIMED_OUT} on ${objectName(one)}`);
  if (result instanceof Failure) throw result;
  return result;
}

interface Conditions {
  readonly status?: {
    readonly observedGeneration?: number;
    readonly conditions?: readonly { type: string; status: string; observedGeneration?: number }[];
  };
}

/** Undefined for `delete`, which no existing object meets. */
function conditionOf(text: string): IsMet | undefined {
  if (/^delete$/i.test(text)) return undefined;
  if (/^create$/i.test(text)) return () => true;
  if (text.startsWith('condition=')) {
    const [, name = '', value = 'true'] = text.split('=');
    return (object) => {
      const { status } = object as KubernetesObject & Conditions;
      const found = status?.conditions?.find(({ type }) => type.toLowerCase() === name.toLowerCase());
      const observed = found?.observedGeneration ?? status?.observedGeneration;
      if (observed !== undefined && observed < (object.metadata.generation ?? 0)) return false;
      return found?.status.toLowerCase() === value.toLowerCase();
    };
  }
  if (!text.startsWith('jsonpath=')) throw wrong(`unrecognized condition: ${JSON.stringify(text)}`);
  const [, path = '', value] = /^((?:==|[^=])*)(?:=(?!=)([\s\S]*))?$/.exec(text.slice('jsonpath='.length)) ?? [];
  if (path === '') throw wrong('jsonpath expression cannot be empty');
  const wanted = value?.replace(/^['"]+|['"]+$/g, '').trim();
  if (wanted === '')
    throw wrong("jsonpath wait has to have a value after equal sign, like --for=jsonpath='{.status.readyReplicas}'=3");
  const parsed = parseJsonPath(relaxed(path));
  return (object) => {
    const [first, ...more] = findAll(parsed, object)[0] ?? [];
    if (first === undefined) return false;
    if (wanted === undefined) return true;
    if (more.length > 0) throw wrong('given jsonpath expression matches more than one value');
    if (typeof first === 'object') throw wrong('jsonpath leads to a nested object or list which is not supported');
    return goValue(first).trim() === wanted;
  };
}
