/** A run without `choices` is of the first two releases. It has neither its generated names nor its failed commands. */
import type { SimulatedCluster } from '../../engine/cluster.ts';
import type { Pod } from '../../model/api/generated/types.ts';
import type { LoadReport, Missed, Run } from '../../model/runs/run.ts';
import { OldNames } from './old-names.ts';

export class RunOfFirstReleases {
  private readonly run: Run;
  private readonly names: OldNames;

  /** `fresh` is the run's cluster at time 0. */
  private constructor(run: Run, fresh: SimulatedCluster) {
    this.run = run;
    this.names = new OldNames(fresh, [run.inputs, run.sight]);
  }

  /** Undefined for a run of a later release. */
  static of(run: Run, fresh: SimulatedCluster): RunOfFirstReleases | undefined {
    return run.choices === undefined ? new RunOfFirstReleases(run, fresh) : undefined;
  }

  /** The same value with today's generated names. */
  translate<T>(cluster: SimulatedCluster, value: T): T {
    return this.names.translate(cluster, value);
  }

  /** Adds to the report of a replay what may have gone otherwise then. `failed` are the commands that have failed now. */
  completed(report: LoadReport, cluster: SimulatedCluster, failed: readonly Missed[], mayDiffer: boolean): LoadReport {
    const { sight } = this.run;
    const missed = [...(mayDiffer ? imagesOfUnknownHosts(cluster) : []), ...(report.missed ?? [])];
    const failing = mayDiffer ? failed.filter(({ why }) => !failedAlways(why)) : [];
    return {
      ...report,
      ...(missed.length > 0 && { missed }),
      ...(failing.length > 0 && { failing }),
      ...(sight !== undefined && { sight: this.translate(cluster, sight) }),
    };
  }
}

/** Those releases pulled images from hosts such as registry.example.com, which no name server knows. */
function imagesOfUnknownHosts(cluster: SimulatedCluster): Missed[] {
  const statuses = (cluster.list('Pod') as Pod[]).flatMap(({ status }) => [
    ...(status?.initContainerStatuses ?? []),
    ...(status?.containerStatuses ?? []),
  ]);
  const images = statuses.flatMap(({ image, state }) =>
    state?.waiting?.message?.includes('no such host') ? image : [],
  );
  return [...new Set(images)].map((image) => ({ act: `pull ${image}`, why: 'no such host' }));
}

/** Misspelt commands, missing programs, arguments and files, taken names, and an API server that a fault has stopped. */
const MISTAKE =
  /command not found|is not available here|is on the nodes|Python runs only|unknown (?:command|flag|shorthand)|doesn't have a resource type|already exists|required flag|is required|must specify|does not exist|No such file|Unable to connect to the server|connection to the server .* was refused/i;
/** The letters of a generated suffix. */
const GENERATED = /-[b-df-hj-np-tv-xz24-9]{5}"/;

/** Whether a command has failed for a reason for which it failed in every release, given the same commands before it. */
const failedAlways = (why: string): boolean =>
  MISTAKE.test(why) || (why.includes('(NotFound)') && !GENERATED.test(why));
