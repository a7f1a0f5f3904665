import english from '../languages/en/cluster/facts.json';
import { catalogue, type Translation } from './catalogue.ts';
import type { Facts, FaultName, FaultValues, Kept, MilestoneFacts } from './facts.ts';
import type { Language } from './language.ts';
import { type Names, selectKey, unknownKindIn } from './names.ts';
import { type MessagesOf, pick } from './values.ts';
import { paragraphOf } from './writing.ts';

/** `shop/web:http` and `Service/shop/web:80/cart` are told as `web`. */
const serviceName = (service: string): string =>
  service.replace(/^(Service\/(?=.*\/))?[^/]*\//, '').replace(/[:/].*/, '');

const objectName = (what: Kept): string => ('key' in what ? what.key : `${what.kind} ${what.name}`);

/** The sentences of captions, causes and health. Most facts are their message's values; the rest is prepared here. */
export function sentencesIn(
  translation: Translation,
  names: Names,
  faults: Language['faults'],
): MessagesOf<Omit<Facts, keyof MilestoneFacts>> {
  const text = catalogue('cluster/facts', english, translation);
  const wordsOf = ({ kind }: FaultValues) => faults[kind as FaultName];
  const broken = (fault: FaultValues): string => wordsOf(fault).begun(fault);
  const jobFailure = (reason: string): string => pick(text['job-given-up'], reason)({ reason });
  const withService =
    <Fact extends { service: string }>(message: (values: Fact) => string) =>
    (fact: Fact): string =>
      message({ ...fact, service: serviceName(fact.service) });
  const withNodes =
    (message: (values: { count: number; node: string }) => string) =>
    ({ nodes }: { nodes: readonly string[] }): string =>
      message({ count: nodes.length, node: nodes[0] ?? '' });

  return {
    ...text,

    'pod-unready': (fact) => text['pod-unready']({ ...fact, ...fact.why, because: selectKey(fact.why.because) }),
    'deployment-counted': (fact) => text['deployment-counted']({ ...fact, isSurplus: fact.available > fact.wanted }),
    'job-ended': (fact) => text['job-ended']({ ...fact, why: jobFailure(fact.reason) }),
    'operator-logs': (fact) =>
      text['operator-logs']({ ...fact, text: translation.output?.replaced(fact.text) ?? fact.text }),
    'process-ended': (fact) => text['process-ended']({ ...fact, why: fact.why && selectKey(fact.why) }),
    'rules-written': ({ node, rules }) => text['rules-written']({ node, pods: 0, ...rules }),

    answered: (fact) => text.answered({ ...fact, isError: fact.status >= 400, message: fact.message || undefined }),
    'object-wanted': (fact) =>
      text['object-wanted']({ ...fact, name: fact.name || undefined, subresource: fact.subresource || undefined }),
    'storing-wanted': (fact) => text['storing-wanted']({ ...fact, what: objectName(fact.what) }),
    committed: (fact) => text.committed({ ...fact, what: objectName(fact.what) }),
    called: (fact) => text.called[fact.call](fact),
    'cloud-asked': (fact) => text['cloud-asked'][fact.action]({ machine: '', ...fact }),
    'timer-rang': (fact) => pick(text['timer-rang'], fact.timer)(fact),

    'fault-planned': ({ fault, inMs }) =>
      text['fault-planned']({ seconds: names.decimal(inMs / 1000), broken: broken(fault) }),
    'fault-called-off': ({ fault }) => text['fault-called-off']({ broken: broken(fault) }),
    'fault-begun': ({ fault }) => broken(fault),
    'fault-explained': ({ fault }) => paragraphOf([broken(fault), wordsOf(fault).expect]),
    'fault-healed': ({ fault, comesBack, but }) =>
      text['fault-healed']({ but, broken: broken(fault), healed: wordsOf(fault).healed?.(fault, comesBack) ?? '' }),

    'etcd-leaderless': (fact) => text['etcd-leaderless']({ ...fact, isTooFew: fact.running < fact.needed }),
    'etcd-in-touch': (fact) =>
      text['etcd-in-touch']({ ...fact, spare: Math.max(0, fact.spare), isAll: fact.inTouch >= fact.voters }),
    'cache-serves': (_, { whom, shows }) => text['cache-serves']({ served: whom && selectKey(whom), shows }),
    'balancer-works': (fact) => text['balancer-works']({ ...fact, isAll: fact.up >= fact.servers }),
    'nodes-report': ({ reporting, nodes }) => {
      const share = nodes === 0 ? 'empty' : reporting === nodes ? 'all' : reporting === 0 ? 'none' : 'some';
      return text['nodes-report']({ share, reporting, nodes });
    },
    'pods-run': (fact) => text['pods-run']({ ...fact, isPartly: fact.runtimes < fact.nodes }),

    'object-refused': (_, { message }) =>
      text['object-refused']({
        kind: unknownKindIn(message),
        message,
        isUnread: /^error (parsing|validating) /.test(message),
      }),
    'rules-old': withNodes(text['rules-old']),
    'job-given-up': ({ reason }) => jobFailure(reason),
    'autoscaler-cannot': (_, { because }) => text['autoscaler-cannot'][because](),
    'node-verdict': (
      _,
      { because, pod = '', group = '', budget = '', resource = '', min = 0, percent = 0, threshold = 0 },
    ) =>
      text['node-verdict'][because]({
        pod: pod.slice(pod.indexOf('/') + 1),
        group,
        budget,
        resource,
        min,
        percent,
        threshold,
      }),

    'users-ask': ({ users, to, from, perSecond }) =>
      text['users-ask']({
        users: users === 'users' ? undefined : users,
        to: to.startsWith('Service/') ? serviceName(to) : to,
        from: from?.replace(/^Pod\//, ''),
        isPod: from?.startsWith('Pod/') === true,
        perSecond,
        seconds: perSecond < 1 ? names.decimal(1 / perSecond) : undefined,
      }),
    'users-rest': ({ users }) => text['users-rest']({ users: users === 'users' ? undefined : users }),

    'rule-address': withService<Facts['rule-address']>(text['rule-address']),
    'rule-node-port': withService<Facts['rule-node-port']>(text['rule-node-port']),
    'rule-wrong-port': withService<Facts['rule-wrong-port']>(text['rule-wrong-port']),
    'rule-refuses': withService<Facts['rule-refuses']>(text['rule-refuses']),
    'rule-drops': ({ service, because }) => text['rule-drops']({ service: service && serviceName(service), because }),
    'rule-leads': ({ chain }) => text['rule-leads']({ isMap: chain.startsWith('@'), chain: chain.replace(/^@/, '') }),
  };
}
