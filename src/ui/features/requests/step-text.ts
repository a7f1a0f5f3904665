import type { FollowedRequest } from '../../../model/cluster.ts';
import { spoken } from '../../../words/spoken.ts';
import { durationText } from '../../kit/time.ts';
import type { Step } from './steps.ts';
import { TEXT } from './text.ts';

/** A line for the list of steps, the sentence, and what explains it. */
type StepText = readonly [title: string, lead: string, note: string];

/** The words for each sort of step. */
export const STEPS: Readonly<Record<Step['what'], (step: Step, request: FollowedRequest) => StepText>> = spoken(
  'requests/steps',
  {
    sent: ({ place, came }, { host, path, lookUp }) => [
      'It is sent',
      came === undefined ? 'Users want to send a request.' : `${TEXT.place(place)} sends a request.`,
      lookUp
        ? TEXT.lookUp(host, lookUp.server)
        : came === undefined
          ? ''
          : `It asks ${host} for ${path}, on port ${came.port}.`,
    ],
    balanced: ({ machine, place, came, goes }) =>
      machine === place
        ? ['It comes to the cloud', 'It comes to the cloud.', '']
        : came?.destination === goes?.destination
          ? [
              'The load balancer picks a node',
              `The cloud’s load balancer picks ${machine}.`,
              'It knows healthy nodes, not pods, and leaves the addresses as they are.',
            ]
          : [
              'The cloud hands it on',
              `The cloud hands it to ${machine}.`,
              'The machine’s public address becomes its private one.',
            ],
    enters: ({ place }, { isKept }) => [
      `It comes to ${place}`,
      `It comes to ${place}.`,
      isKept ? TEXT.kept : 'This machine decides where it goes next. The control plane is not asked.',
    ],
    destination: () => ['It gets a new destination', 'Here the request gets a new destination.', ''],
    sender: () => ['It gets a new sender', 'It gets a new sender, so that the answer returns here.', ''],
    crosses: ({ place, came }) => [
      `It crosses to ${place}`,
      `It crosses to ${place}.`,
      `The route to ${came?.destination} leads there.`,
    ],
    relayed: ({ place }) => [
      'A proxy hands it on',
      'A proxy takes it, and asks a pod itself.',
      `${TEXT.place(place)} opens a connection of its own.`,
    ],
    served: ({ came }, { status }) => [
      'The pod answers',
      status === undefined ? 'The pod answers.' : `The pod answers with status ${status}.`,
      `To the pod, the request seems to come from ${came?.source}.`,
    ],
    back: (_, { sentAt, endsAt = sentAt, status }) => [
      'The answer goes back',
      'The answer goes back the same way.',
      `Connection tracking puts back every address that was changed. ${status === undefined ? 'The answer' : `Status ${status}`} arrives after ${durationText(endsAt - sentAt)}.`,
    ],
    fails: (_, { failure, end, tries }) => [
      end === 'refused' ? 'It is refused' : 'It gets no answer',
      failure === undefined ? '' : TEXT.failure(failure),
      tries > 1 ? TEXT.tries(tries) : '',
    ],
  },
);

/** What is said of one step of a request. */
export function stepText(step: Step, request: FollowedRequest): StepText {
  const [title, lead, note] = STEPS[step.what](step, request);
  // A proxy answers although its own request has failed.
  return [step.what === 'fails' && request.status !== undefined ? TEXT.toldStatus(request.status) : title, lead, note];
}
