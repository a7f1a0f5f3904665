import type { FaultFacts, FaultName, FaultValues } from '../../../words/facts.ts';
import type { FaultWords, Language, Words } from '../../../words/language.ts';
import { decimal, duration, listed, upper } from './grammar.ts';
import { capital, dem, der } from './speakers.ts';

const boots = (fault: FaultValues): string => `${targetOf(fault)} hat wieder Strom und fährt hoch.`;

export const FAULTS: Language['faults'] = {
  'node-power-off': {
    title: 'Strom abschalten',
    expect: 'Alles darauf stoppt sofort, und niemand im Cluster erfährt es: Nur die Nachrichten bleiben aus.',
    begun: (fault) => `${targetOf(fault)} hat keinen Strom.`,
    healed: boots,
  },
  'node-reboot': {
    title: 'Neu starten',
    expect: 'Seine Container sind weg; seine Pods bleiben an ihn gebunden und starten danach neu.',
    begun: (fault) => `${targetOf(fault)} startet neu.`,
    healed: boots,
  },
  'kubelet-stop': {
    title: 'Kubelet stoppen',
    expect: 'Die Container laufen weiter, aber niemand meldet sie oder sendet den Heartbeat des Nodes.',
    ...service('Das Kubelet'),
  },
  'runtime-stop': {
    title: 'containerd stoppen',
    expect: 'Container laufen weiter, aber das Kubelet kann keinen starten oder stoppen.',
    ...service('containerd'),
  },
  'kube-proxy-stop': {
    title: 'kube-proxy lahmlegen',
    expect: 'Seine Regeln bleiben und wirken; geänderten Endpoints folgen sie nicht.',
    ...crashing((fault) => `kube-proxy@${targetOf(fault)}`),
  },
  'component-crash': {
    title: 'Absturz',
    expect: 'Das Kubelet sieht den Container enden und startet ihn neu, bei weiteren Abstürzen immer später.',
    ...crashing(targetOf),
  },
  'component-slow': {
    title: 'Ausbremsen',
    expect: 'Alles geschieht wie bisher, nur später; wer mit Zeitlimit wartet, gibt auf und fragt erneut.',
    begun: (fault) => `${capital(named(targetOf(fault)))} tut alles ${duration(fault.ms)} später.`,
    healed: (fault) => `${capital(named(targetOf(fault)))} ist wieder so schnell wie zuvor.`,
  },
  partition: {
    title: 'Netz trennen',
    expect:
      'Gesendetes wartet und kommt verspätet an, wenn die Trennung kurz ist; nach 45 s geben beide Seiten ihre Verbindungen auf und arbeiten mit ihrem letzten Stand weiter.',
    begun: (fault) =>
      `Das Netz ${fault.oneWay ? oneWay(fault) : between(fault)} ist getrennt${fault.oneWay ? '; der Rückweg ist offen' : ''}.`,
    healed: (fault) => `Das Netz ${fault.oneWay ? oneWay(fault) : between(fault)} steht wieder.`,
  },
  'link-latency': {
    title: 'Netz ausbremsen',
    expect: 'Jede Nachricht kommt später, in derselben Reihenfolge; wer mit Zeitlimit wartet, gibt vielleicht auf.',
    begun: (fault) =>
      `Nachrichten ${between(fault)} brauchen je Richtung ${duration(fault.ms)}${fault.jitterMs ? ` bis ${duration(Number(fault.ms) + Number(fault.jitterMs))}` : ''} länger.`,
    healed: (fault) => `Nachrichten ${between(fault)} sind so schnell wie zuvor.`,
  },
  'message-drop': {
    title: 'Pakete verlieren',
    expect:
      'TCP wiederholt Verlorenes nach 0,2 s, dann 0,4 s und so weiter: Anfragen kommen spät und in Schüben. Nachrichten zwischen etcd-Mitgliedern gehen ganz verloren, und Raft sendet sie neu.',
    begun: (fault) => `${percent(fault.rate)} der Pakete ${between(fault)} gehen verloren.`,
    healed: (fault) => `Pakete ${between(fault)} gehen nicht mehr verloren.`,
  },
  'etcd-slow-disk': {
    title: 'Disk ausbremsen',
    expect:
      'Jedes Schreiben wartet auf die Disk. Ein langsamer Leader bremst den ganzen Cluster; ein langsamer Follower nicht, solange eine Mehrheit schnell ist.',
    begun: (fault) => `Die Disk von ${named(targetOf(fault))} braucht ${duration(fault.fsyncMs)} je fsync.`,
    healed: (fault) => `Die Disk von ${named(targetOf(fault))} ist so schnell wie zuvor.`,
  },
  'etcd-disk-loss': {
    title: 'Daten verlieren',
    expect:
      'Das Mitglied kommt nicht von selbst zurück: Die anderen wissen, dass es seine Zusagen vergessen hat. Man muss es entfernen und neu aufnehmen. Bei nur einem Mitglied ist der ganze Cluster vergessen.',
    begun: (fault) => `Die Daten von ${named(targetOf(fault))} sind weg.`,
  },
  'container-crash': {
    title: 'Container-Absturz',
    expect: 'Das Kubelet sieht ihn enden und startet ihn im selben Pod neu.',
    begun: (fault) => `Ein Container von ${targetOf(fault)} ist abgestürzt.`,
  },
  'container-oom': {
    title: 'RAM eines Containers erschöpfen',
    expect: 'Der Kernel des Nodes beendet ihn; das Kubelet startet ihn im selben Pod neu.',
    begun: (fault) => `Ein Container von ${targetOf(fault)} hat sein Speicherlimit überschritten und wurde beendet.`,
  },
  'image-pull-error': {
    title: 'Registry abschalten',
    expect: 'Was schon auf einem Node liegt, startet; was geladen werden muss, wartet und versucht es erneut.',
    begun: ({ target }) => `Die Registry ${target ? `liefert ${target}` : 'antwortet'} nicht.`,
    healed: ({ target }) => `Die Registry ${target ? `liefert ${target}` : 'antwortet'} wieder.`,
  },
  'probe-fail': {
    title: 'Probes scheitern lassen',
    expect: 'Das Kubelet handelt, wenn so viele in Folge gescheitert sind, wie die Probe vorgibt.',
    begun: (fault) => `${probes(fault)} scheitern.`,
    healed: (fault) => `${probes(fault)} melden wieder, was die Container antworten.`,
  },
  'clock-skew': {
    title: 'Uhr verstellen',
    expect:
      'Zeiten, die er in Objekte schreibt, sind falsch. Wartezeiten nicht: Leases und Timeouts misst jeder Prozess mit der eigenen Uhr.',
    begun: (fault) =>
      `Die Uhr von ${targetOf(fault)} geht ${duration(Math.abs(Number(fault.ms)))} ${Number(fault.ms) < 0 ? 'nach' : 'vor'}.`,
    healed: (fault) => `Die Uhr von ${targetOf(fault)} geht wieder richtig.`,
  },
  'cloud-vm-gone': {
    title: 'Maschine löschen',
    expect:
      'Sobald der Node vermisst wird, erfährt der Cloud-Controller, dass er nie zurückkommt, und löscht ihn, ohne fünf Minuten zu warten.',
    begun: (fault) => `Die Maschine ${targetOf(fault)} ist aus der Cloud verschwunden.`,
    healed: (fault) => `Die Cloud startet eine neue, leere Maschine namens ${targetOf(fault)}.`,
  },
  'cloud-route-gone': {
    title: 'Route löschen',
    expect:
      'Seine Pods und die anderer Nodes hören einander nicht, bis der Route-Controller, der alle 10 s nachsieht, eine neue bestellt hat.',
    begun: (fault) => `Die Cloud hat die Route zu den Pods von ${targetOf(fault)} verloren.`,
  },
  'cloud-api-error': {
    title: 'Cloud-API stören',
    expect:
      'Maschinen, Routen und Load Balancer laufen weiter, aber nichts lässt sich bestellen, ändern oder abfragen.',
    begun: ({ rate }) => `${rate === 1 ? 'Alle' : `${percent(rate)} der`} Aufrufe der Cloud-API scheitern.`,
    healed: () => 'Die Cloud-API funktioniert wieder.',
  },
  'cloud-api-slow': {
    title: 'Cloud-API ausbremsen',
    expect:
      'Adressen bleiben länger „pending“, neue Nodes behalten ihren Taint länger. Nach zwei Minuten gibt ein Controller auf und fragt erneut.',
    begun: ({ ms }) => `Die Cloud-API antwortet ${duration(ms)} später.`,
    healed: () => 'Die Cloud-API ist so schnell wie zuvor.',
  },
  'cloud-quota': {
    title: 'Cloud-Quota aufbrauchen',
    expect: 'Was es gibt, läuft weiter. Mehr lehnt die Cloud ab; das steht in den Events dessen, was wartet.',
    begun: ({ of }) => `Die Quota der Cloud${of ? ` (${of})` : ''} ist erschöpft.`,
    healed: () => 'Die Quota der Cloud reicht wieder.',
  },
  'cloud-lb-stop': {
    title: 'Load Balancer stoppen',
    expect: 'Seine Adresse verstummt, und Kubernetes merkt nichts: Pods bleiben bereit, NodePorts antworten weiter.',
    begun: (fault) => `${balancer(fault)} steht still.`,
    healed: (fault) => `${balancer(fault)} läuft wieder.`,
  },
  chaos: {
    title: 'Chaos',
    expect: 'Eine ausgewürfelte Störung nach der anderen: Jede wird angesagt, dauert eine Weile und vergeht.',
    begun: () => 'Ab und zu geht etwas anderes kaputt.',
    healed: () => 'Nichts geht mehr zufällig kaputt; was kaputt war, ist behoben.',
  },
};

