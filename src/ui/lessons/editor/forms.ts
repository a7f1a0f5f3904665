/** The stops that a teacher adds by filling in a few fields. Each task sets up what it needs. */

import type { Stop, Task } from '../../../lessons/format/lesson.ts';
import { LECTURE_PARTS, TASK_PICTURE } from '../../../lessons/homework/homework.ts';
import type { Condition } from '../../../model/steps/conditions.ts';
import type { Step } from '../../../model/steps/steps.ts';
import { TEXT } from './text.ts';

const { sample, form } = TEXT;

export type FieldName = keyof typeof form.labels;
export type Values = Readonly<Partial<Record<FieldName, string>>>;

interface StopForm {
  /** Its fields, with the values that they begin with. */
  readonly fields: Values;
  stopOf(values: Values): Stop;
}

export const CLUSTER = {
  view: 'idea/cluster',
  show: LECTURE_PARTS,
};
const IMAGE = 'nginx:1.27';
const WRONG = ['wrong1', 'wrong2', 'wrong3'] as const;

const REPLICAS = 3;
const HEADING_LENGTH = 48;

/** An earlier task may have left a worker broken, cordoned or tainted. */
export const HEALTHY: readonly Step[] = [
  { heal: 'all' },
  'kubectl wait --for=condition=Ready nodes --all --timeout=5m',
  `kubectl get nodes -l '!node-role.kubernetes.io/control-plane' -o name | xargs -n1 kubectl patch -p '{"spec":{"taints":null,"unschedulable":null}}'`,
];

const without = (object: string): Step => `kubectl delete ${object} --ignore-not-found --cascade=foreground`;

/** Replaces a Deployment of that name, so that a mistake in an earlier task costs nothing here. */
const running = (app: string, image: string, replicas = REPLICAS): Step[] => [
  without(`deployment ${app}`),
  without(`pods -l app=${app}`),
  `kubectl create deployment ${app} --image ${image} --replicas ${replicas}`,
  `kubectl rollout status deployment ${app} --timeout=60s`,
];

const runs = (app: string, image: string, replicas = REPLICAS): Condition => ({
  objects: `Deployment/${app}`,
  where: {
    'spec.template.spec.containers.0.image': image,
    'spec.replicas': replicas,
    'status.readyReplicas': replicas,
  },
});

const isKept = (app: string): Condition => ({ objects: `Deployment/${app}`, are: 'old' });

const onlyOn = (node: string, where: Condition['where']): Condition[] => [
  { objects: `Node/${node}`, where },
  { objects: 'Node', where, count: 1 },
];

/** The beginning of a question or a task. */
function headingOf(text = ''): string {
  const [first = ''] = text
    .replaceAll('`', '')
    .split(/\.(?:\s|$)|\n/)
    .filter(Boolean);
  return first.length > HEADING_LENGTH ? `${first.slice(0, HEADING_LENGTH).replace(/\s+\S*$/, '')}…` : first;
}

type TaskOfForm = Pick<Stop, 'name' | 'prepare' | 'view'> & Pick<Task, 'text' | 'told' | 'until' | 'solution'>;

/** A stop with one task. Its conditions look only at the cluster, so that any way to the result counts. */
const taskForm = (fields: Values, taskOf: (values: Required<Values>) => TaskOfForm): StopForm => ({
  fields: { ...fields, points: '2' },
  stopOf(values) {
    const { name, prepare = [], view, text, until, solution, ...rest } = taskOf(values as Required<Values>);
    const tasks: Task[] = [{ text, told: 'all', ...rest, points: Number(values.points), until, solution }];
    return { name, ...(view ? { view } : TASK_PICTURE), prepare: [...HEALTHY, ...prepare], tasks };
  },
});

