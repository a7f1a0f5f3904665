/** What an actor does in a step, in the few words that follow its name. */
import type { Beat } from '../../../model/protocol/story.ts';
import type { BeatFact } from '../../../words/beat-facts.ts';
import { actorTitle, beatText } from '../../../words/first-words.ts';
import { TEXT } from './text.ts';

export interface Deed {
  /** A step that only sums up has no actor. */
  readonly who: string | undefined;
  readonly what: string;
}

const { deeds: DEEDS } = TEXT;

/** A step that has no such words is called by its title. */
export function deedOf({ actor, fact }: Pick<Beat, 'actor' | 'fact'>): Deed {
  const { title } = beatText(fact);
  if (actor === undefined) return { who: undefined, what: title };
  const what = actor === 'user' ? ofUser(fact) : ofComponent(fact);
  return { who: actorTitle(actor), what: what ?? `· ${title}` };
}

function ofUser(fact: BeatFact): string | undefined {
  switch (fact.say) {
    case 'copies-wanted':
    case 'everywhere-wanted':
    case 'members-wanted':
      return DEEDS.wanted(fact);
    case 'manifest-applied':
      return DEEDS.applied(fact);
    case 'copies-changed':
      return DEEDS.youScale(fact);
    case 'version-changed':
      return DEEDS.versionChanged(fact);
    case 'services-wanted':
      return DEEDS.servicesWanted({ count: fact.services.length });
    case 'objects-kept': {
      const [kind] = fact.kinds;
      const [name, other] = fact.names;
      return kind && name && !other ? DEEDS.written({ verb: fact.verb, kind, name }) : undefined;
    }
    case 'pods-deleted':
      return DEEDS.youDelete(fact);
    case 'node-closed':
      return DEEDS.cordoned(fact);
    case 'node-opened':
      return DEEDS.uncordoned(fact);
    case 'broken': {
      const { kind, target } = fact.fault;
      return kind === 'node-power-off' && typeof target === 'string' ? DEEDS.unplugged({ node: target }) : undefined;
    }
    default:
      return undefined;
  }
}

function ofComponent(fact: BeatFact): string | undefined {
  switch (fact.say) {
    case 'set-made':
      return DEEDS.setsMade({ sets: 1 });
    case 'sets-made':
      return DEEDS.setsMade(fact);
    case 'set-scaled':
      return DEEDS.setScaled(fact);
    case 'autoscaler-scales':
      return DEEDS.scales(fact);
    case 'pods-made':
    case 'apps-pods-made':
    case 'rollout-pods-made':
    case 'job-pods-made':
      return DEEDS.podsMade(fact);
    case 'members-made':
      return DEEDS.podsMade({ pods: fact.pods.length });
    case 'pods-placed': {
      const [first, other] = fact.nodes;
      return first && !other ? DEEDS.placedOn(first) : DEEDS.spread({ pods: fact.pods, count: fact.nodes.length });
    }
    case 'pods-unplaced':
      return DEEDS.unplaced(fact);
    case 'images-fetched':
      return DEEDS.pulls({ count: fact.images.length });
    case 'image-missing':
      return DEEDS.cannotPull();
    case 'containers-started':
      return DEEDS.starts(fact);
    case 'pods-ready':
      return DEEDS.ready(fact);
    case 'apps-ready':
      return DEEDS.readyOf(fact);
    case 'pods-unready':
      return DEEDS.unready(fact);
    case 'endpoints-listed':
      return DEEDS.listed(fact);
    case 'rules-written':
      return DEEDS.rules();
    case 'pods-leaving':
      return DEEDS.deletes(fact);
    case 'pods-given-up':
    case 'taint-evicts':
    case 'evictions-begin':
      return DEEDS.evicts(fact);
    case 'pods-gone':
      return DEEDS.removes(fact);
    case 'probe-failed':
      return DEEDS.probeFails(fact);
    case 'container-crashed':
      return DEEDS.crashed(fact);
    case 'starts-delayed':
      return DEEDS.reports(fact);
    case 'rollout-stuck':
      return DEEDS.stuck();
    case 'nodes-silent':
      return DEEDS.notReady({ count: fact.nodes.length, node: fact.nodes[0] ?? '' });
    case 'nodes-back':
    case 'nodes-ready':
      return DEEDS.nodesReady({ count: fact.nodes.length, node: fact.nodes[0] ?? '' });
    case 'leaders-chosen':
      return DEEDS.leads();
    case 'etcd-led':
      return DEEDS.elects();
    default:
      return undefined;
  }
}
