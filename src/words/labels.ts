import english from '../languages/en/cluster/labels.json';
import { catalogue, type Translation } from './catalogue.ts';
import type { Kept, MessageFact, MessageFacts } from './facts.ts';
import type { Names } from './names.ts';
import { type MessagesOf, sayWith } from './values.ts';

const lastPart = (key: string): string => key.slice(key.lastIndexOf('/') + 1);

/** What a message says in a handful of words, for the diagram: no sentence, and no name from the code. */
export function labelsIn(translation: Translation, names: Names): (fact: MessageFact, length?: 'brief') => string {
  const text = catalogue('cluster/labels', english, translation);
  const objectName = (what: Kept): string => ('key' in what ? lastPart(what.key) : text.object(what));
  const answer = ({ status }: { status: number }): string => text.answered({ status, isError: status >= 400 });

  function request(fact: MessageFacts['object-wanted']): string {
    const { who, verb, kind, name = kind, owner, count = 1 } = fact;
    const requests = text['object-wanted'];
    const action = verb === 'replace' ? 'change' : verb;
    if (kind === 'Event') return requests.event();
    if (kind === 'Lease' && action === 'change') return requests.lease();
    const isNamed = fact.name !== undefined && owner === undefined;
    const isKubectl = who === 'kubectl';
    return requests[action]({ ...fact, name, count, isNamed, isKubectl, startsWithVowel: /^[AEIO]/.test(kind) });
  }

  const messages: MessagesOf<MessageFacts> = {
    ...text,
    'request-passed-on': (fact) => label(fact.request),
    'answer-passed-on': answer,
    answered: answer,
    'path-wanted': ({ path }) => text['path-wanted']({ path, isHealthCheck: /^\/(health|live|ready)z/.test(path) }),
    'object-wanted': (_, fact) => request(fact),
    'change-told': (fact) => text['change-told']({ ...fact, what: text.object(fact) }),
    'storing-wanted': (fact) => text['storing-wanted']({ ...fact, what: objectName(fact.what) }),
    committed: (fact) => text.committed({ ...fact, what: objectName(fact.what) }),
    'key-read': ({ key }) => text['key-read']({ key: lastPart(key) }),
    'raft-said': (fact) => text['raft-said'][fact.kind](fact),
    called: (fact) => text.called[fact.call](fact),
    'cloud-asked': ({ action }) => text['cloud-asked'][action](),
  };
  const label = (fact: MessageFact): string => sayWith<MessageFacts, string>(messages, fact, names);

  /** It names no object, and no reason for an error. */
  function brief(fact: MessageFact): string {
    const words = text.brief;
    switch (fact.say) {
      case 'request-passed-on':
        return brief(fact.request);
      case 'object-wanted':
        if (fact.kind === 'Lease' && fact.verb !== 'read') return words.lease();
        return words.request({ verb: fact.verb, kind: fact.kind, subresource: fact.subresource });
      case 'binding-wanted':
        return words.bind();
      case 'change-told':
      case 'committed':
        return words
          .event({ change: fact.change, kind: 'kind' in fact ? fact.kind : 'kind' in fact.what ? fact.what.kind : '' })
          .trim();
      case 'storing-wanted':
        return words.store(fact);
      case 'raft-said':
        return fact.kind === 'vote' || fact.kind === 'append' ? words[fact.kind]() : label(fact);
      case 'called':
        return fact.call === 'pullImage' || fact.call === 'startContainer' ? words[fact.call]() : label(fact);
      case 'etcd-refuses':
        return answer({ status: 500 });
      default:
        return label(fact);
    }
  }

  return (fact, length) => (length === 'brief' ? brief(fact) : label(fact));
}
