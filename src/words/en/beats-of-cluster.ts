import type { ClusterFacts } from '../beat-facts.ts';
import type { Fact, FaultName, FaultValues } from '../facts.ts';
import type { BeatText, Words } from '../language.ts';
import { wordsOf } from '../say.ts';
import { clipped } from './beats-of-pods.ts';
import { FACTS } from './facts.ts';
import { FAULTS } from './faults.ts';
import { by, listed, number, several, upper } from './numbers.ts';
import { the } from './speakers.ts';

export const CLUSTER_BEATS: Words<ClusterFacts, BeatText> = {
  'nodes-silent': ({ nodes }) => ({
    title: `${listed(nodes)} ${nodes.length === 1 ? 'is' : 'are'} silent`,
    lead: `The node controller has heard nothing from ${listed(nodes)} for too long`,
    rest: `and marks ${nodes.length === 1 ? 'it' : 'them'} Unknown.`,
  }),
  'nodes-back': ({ nodes }) => ({
    title: `${listed(nodes)} ${nodes.length === 1 ? 'is' : 'are'} back`,
    lead: `${listed(nodes)} ${nodes.length === 1 ? 'is' : 'are'} back:`,
    rest: nodes.length === 1 ? 'its kubelet reports it Ready.' : 'their kubelets report them Ready.',
  }),
  'nodes-joined': ({ nodes }) => ({
    title: nodes.length === 1 ? 'A new node' : `${upper(several(nodes.length, 'new node'))}`,
    lead: `${listed(nodes)} ${nodes.length === 1 ? 'joins' : 'join'} the cluster:`,
    rest: nodes.length === 1 ? 'its kubelet has registered it.' : 'their kubelets have registered them.',
  }),
  'node-unwell': ({ node, why }) => ({
    title: `${node} is not ready`,
    lead: `The kubelet on ${node} reports that its node is not ready.`,
    rest: why === undefined ? '' : clipped(why),
  }),
  'node-tainted': ({ node, effects }) => ({
    title: `${node} is ${effects.length === 0 ? 'free again' : 'marked'}`,
    lead: `The node controller ${effects.length === 0 ? 'takes the taints away from' : 'taints'} ${node}:`,
    rest: effects.includes('NoExecute')
      ? 'pods leave when their toleration runs out.'
      : effects.length > 0
        ? 'no new pods are placed there.'
        : 'new pods may come.',
  }),
  'objects-written': ({ who, verb, kinds, names }) => ({
    title: listed(kinds),
    lead: `${upper(short(who))} ${verb}s ${names.length === 1 ? `${kinds[0]} ${names[0]}` : several(names.length, 'object')}.`,
    rest: '',
  }),
  'leaders-chosen': ({ who, isAgain }) => ({
    title: isAgain ? 'They lead again' : 'New leaders',
    lead: `${upper(listed(who.map(short)))} on ${listed([...new Set(who.map((one) => one.split('@')[1] ?? ''))])} ${by(who.length, 'leads', 'lead')} ${isAgain ? 'again' : 'now'}.`,
    rest: isAgain
      ? `${by(who.length, 'It had', 'They had')} to wait until the old lease had run out.`
      : `${by(who.length, 'The one that led has not renewed its lease', 'Those that led have not renewed their leases')}.`,
  }),
  'etcd-led': ({ node }) => ({
    title: 'A new leader for etcd',
    lead: 'The members of etcd choose a new leader:',
    rest: `the one on ${node}. Writes go on.`,
  }),
  'parts-ended': ({ who, hasLostLease }) => ({
    title: `${upper(listed(who.map(short)))} ${who.length === 1 ? 'ends' : 'end'}`,
    lead: `${upper(listed(who.map(short)))} ${who.length === 1 ? 'ends itself' : hasLostLease ? 'end themselves' : 'end'}${hasLostLease ? ':' : '.'}`,
    rest: hasLostLease ? 'without a lease they must not act, and they cannot renew it.' : '',
  }),
  'parts-started': ({ who }) => ({
    title: `${upper(listed(who.map(short)))} ${who.length === 1 ? 'is' : 'are'} back`,
    lead: `${upper(listed([...new Set(who.map(short))]))} ${by(new Set(who.map(short)).size, 'has', 'have')} been started again.`,
    rest: who.every((one) => one.startsWith('apiserver@')) ? 'Nothing is lost: all that it knew is in etcd.' : '',
  }),
  'cut-off': ({ whom, clients }) => ({
    title: `Nobody reaches ${listed(whom.map(short))}`,
    lead: `${upper(number(clients))} processes cannot reach ${listed(whom.map(short))}.`,
    rest: 'They go on with what they know, and try again.',
  }),
  broken: ({ fault, pods, etcd }) => {
    const { kind } = fault;
    const node = [fault.target].flat()[0] ?? '';
    const said = FAULTS[kind as FaultName].begun(fault);
    if (kind !== 'node-power-off') return { title: title(said, shortOf(fault)), lead: said, rest: meaningOf(fault) };
    const still = by(pods, 'its pod still counts', `its ${several(pods, 'pod')} still count`);
    if (etcd !== undefined) {
      const isEnough = etcd.left * 2 > etcd.members;
      const left = `${upper(number(etcd.left))} of ${several(etcd.members, 'etcd member')} ${by(etcd.left, 'is', 'are')} left:`;
      return {
        title: `${node} loses its power`,
        lead: `${node} loses its power.`,
        rest: `${left} ${isEnough ? 'a majority, so every write goes on' : 'no majority, so nothing can be written'}.`,
      };
    }

    return {
      title: `${node} loses its power`,
      lead: `${node} loses its power.`,
      rest: pods === 0 ? 'Nobody is told: others can only miss its messages.' : `Nobody is told: ${still} as running.`,
    };
  },
  'outside-told': ({ fact }) => {
    const halves = inHalves(sentence(fact));
    return { title: title(halves.lead, OUTSIDE[fact.say] ?? 'Healed'), ...halves };
  },
  'message-told': ({ label, fact }) => ({ title: label, ...inHalves(sentence(fact)) }),
};

