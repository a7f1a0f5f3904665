import type { KubernetesObject, ObjectRef } from '../../../model/api/object.ts';
import type { RestRequest } from '../../../model/api/rest.ts';
import type { SavedFile } from '../../../model/laptop.ts';
import type { ApplyResult, EtcdCommand, MachineCommand, Outcome } from '../../../model/protocol/act.ts';
import type { WebhookAnswer } from '../../../model/protocol/bridge.ts';
import type { TerminalSize } from '../../../model/protocol/terminal.ts';
import type { ActiveFault, Fault } from '../../../model/state/faults.ts';
import type { UsersSpec } from '../../../model/views/users.ts';
import type { Call } from '../../api/client/messages.ts';
import type { Manifests } from '../../api/manifests.ts';
import type { YamlDocument } from '../../api/yaml.ts';
import type { RawOutcome } from '../../programs/api-client/state.ts';

/** What acts need of a cluster: methods that start an operation, and methods that take its result. */
export interface ActTarget {
  readonly calls: {
    allowWebhooks(): void;
    answerWebhook(answer: WebhookAnswer): void;
    open(request: RestRequest): number;
    type(id: number, text?: string): void;
    close(id: number): void;
  };
  parse(text: string): Manifests;
  submitApply(
    objects: readonly KubernetesObject[],
    namespace: string,
    line?: string,
    isServerSide?: boolean,
    file?: SavedFile,
  ): number;
  submitSaved(file: SavedFile): void;
  applied(id: number): ApplyResult[] | undefined;
  lineOf(result: ApplyResult, source: YamlDocument | undefined): number;
  pathOf(ref: ObjectRef): string | undefined;
  /** `command` is shown as a mark on the timeline. Without it the request leaves no mark. */
  submitRequest(call: Call, command: string | undefined, after?: readonly Call[]): number;
  /** Whether that request has succeeded, and one of so many that follow it has no answer yet. */
  isAwaiting(id: number, after: number): boolean;
  answered(id: number): RawOutcome | undefined;
  submitGroupChange(command: EtcdCommand): number;
  changeMachines(command: MachineCommand): void;
  groupChanged(id: number): string | undefined;
  submitTyped(terminal: string, text: string, size?: TerminalSize, inherits?: string): void;
  submitFiles(terminal: string, files: Readonly<Record<string, string>>): void;
  submitDownload(terminal: string, status: number, text: string, onlyManifests?: boolean): void;
  submitEdited(terminal: string, text?: string): void;
  startFault(fault: Fault): ActiveFault;
  heal(id?: string): void;
  ask(users: UsersSpec): void;
  stopAsking(name?: string): void;
}

/** Takes an act's outcome from the cluster that runs it; undefined while the act is under way. */
export type OutcomePoll = (cluster: ActTarget) => Outcome | undefined;
