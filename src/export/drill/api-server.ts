/** What a stop of the API server costs. The model does not run the code that calls the API, so roles are the evidence. */
import type { DrillReport } from '../../model/drill.ts';
import { isQuiet } from '../../model/drill-rows.ts';
import type { Account } from '../../model/exposure.ts';
import { ELECTION_OFF } from '../../model/second-replica.ts';
import { type Answer, type Namer, TEXT, when } from './words.ts';

const WORDS = TEXT.apiServer;
const MOST_NAMES = 3;

/** A `leader` exits, a `controller` cannot do its work, and any other `client` has a role whose use is not known. */
export type ApiUsers = Readonly<Record<'leaders' | 'controllers' | 'clients', readonly string[]>>;

const renewsLeases = ({ rules }: Account): boolean =>
  rules.some(
    ({ resources, verbs }) =>
      resources.includes('leases.coordination.k8s.io') && verbs.some((verb) => /update|patch|\*/.test(verb)),
  );

export function apiUsersOf({ survey, exposure }: Pick<DrillReport, 'survey' | 'exposure'>): ApiUsers {
  const accountOf = (key: string): Account | undefined =>
    exposure.serviceAccounts.find(({ workloads, rules }) => rules.length > 0 && workloads.includes(key));
  const isLeader = (key: string): boolean => {
    const [{ electsLeader, singletonSigns = [] } = {}, account] = [survey.standings[key], accountOf(key)];
    if (account === undefined || singletonSigns.some((one) => ELECTION_OFF.test(one))) return false;
    // An account that others share does not say which of them holds the lease.
    return electsLeader === true || (account.workloads.length === 1 && renewsLeases(account));
  };
  const [leaders, { controllers }] = [survey.workloads.filter(isLeader), survey];
  const clients = survey.workloads.filter((key) => accountOf(key) && ![...leaders, ...controllers].includes(key));
  return { leaders, controllers, clients };
}

export interface ApiOutage extends Answer {
  /** Only if some workloads would stop working. */
  readonly headline?: string;
}

/** Undefined if no workload has a role. */
export function apiOutageOf(report: DrillReport, say: Namer): ApiOutage | undefined {
  const { leaders, controllers, clients } = apiUsersOf(report);
  const about = (keys: readonly string[], most = MOST_NAMES) => ({ names: say.names(keys, most), count: keys.length });
  const stopped = [...new Set([...controllers, ...leaders])];
  const others = when(clients.length, () => WORDS.clients(about(clients)));
  if (stopped.length === 0)
    return others[0] === undefined ? undefined : { tone: 'unknown', lead: others[0], rest: [WORDS.fromManifests] };
  const areAllLeaders = leaders.length === stopped.length;
  const callers = [...new Set(stopped.flatMap((key) => report.survey.standings[key]?.callers ?? []))].filter(
    (key) => !stopped.includes(key),
  );
  const rest = [
    ...when(leaders.length > 0 && !areAllLeaders, () => `${WORDS.leaders(about(leaders))}.`),
    WORDS.fromManifests,
    ...when(callers.length, () => TEXT.verdict.callers({ ...about(callers), targets: about(stopped).names })),
    ...others.map((one) => `${one}.`),
  ];
  return {
    tone: 'warn',
    gist: TEXT.gist[areAllLeaders ? 'exits' : 'stalls'],
    headline: TEXT.headline.apiServer(WORDS[areAllLeaders ? 'exits' : 'stalls'](about(stopped, 1))),
    lead: areAllLeaders ? WORDS.leaders(about(leaders)) : WORDS.controllers(about(stopped)),
    rest,
    essential: rest.length,
    caveat: WORDS.fromManifests,
  };
}

/** The row of a stop that has been played without harm, although the manifests suggest some. */
export const isUnderstated = (row: DrillReport['rows'][number], report: DrillReport): boolean =>
  row.failure.kind === 'api-server' &&
  isQuiet(row) &&
  Object.values(apiUsersOf(report)).some(({ length }) => length > 0);
