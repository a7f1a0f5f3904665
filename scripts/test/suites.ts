/**
 * Which tests belong to which command. The commands say in the variable SUITE which they are; without it Vitest and
 * Playwright run every test.
 *
 * - `short` is `npm test`: most unit tests, and the main journeys in a browser, which have the tag `@quick`.
 * - `ci` is what `.ci/run` runs after that: the files in CI below, and the browser tests without a tag.
 * - `long` is `npm run test:long`: the files in LONG, the browser tests with the tag `@long`, and further seeds.
 */
import { readdirSync, readFileSync } from 'node:fs';

export const SUITES = ['short', 'ci', 'long'] as const;
export type Suite = (typeof SUITES)[number];

/** Tests that need whole clusters or real programs, and are too slow for `npm test`. */
export const CI: readonly string[] = [
  // Large tables of cases for one tool or feature.
  'src/engine/testing/transcripts.test.ts',
  'src/engine/components/apiserver/openapi/schemas.test.ts',
  'src/engine/components/controllers/operator/',
  'src/engine/programs/helm/',
  'src/engine/os/shell/',
  'src/engine/api/regex/',
  'src/engine/testing/parsers.test.ts',
  'src/engine/api/kinds/changed-fields.test.ts',
  'src/engine/api/kinds/bad-input.test.ts',
  'src/own-app/',
  'src/scene/graph/',
  'src/figures/architecture.test.ts',
  'src/server/commands/',
  'src/ui/lessons/editor/',
  'src/ui/features/create/',
  'src/ui/features/editor/yaml-syntax.test.ts',
  'src/ui/lessons/player/source.test.ts',
  'src/lessons/grade/',
  'src/lessons/review/',
  'src/lessons/released/hand-ins.test.ts',
  // These parse every source file.
  'src/borders/',
  // Many seeds, or random inputs.
  'src/engine/testing/simulation/',
  'src/ui/features/free-play/impatient.test.ts',
  'src/worker/free-play.test.ts',
  // Every story, example, lesson and kind of fault, played to its end.
  'src/runs/released/corrections.test.ts',
  'src/engine/testing/invisible-shortcuts.test.ts',
  'src/engine/testing/looking.test.ts',
  'src/engine/testing/random-looks.test.ts',
  'src/lessons/prove/proof.test.ts',
  'src/runs/steps/ran.test.ts',
  'src/headless/lesson-sweep/',
  'src/lessons/prove/outage-proof.test.ts',
  'src/ui/pages/learn/stop/objections.test.ts',
  'src/engine/observe/answer/',
  'src/engine/observe/diagnosis/',
  // Saved runs, replayed in full.
  'src/runs/saving/loading.test.ts',
  'src/engine/released/restart.test.ts',
  'src/runs/file/run-file.test.ts',
  'src/runs/saving/load.test.ts',
  'src/worker/small-runs.test.ts',
  'src/runs/released/released.test.ts',
  'src/runs/released/released-c8ab79a5.test.ts',
  'src/runs/released/released-d65f34aa.test.ts',
  'src/figures/released.test.ts',
  // What was recorded in the field, and real programs beside the model.
  'src/engine/programs/kubectl/special-cases.test.ts',
  'src/engine/testing/field-manifests.test.ts',
  'src/engine/testing/inside-the-cluster.test.ts',
  'src/engine/testing/real-network/',
  'src/engine/testing/workload-cases.test.ts',
  // Whole clusters, over many simulated minutes.
  'src/scene/map/lesson/story.test.ts',
  'src/scene/map/narrator.test.ts',
  'src/engine/observe/story/answers.test.ts',
  'src/client/export/svg.test.ts',
  'src/ui/session/create-session.test.ts',
  'src/scene/close-ups/ideas/beside-task.test.ts',
  'src/ui/stage/band/caption/after-a-jump.test.ts',
  'src/worker/bridge-clients.test.ts',
  'src/engine/components/ingress-nginx/addresses.test.ts',
  'src/engine/components/controllers/daemonset/rolling-update.test.ts',
  'src/engine/observe/skipped-renewals.test.ts',
  'src/scene/kit/operators.test.ts',
  'src/engine/inputs/crash-recovery.test.ts',
  'src/engine/observe/pictures/load-history.test.ts',
  'src/engine/testing/capacity.test.ts',
  'src/engine/testing/starts.test.ts',
  'src/ui/lessons/homework/released-corrections.test.ts',
  'src/ui/features/runs/download-yaml.test.ts',
  'src/engine/components/controllers/job/job.test.ts',
  'src/engine/components/controllers/statefulset/statefulset.test.ts',
  'src/engine/inputs/acts/group-changes.test.ts',
  'src/engine/inputs/users/app-calls.test.ts',
  'src/engine/inputs/users/scripts.test.ts',
  'src/engine/observe/health.test.ts',
  'src/engine/observe/pictures/workloads.test.ts',
  'src/engine/programs/kubectl/recorded.test.ts',
  'src/engine/programs/kubectl/sessions.test.ts',
  'src/engine/programs/laptop/terminal.test.ts',
  'src/engine/programs/arguments.test.ts',
  'src/engine/programs/laptop/server-choice.test.ts',
  'src/engine/programs/local-clusters/courses.test.ts',
  'src/engine/programs/local-clusters/local-clusters.test.ts',
  'src/engine/programs/workshop-images/workshop-images.test.ts',
  'src/engine/testing/benchmarks.test.ts',
  'src/engine/testing/cloud.test.ts',
  'src/engine/components/controllers/cluster-autoscaler/',
  'src/engine/testing/cluster.test.ts',
  'src/engine/testing/disks.test.ts',
  'src/engine/testing/routing.test.ts',
  'src/engine/testing/component-versions.test.ts',
  'src/engine/testing/skipped-heartbeats.test.ts',
  'src/engine/testing/sleeping-leases.test.ts',
  'src/scene/map/map.test.ts',
  'src/scene/kit/outside-programs.test.ts',
  'src/server/bridge/controllers.test.ts',
  'src/server/figures/plugins.test.ts',
  'src/server/labs/check-labs.test.ts',
  'src/server/labs/verdicts.test.ts',
  'src/lessons/course/architecture.test.ts',
  'src/ui/pages/learn/architecture/director.test.ts',
  'src/ui/features/faults/faults.test.ts',
  'src/ui/features/free-play/free-play.test.ts',
  'src/ui/features/selection/table.test.ts',
  'src/ui/pages/full/presenter/headline.test.ts',
  'src/ui/pages/full/presenter/live-questions.test.ts',
  'src/ui/pages/full/presenter/detour-picture.test.ts',
  'src/worker/comparison/compare.test.ts',
  'src/runs/steps/conditions.test.ts',
  'src/lessons/mark/tasks.test.ts',
  'src/worker/playback/storyteller.test.ts',
];

