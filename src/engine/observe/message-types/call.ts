import type { Call } from '../../../words/facts.ts';
import type { Body } from '../../kernel/types.ts';
import type { MessageType, MessageTypes } from './type.ts';

/** Rows for plain calls and their `…Response`s, whose names say all; `more` is what else holds for the calls. */
export function calls(names: readonly Call[], more: MessageType = {}): MessageTypes {
  return Object.fromEntries(
    names.flatMap((call): [string, MessageType][] => [
      [call, { ...asked(call), ...more }],
      [`${call}Response`, answerTo<Body>(call)],
    ]),
  );
}

const asked = (call: Call): MessageType => ({
  means: ({ body }, who, whom) => ({ say: 'called', who, whom, call, of: subjectOf(body) }),
});

/** The answer to a call; `isYes` for a question that yes or no answers. */
export const answerTo = <B extends Body>(call: Call, isYes?: (body: B) => boolean): MessageType<B> => ({
  means({ body }, who) {
    const error = 'error' in body && body.error;
    const outcome = error ? { error: String(error) } : isYes && { isYes: isYes(body) };
    return { say: 'call-answered', who, call, ...outcome };
  },
});

/** The image, the webhook or the name that a call is about. */
function subjectOf(body: Body): string | undefined {
  if ('image' in body && typeof body.image === 'string') return body.image;
  if (body.type === 'connect') return body.webhook;
  return body.type === 'runPodSandbox' || body.type === 'createContainer' ? body.config.name : undefined;
}
