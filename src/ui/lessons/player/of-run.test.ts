// @module-tag slow

import fc from 'fast-check';
import { expect, it } from 'vitest';
import { forgetParts, partMissedIn } from '../../../engine/kernel/parts.ts';
import { loadAllParts } from '../../../engine/parts.ts';
import { sampleInCi } from '../../../engine/testing/effort.ts';
import { draftOf, goOnDrafting } from '../../../lessons/draft/draft.ts';
import type { StopRun } from '../../../lessons/format/calls.ts';
import { CHECKED_SEEDS } from '../../../lessons/format/lesson.ts';
import { lessonOf } from '../../../lessons/homework/test-example.ts';
import { flawsOf } from '../../../lessons/prove/proof.ts';
import type { Act } from '../../../model/protocol/act.ts';
import { Player } from '../../../runs/saving/test-runs.ts';
import { findingsOf } from '../../../server/commands/lesson-findings.ts';
import { textOfDraft } from './of-run.ts';

// `DRAFT_RUNS=100 DRAFT_SEED=7` tries more of them, each with as many seeds as `kube-orrery check`.
const { DRAFT_RUNS, DRAFT_SEED = 1 } = process.env;
const seeds = DRAFT_RUNS ? CHECKED_SEEDS : 2;

const textOf = (player: Player): string => textOfDraft(draftOf(player.save(), seeds));
const press = (player: Player, text: string, ms = 1_000): void => player.act({ act: 'type', terminal: '1', text }, ms);

it('a lesson that is made of a run keeps its pods apart, with any seed', { tags: 'long' }, () => {
  const player = new Player({ seed: 7, workers: 2 });
  player.type('kubectl create deployment shop --image=nginx:1.27 --replicas=3', 25_000);
  const [a, b] = player.cluster.list('Pod', 'default').map(({ metadata }) => metadata.name);
  for (const line of [`label pod ${a} keep=me`, `delete pod ${b}`, `get pod ${a} --show-labels`])
    player.type(`kubectl ${line}`);
  const lesson = lessonOf(textOf(player));
  expect(lesson.stops.slice(1).flatMap((stop) => stop.do)).toEqual([
    'kubectl label pod $pod1 keep=me',
    'kubectl delete pod $pod2',
    'kubectl get pod $pod1 --show-labels',
  ]);
  for (const seed of [7, 8]) {
    const last: (string | undefined)[] = [];
    expect(flawsOf(lesson, seed, (_, { printed }) => last.push(printed.at(-1)?.text))).toEqual([]);
    expect(last.slice(2)).toEqual([expect.stringMatching(/ deleted/), expect.stringMatching(/Running.*keep=me/)]);
  }
});

