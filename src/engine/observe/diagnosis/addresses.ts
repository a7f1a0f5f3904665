/** Users who call an address that leads to no app. */
import type { Pod } from '../../../model/api/generated/types.ts';
import { containersOf } from '../../../model/api/pod-template.ts';
import type { UsersView } from '../../../model/cluster.ts';
import { routesIn, rulesOf } from '../../../model/network/route-rules.ts';
import { keyIn } from '../../../model/objects/keys.ts';
import { type Cause, titleOf } from './cause.ts';
import type { Examination } from './examination.ts';
import { machineKey } from './faults.ts';

/** A URL, or a Gateway's key with a port and a path. */
const ADDRESS = /^(?:(\w+):\/\/|\w+\/[^/]+\/)([^/:]+)(?::(\w+))?(\/.*)?$/;
const MOST_RULES = 4;

export function whyAddressFails(exam: Examination, { spec, route, served, failure }: UsersView): Cause | undefined {
  const [, scheme, name = '', port = scheme === 'https' ? '443' : '80', path = '/'] = ADDRESS.exec(spec.to) ?? [];
  // A proxy has answered by itself.
  if (served?.errorStatus === 404 && route === '') return ofRules(exam, spec.host ?? name, path);
  const isClosed = failure?.because === 'nobody-listens' && exam.kernel.machines.has(name);
  return isClosed ? ofClosedPort(exam, name, port) : undefined;
}

/** The route that has the users' host is the one that was probably meant. */
function ofRules(exam: Examination, host: string, path: string): Cause | undefined {
  const routes = routesIn(exam.store);
  const meant = routes.find((route) => rulesOf(route).some((rule) => rule.host === host)) ?? routes[0];
  if (meant === undefined) return undefined;
  const all = rulesOf(meant).map((rule) => `${rule.host ?? ''}${rule.path ?? '/'}`);
  const rules = all.slice(0, MOST_RULES).join(', ') + (all.length > MOST_RULES ? ', …' : '');
  const subject = keyIn(meant);
  return { subject, fact: { say: 'no-rule-matches', url: host + path, route: titleOf(subject), rules } };
}

function ofClosedPort(exam: Examination, node: string, port: string): Cause | undefined {
  const opensPort = (pod: Pod): boolean =>
    containersOf(pod).some(({ ports }) => ports?.some(({ hostPort }) => String(hostPort) === port));
  const pods = exam.list<Pod>('Pod').filter((pod) => pod.spec.nodeName !== undefined && opensPort(pod));
  if (pods.some(({ spec }) => spec.nodeName === node)) return undefined;
  const [pod] = pods;
  const other = pod && { app: titleOf(keyIn(exam.workloadOf(pod))), elsewhere: pod.spec.nodeName };
  return { subject: machineKey(exam, node), fact: { say: 'node-port-closed', node, port, ...other } };
}
