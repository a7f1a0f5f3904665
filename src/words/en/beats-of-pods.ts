import type { NodeShare, PodFacts } from '../beat-facts.ts';
import type { BeatText, Words } from '../language.ts';
import { by, listed, number, several, upper } from './numbers.ts';

export const POD_BEATS: Words<PodFacts, BeatText> = {
  // --- from a wish to a pod that answers ---
  'pods-made': ({ maker, pods, had, placed }) => {
    const lead =
      had > 0
        ? `A controller counts, and makes the ${by(pods, 'pod that is', `${number(pods)} pods that are`)} missing.`
        : `The ${maker} controller reads the wish and makes ${several(pods, 'pod')}.`;
    return {
      title: `${upper(several(pods, 'pod'))} on paper`,
      lead,
      rest:
        placed > 0
          ? `${upper(number(placed))} ${by(placed, 'has', 'have')} a place already.`
          : `So far ${by(pods, 'it exists', 'they exist')} only on paper.`,
    };
  },
  'pods-placed': ({ pods, nodes }) => ({
    title: by(pods, 'A place for the pod', 'A place for each pod'),
    lead: `The scheduler gives ${by(pods, 'the pod', 'each pod')} a place:`,
    rest: `${placesOf(nodes, pods)}.`,
  }),
  'pods-unplaced': ({ pods, short }) => ({
    title: by(pods, 'No place for the pod', 'No place'),
    lead: `The scheduler finds no place for ${by(pods, 'the pod', several(pods, 'pod'))}:`,
    rest: `${short === undefined ? 'no node is right' : `no node has enough free ${RESOURCES[short] ?? short}`}. So ${by(pods, 'it waits', 'they wait')}.`,
  }),
  'images-fetched': ({ nodes, images, why }) => {
    const what = images.length === 1 ? images[0] : 'the images';
    if (why === 'again')
      return { title: 'Another try', lead: `${kubeletOn(nodes)} tries again`, rest: `to fetch ${what}.` };
    const isNew = why === 'new';
    return {
      title: 'The image is fetched',
      lead: isNew ? `${kubeletOn(nodes)} finds a new pod` : 'One more image is needed:',
      rest: isNew ? `and has ${what} fetched.` : `the kubelet has ${what} fetched.`,
    };
  },
  'containers-started': ({ pods, nodes, isAddressed, wasFetched }) => {
    const title = by(pods, 'The container starts', 'The containers start');
    if (!isAddressed && !wasFetched)
      return {
        title,
        lead: `${by(nodes.length, 'The', 'Each')} kubelet tells containerd to start ${pods > nodes.length ? 'the containers' : 'the container'},`,
        rest: 'now that the image is there.',
      };
    const start = by(pods, 'the container starts', 'the containers start');
    return {
      title,
      lead: `${kubeletOn(nodes)} finds a new pod.`,
      rest: `${wasFetched ? 'The image is fetched' : by(pods, 'It gets an address', 'Each gets an address')}, and ${start}.`,
    };
  },
  'pods-ready': ({ pods, app, ready, wanted, updated, services }) => {
    const lists =
      services.length === 0
        ? ''
        : `${listed(services.map((name) => `Service ${name}`))} ${by(services.length, 'lists', 'list')} ${by(pods, 'its address', 'their addresses')} now.`;
    if (updated !== undefined) return { ...newOnesReady(pods, updated, wanted), rest: lists };
    const isWhole = wanted !== undefined && ready >= wanted;
    const title = isWhole && ready > 1 ? `${upper(all(ready))} are ready` : `${upper(several(ready, 'pod'))} ready`;
    if (pods >= ready && (wanted === undefined || isWhole))
      return {
        title,
        lead: by(pods, 'The kubelet reports: the pod is ready.', `The kubelets report: ${all(pods)} pods are ready.`),
        rest: lists,
      };
    return {
      title,
      lead: `${by(pods, 'One more pod is', `${upper(several(pods, 'more pod'))} are`)} ready: ${app} has ${isWhole ? all(ready) : `${number(ready)}${wanted === undefined ? '' : ` of ${number(wanted)}`}`} now.`,
      rest: lists,
    };
  },
  'rules-written': ({ isEverywhere, service, ip, ready }) => ({
    title: ready === 0 ? `No way to ${service}` : 'The address works',
    lead: `${isEverywhere ? 'On every node' : 'On the nodes'} kube-proxy turns the list into rules:`,
    rest: `whoever calls ${ip ?? service} ${ready === 0 ? 'is turned away' : `reaches ${by(ready, 'that pod', `one of the ${number(ready)}`)}`}.`,
  }),

  // --- pods that end ---
  'pods-leaving': ({ pods, app, left, oldSet: isOld, isGone, services }) => ({
    title: by(pods, 'A pod ends', `${upper(several(pods, 'pod'))} end`),
    lead: `${upper(several(pods, isOld ? 'old pod' : 'pod'))} of ${app} ${by(pods, 'ends', 'end')}${left === 0 ? '' : `; ${number(left)} ${by(left, 'stays', 'stay')}`}.`,
    rest:
      services.length === 0
        ? isGone
          ? by(pods, 'Its container has stopped.', 'Their containers have stopped.')
          : ''
        : `${by(pods, 'Its address leaves', 'Their addresses leave')} the list while ${by(pods, 'its container stops', 'their containers stop')}.`,
  }),
  'pods-unready': ({ pods, node, services }) => ({
    title: by(pods, 'A pod is not ready', `${upper(several(pods, 'pod'))} are not ready`),
    lead: `${node === undefined ? upper(several(pods, 'pod')) : by(pods, 'Its pod', `Its ${several(pods, 'pod')}`)} no longer ${by(pods, 'counts', 'count')} as ready.`,
    rest:
      services.length === 0
        ? ''
        : `The ${by(pods, 'address leaves', 'addresses leave')} the list, and the rules on the nodes follow.`,
  }),
  'pods-given-up': ({ pods, node, made }) => ({
    title: by(pods, 'The pod is given up', `${upper(several(pods, 'pod'))} are given up`),
    lead: `${node ?? 'The node'} has not come back: its ${by(pods, 'pod is', `${several(pods, 'pod')} are`)} given up.`,
    rest: made === 0 ? '' : `A controller makes ${by(made, 'a new one', `${number(made)} new ones`)}.`,
  }),
  'pods-gone': ({ pods }) => ({
    title: by(pods, 'The old pod is gone', 'The old pods are gone'),
    lead: `The ${by(pods, 'old pod is', `${several(pods, 'old pod')} are`)} gone for good:`,
    rest: 'the kubelet has confirmed that nothing is left.',
  }),
  'pods-done': ({ pods, hasFailed, reason }) => ({
    title: hasFailed ? 'A pod has failed' : 'The work is done',
    lead: hasFailed
      ? `${upper(several(pods, 'pod'))} ${by(pods, 'has', 'have')} failed${reason === undefined ? '' : ` (${reason})`}.`
      : `${upper(several(pods, 'pod'))} ${by(pods, 'has', 'have')} done the work.`,
    rest: 'Nobody starts the containers again.',
  }),

  // --- what goes wrong with them ---
  'image-missing': ({ image, pods }) => ({
    title: 'No such image',
    lead: `The image ${image} cannot be fetched.`,
    rest: `${by(pods, 'The pod waits', `${upper(several(pods, 'pod'))} wait`)}, and the kubelet will try again.`,
  }),
  'probe-failed': ({ app, probe }) => ({
    title: `The ${probe} probe fails`,
    lead: `The kubelet asks ${app} how it is,`,
    rest: `and gets no good answer: the ${probe} probe fails.`,
  }),
  'container-crashed': ({ app, exitCode, why, isRestarted }) => ({
    title: 'A container ends',
    lead:
      why === 'memory'
        ? `A container of ${app} takes too much memory, and is killed.`
        : why === 'probe'
          ? `The kubelet has asked in vain, and ends the container of ${app}.`
          : `A container of ${app} ends with exit code ${exitCode}.`,
    rest: isRestarted
      ? why === 'probe'
        ? 'A new one starts in the same pod.'
        : 'The kubelet starts it again, in the same pod.'
      : '',
  }),
  'containers-restarted': ({ pods }) => ({
    title: 'The containers start again',
    lead: by(pods, 'The pod is still there:', `The ${several(pods, 'pod')} are still there:`),
    rest: 'the kubelet starts the containers anew.',
  }),
  'starts-delayed': ({ app, reason }) =>
    reason === 'CrashLoopBackOff'
      ? {
          title: 'Longer and longer waits',
          lead: `The container of ${app} keeps ending.`,
          rest: `So the kubelet waits longer before each new start (${reason}).`,
        }
      : { title: 'The container cannot start', lead: `The container of ${app} cannot start:`, rest: `${reason}.` },
  'rollout-stuck': ({ app, ready, wanted }) => ({
    title: `${app} is stuck`,
    lead: `The Deployment of ${app} says that nothing has moved for too long.`,
    rest:
      wanted === undefined
        ? ''
        : `${ready === 0 ? 'None' : upper(number(ready))} of ${several(wanted, 'pod')} ${ready > 1 ? 'are' : 'is'} ready.`,
  }),
  refused: ({ kind, quota, why }) => ({
    title: quota === undefined ? 'Refused' : 'The quota is used up',
    lead:
      quota === undefined ? `The API server refuses a ${kind}:` : `The API server refuses more ${kind.toLowerCase()}s:`,
    rest: quota === undefined ? clipped(why) : `quota ${quota} allows no more.`,
  }),

  // --- every part ---
  'rules-renewed': ({ nodes }) => ({
    title: 'All rules anew',
    lead: `kube-proxy on ${listed(nodes)} has just started,`,
    rest: 'and writes all its rules anew.',
  }),
  'set-made': ({ app, copies }) => ({
    title: 'A ReplicaSet',
    lead: `The Deployment controller writes a ReplicaSet for this version of ${app}:`,
    rest: copies === 0 ? 'without pods at first.' : `it is to have ${several(copies, 'pod')}.`,
  }),
  'set-scaled': ({ app, before, now }) => ({
    title: `${upper(now === 0 ? 'none' : number(now))} instead of ${before === 0 ? 'none' : number(before)}`,
    lead: `The Deployment controller gives a ReplicaSet of ${app} another number:`,
    rest: `${now === 0 ? 'none' : number(now)} instead of ${before === 0 ? 'none' : number(before)}.`,
  }),
  'copies-counted': ({ app, available, wanted }) => ({
    title: `${available === 0 ? 'None' : upper(number(available))} of ${number(wanted)}`,
    lead: `The Deployment controller counts the pods of ${app}:`,
    rest: `${available === 0 ? 'none' : number(available)} of ${number(wanted)} ${available > 1 ? 'are' : 'is'} available.`,
  }),
  'addresses-given': ({ addresses }) => ({
    title: by(addresses.length, 'An address for the pod', 'An address for each pod'),
    lead: `The pod network gives ${by(addresses.length, 'the pod', 'each pod')} an address:`,
    rest: `${listed(addresses)}.`,
  }),
  'endpoints-listed': ({ services, ready }) => ({
    title: `${ready === 0 ? 'Nobody' : upper(number(ready))} on the list`,
    lead: `The EndpointSlice controller writes who is behind ${listed(services)}:`,
    rest: ready === 0 ? 'nobody who is ready.' : `${several(ready, 'pod')}.`,
  }),

  // --- when nothing new is to come ---
  again: ({ pods, isReplacing }) =>
    pods > 0
      ? {
          title: 'One after the other',
          lead: by(
            pods,
            'The last one follows in the same way:',
            `The other ${number(pods)} follow in the same way, one after the other:`,
          ),
          rest: isReplacing ? 'for each new pod an old one ends.' : 'a pod is made, placed and started.',
        }
      : { title: 'And so on', lead: 'So it goes on:', rest: 'a start, an end, and each time a longer wait.' },
  'only-retries': () => ({
    title: 'Nothing new is to come',
    lead: 'From here on nothing new happens:',
    rest: 'what has failed is tried again, less and less often.',
  }),
};

