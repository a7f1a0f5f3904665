// @module-tag slow

/** The check of a lesson proves its own solution. These are the other answers that readers give to its puzzle. */
import { beforeAll, describe, expect, it } from 'vitest';
import { lessonAt } from '../../../scripts/texts/lesson-files.ts';
import { createCluster, type SimulatedCluster } from '../../engine/cluster.ts';
import { loadAllParts } from '../../engine/parts.ts';
import { sampleInCi } from '../../engine/testing/effort.ts';
import { filled, type Names } from '../../model/steps/steps.ts';
import { Performer, stepHostOf } from '../../runs/steps/performer.ts';
import { Watch } from '../../runs/steps/watch.ts';
import type { Task } from '../format/lesson.ts';
import { filesAt } from '../format/stop-files.ts';
import type { TaskMark } from '../format/tasks.ts';
import { enter } from '../play/stops.ts';
import { markTasks, reasonOf, solveTasks, tickTasks } from './tasks.ts';

const SOLVED = 'The puzzle is solved.';

const edit = (file: string, script: string): string => `sed -i '${script}' ${file}; kubectl apply -f ${file}`;
const target = (percent: number): string => edit('autoscaler.yaml', `s/Utilization: .*/Utilization: ${percent}/`);
const atATime = (pods: number): string =>
  `kubectl patch cronjob invoices -p '{"spec":{"jobTemplate":{"spec":{"parallelism":${pods}}}}}'`;
const move = (app: string): string => `kubectl delete pods -l app=${app}`;
const FORBID = edit('cron.yaml', 's/Allow/Forbid/');
const GIVE_WAY = `kubectl patch deployment shop -p '{"spec":{"strategy":{"rollingUpdate":{"maxUnavailable":2}}}}'`;
const UNDO = 'kubectl rollout undo deployment shop';
const RESTART = 'kubectl rollout restart deployment shop';
const NO_SOUP = `kubectl patch configmap network -p '{"data":{"GREETING":null}}'`;

type Attempt = readonly [feedback: string, ...commands: string[]];

/** The seconds are those that pass after each command. */
const admitting = (podSelector: object): string =>
  `kubectl patch networkpolicy protect-stock -p '${JSON.stringify({ spec: { ingress: [{ from: [{ podSelector }] }] } })}'`;