const wordsFor = ({ kind }: FaultValues): FaultWords => FAULTS[kind as FaultName];
const begun = (fault: FaultValues): string => wordsFor(fault).begun(fault);

export const FAULT_NEWS: Words<FaultFacts> = {
  'fault-planned': ({ fault, inMs }) => `In ${decimal(inMs / 1000)} s: ${begun(fault)}`,
  'fault-called-off': ({ fault }) => `Abgesagt: ${begun(fault)}`,
  'fault-begun': ({ fault }) => begun(fault),
  'fault-explained': ({ fault }) => `${begun(fault)} ${wordsFor(fault).expect}`,
  'fault-impossible': ({ why }) => `Nicht ausgeführt: ${why}`,
  'fault-healed': ({ fault, comesBack, but }) => {
    if (but === 'same') return `Behoben, aber eine andere Störung bewirkt dasselbe: ${begun(fault)}`;
    const text = wordsFor(fault).healed?.(fault, comesBack) ?? '';
    return but === 'alike' ? `${text.slice(0, -1)}, soweit andere Störungen es zulassen.` : text;
  },
};

function service(name: string): Pick<FaultWords, 'begun' | 'healed'> {
  return {
    begun: (fault) => `${name} auf ${targetOf(fault)} ist gestoppt.`,
    healed: (fault, comesBack) =>
      `${name} auf ${targetOf(fault)} startet wieder${comesBack === 'after-power' ? ', sobald Strom da ist' : ''}.`,
  };
}

