import type { WishFacts } from '../beat-facts.ts';
import type { BeatText, Words } from '../language.ts';
import { by, listed, number, several, upper } from './numbers.ts';

const KEPT = 'The API server checks the wish, and etcd keeps it.';

export const WISH_BEATS: Words<WishFacts, BeatText> = {
  'copies-wanted': ({ app, copies }) => ({
    title: 'The wish is kept',
    lead: `You ask for ${several(copies, 'copy', 'copies')} of ${app}.`,
    rest: KEPT,
  }),
  'apps-wanted': ({ apps, copies }) => ({
    title: 'The wishes are kept',
    lead: `You ask for ${number(apps)} apps, ${several(copies, 'pod')} in all.`,
    rest: 'The API server checks each wish, and etcd keeps it.',
  }),
  'pods-wanted': ({ pods, isGated }) => ({
    title: 'The wish is kept',
    lead: pods.length === 1 ? `You ask for a pod: ${pods[0]}.` : `You ask for ${several(pods.length, 'pod')}.`,
    rest: isGated ? 'Its scheduling gate is closed: until it opens, nobody looks for a place.' : KEPT,
  }),
  'everywhere-wanted': ({ app }) => ({
    title: 'The wish is kept',
    lead: `You ask for a copy of ${app} on every node.`,
    rest: KEPT,
  }),
  'copies-changed': ({ app, before, now }) => ({
    title: `${upper(number(now))} instead of ${number(before)}`,
    lead: `You want ${several(now, 'copy', 'copies')} of ${app}, not ${number(before)}.`,
    rest: 'So far only the number in etcd is new.',
  }),
  'version-changed': ({ app, image }) => ({
    title: 'A new version is wanted',
    lead: `You want ${app} to run ${image}.`,
    rest: 'So far only the wish is new: its pods are the old ones.',
  }),
  'services-wanted': ({ services, ip, ready }) => {
    const [service = ''] = services;
    if (services.length > 1)
      return {
        title: `${upper(number(services.length))} Services`,
        lead: `You ask for ${number(services.length)} Services:`,
        rest: 'each is one name for whatever pods stand behind it.',
      };
    return {
      title: ip === undefined ? 'One name' : 'One address',
      lead:
        ip === undefined
          ? `${service} is one name for several pods now.`
          : `Service ${service} gets one address for all its pods: ${ip}.`,
      rest:
        ready === 0
          ? 'Nobody stands behind it yet.'
          : `${upper(several(ready, 'pod'))} ${by(ready, 'stands', 'stand')} behind it.`,
    };
  },
  'objects-kept': ({ verb, kinds, names }) => {
    const what = names.length === 1 ? `${kinds[0]} ${names[0]}` : listed(kinds.map(withArticle));
    if (verb === 'delete')
      return { title: 'Deleted', lead: `You delete ${what}.`, rest: 'Whatever it has made is cleaned up next.' };
    return {
      title: by(names.length, 'The wish is kept', 'The wishes are kept'),
      lead: `You ${verb} ${what}.`,
      rest: `The API server checks ${by(names.length, 'it', 'them')}, and etcd keeps ${by(names.length, 'it', 'them')}.`,
    };
  },
  'pods-deleted': ({ pods, app, owner, isEviction }) => ({
    title: by(pods, 'A pod is to go', 'Pods are to go'),
    lead: `You ${isEviction ? 'evict' : 'delete'} ${owner === 'Pod' ? by(pods, `pod ${app}`, several(pods, 'pod')) : `${several(pods, 'pod')} of ${app}`}.`,
    rest:
      owner === 'Node'
        ? 'That is only the mirror of a static pod: the containers run on.'
        : `${by(pods, 'Its kubelet ends', 'Their kubelets end')} the containers.`,
  }),
  'node-closed': ({ node, pods }) => ({
    title: `${node} takes no new pods`,
    lead: `You cordon ${node}: no new pods may come.`,
    rest: pods === 0 ? '' : by(pods, 'The one that is there stays.', `The ${number(pods)} that are there stay.`),
  }),
  'node-opened': ({ node }) => ({
    title: `${node} takes pods again`,
    lead: `You uncordon ${node}:`,
    rest: 'the scheduler may choose it again.',
  }),
  'nothing-changed': () => ({
    title: 'Nothing changes',
    lead: 'Nothing changes:',
    rest: 'everything is as you ask for it already.',
  }),
};

const withArticle = (kind: string): string => `${/^[AEIOU]/.test(kind) ? 'an' : 'a'} ${kind}`;