it('typing during a story: each command has its own title, the typo is left out, and Ctrl-C becomes a timeout', () => {
  const player = new Player({ seed: 1, workers: 1 });
  for (const line of [
    'kubectl create deployment web --image=nginx:1.27 --replicas=2',
    'kubectl get pods',
    'kubectl create pdb web --selector=app=web --min-available=2',
    'kubectl gte pods',
  ])
    player.type(line, 0);
  player.type('sleep 20; kubectl drain kind-worker --ignore-daemonsets', 40_000);
  player.type('echo typed ahead, and never run', 0);
  press(player, '\x03');
  const text = textOf(player);
  const { stops } = lessonOf(text);
  expect(stops.map(({ name }) => name)).toEqual([
    'Deploy web',
    'Look at pods',
    'Create PodDisruptionBudget web',
    'Drain kind-worker',
  ]);
  expect(stops[3]?.do).toEqual(["timeout 40 bash -c 'sleep 20; kubectl drain kind-worker --ignore-daemonsets'"]);
  expect(text).toMatch(/^# +kubectl gte pods$/m);
  const printed: string[] = [];
  expect(flawsOf(lessonOf(text), 1, (_, run) => printed.push(...run.printed.map((line) => line.text)))).toEqual([]);
  expect(printed).toContainEqual(expect.stringMatching(/^Warning: ignoring DaemonSet/));
  expect(printed).toContainEqual(expect.stringMatching(/disruption budget/));
});

it('editors, sessions in a container and shells on a node are played without anybody at the keyboard', {
  tags: 'long',
}, () => {
  const player = new Player({ seed: 1, workers: 1 });
  player.type('kubectl create deployment web --image=nginx:1.27', 20_000);
  player.type('kubectl edit deployment web');
  const saved = player.cluster.terminal('1').editor?.text.replace('replicas: 1', 'replicas: 2');
  player.act({ act: 'leaveEditor', terminal: '1', text: saved });
  player.type('vi notes.txt');
  player.act({ act: 'leaveEditor', terminal: '1', text: 'hello\n' });
  for (const line of ['kubectl exec -it deploy/web -- sh', 'echo inside', 'exit', 'ssh kind-worker', 'hostname'])
    player.type(line, 2_000);
  player.act({ act: 'type', terminal: '2', text: 'cat notes.txt\n' });
  expect(
    lessonOf(textOf(player))
      .stops.slice(1)
      .map((stop) => stop.do),
  ).toEqual([
    [`kubectl patch deployment web --type=merge -p '{"spec":{"replicas":2}}'`],
    ["cat > ~/notes.txt <<'EOF'\nhello\nEOF"],
    ['kubectl exec -it deploy/web -- sh\necho inside\nexit'],
    ['ssh kind-worker'],
    ['hostname'],
    ['exit', 'cat notes.txt'],
  ]);
});

it('a draft goes on after a part of the engine had to be downloaded', () => {
  const player = new Player({ seed: 1, workers: 1 });
  player.type('kubectl get nodes');
  let made = goOnDrafting(player.save());
  forgetParts();
  const missed = partMissedIn(() => goOnDrafting(null));
  loadAllParts();
  expect(missed).toBeDefined();
  while ('tried' in made) made = goOnDrafting(null);
  expect(made.stops).toHaveLength(1);
});

const LINES = `kubectl create deployment web --image=nginx:1.27 --replicas=2
kubectl run broken --image=nginx:99
kubectl expose deployment web --port=80 --type=NodePort
kubectl create pdb web --selector=app=web --min-available=2
kubectl drain kind-worker --ignore-daemonsets --force
kubectl get pods -w
watch kubectl get pods
kubectl logs -f POD
kubectl delete pod POD
kubectl exec -it POD -- sh
kubectl rollout status deployment web
kubectl port-forward service/web 8080:80 &
kubectl apply -f https://example.com/app.yaml
kubectl edit deployment web
kubectl gte pods
kubctl get pods
vi app.yaml
cat <<EOF
EOF
echo "<b>open
while true; do sleep 1; done
read answer
ssh kind-worker
systemctl stop kubelet
exit`.split('\n');

type Move = (player: Player, pod: string, terminal: string) => Act;

const MOVES: readonly Move[] = [
  ...LINES.map(
    (line): Move =>
      (_, pod, terminal) => ({ act: 'type', terminal, text: `${line.replace('POD', pod)}\n` }),
  ),
  ...['\x03', '\x03', '\x03', '\x03', '\x04'].map(
    (text): Move =>
      (_, __, terminal) => ({ act: 'type', terminal, text }),
  ),
  ...['replicas: 3', 'replicas: ['].map(
    (change): Move =>
      ({ cluster }, _, terminal) => ({
        act: 'leaveEditor',
        terminal,
        text: cluster.terminal(terminal).editor?.text.replace(/replicas: \d/, change),
      }),
  ),
  (_, __, terminal) => ({ act: 'download', terminal, status: 404, text: '' }),
  () => ({ act: 'inject', fault: { kind: 'node-power-off', target: 'kind-worker' } }),
  () => ({ act: 'inject', fault: { kind: 'component-crash', target: 'apiserver', stay: true } }),
  () => ({ act: 'inject', fault: { kind: 'partition', target: 'kind-worker2', forMs: 20_000 } }),
  (_, pod) => ({ act: 'inject', fault: { kind: 'container-crash', target: `default/${pod}` } }),
  ({ cluster }) => ({ act: 'heal', id: cluster.faults[0]?.id }),
  (_, name) => ({ act: 'evict', ref: { apiVersion: 'v1', kind: 'Pod', namespace: 'default', name } }),
  () => ({ act: 'ask', users: { to: 'Service/default/web' } }),
];

const anyMove = fc.tuple(
  fc.nat(MOVES.length - 1),
  fc.constantFrom('1', '1', '1', '2'),
  fc.constantFrom(0, 50, 2_000, 20_000),
);
const runs = fc.sample(fc.array(anyMove, { minLength: 8, maxLength: 8 }), {
  numRuns: Number(DRAFT_RUNS ?? 2),
  seed: Number(DRAFT_SEED),
  unbiased: true,
});

it.each(
  sampleInCi(
    runs.map((moves, i) => [i + 1, moves] as const),
    1,
  ),
)(
  'random run %i becomes a lesson that passes the check',
  (seed, moves) => {
    const player = new Player({ seed, workers: 2 });
    player.type(LINES[0] ?? '', seed % 2 === 0 ? 0 : 15_000);
    for (const [move, terminal, ms] of moves) {
      const pod = player.cluster.list('Pod', 'default').at(-1)?.metadata.name ?? 'none';
      player.act((MOVES[move] as Move)(player, pod, terminal), ms);
    }
    const text = textOf(player);
    expect(text).toContain('name: Deploy web');
    expect(findingsOf(text, { seeds }), text).toEqual([]);
  },
  300_000,
);

it('the conclusion of a lost node says how long its pod was missing', { tags: 'long' }, () => {
  const player = new Player({ seed: 1, workers: 3 });
  player.type('kubectl create deployment web --image=nginx:1.27 --replicas=3', 25_000);
  player.act({ act: 'inject', fault: { kind: 'node-power-off', target: 'kind-worker' } }, 400_000);
  player.type('kubectl get nodes');
  const { stops } = lessonOf(textOf(player));
  expect(stops[1]?.say).toMatch(/^Only after 5 min[^.]*evicted, and replaced by new ones\.$/);
  expect(stops[2]?.say).toBe('One of the 4 has the status NotReady.');
});

it('each stop tells its own consequence in a fitting picture, also while older trouble goes on', {
  tags: 'long',
}, () => {
  const player = new Player({ seed: 1, workers: 2 });
  for (const line of [
    'create deployment web --image=nginx:1.27 --replicas=2',
    'drain kind-worker --ignore-daemonsets',
    'set image deployment/web nginx=nginx:nope',
    'get pods',
    'create deployment cache --image=redis:7',
    'rollout undo deployment/web',
  ])
    player.type(`kubectl ${line}`, 15_000);
  const [, drain, update, look, other, undo] = lessonOf(textOfDraft(draftOf(player.save(), 1))).stops;
  expect(drain).toMatchObject({ view: 'idea/drain/Node/kind-worker', mark: 'node/kind-worker ' });
  expect(drain?.say).toMatch(/^kind-worker is cordoned.*New pods replace them/);
  expect(update).toMatchObject({ name: 'A new image for web', view: 'idea/rollout/Deployment/default/web' });
  expect(update?.say).toMatch(/^The image \S*nginx:nope cannot be pulled.* still has 2 ready pods/);
  expect(look?.say).toMatch(/^One of the 3 has the status (ImagePullBackOff|ErrImagePull)/);
  expect(undo?.name).toBe('Roll back web');
  expect(other?.say).toBe('Now cache has 1 ready pod.');
  expect(undo?.say).toBe('Now web runs the earlier version again, in 2 pods.');
});

it('a manifest that was applied becomes a file of the lesson', () => {
  const apply = 'apiVersion: v1\nkind: Namespace\nmetadata: { name: a }\n';
  const stops = [{ do: [{ apply }], steps: [], subjects: [], output: [] }];
  expect(lessonOf(textOfDraft({ cluster: {}, stops, leftOut: [] }))).toMatchObject({
    files: { 'manifest-1.yaml': apply },
    stops: [{ do: [{ apply: 'manifest-1.yaml' }] }],
  });
});

it.each([
  [20, 0],
  [400, 1],
])('a node that was off for %i seconds has lost %i pods, as in the run', { tags: 'long' }, (seconds, lost) => {
  const player = new Player({ seed: 1, workers: 2 });
  player.type('kubectl create deployment web --image=nginx:1.27 --replicas=2', 25_000);
  player.act({ act: 'inject', fault: { kind: 'node-power-off', target: 'kind-worker' } }, seconds * 1000);
  player.act({ act: 'heal' }, 60_000);
  player.type('kubectl get pods -o wide');
  const runs: StopRun[] = [];
  expect(flawsOf(lessonOf(textOfDraft(draftOf(player.save(), 1))), 1, (_, run) => runs.push(run))).toEqual([]);
  expect(runs[3]?.printed.filter(({ text }) => text.includes('kind-worker2'))).toHaveLength(1 + lost);
  expect(Math.abs((runs[2]?.since ?? 0) - (runs[1]?.since ?? 0) - seconds * 1000)).toBeLessThan(1_500);
});

it('a command that was still running does not delay what was done meanwhile', { tags: 'long' }, () => {
  const player = new Player({ seed: 1, workers: 1 });
  player.type('sleep 20; kubectl label node kind-worker last=slow --overwrite', 5_000);
  player.act({ act: 'type', terminal: '2', text: 'kubectl label node kind-worker last=quick --overwrite\n' }, 30_000);
  player.type('kubectl get node kind-worker --show-labels');
  const runs: StopRun[] = [];
  flawsOf(lessonOf(textOf(player)), 1, (_, run) => runs.push(run));
  expect(JSON.stringify(runs[2]?.printed)).toContain('last=slow');
});

it('hurried commands can each be given the time to finish', { tags: 'long' }, () => {
  const player = new Player({ seed: 1, workers: 2 });
  player.type('kubectl create deployment web --image=nginx:1.27 --replicas=2', 200);
  player.type('kubectl drain kind-worker --ignore-daemonsets', 200);
  expect(draftOf(player.save(), 1).stops[0]?.endsAfterSeconds).toBeLessThan(1);
  const draft = draftOf({ ...player.save(), letsStepsFinish: true }, 1);
  expect(textOfDraft(draft)).not.toMatch(/endsAfterSeconds|timeout|is down/);
  expect(draft.stops[1]?.output).toContain('node/kind-worker drained');
});

it('a stopped scheduler is never said to lead, and is shown as the reason for Pending pods', { tags: 'long' }, () => {
  const player = new Player({ seed: 1, workers: 1 });
  player.type('kubectl create deployment web --image=nginx:1.27');
  player.type('ssh kind-control-plane mv /etc/kubernetes/manifests/kube-scheduler.yaml /root');
  player.type('kubectl scale deployment web --replicas=2');
  const draft = draftOf({ ...player.save(), letsStepsFinish: true }, 1);
  const fact = { say: 'leaders-chosen', who: ['scheduler@kind-control-plane'], isAgain: false } as const;
  const stops = draft.stops.map((stop) => ({ ...stop, steps: [...stop.steps, { fact, objects: [], ms: 99 }] }));
  expect(lessonOf(textOfDraft({ ...draft, stops })).stops.slice(1)).toMatchObject([
    { name: 'Stop kube-scheduler', say: expect.stringContaining('stops kube-scheduler') },
    { view: 'idea/cluster', say: expect.stringContaining('no scheduler is running') },
  ]);
});
