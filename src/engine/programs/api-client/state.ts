import type { KubernetesObject } from '../../../model/api/object.ts';
import type { TerminalSize } from '../../../model/cluster.ts';
import type { SavedFile } from '../../../model/laptop.ts';
import type { Applied } from '../../../model/protocol/applied.ts';
import { newClient } from '../../api/client/client.ts';
import type { StreamInput } from '../../api/client/kubelet-api.ts';
import type { ApiRequest, Call, StopWatch } from '../../api/client/messages.ts';
import type { ClientState } from '../../api/client/state.ts';
import { extended } from '../../api/share.ts';
import { defineTable, type Table } from '../../kernel/table.ts';
import type { Address, BaseBody } from '../../kernel/types.ts';
import type { Laptop } from '../laptop/state.ts';

/** `kubectl apply` of these objects, in order. */
export interface ApplyCommand extends BaseBody {
  readonly type: 'apply';
  readonly id: number;
  readonly objects: readonly KubernetesObject[];
  readonly namespace: string;
  /** The command line that it stands for. */
  readonly text?: string;
  readonly isServerSide?: boolean;
  /** The file that is saved first, and that the objects are from. */
  readonly file?: SavedFile;
}

/** A file that the page's editor saves. */
export interface SaveCommand extends BaseBody {
  readonly type: 'saved';
  readonly file: SavedFile;
}

/** One REST call, as `kubectl --raw` or curl. */
export interface RawCommand extends BaseBody {
  readonly type: 'raw';
  readonly id: number;
  readonly call: Call;
  readonly text?: string;
  /** Made when it has succeeded, under the ids that follow its own. */
  readonly after?: readonly Call[];
}

/** A message of another program on this computer, which listens for the answer itself. */
export interface RelayCommand extends BaseBody {
  readonly type: 'raw';
  readonly relay: ApiRequest | StopWatch | StreamInput;
  readonly text: string;
  /** Where it goes, if it is given to a process that has no configuration of its own. */
  readonly server?: Address;
}

/** What somebody types at a terminal. */
export interface TypeCommand extends BaseBody {
  readonly type: 'typed';
  readonly size?: TerminalSize;
  readonly terminal: string;
  readonly text: string;
  /** The terminal whose directory and variables the shell takes over first. */
  readonly inherits?: string;
  /** Files that were dropped on the terminal, by their paths from the home directory. */
  readonly files?: Readonly<Record<string, string>>;
}

/** With what somebody leaves the editor of a terminal; without text nothing is saved. */
export interface LeaveEditor extends BaseBody {
  readonly type: 'edited';
  readonly terminal: string;
  readonly text?: string;
}

/** What an address outside the model has answered. */
export interface Downloaded extends BaseBody {
  readonly type: 'downloaded';
  readonly terminal: string;
  readonly status: number;
  readonly text: string;
  /** A clone fetches only manifests and scripts, because an early run has no answers for its other files. */
  readonly onlyManifests?: boolean;
}

export interface Outcome {
  readonly verb: 'created' | 'configured' | 'unchanged' | 'failed';
  readonly object?: KubernetesObject;
  /** The `Status` that said no, or one made of a connection error. */
  readonly status?: object;
  readonly warnings?: readonly string[];
}

export interface RawOutcome {
  readonly status: number;
  readonly body: unknown;
  readonly warnings?: readonly string[];
}

/** What kubectl has to know of a kind to find its path. */
export interface Mapping {
  readonly plural: string;
  readonly namespaced: boolean;
}

/** A command that is being carried out. */
export interface Running {
  readonly id: number;
  readonly command: ApplyCommand;
  readonly outcomes: readonly Outcome[];
  /** Of the object that is being written: as it was found, and how often it was another one by then. */
  readonly live?: KubernetesObject;
  readonly retries?: number;
  /** What discovery said of its kind, if that is not built in. */
  readonly mapping?: Mapping;
}

export interface KubectlState {
  readonly client: ClientState;
  readonly running: Table<Running>;
  /** Results until somebody takes them. */
  readonly applied: Table<readonly Outcome[]>;
  readonly answered: Table<RawOutcome>;
  /** The computer on which it runs, once somebody has opened a terminal there. */
  laptop?: Laptop;
  /** What the page has applied under the name of a file, until the laptop gets those files. */
  appliedFiles?: Record<string, readonly KubernetesObject[]>;
  /** What the page's editor has last saved, by path. A new laptop gets these files. */
  savedFiles?: Record<string, string>;
  /** Whether webhooks at loopback addresses are on this computer. */
  hasWebhooks?: true;
  /** The last manifests that the page has applied. */
  forDisplay?: { readonly applies: readonly Applied[] };
}

export interface KubectlConfig {
  readonly server: Address;
}

const newRunningTable = defineTable<Running>('kubectl/running');
const newAppliedTable = defineTable<readonly Outcome[]>('kubectl/applied');
const newAnsweredTable = defineTable<RawOutcome>('kubectl/answered');

export function createKubectl({ server }: KubectlConfig): KubectlState {
  return {
    client: extended(newClient(server, 'kubernetes-admin', 'kubectl'), { close: true } as const),
    running: newRunningTable(),
    applied: newAppliedTable(),
    answered: newAnsweredTable(),
  };
}

declare module '../../kernel/types.ts' {
  interface Bodies {
    kubectl: ApplyCommand | SaveCommand | RawCommand | RelayCommand | TypeCommand | LeaveEditor | Downloaded;
  }
}
