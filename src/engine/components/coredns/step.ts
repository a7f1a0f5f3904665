import type { CoreDnsView } from '../../../model/views/addons.ts';
import { hasSynced, receive, startInformers } from '../../api/client/index.ts';
import type { Body, Step } from '../../kernel/types.ts';
import type { CoreDnsState } from './state.ts';

/** CoreDNS watches what its records are made of; questions reach it as packets. Source: coredns plugin/kubernetes. */
export const step: Step<CoreDnsState, Body> = ({ client }, message, env) =>
  message.body.type === 'start' ? startInformers(client, env) : (receive(client, message, env)?.effects ?? []);

export function view(state: CoreDnsState): CoreDnsView {
  return {
    synced: hasSynced(state.client),
    services: state.client.informers.services?.objects.size ?? 0,
    answered: state.answered,
  };
}
