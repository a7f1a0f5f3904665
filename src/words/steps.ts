import english from '../languages/en/cluster/steps.json';
import type { BeatFact, BeatFacts, Obstacle } from './beat-facts.ts';
import { blindnessOf } from './blindness.ts';
import { catalogue, type Translation } from './catalogue.ts';
import { clipped } from './clipped.ts';
import type { Fact, FaultName } from './facts.ts';
import { speakersIn } from './faults.ts';
import type { BeatText, Language } from './language.ts';
import { type Names, selectKey, unknownKindIn } from './names.ts';
import { type MessagesOf, pick, sayWith, type Values } from './values.ts';
import { clausesIn, paragraphOf } from './writing.ts';

/** Causes of lost requests that share a sentence once they are over. */
export const ALIKE: Readonly<Record<string, string>> = {
  rejected: 'no-pods',
  'no-backend': 'no-pods',
  'wire-cut': 'network',
  'too-late': 'network',
};

interface Step<Given> {
  readonly title: (values: Given) => string;
  readonly text: (values: Given) => string;
}

/** The title and the sentences of each step of a story. The first sentence stands out. */
export function stepsIn(
  translation: Translation,
  names: Names,
  { faults, sentence }: Pick<Language, 'faults' | 'sentence'>,
): (fact: BeatFact) => BeatText {
  const text = catalogue('cluster/steps', english, translation);
  const { list } = names;
  const effects: Readonly<Record<string, (() => string) | undefined>> = text.faultEffects;
  const nodeCount = ({ nodes }: { nodes: readonly string[] }) => ({ count: nodes.length, node: nodes[0] ?? '' });
  const nodeList = ({ nodes }: { nodes: readonly string[] }) => ({ count: nodes.length, nodes: list(nodes) });
  const podList = ({ pods }: { pods: readonly string[] }) => ({ count: pods.length, pods: list(pods, 2) });
  const serviceList = ({ services }: { services: readonly string[] }) => ({
    count: services.length,
    services: list(services),
  });
  const objectList = (fact: { kinds: readonly string[]; names: readonly string[] }) => ({
    count: fact.names.length,
    kinds: list(fact.kinds),
    names: list(fact.names),
  });
  const nameList = (fact: { names: readonly string[] }) => ({ count: fact.names.length, name: fact.names[0] ?? '' });
  const components = (who: readonly string[]) => ({
    ...names.forms('who', who, false),
    count: new Set(who.map((one) => one.split('@')[0])).size,
  });
  const whyStuck = (obstacle: Obstacle): string =>
    text.obstacles[obstacle.because]({ ...obstacle, message: clipped(obstacle.message ?? '') });

  /** Values that a step's messages need besides those of its fact, or in place of them. */
  const prepare = {
    'manifest-applied': ({ workloads, services }) => ({ services: workloads === 0 ? 0 : services }),
    'pods-wanted': podList,
    'services-wanted': serviceList,
    'objects-kept': objectList,
    'program-writes': objectList,
    'labels-changed': (fact) => ({ ...nameList(fact), labelCount: fact.labels.length, labels: list(fact.labels, 2) }),
    'owner-changed': (_, fact) => ({ ...components([fact.who]), ...nameList(fact) }),
    'change-undone': (_, fact) => ({ ...components([fact.who]), ...nameList(fact) }),

    'pods-made': ({ maker }) => ({
      kind: maker === 'Replication' ? 'ReplicationController' : maker,
    }),
    'pods-placed': ({ nodes }) => nodeCount({ nodes: nodes.map(({ node }) => node) }),
    'images-fetched': (fact) => ({ ...nodeCount(fact), imageCount: fact.images.length, image: fact.images[0] ?? '' }),
    'containers-started': nodeCount,
    'pods-ready': (fact) => {
      const stage = fact.updated !== undefined ? 'rollout' : fact.ready < (fact.wanted ?? 0) ? 'part' : 'all';
      return { ...serviceList(fact), stage, updated: fact.updated ?? 0 };
    },
    'apps-ready': ({ ready, wanted }) => ({ isAll: ready >= wanted }),
    'app-stuck': ({ ready, wanted, obstacle }) => ({ isAll: ready >= wanted && ready > 0, why: whyStuck(obstacle) }),
    'objects-refused': (_, { message }) => ({
      why: unknownKindIn(message)
        ? sentence({ say: 'object-refused', message })
        : clipped(message).replace(/^./, (first) => first.toUpperCase()),
    }),
    'calls-broken': (_, fact) => ({
      why: sentence({ ...fact, say: 'call-broken' }),
      isPartial: fact.because === 'closed' && fact.pod !== undefined,
    }),
    'rules-written': ({ nodes, allNodes }) => ({ isEverywhere: nodes >= allNodes }),
    'pods-leaving': serviceList,
    // What Kubernetes says in its own words would not fit beside the reason.
    'starts-delayed': ({ obstacle }) => ({ why: obstacle?.kind === undefined ? undefined : whyStuck(obstacle) }),
    refused: ({ why }) => ({ why: clipped(why) }),
    'rules-renewed': nodeList,
    'addresses-given': ({ addresses }) => ({ count: addresses.length, addresses: list(addresses) }),
    'endpoints-listed': serviceList,

    'requests-fail': (_, fact) => ({
      // One or two may have been on their way when it began.
      isAll: fact.unanswered >= fact.requests * 0.9,
      why: pick(text.requestFailures, fact.because)(fact),
    }),
    'requests-counted': (_, fact) => ({
      targets: fact.targets?.length ? list(fact.targets, 2) : undefined,
      why: pick(text.pastFailures, ALIKE[fact.because ?? ''] ?? fact.because)(fact),
    }),

    'nodes-silent': nodeList,
    'nodes-back': nodeList,
    'nodes-ready': nodeList,
    'nodes-joined': nodeList,
    'node-unwell': ({ why }) => ({ why: why && clipped(why) }),
    'node-tainted': (fact) => ({ effect: fact.effects.find((effect) => effect === 'NoExecute') ?? fact.effects[0] }),
    'objects-written': (_, fact) => ({ ...components([fact.who]), ...objectList(fact) }),
    'leaders-chosen': ({ who }) => ({
      ...components(who),
      hosts: list([...new Set(who.map((one) => one.split('@')[1] ?? ''))]),
    }),
    'parts-ended': ({ who }) => components(who),
    'parts-started': ({ who }) => ({ ...components(who), isApiServer: who.every((one) => /^apiserver@/.test(one)) }),
    'cut-off': ({ whom }) => components(whom),
    broken: ({ fault, etcd }) => {
      const target = [fault.target].flat()[0] ?? '';
      const { title, begun } = faults[fault.kind as FaultName];
      return {
        ...components(speakersIn(target)),
        ...etcd,
        kind: selectKey(fault.kind),
        target,
        title,
        broken: begun(fault),
        effect: effects[fault.kind === 'component-crash' ? (target.split('@')[0] ?? '') : fault.kind]?.(),
        hasQuorum: etcd !== undefined && etcd.left * 2 > etcd.members,
      };
    },
    'outside-told': ({ fact }) => {
      const whole = sentence(fact);
      // Its first clause names what is back.
      return {
        about: selectKey(fact.say),
        sentence: whole,
        summary: clausesIn(whole)[0]?.replace(/[.:。：]$/, '') ?? '',
      };
    },
    'message-told': ({ fact }) => ({ sentence: sentence(fact) }),

    'static-pods-changed': podList,
    'start-failed': ({ why }) => ({ why: clipped(why) }),

    'operator-writes': ({ children }) => ({ children: list(children, 2) }),
    'members-made': podList,
    'members-leave': podList,
    'members-stranded': podList,
    'job-wanted': ({ parallelism, completions = 0 }) => ({ isLimited: parallelism < completions }),
    'job-over': ({ reason }) => ({ why: sentence({ say: 'job-given-up', reason }) }),
    'autoscaler-scales': ({ use, before, now }) => ({ ...use, isUp: now > before }),
    'autoscaler-blind': ({ conditions }) => {
      const fact: Fact = { say: 'autoscaler-cannot', because: blindnessOf(conditions) ?? 'no-figures' };
      return { why: sentence(fact) };
    },

    'address-published': ({ healthy, unhealthy }) => ({
      checks: unhealthy > 0 ? 'some' : healthy > 1 ? 'all' : 'none',
      nodes: healthy + unhealthy,
    }),
    'backends-checked': ({ passing, failing }) => ({
      ...nodeCount({ nodes: failing.length > 0 ? failing : passing }),
      isFailing: failing.length > 0,
    }),
    'cloud-says-no': ({ error }) => ({ error: error.slice(error.indexOf(' ') + 1) }),
    'machines-gone': nodeCount,
    'machines-off': nodeCount,
    'nodes-uninitialized': nodeCount,
    'nodes-initialized': nodeCount,
    'routes-missing': nodeCount,
    'routes-made': nodeCount,
    'node-unneeded': ({ waitMs }) => ({ wait: names.duration(waitMs) }),
    'node-stays': ({ verdict }) => ({ why: sentence({ ...verdict, say: 'node-verdict' }) }),
  } satisfies Partial<MessagesOf<BeatFacts, object>>;

  type Prepared<Key> = Key extends keyof typeof prepare ? ReturnType<(typeof prepare)[Key]> : unknown;
  const steps: {
    readonly [Key in keyof BeatFacts]: Step<Omit<Values<BeatFacts[Key]>, keyof Prepared<Key>> & Prepared<Key>>;
  } = text;

  return (fact) => {
    const say = (values: object, given: never): BeatText => {
      const extra = (prepare as Partial<MessagesOf<BeatFacts, object>>)[fact.say]?.(values as never, given);
      const all = { ...values, ...extra } as never;
      const { more = 0 } = fact as { more?: number };
      const said = steps[fact.say].text(all);
      const [lead = '', ...rest] = clausesIn(more > 0 ? text.likewise({ text: said, more }) : said);
      return { title: steps[fact.say].title(all), lead, rest: paragraphOf(rest) };
    };
    return sayWith<BeatFacts, BeatText>({ [fact.say]: say } as never, fact, names);
  };
}
