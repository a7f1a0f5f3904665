import type { Happening, What } from '../happenings/happening.ts';
import type { Grouper } from './group.ts';
import { mainTopic } from './main-steps.ts';
import type { StoryContext } from './scene.ts';
import type { Topic } from './topic.ts';

/** What the main steps tell with something else, or leave out. */
const TOPICS: Readonly<Partial<Record<What, Topic>>> = {
  'set-made': 'sets',
  'set-scaled': 'sets',
  'copies-counted': 'counted',
  'address-given': 'addressed',
  'image-asked': 'fetching',
  'pod-gone': 'gone',
  'endpoints-listed': 'listed',
  'rules-written': 'rules',
  'node-tainted': 'tainted',
  'object-made': 'others',
  'object-changed': 'others',
  'object-ending': 'others',
  'object-gone': 'others',
};

/** What something belongs to when every part is told: each that acts has a beat of its own. */
export function partsTopic(happening: Happening, scene: StoryContext, grouper: Grouper<Topic>): Topic | undefined {
  const { what, key = '' } = happening;
  const topic = TOPICS[what];
  if (topic === undefined) return mainTopic(happening, scene, grouper);
  // The API server's own address is no app's.
  if (topic === 'listed' && happening.actor === undefined) return undefined;
  if (key === 'Service/default/kubernetes') return undefined;
  if (scene.isClustersOwn(key, happening.object ?? happening.before)) return undefined;
  // An EndpointSlice that goes with its Service is not updated by its controller.
  return topic === 'listed' && happening.actor === 'generic-garbage-collector' ? 'others' : topic;
}
