/** What a command can read or change. */
export type Place =
  /** Through the API server. */
  | 'objects'
  /** Past the API server. */
  | 'etcd'
  /** The files, services, packet filter and power of the cluster's machines. */
  | 'machines'
  /** The files and processes in containers. */
  | 'containers'
  /** Through requests over the network. */
  | 'apps'
  /** The files on the user's computer. */
  | 'laptop'
  /** The variables, directory, jobs, ports and logins that later commands find. */
  | 'shell';

export interface Access {
  /** What was asked without a change. A command's own files and variables are not among them. */
  readonly reads: readonly Place[];
  readonly writes: readonly Place[];
}

export const NO_ACCESS: Access = { reads: [], writes: [] };

export const reading = (place: Place): Access => ({ reads: [place], writes: [] });
export const writing = (place: Place): Access => ({ reads: [], writes: [place] });

export const joinAccess = (...all: readonly (Access | undefined)[]): Access => ({
  reads: [...new Set(all.flatMap((one) => one?.reads ?? []))],
  writes: [...new Set(all.flatMap((one) => one?.writes ?? []))],
});
