/** The addresses in a shared ConfigMap that a program is given and, as its code shows, never reads. */

import type { KubernetesObject } from '../../model/api/object.ts';
import type { AppCall } from '../../model/apps/app-map.ts';
import { callId, HIDDEN_CALLS, listedIn } from '../../model/apps/calls.ts';
import { doubtsOf } from '../../model/apps/doubts.ts';
import { entriesNaming } from '../../model/apps/idle-addresses.ts';
import { keyIn } from '../../model/objects/keys.ts';
import { podTemplateOf } from '../../model/objects/references.ts';
import { annotating } from '../../model/protocol/annotating.ts';
import type { KnownApp } from './app-calls.ts';
import { type Assumption, distinct } from './needs.ts';

export interface SourceFile {
  readonly path: string;
  readonly text: string;
  /** The workloads that run it. A library has none. */
  readonly callers: readonly KubernetesObject[];
}

type Unread = AppCall & { readonly caller: KubernetesObject };

const variableOf = ({ source }: AppCall): string => source.text.replace(/=.*/, '');

/**
 * A program may build a variable's name, or leave it to a library. So silence counts only where the program spells out
 * another address of the same ConfigMap, and where this one is spelled out by other programs alone.
 */
export function unreadAddresses(known: KnownApp, files: readonly SourceFile[]): Unread[] {
  const { store, workloads, calls } = known;
  const { likely } = doubtsOf(known);
  const shared = calls.filter(({ source }) => source.in === 'env' && source.configMap);
  const spelling = new Map(
    [...new Set(shared.map(variableOf))].map((name) => [name, files.filter(({ text }) => text.includes(name))]),
  );
  return workloads.flatMap((caller) => {
    const own = shared.filter(({ from }) => from === keyIn(caller));
    const filesOf = (call: AppCall): readonly SourceFile[] => spelling.get(variableOf(call)) ?? [];
    const read = own.filter((call) => filesOf(call).some(({ callers }) => callers.includes(caller)));
    return own
      .filter(
        (call) =>
          likely.has(callId(call.from, call.service)) &&
          read.some(({ source }) => source.configMap === call.source.configMap) &&
          filesOf(call).length > 0 &&
          filesOf(call).every(({ callers }) => callers.length > 0 && !callers.includes(caller)) &&
          entriesNaming(store, caller, call.host).length === 1 &&
          !JSON.stringify(podTemplateOf(caller)).includes(variableOf(call)),
      )
      .map((call) => ({ ...call, caller }));
  });
}

export function hiding(unread: readonly Unread[]): Assumption {
  const lastActs = distinct(unread.map(({ caller }) => caller)).map((caller) => {
    const hosts = unread.flatMap((one) => (one.caller === caller ? one.host : []));
    return annotating(keyIn(caller), { [HIDDEN_CALLS]: [...listedIn(caller, HIDDEN_CALLS), ...hosts].join() });
  });
  const names = unread.map(({ caller, host }) => `${caller.metadata.name} → ${host}`);
  return { kind: 'unread', names, objects: [], lastActs };
}
