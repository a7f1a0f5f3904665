import english from '../../../languages/en/rules.json';
import { catalogue } from '../../../words/catalogue.ts';
import { anyOf } from '../../../words/lists.ts';

const MESSAGES = catalogue('rules', english);

export const TEXT = {
  ...MESSAGES,
  connectionsTo: (protocol: string, addresses: readonly string[], nodePort: number) =>
    MESSAGES.connectionsTo(
      protocol.toUpperCase(),
      anyOf([...addresses, ...(nodePort ? [MESSAGES.nodePort(nodePort)] : [])]),
    ),
};