const RESTARTS: Readonly<Record<string, string>> = {
  'by-machine': 'wird von der Maschine neu gestartet',
  'by-kubelet': 'wird vom Kubelet neu gestartet',
  'after-kubelet': 'startet neu, sobald dort das Kubelet läuft',
};

function crashing(processOf: (fault: FaultValues) => string): Pick<FaultWords, 'begun' | 'healed'> {
  const who = (fault: FaultValues): string => capital(named(processOf(fault)));
  return {
    begun: (fault) =>
      fault.kind === 'kube-proxy-stop' || fault.stay === true || fault.forMs !== undefined
        ? `${who(fault)} ist ausgefallen und stürzt bei jedem Start ab.`
        : `${who(fault)} ist abgestürzt.`,
    healed: (fault, comesBack) =>
      `${who(fault)} stürzt nicht mehr ab und ${RESTARTS[comesBack ?? ''] ?? 'läuft wieder'}.`,
  };
}

export function targetOf({ target }: FaultValues): string {
  return [target].flat()[0] ?? '';
}

const named = (address: string): string => (address.includes('@') ? der(address) : address);

/** In the dative. */
const side = (addresses: FaultValues['target'] = '*'): string =>
  listed(
    [addresses].flat().map((one) => (one === '*' ? 'allem anderen' : one.includes('@') ? dem(one) : one)),
    Infinity,
  );

const between = ({ target, to }: FaultValues): string => `zwischen ${side(target)} und ${side(to)}`;
const oneWay = ({ target, to }: FaultValues): string => `von ${side(target)} zu ${side(to)}`;
const probes = (fault: FaultValues): string =>
  `Die ${fault.probe ? `${upper(`${fault.probe}`)}-` : ''}Probes von ${targetOf(fault)}`;
const balancer = ({ target }: FaultValues): string =>
  target ? `Der Load Balancer von ${target}` : 'Jeder Load Balancer der Cloud';
const percent = (rate: unknown): string => `${Math.round(Number(rate) * 100)} %`;
