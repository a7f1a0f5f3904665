import english from '../../../languages/en/inspector/etcd.json';
import { catalogue } from '../../../words/catalogue.ts';

const MESSAGES = catalogue('inspector/etcd', english);

export const ETCD = {
  ...MESSAGES,
  roles: MESSAGES.roles as Readonly<Record<string, string>>,
  evenNow: (voters: number) => MESSAGES.evenNow(voters, voters - 1),
};