export const FORMS = {
  choice: {
    fields: {
      ask: sample.ask,
      right: 'etcd',
      wrong1: 'kubelet',
      wrong2: 'kube-proxy',
      wrong3: '',
      why: '',
      points: '1',
    },
    stopOf: (values) => ({
      name: headingOf(values.ask),
      question: {
        ask: values.ask ?? '',
        points: Number(values.points),
        // In alphabetical order, the place of the right answer gives nothing away.
        answers: [{ text: values.right ?? '', right: true }, ...WRONG.map((name) => ({ text: values[name] ?? '' }))]
          .filter(({ text }) => text !== '')
          .sort((a, b) => a.text.localeCompare(b.text, undefined, { numeric: true })),
      },
      say: values.why || undefined,
    }),
  },
  written: {
    fields: { ask: sample.explain, expected: '', points: '2' },
    stopOf: ({ ask, expected, points }) => ({
      name: headingOf(ask),
      intro: ask,
      writtenAnswer: { points: Number(points), expected: expected || undefined },
    }),
  },
  own: taskForm(
    {
      text: sample.task,
      solution: 'kubectl create configmap settings --from-literal=colour=blue',
      check: 'kubectl get configmap settings -o jsonpath={.data.colour}',
      prints: 'blue',
    },
    ({ text, solution, check, prints }) => ({
      name: headingOf(text),
      text,
      told: undefined,
      until: { succeeds: check, contains: prints },
      solution: [solution],
    }),
  ),
  task: taskForm({ app: 'blog', image: IMAGE, replicas: '3' }, ({ app, image, replicas }) => ({
    name: form.deploy(app),
    prepare: [without(`deployment ${app}`)],
    text: form.deployText(app, Number(replicas), image),
    until: runs(app, image, Number(replicas)),
    solution: [`kubectl create deployment ${app} --image=${image} --replicas=${replicas}`],
  })),
  scale: taskForm({ app: 'shop', image: IMAGE, replicas: '5' }, ({ app, image, replicas }) => ({
    name: form.scale(app),
    prepare: running(app, image, replicas === '2' ? 1 : 2),
    text: form.scaleText(app, Number(replicas), image),
    until: [runs(app, image, Number(replicas)), { pods: `app=${app}`, are: 'old' }],
    solution: [`kubectl scale deployment ${app} --replicas=${replicas}`],
  })),
  rollout: taskForm({ app: 'shop', image: IMAGE, newImage: 'nginx:1.28' }, ({ app, image, newImage }) => ({
    name: form.update(app),
    view: `idea/rollout/Deployment/default/${app}`,
    prepare: running(app, image),
    text: `${form.updateText(app, REPLICAS, newImage)} ${form.keepDeployment}`,
    until: [
      runs(app, newImage),
      { pods: `app=${app}`, are: 'ready', where: { 'spec.containers.0.image': newImage }, count: REPLICAS },
      isKept(app),
    ],
    solution: [`kubectl set image deployment ${app} '*=${newImage}'`],
  })),
  service: taskForm(
    { app: 'shop', image: IMAGE, targetPort: '80', port: '8080' },
    ({ app, image, targetPort, port }) => ({
      name: form.expose(app),
      prepare: [without(`service ${app}`), ...running(app, image)],
      text: `${form.exposeText(app, port, targetPort)} ${form.keepDeployment}`,
      until: [
        {
          objects: `Service/${app}`,
          where: { 'spec.type': 'NodePort', 'spec.ports.0.port': Number(port), 'spec.selector.app': app },
        },
        isKept(app),
        { reaches: `Service/default/${app}` },
      ],
      solution: [`kubectl expose deployment ${app} --type=NodePort --port=${port} --target-port=${targetPort}`],
    }),
  ),
  label: taskForm({ node: 'kind-worker2', key: 'disk', value: 'ssd' }, ({ node, key, value }) => ({
    name: form.label(node),
    text: form.labelText(node, `${key}=${value}`),
    until: onlyOn(node, { [`metadata.labels.${key}`]: { is: value } }),
    solution: [`kubectl label node ${node} ${key}=${value}`],
  })),
  taint: taskForm({ node: 'kind-worker2', key: 'team', value: 'data' }, ({ node, key, value }) => ({
    name: form.taint(node),
    text: form.taintText(node, `${key}=${value}`),
    until: onlyOn(node, { [`spec.taints.${key}.value`]: { is: value }, [`spec.taints.${key}.effect`]: 'NoSchedule' }),
    solution: [`kubectl taint node ${node} ${key}=${value}:NoSchedule`],
  })),
  drain: taskForm({ node: 'kind-worker', app: 'shop', image: IMAGE }, ({ node, app, image }) => ({
    name: form.drain(node),
    // With a second app on the node, moving only the named one is not enough.
    prepare: [...running(app, image), ...running(`${app}-admin`, image)],
    text: form.drainText(node, app, REPLICAS),
    until: [
      ...onlyOn(node, { 'spec.unschedulable': true }),
      { pods: 'all', are: 'evictable', namespace: '*', node, count: 0 },
      ...[app, `${app}-admin`].flatMap((name): Condition[] => [
        { objects: `Deployment/${name}`, where: { 'status.readyReplicas': REPLICAS } },
        { pods: `app=${name}`, are: 'old' },
      ]),
      { stoppedApps: 'all', count: 0 },
    ],
    solution: [`kubectl drain ${node} --ignore-daemonsets --delete-emptydir-data --force`],
  })),
  pending: taskForm({ app: 'report', image: IMAGE }, ({ app, image }) => ({
    name: form.repair(app),
    prepare: [
      ...running(app, image, 0),
      // Without a history, a blind `rollout undo` repairs nothing.
      `kubectl patch deployment ${app} -p '{"spec":{"revisionHistoryLimit":0}}'`,
      `kubectl set resources deployment ${app} --requests cpu=100`,
      `kubectl rollout status deployment ${app} --timeout=60s`,
      `kubectl scale deployment ${app} --replicas ${REPLICAS}`,
    ],
    text: `${form.pendingText(app, REPLICAS, image)} ${form.keepDeployment}`,
    until: [runs(app, image), isKept(app)],
    solution: [`kubectl set resources deployment ${app} --requests=cpu=100m`],
  })),
  kubelet: taskForm({ node: 'kind-worker' }, ({ node }) => ({
    name: form.repair(node),
    prepare: [
      { break: { kind: 'kubelet-stop', target: node } },
      { wait: { objects: `Node/${node}`, where: { 'status.conditions.Ready.status': 'Unknown' } } },
    ],
    text: form.kubeletText(node),
    told: [node],
    until: [
      { objects: `Node/${node}`, where: { 'status.conditions.Ready.status': 'True' } },
      { running: 'kubelet', node },
    ],
    solution: [`ssh ${node} systemctl start kubelet`],
  })),
} satisfies Record<string, StopForm>;

