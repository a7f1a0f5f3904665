import { OUTSIDE_PROGRAM } from '../../../model/machines/address.ts';
import { type Body, type ComponentDefinition, send } from '../../kernel/types.ts';

/**
 * Stands for a real program on the user's computer, such as a controller. It sends that program's requests, and whoever
 * connected the program listens for the answers.
 */
export const definition: ComponentDefinition<object, Body> = {
  component: OUTSIDE_PROGRAM,
  create: () => ({}),
  step: (_state, { body }) => ('relay' in body && body.server ? [send(body.server, body.relay)] : []),
  view: () => ({}),
};