/** What does not fit into CI. This list outranks the folders above. */
export const LONG: readonly string[] = [
  'src/engine/programs/kubeadm/upgrade.test.ts',
  'src/engine/programs/kubeadm/flags.test.ts',
  'src/lessons/mark/strict-marking.test.ts',
  'src/ui/pages/full/presenter/what-if.test.ts',
  'src/ui/pages/full/presenter/questions.test.ts',
  // Random runs and further seeds.
  'src/scene/map/situations.test.ts',
  'src/engine/os/shell/random.test.ts',
  'src/engine/testing/simulation/simulation-ha-1.test.ts',
  'src/engine/testing/simulation/simulation-cloud.test.ts',
  'src/scene/close-ups/control-plane/layout.test.ts',
  'src/scene/close-ups/ideas/states.test.ts',
  'src/engine/testing/ha.test.ts',
  'src/engine/components/etcd/raft-simulation.test.ts',
  'src/engine/testing/left-out.test.ts',
  'src/engine/testing/simulation/mutations.test.ts',
  'src/engine/testing/simulation/simulation-ha-2.test.ts',
  'src/engine/testing/simulation/simulation-kind-2.test.ts',
  'src/engine/testing/simulation/simulation-large.test.ts',
  'src/engine/testing/properties.test.ts',
  'src/scene/graph/live/layout.test.ts',
  'src/scene/close-ups/node/layout.test.ts',
  'src/scene/close-ups/ideas/layout.test.ts',
  'src/scene/map/agreement.test.ts',
  'src/scene/map/stories.test.ts',
  'src/ui/lessons/player/of-run.test.ts',
  'src/ui/lessons/player/off-script.test.ts',
  'src/ui/lessons/player/random-acts.test.ts',
  'src/ui/features/runs/yaml-round-trip.test.ts',
  'src/runs/history/history.test.ts',
  'src/worker/parts.test.ts',
  // Sweeps over stories, lessons and figures.
  'src/manual-examples.test.ts',
  'src/engine/observe/story/agreement.test.ts',
  'src/engine/observe/story/detours.test.ts',
  'src/engine/observe/story/stories.test.ts',
  'src/engine/testing/field-stories.test.ts',
  'src/engine/testing/same-by-every-route.test.ts',
  'src/figures/check.test.ts',
  'src/figures/compositions.test.ts',
  'src/figures/map.test.ts',
  'src/figures/copied.test.ts',
  'src/figures/gallery.test.ts',
  'src/headless/picture-moves.test.ts',
  'src/ui/lessons/editor/stops-in-text.test.ts',
  'src/ui/pages/visit/tour.test.ts',
  'src/lessons/mark/other-answers.test.ts',
  'src/lessons/mark/puzzles.test.ts',
  'src/lessons/review/review.test.ts',
  'src/lessons/review/shortcuts.test.ts',
  'src/lessons/review/wrong-fixes.test.ts',
  'src/lessons/review/built-in-lessons.test.ts',
  // Further cases of what the lessons or the journeys in CI use too.
  'src/ui/lessons/player/runner.test.ts',
  'src/ui/features/examples/examples.test.ts',
  'src/classroom/room.test.ts',
  'src/own-app/tests/answers.test.ts',
  'src/own-app/tests/baseline.test.ts',
  'src/own-app/tests/causes.test.ts',
  'src/own-app/import/charts.test.ts',
  'src/engine/components/controllers/cluster-autoscaler/autoscaler.test.ts',
  'src/scene/health/failing-users.test.ts',
  'src/engine/nodes/keep-rules.test.ts',
  'src/engine/inputs/users/users.test.ts',
  'src/server/bridge/client-node.test.ts',
  'src/engine/inputs/faults/faults.test.ts',
  'src/headless/lesson-sweep/broken.test.ts',
  'src/headless/lesson-sweep/practice.test.ts',
  'src/headless/lesson-sweep/outages.test.ts',
  'src/headless/lesson-sweep/others.test.ts',
  'src/engine/testing/field-cases.test.ts',
  'src/engine/nodes/administration.test.ts',
  'src/own-app/tests/mismatches.test.ts',
  'src/figures/film.test.ts',
  'src/figures/on-demand.test.ts',
  'src/own-app/tests/failures.test.ts',
  'src/own-app/tests/remedies.test.ts',
  'src/engine/testing/operators.test.ts',
  'src/scene/map/fleet/fleet.test.ts',
  'src/engine/observe/why.test.ts',
  'src/figures/events.test.ts',
  'src/figures/live/live.test.ts',
  'src/engine/testing/busy-cluster.test.ts',
  'src/engine/components/apiserver/full-api/policies.test.ts',
  'src/engine/testing/steady-probes.test.ts',
  'src/engine/testing/server-startup.test.ts',
  'src/engine/testing/dns-load.test.ts',
  'src/engine/inputs/shared-watches/groups.test.ts',
  'src/engine/components/scheduler/cache.test.ts',
  'src/engine/testing/load-arithmetic.test.ts',
  'src/engine/testing/connection-table.test.ts',
  'src/scene/close-ups/control-plane/control-plane.test.ts',
  'src/engine/inputs/faults/zones.test.ts',
  'src/worker/large-cluster.test.ts',
  'src/scene/close-ups/node/node.test.ts',
  'src/engine/inputs/users/clients.test.ts',
  'src/engine/testing/traffic-cases.test.ts',
  'src/ui/lessons/hand-in/work.test.ts',
  'src/lessons/prove/challenge-causes.test.ts',
  'src/worker/follower.test.ts',
  // Work up to the limits.
  'src/engine/testing/api-server-load.test.ts',
  'src/engine/testing/large-cluster.test.ts',
  'src/engine/testing/load.test.ts',
  'src/server/commands/dump.test.ts',
  'src/own-app/tests/boutique.test.ts',
  'src/own-app/tests/renaming.test.ts',
  'src/own-app/tests/unmeasured.test.ts',
  'src/server/commands/limits.test.ts',
  // Its result depends on the machine's kubectl.
  'src/server/bridge/kubectl.test.ts',
];