export type FormKind = keyof typeof FORMS;

const OPTIONAL: readonly FieldName[] = ['wrong2', 'wrong3', 'why', 'expected'];
const LABEL = /^[a-z0-9]([\w.-]{0,61}[a-z0-9])?$/i;
const MOST: Partial<Record<FieldName, number>> = { points: 100, replicas: 20, port: 65_535, targetPort: 65_535 };

/** What is wrong with a field, whose text has been trimmed. */
export function problemOf(name: FieldName, values: Values): string | undefined {
  const value = values[name] ?? '';
  const most = MOST[name];
  if (value === '') return OPTIONAL.includes(name) ? undefined : form.needed;
  if (most !== undefined) return /^[1-9]\d*$/.test(value) && Number(value) <= most ? undefined : form.badNumber(most);
  if (name === 'app' || name === 'node')
    return /^[a-z]([a-z0-9-]{0,48}[a-z0-9])?$/.test(value) ? undefined : form.badName;
  if (name === 'key' || name === 'value')
    return LABEL.test(name === 'key' ? value.replace(/^[a-z0-9.-]+\//, '') : value) ? undefined : form.badName;
  if (name === 'newImage' && value === values.image) return form.sameImage;
  if (name === 'image' || name === 'newImage') return /^[a-z0-9][\w./:@-]*$/.test(value) ? undefined : form.badImage;
  const earlier = (['right', ...WRONG] as FieldName[]).find((other) => values[other] === value);
  return name.startsWith('wrong') && earlier !== name ? form.sameAnswer : undefined;
}