const PUZZLES: readonly (readonly [lesson: string, seconds: number, attempts: readonly Attempt[], stop?: string])[] = [
  [
    'basics/first-pod',
    5,
    [
      ['A guess is no proof', 'kubectl delete pod cook'],
      ['nothing but flour', 'kubectl exec cook -- ls /pocket', 'kubectl delete pod cook baker'],
      [SOLVED, 'kubectl exec cook -- ls /pocket', 'kubectl delete pod cook'],
    ],
  ],
  [
    'basics/deployments',
    20,
    [
      ['still sell teapots', RESTART],
      [SOLVED, RESTART, edit('shop.yaml', 's/Teapots/Mugs/')],
    ],
    'Change them all',
  ],
  [
    'basics/configmaps',
    15,
    [
      ['fresh soup', RESTART],
      ['no page either', edit('shop.yaml', 's/name: network/name: theme/')],
      ['That is a copy', 'kubectl set env deployment shop GREETING="Hot tea for cold days"'],
      ['There is the soup', 'kubectl describe configmap network'],
      ['still shows it', NO_SOUP],
      [SOLVED, NO_SOUP, RESTART],
    ],
  ],
  [
    'basics/rolling-updates',
    60,
    [
      ['free again', GIVE_WAY, UNDO],
      ['Soup again', GIVE_WAY, UNDO, UNDO],
      ['door locked', GIVE_WAY.replace('2', '4')],
      [SOLVED, `${GIVE_WAY.replace('2', '1')}; sleep 35; ${UNDO}; sleep 9; ${UNDO} --to-revision=2`],
      ['Too far', GIVE_WAY, `${UNDO} --to-revision=1`],
      [SOLVED, GIVE_WAY, UNDO, UNDO, `${UNDO} --to-revision=2`],
    ],
  ],
  [
    'basics/resources',
    20,
    [
      ['left standing', move('search')],
      ['same node', move('stock')],
      ['same node', move('blog')],
      ['has moved over', move('mail')],
      ['1.9 CPUs', move('mail'), move('blog')],
      [SOLVED, ...['search', 'shop', 'mail', 'stock'].map(move)],
    ],
  ],
  [
    'basics/volumes',
    15,
    [
      ['A clue', 'kubectl exec deployment/shop -- cat /data/read-me.txt'],
      ['cobwebs', edit('shop.yaml', 's/shed/attic/')],
      [SOLVED, edit('shop.yaml', 's/shed/pantry/')],
    ],
  ],
  [
    'basics/jobs',
    240,
    [
      ['none ever finishes', edit('cron.yaml', 's/Allow/Replace/')],
      ['Nice try', FORBID, edit('cron.yaml', 's/sleep 20/sleep 2/')],
      ['So close', FORBID, atATime(2)],
      ['fewer pods', FORBID, atATime(6)],
      [SOLVED, FORBID, atATime(3)],
    ],
  ],
  [
    'basics/rolling-updates',
    60,
    [
      ['only swaps them', RESTART, UNDO],
      [SOLVED, RESTART, UNDO, 'kubectl set image deployment/shop shop=orrery/shop:1.1'],
    ],
    'Go back',
  ],
  [
    'basics/autoscaling',
    150,
    [
      ['idle pods', target(1)],
      ['more than four', target(50)],
      ['less than a tenth', target(95)],
      ['all ten', edit('autoscaler.yaml', 's/maxReplicas: 10/maxReplicas: 4/'), target(1)],
      // Three pods need minutes to work off the queue.
      [SOLVED, target(90), 'kubectl get hpa'],
      [SOLVED, target(1), target(70)],
    ],
  ],
  [
    'basics/network-policy',
    10,
    [
      ['any other pod gets in', admitting({ matchExpressions: [{ key: 'by', operator: 'NotIn', values: ['cook'] }] })],
      [SOLVED, admitting({ matchExpressions: [{ key: 'track', operator: 'Exists' }] })],
    ],
  ],
];

describe.for(sampleInCi(PUZZLES, 1))('the puzzle of %s', ([name, seconds, attempts, stopName]) => {
  let start: SimulatedCluster;
  let tasks: readonly Task[] = [];

  beforeAll(() => {
    loadAllParts();
    const lesson = lessonAt(`src/lessons/course/${name}.yaml`);
    const host = stepHostOf(createCluster({ ...lesson.cluster, seed: 1 }));
    let names: Names = {};
    for (const [i, stop] of lesson.stops.entries()) {
      solveTasks(host, new Watch(host.cluster), tasks);
      names = enter(host, { stop, files: filesAt(lesson, i), names }).names;
      tasks = filled(stop.tasks ?? [], names);
      if (stop.cook?.defeat || stop.name === stopName) break;
    }
    start = host.cluster;
  }, 120_000);

  it.each(attempts)('answers attempt %# with "%s"', (feedback, ...commands) => {
    const copy = start.fork();
    const performer = new Performer(stepHostOf(copy), {}, new Watch(copy, start));
    let marks: TaskMark[] = [];
    performer.onLook = () => {
      marks = tickTasks(performer.watch, tasks, marks);
    };
    for (const command of commands) {
      performer.inTurn([command], 'test');
      performer.pass(seconds * 1000);
    }
    marks = markTasks(new Watch(copy, start), tasks, marks);
    const open = marks.findIndex(({ isDone }) => !isDone);
    const { failure, hint = -1 } = marks[open] ?? {};
    const said = failure ? reasonOf(failure) : (tasks[open]?.hints?.[hint]?.text ?? '');
    expect(open < 0 ? SOLVED : said).toContain(feedback);
  });
});