/** Pods of the new version are ready, beside old ones. */
function newOnesReady(pods: number, updated: number, wanted: number | undefined): { title: string; lead: string } {
  const isLast = updated === wanted && updated > pods;
  const title = `${upper(several(updated, 'new pod'))} ready`;
  if (isLast) return { title, lead: `${upper(all(updated))} pods of the new version are ready.` };
  const more = updated > pods ? 'more pod' : 'pod';
  return { title, lead: `${upper(several(pods, more))} of the new version ${by(pods, 'is', 'are')} ready.` };
}

const all = (count: number): string => (count === 2 ? 'both' : by(count, 'one', `all ${number(count)}`));

const RESOURCES: Readonly<Record<string, string>> = { cpu: 'CPU' };

const kubeletOn = (nodes: readonly string[]): string =>
  nodes.length === 1 ? `The kubelet on ${nodes[0]}` : `On ${number(nodes.length)} nodes the kubelet`;

function placesOf(nodes: readonly NodeShare[], pods: number): string {
  const [first] = nodes;
  if (first === undefined) return '';
  if (nodes.length === 1) return by(pods, first.node, `all on ${first.node}`);
  if (nodes.every((share) => share.pods === first.pods))
    return `${number(first.pods)} on each of ${number(nodes.length)} nodes`;
  if (nodes.length > 3) return `on ${number(nodes.length)} nodes`;
  return listed(nodes.map((share) => `${number(share.pods)} on ${share.node}`));
}

const MOST_WORDS = 14;

/** The beginning of what Kubernetes says. */
export function clipped(text: string): string {
  const words = text.replace(/[.\s]+$/, '').split(/\s+/);
  return words.length > MOST_WORDS ? `${words.slice(0, MOST_WORDS).join(' ')} …` : `${words.join(' ')}.`;
}
