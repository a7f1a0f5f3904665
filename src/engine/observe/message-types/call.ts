import type { Call } from '../../../words/facts.ts';
import type { Body } from '../../kernel/types.ts';
import type { MessageType, MessageTypes } from './type.ts';

/** Rows for plain calls and their `…Response`s, whose names say all; `more` is what else holds for the calls. */
export function calls(names: readonly Call[], more: MessageType = {}): MessageTypes {
  return Object.fromEntries(
    names.flatMap((call) => [
      [call, { ...asked(call), ...more }],
      [`${call}Response`, answerTo(call)],
    ]),
  );
}

const asked = (call: Call): MessageType => ({
  means: ({ body }, who, whom) => ({ say: 'called', who, whom, call, of: subjectOf(body) }),
});

/** The answer to a call; `isYes` for a question that yes or no answers. */
export const answerTo = <B extends Body>(call: Call, isYes?: (body: B) => boolean): MessageType => ({
  means({ body }, who) {
    const { error } = body as { error?: unknown };
    const outcome = error ? { error: String(error) } : isYes && { isYes: isYes(body as B) };
    return { say: 'call-answered', who, call, ...outcome };
  },
});

/** The image or the name that a call is about. */
function subjectOf(body: Body): string | undefined {
  const { image, config } = body as { image?: unknown; config?: { name?: string } };
  return typeof image === 'string' ? image : config?.name;
}
