/** Users who call an address that leads to no app. */

import type { Pod } from '../../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../../model/api/object.ts';
import { containersOf } from '../../../model/api/pod-template.ts';
import { workloadsIn } from '../../../model/apps/app-map.ts';
import type { UsersView } from '../../../model/cluster.ts';
import { routesIn, rulesOf } from '../../../model/network/route-rules.ts';
import { isProxy } from '../../../model/network/routes.ts';
import { keyIn } from '../../../model/objects/keys.ts';
import { podTemplateOf } from '../../../model/objects/references.ts';
import { says } from '../../../model/says.ts';
import { type Cause, nameOf, titleOf } from './cause.ts';
import type { Examination } from './examination.ts';
import type { Evidence } from './failed-calls.ts';
import { machineKey } from './faults.ts';

/** A URL, or a Gateway's key with a port and a path. */
const ADDRESS = /^(?:(\w+):\/\/|\w+\/[^/]+\/)([^/:]+)(?::(\w+))?(\/.*)?$/;
const MOST_RULES = 4;

export function whyAddressFails(evidence: Evidence, users: UsersView): Cause | undefined {
  const { exam } = evidence;
  const { spec, route, served, failure } = users;
  const [, scheme, name = '', port = scheme === 'https' ? '443' : '80', path = '/'] = ADDRESS.exec(spec.to) ?? [];
  // A proxy has answered by itself.
  const host = spec.host ?? name;
  if (served?.errorStatus === 404 && route === '')
    return ofIgnoredRoute(evidence, host, path) ?? ofRules(exam, host, path);
  const isClosed = failure?.because === 'nobody-listens' && exam.kernel.machines.has(name);
  if (!isClosed) return served?.errorStatus === 404 ? ofUnchangedPath(evidence, users, path) : undefined;
  const lacksController = /^(80|443)$/.test(port) && !workloadsIn(exam.store).some(isProxy);
  return (lacksController ? ofIgnoredRoute(evidence, host, path) : undefined) ?? ofClosedPort(evidence, name, port);
}

/** The app itself has answered with 404, and does not know that its Ingress has put it below a path. */
function ofUnchangedPath({ exam, graph }: Evidence, users: UsersView, path: string): Cause | undefined {
  const ingress = users.route?.startsWith('Ingress/') ? exam.object(users.route) : undefined;
  if (ingress === undefined || path === '/' || users.served?.failingCall !== undefined) return undefined;
  if (Object.keys(ingress.metadata.annotations ?? {}).some((name) => name.endsWith('/rewrite-target')))
    return undefined;
  const subject = keyIn(ingress);
  return {
    subject,
    fact: { say: 'path-passed-on', route: titleOf(subject), path, service: nameOf(graph.serviceOf(users)) },
  };
}

/** A route has a rule for the address, but the proxy does not follow it. Without its certificate, it still would. */
function ofIgnoredRoute({ exam, observations }: Evidence, host: string, path: string): Cause | undefined {
  const fitting = routesIn(exam.store)
    .filter((route) => rulesOf(route).some((rule) => (rule.host ?? host) === host && path.startsWith(rule.path ?? '/')))
    .map(keyIn);
  return observations
    .map(({ cause }) => cause)
    .filter(({ fact }) =>
      fact.say === 'route-flawed'
        ? fact.kind !== 'Secret'
        : says(fact, 'ingress-without-class', 'ingress-of-other-class', 'ingress-annotated'),
    )
    .find(({ subject }) => fitting.includes(subject));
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

function ofClosedPort({ exam, observations }: Evidence, node: string, port: string): Cause | undefined {
  const opensPort = (object: KubernetesObject | undefined): boolean => {
    const template = object && podTemplateOf(object);
    const ports = template ? containersOf(template).flatMap((container) => container.ports ?? []) : [];
    return ports.some(({ hostPort }) => String(hostPort) === port);
  };
  const pods = exam.list<Pod>('Pod').filter((pod) => pod.spec.nodeName !== undefined && opensPort(pod));
  const isHere = pods.some(({ spec }) => spec.nodeName === node);
  const [pod] = pods;
  if (isHere || pod === undefined) {
    // Whatever keeps the owner of that port from running has closed it.
    const known = observations.find(
      ({ at = '', calling, cause }) => !calling && [at, cause.subject].some((key) => opensPort(exam.object(key))),
    );
    if (known || isHere) return known?.cause;
  }
  const other = pod && { app: titleOf(keyIn(exam.workloadOf(pod))), elsewhere: pod.spec.nodeName };
  return { subject: machineKey(exam, node), fact: { say: 'node-port-closed', node, port, ...other } };
}
