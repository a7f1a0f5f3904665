// @module-tag slow

import { describe, expect, it } from 'vitest';
import { Lookahead, type SimulatedCluster } from '../../engine/cluster.ts';
import { begin, lookAhead, STORIES, type StoryToTell } from '../../engine/testing/stories.ts';
import { answered, watchCluster } from '../../headless/scene.ts';
import { componentOf, hostOf } from '../../model/machines/address.ts';
import type { Beat, Hop } from '../../model/protocol/story.ts';
import { isLeader } from '../../model/views/components.ts';
import { messageLabel } from '../../words/first-words.ts';
import '../../words/index.ts';
import { loadView } from '../views.ts';
import { overlaps } from './geometry.ts';
import { firstOnWire, labelOf, namesIn } from './hops.ts';
import { pathsIn } from './motion.ts';

function textOf({ messages }: Hop): string {
  const [{ from, to, fact }] = messages as [Hop['messages'][number]];
  const times = messages.length > 1 ? ` (${messages.length})` : '';
  return `${componentOf(from)} > ${componentOf(to)}${times}: ${fact && messageLabel(fact, 'brief')}`;
}

const hopsOf = (beats: readonly Beat[], say: Beat['fact']['say']): string[] =>
  beats.find(({ fact }) => fact.say === say)?.hops?.map(textOf) ?? [];

describe('the hops of a new Deployment', () => {
  const cluster = begin(STORIES.apply as StoryToTell);
  const { beats } = lookAhead(cluster, 'gist');

  it('are the watch event that wakes a component, its request and the answer', () => {
    expect(hopsOf(beats, 'copies-wanted')).toEqual([
      'kubectl > apiserver: create Deployment',
      'apiserver > etcd: store',
      'apiserver > kubectl: created',
    ]);
    expect(hopsOf(beats, 'pods-placed')).toEqual([
      'apiserver > scheduler: Pod added',
      'scheduler > apiserver: bind',
      'apiserver > scheduler: created',
    ]);
    expect(hopsOf(beats, 'images-fetched')).toEqual([
      'apiserver > kubelet (3): Pod added',
      'kubelet > containerd (3): pull image',
    ]);
    expect(hopsOf(beats, 'rules-written')[0]).toBe('apiserver > kube-proxy (4): EndpointSlice modified');
  });

  it('follow each other within their step, and only an answer comes after its effect', () => {
    for (const { from, to, hops = [], arrivesAt } of beats) {
      const times = [from, ...hops.flatMap((hop) => [hop.from, hop.to]), to];
      expect(times).toEqual(times.toSorted((a, b) => a - b));
      expect(hops.findLast(({ isAnswer }) => !isAnswer)?.to).toBe(arrivesAt);
    }
  });

  it.each([
    ['map', 1280, 380],
    ['map', 390, 600],
    ['architecture', 1280, 600],
    ['idea/cluster', 960, 540],
  ])('have a label that covers no name in %s, at %i × %i', async (address, width, height) => {
    const view = await loadView(address);
    const watched = watchCluster(cluster.fork());
    const labels = beats.flatMap((step) =>
      (step.hops ?? []).flatMap((hop) => {
        watched.cluster.advanceTo(hop.from);
        watched.cluster.publish();
        const scene = answered(view, watched, { step, story: beats }, { width, height });
        const pathBetween = pathsIn(scene);
        if (firstOnWire(hop, pathBetween) === undefined) return [];
        const areas = [0, 0.2, 0.5, 0.8, 1].map((share) => labelOf(hop, scene, pathBetween)?.(share).area);
        const isClear = areas.every((area) => area && !namesIn(scene).some((name) => overlaps(name, area)));
        return { hop: textOf(hop), isClear };
      }),
    );
    expect(labels.length).toBeGreaterThan(12);
    expect(labels.filter(({ isClear }) => !isClear)).toEqual([]);
  });
});

describe('when the leaders of a cluster lose their machine', () => {
  function storyWithout(component: string): readonly Beat[] {
    const cluster: SimulatedCluster = begin({ title: '', options: { profile: 'ha' }, act: () => {} });
    const { state } = watchCluster(cluster);
    const leader = state.addresses().find((one) => componentOf(one) === component && isLeader(state.component(one)));
    cluster.startFault({ kind: 'node-power-off', target: hostOf(leader ?? '') });
    const look = new Lookahead(cluster, 'gist', cluster.now + 30_000);
    while (!look.goOn(() => false));
    return look.beats;
  }

  it('a member of etcd asks for votes, gets one, and announces itself', () => {
    expect(hopsOf(storyWithout('etcd'), 'etcd-led')).toEqual([
      'etcd > etcd (2): vote for me',
      'etcd > etcd: votes yes',
      'etcd > etcd (2): append',
    ]);
  });

  it('a candidate reads the Lease, and takes it', () => {
    expect(hopsOf(storyWithout('scheduler'), 'leaders-chosen').join('\n')).toMatch(/get Lease\n.*take Lease\n.*done$/s);
  });
});
