/** What is wrong with a cluster, what will become of it, and what would repair it. */
import type { Fact, FindingFact } from '../../words/facts.ts';
import type { Failure } from '../views/users.ts';
import type { Act } from './act.ts';

/**
 * From the most harmful to the least. `users`: their requests fail. `fails`: an app or a function of the cluster does not
 * work. `waits`: it works, but not as it was asked to. `starts`: pods are on their way. `blocked`: a NetworkPolicy stops a
 * pod's test requests, which may be just what it is for.
 */
export const HARMS = ['users', 'fails', 'waits', 'starts', 'blocked'] as const;
export type Harm = (typeof HARMS)[number];

/** The last link of a chain that reaches users. */
export const USERS = 'users';
/** The subject of a finding about objects that could not be applied. */
export const MANIFEST = 'manifest';

/** Something that is not as it was asked for, in a few words. */
export interface Symptom {
  /** An object's key, a call as `CALLER>SERVICE`, or `users NAME`. */
  readonly of: string;
  readonly fact: Fact;
}

/** Something that the user has done, and without which a replay of the cluster's past did not have a finding. */
export interface Change {
  /** Virtual time. */
  readonly at: number;
  /** The command without its arguments, such as `kubectl set env`. With `ran`, the whole line. Absent for a request of another program. */
  readonly command?: string;
  /** The object's key. With `ran`, the subject of the finding. */
  readonly object: string;
  /**
   * `rolled-out`: no field is to blame, only that the pods were replaced. `ran`: a command has changed a node, etcd or a
   * container, past the API server.
   */
  readonly how: 'changed' | 'created' | 'deleted' | 'rolled-out' | 'ran';
  /** Its path, such as `spec.template.spec.containers[web].image`. */
  readonly field?: string;
  /** The values as text, of which only the differing part is kept if they are long. A field that was not set has none. */
  readonly from?: string;
  readonly to?: string;
  readonly fact: FindingFact;
}

/** One cause, with all of its symptoms. */
export interface Finding {
  /** It stays the same for as long as the cause does. */
  readonly id: string;
  /**
   * What somebody has to change: the key of an object, which may be missing (`ConfigMap/default/settings`), the address
   * of a process (`kubelet@kind-worker`), `zone/NAME`, `registry`, `cloud` or `manifest`.
   */
  readonly subject: string;
  readonly harm: Harm;
  /** What experiments have found to blame. Absent if it was broken from the start, or no experiment was made. */
  readonly changes?: readonly Change[];
  readonly fact: FindingFact;
  /** Further sentences: the evidence, and what keeps Kubernetes from making up for it. */
  readonly details: readonly FindingFact[];
  /** The most harmful comes first. A fault that no app has noticed has none. */
  readonly symptoms: readonly Symptom[];
  /** From the subject to the users, or to the app that suffers if no users depend on it. */
  readonly chain: readonly string[];
  /** The id of the injected fault that is its cause. */
  readonly fault?: string;
  /** The key of a pod in which it shows. */
  readonly pod?: string;
  /** The fact says only what was observed, because the cause was not found. */
  readonly isUnknown?: true;
  /** Of requests whose cause was not found: what has stopped the newest one. */
  readonly failure?: Failure;
}

export interface Diagnosis {
  /** How many workloads the user has, without add-ons such as an ingress controller. */
  readonly apps: number;
  /** The most harmful comes first. */
  readonly findings: readonly Finding[];
}

export interface DiagnosisOptions {
  /** Objects that were refused up to this virtual time are dismissed, and no longer a finding. */
  readonly dismissedAt?: number;
  /** The key of a pod. The findings are then only about that pod. */
  readonly pod?: string;
}

/**
 * What happened in a copy of the cluster that was left alone. `fully`: the cause and its symptoms were gone at that virtual
 * time. `pods`: the workloads had their pods again, although the cause remained. `no`: neither had happened by `until`,
 * and with `isFinal` nothing was pending that could still bring it about.
 */
export type Outlook =
  | { readonly heals: 'fully' | 'pods'; readonly at: number }
  | { readonly heals: 'no'; readonly until: number; readonly isFinal?: true };

/** Acts that have removed a cause in a copy of the cluster. */
export interface Repair {
  readonly acts: readonly Act[];
  /** The command that does the same. The repair of a machine or a network has none. */
  readonly command?: string;
  /** It takes a workload back to its previous revision. */
  readonly isRollback?: true;
}

export interface Prognosis {
  /** That of its finding. */
  readonly id: string;
  readonly outlook: Outlook;
  readonly repair?: Repair;
}

/** Whether a repair only sends the users elsewhere or away, and leaves the cluster as it is. */
export const movesUsers = ({ acts }: Repair): boolean => acts.every(({ act }) => act === 'ask' || act === 'stopAsking');

export const isOfUsers = ({ of }: Symptom): boolean => of.startsWith(`${USERS} `);

/**
 * A cause that has an effect comes before one that has none yet, and then the more harmful one first. Without an API
 * server every command fails, which is an effect although no app may have noticed. A rollout that is stuck
 * while all old pods serve is the mildest effect. Users whose whole app was removed come after all that is broken.
 */
export function inOrderOfHarm(findings: readonly Finding[]): Finding[] {
  const rankOf = ({ harm, symptoms, fact, details }: Finding): number => {
    if (details.some(({ say }) => say === 'users-left-behind')) return HARMS.indexOf('starts') * 4 - 0.5;
    const hasEffect = symptoms.length > 0 || [fact, ...details].some(({ say }) => say === 'api-down');
    if (!hasEffect) return harm === 'fails' ? HARMS.indexOf('waits') * 4 + 2 : HARMS.indexOf(harm) * 4 + 3;
    const isOnlyOfRollouts = symptoms.length > 0 && symptoms.every((one) => one.fact.say === 'app-changes');
    return HARMS.indexOf(harm) * 4 + Number(isOnlyOfRollouts);
  };
  return findings.toSorted((a, b) => rankOf(a) - rankOf(b));
}

export const verdictOfOutlook = (outlook: Outlook): Outlook['heals'] | 'never' =>
  outlook.heals === 'no' && outlook.isFinal ? 'never' : outlook.heals;

export const timeOfOutlook = (outlook: Outlook): number => (outlook.heals === 'no' ? outlook.until : outlook.at);
