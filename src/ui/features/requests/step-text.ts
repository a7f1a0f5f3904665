import english from '../../../languages/en/requests/steps.json';
import type { FollowedRequest } from '../../../model/cluster.ts';
import { catalogue } from '../../../words/catalogue.ts';
import { durationText } from '../../../words/duration.ts';
import type { Step } from './steps.ts';
import { TEXT } from './text.ts';

const STEPS = catalogue('requests/steps', english);

/** A line for the list of steps, the sentence, and what explains it. */
type StepText = readonly [title: string, lead: string, note: string];

/** What is said of one step of a request. */
export function stepText({ what, machine, place, came, goes }: Step, request: FollowedRequest): StepText {
  const { host, path, lookUp, status, sentAt, endsAt = sentAt, failure, tries } = request;
  switch (what) {
    case 'sent':
      return [
        STEPS.sent.title,
        came ? STEPS.sent.lead(TEXT.place(place)) : STEPS.sent.unsent,
        lookUp ? TEXT.lookUp(host, lookUp.server) : came ? STEPS.sent.note(host, path, came.port) : '',
      ];
    case 'balanced': {
      if (machine === place) return [STEPS.cloud.title, STEPS.cloud.lead, ''];
      const { title, lead, note } = came?.destination === goes?.destination ? STEPS.balanced : STEPS.forwarded;
      return [title, lead(machine), note];
    }
    case 'enters':
      return [STEPS.enters.title(place), STEPS.enters.lead(place), request.isKept ? TEXT.kept : STEPS.enters.note];
    case 'destination':
    case 'sender':
      return [STEPS[what].title, STEPS[what].lead, ''];
    case 'crosses':
      return [STEPS.crosses.title(place), STEPS.crosses.lead(place), STEPS.crosses.note(came?.destination)];
    case 'relayed':
      return [STEPS.relayed.title, STEPS.relayed.lead, STEPS.relayed.note(TEXT.place(place))];
    case 'served':
      return [STEPS.served.title, STEPS.served.lead(status), STEPS.served.note(came?.source)];
    case 'back':
      return [STEPS.back.title, STEPS.back.lead, STEPS.back.note(status, durationText(endsAt - sentAt))];
    case 'fails':
      return [
        // A proxy answers although its own request has failed.
        status !== undefined ? TEXT.toldStatus(status) : request.end === 'refused' ? STEPS.refused : STEPS.unanswered,
        failure === undefined ? '' : TEXT.failure(failure),
        tries > 1 ? TEXT.tries(tries) : '',
      ];
  }
}
