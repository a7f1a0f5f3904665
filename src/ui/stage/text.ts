import english from '../../languages/en/diagram.json';
import { catalogue } from '../../words/catalogue.ts';

const MESSAGES = catalogue('diagram', english);

export const TEXT = {
  ...MESSAGES,
  // Lists are wordings of one thing, from long to short: the first that fits is shown.
  etcdIs: Object.values(MESSAGES.etcdIs),
  schedulerIs: Object.values(MESSAGES.schedulerIs),
  controllerManagerIs: Object.values(MESSAGES.controllerManagerIs),
  cloudIs: Object.values(MESSAGES.cloudIs),
  cloudNotInstalled: [MESSAGES.cloudNotInstalled.state, MESSAGES.cloudNotInstalled.effect] as const,
  notAsked: Object.values(MESSAGES.notAsked),
  apiserverIs: Object.values(MESSAGES.apiserverIs),
  loadBalancerIs: Object.values(MESSAGES.loadBalancerIs),
  isQuorum: Object.values(MESSAGES.isQuorum),
  memberHas: Object.values(MESSAGES.memberHas),
  memberBehind: Object.values(MESSAGES.memberBehind),
  memberLost: Object.values(MESSAGES.memberLost),
  usersHaveNobody: Object.values(MESSAGES.usersHaveNobody),
  usersCall: (whom: string) => Object.values(MESSAGES.usersCall).map((say) => say(whom)),
  usersWait: (whom: string) => Object.values(MESSAGES.usersWait).map((say) => say(whom)),
  usersAsked: (whom: string) => Object.values(MESSAGES.usersAsked).map((say) => say(whom)),
  entry: Object.values(MESSAGES.entry),
  entryDown: Object.values(MESSAGES.entryDown),
  rulesPick: Object.values(MESSAGES.rulesPick),
  noService: Object.values(MESSAGES.noService),
  usersAsk: (whom: string, from = 'outside') => [
    MESSAGES.usersAsk.long(whom, from.split('/').at(-1) ?? from),
    MESSAGES.usersAsk.short(whom),
  ],

  heldByCloud: MESSAGES.heldByCloud as Readonly<Partial<Record<string, string>>>,
  roles: MESSAGES.roles as Readonly<Partial<Record<string, string>>>,
  podsWithNode(pods: number, without: number): string {
    const { none, all, waiting, some } = MESSAGES.podsWithNode;
    if (pods === 0) return none;
    if (without === 0) return all(pods);
    return without === pods ? waiting(pods) : some(pods, without);
  },
  podsOf: (count: number, running: number) => (count === running ? MESSAGES.allPodsRun : MESSAGES.podsOf(running)),
  asked: (share: number) => MESSAGES.asked(Math.round(share * 100)),
  podsBehind: (ready: number, all: number) =>
    ready === all ? MESSAGES.podsBehind(all) : MESSAGES.podsReady(ready, all),
  listedReady: (ready: number, all: number) =>
    ready === all ? MESSAGES.allListedReady(all) : MESSAGES.listedReady(ready, all),
};