/** These take a minute or more. They start first, so that no core waits for one of them at the end. */
export const LONGEST: readonly string[] = [
  'src/lessons/review/built-in-lessons.test.ts',
  'src/scene/close-ups/ideas/states.test.ts',
  'src/scene/close-ups/ideas/layout.test.ts',
  'src/headless/lesson-sweep/',
  'src/figures/copied.test.ts',
  'src/figures/gallery.test.ts',
  'src/engine/testing/simulation/',
  'src/ui/features/free-play/impatient.test.ts',
  'src/engine/observe/story/',
  'src/worker/parts.test.ts',
  'src/headless/picture-moves.test.ts',
  'src/engine/observe/diagnosis/known-causes.test.ts',
  'src/lessons/review/review.test.ts',
  'src/ui/lessons/player/random-acts.test.ts',
  'src/figures/map.test.ts',
];

export const isListed = (file: string, entry: string): boolean =>
  entry.endsWith('/') ? file.startsWith(entry) : file === entry;

/** Such a file runs again in `npm run test:long`, with another seed or with all of its cases. */
const TAKES_A_SAMPLE = /\bbySuite\(|\beveryThirdInCi\(|\bplaySeeds\(|from 'fast-check'/;

/** The files that Vitest runs. */
export function unitTests(suite = process.env.SUITE): string[] {
  const files = filesIn('src').filter((file) => /\.test\.tsx?$/.test(file));
  if (!suite) return files;
  const wanted = checked(suite);
  const runsAgain = (file: string): boolean => TAKES_A_SAMPLE.test(readFileSync(new URL(file, ROOT), 'utf8'));
  return files.filter((file) => suiteOf(file) === wanted || (wanted === 'long' && runsAgain(file)));
}

/** The files that Playwright runs. The folder e2e/recipes/ builds whole sites, and has a configuration of its own. */
export const browserTests = (): string[] => filesIn('e2e').filter((file) => /^e2e\/[^/]+\.spec\.ts$/.test(file));

/** The tests in those files that Playwright runs, as its options. */
export function browserFilter(suite = process.env.SUITE): { grep?: RegExp; grepInvert?: RegExp } {
  if (!suite) return {};
  const filters = { short: { grep: /@quick/ }, ci: { grepInvert: /@quick|@long/ }, long: { grep: /@long/ } };
  return filters[checked(suite)];
}

/** Where a run leaves its results, for scripts/test/sum-results.mjs. */
export const resultsOf = (runner: 'unit' | 'e2e'): string =>
  `node_modules/.cache/results/${runner}-${process.env.SUITE || 'all'}.json`;

const ROOT = new URL('../../', import.meta.url);

function suiteOf(file: string): Suite {
  if (LONG.some((entry) => isListed(file, entry))) return 'long';
  return CI.some((entry) => isListed(file, entry)) ? 'ci' : 'short';
}

function checked(suite: string): Suite {
  const known = SUITES.find((name) => name === suite);
  if (known === undefined) throw new Error(`SUITE is "${suite}": use "short", "ci" or "long".`);
  return known;
}

function filesIn(folder: string): string[] {
  const files = readdirSync(new URL(folder, ROOT), { recursive: true, encoding: 'utf8' });
  return files.map((file) => `${folder}/${file.replaceAll('\\', '/')}`);
}