/** Titles of what comes from outside, where its sentence is too long for one. */
const OUTSIDE: Readonly<Record<string, string>> = {
  'fault-planned': 'Planned',
  'users-ask': 'Users come',
  'users-rest': 'Users go',
};

/** What follows at once, by what is broken. */
const MEANINGS: Readonly<Partial<Record<FaultName, string>>> = {
  'node-reboot': 'Its containers stop, and start again when it is up.',
  'kubelet-stop': 'The containers run on, but nobody reports them.',
  'runtime-stop': 'The containers run on; none can be started or stopped.',
  'kube-proxy-stop': 'Its rules stay, and follow no change.',
  partition: 'Both sides go on with what they last knew.',
  'image-pull-error': 'What a node has already still starts there.',
};

/** The same of a component that crashes. */
const WITHOUT: Readonly<Record<string, string>> = {
  apiserver: 'What runs goes on; nobody can ask for anything new.',
  scheduler: 'Until it is back new pods get no place.',
  'controller-manager': 'Until it is back nobody compares what is there with what was asked for.',
};

function meaningOf({ kind, target }: FaultValues): string {
  const [component = ''] = ([target].flat()[0] ?? '').split('@');
  return (kind === 'component-crash' ? WITHOUT[component] : MEANINGS[kind as FaultName]) ?? '';
}

/** Components that a fault keeps down. */
const DOWN: Readonly<Partial<Record<FaultName, string>>> = { 'component-crash': '', 'kube-proxy-stop': 'kube-proxy@' };

function shortOf({ kind, target }: FaultValues): string {
  const host = DOWN[kind as FaultName];
  const name = [target].flat()[0] ?? '';
  return host === undefined ? FAULTS[kind as FaultName].title : `${upper(short(host + name))} is down`;
}

const sentence = (fact: Fact): string => wordsOf(FACTS, fact);

const MOST_WORDS = 6;

/** A short sentence is its own title. */
const title = (text: string, otherwise: string): string =>
  text.split(' ').length > MOST_WORDS || !text.endsWith('.') ? otherwise : text.slice(0, -1);

/** The first sentence stands out. */
function inHalves(text: string): Pick<BeatText, 'lead' | 'rest'> {
  const [lead = text, ...more] = text.split(/(?<=[.:]) /);
  return { lead, rest: more.join(' ') };
}

/** A process without its machine. */
const short = (who: string): string => the(who).replace(/ on .*/, '');
