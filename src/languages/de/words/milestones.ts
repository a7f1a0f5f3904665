import type { BeatText, Words } from '../../../words/language.ts';
import type { MilestoneFacts } from '../../../words/milestone-facts.ts';
import { reworded } from '../../../words/say.ts';
import { beat, several } from './grammar.ts';

const LACKS = {
  volume: 'Kein freies Volume passt in Größe, Klasse und Zugriffsart.',
  class: 'Kein freies Volume passt, und seine StorageClass gibt es nicht.',
  provisioner: 'Er wartet auf einen Provisioner, der hier nicht läuft.',
  provision: 'Der Provisioner kann das Volume nicht anlegen; die Events sagen, warum.',
} as const;

const BECAUSE = {
  missing: 'Einer seiner Claims fehlt oder wird gelöscht.',
  unbound: 'Sein Claim hat noch kein Volume.',
  elsewhere: 'Kein passender Node erreicht sein Volume.',
  taken: 'Sein Claim ist ReadWriteOncePod, und ein anderer Pod hat ihn.',
} as const;

const ONE: Words<MilestoneFacts, BeatText> = {
  'claim-wanted': ({ claim, size }) =>
    beat('Speicher angefordert', `Du willst ${size} Speicher: den Claim ${claim}.`, 'Er hat noch kein Volume.'),
  'claim-waits': ({ claim }) =>
    beat(
      'Der Claim wartet',
      `Der Claim ${claim} wartet auf seinen ersten Pod.`,
      'Sein Volume muss dort sein, wo der Pod läuft.',
    ),
  'claim-stuck': ({ claim, lacks }) => beat('Kein Volume', `Der Claim ${claim} bleibt Pending.`, LACKS[lacks]),
  'claim-node-chosen': ({ claim, node }) =>
    beat(
      'Ein Node für das Volume',
      `Der Scheduler wählt ${node} und notiert das am Claim ${claim}.`,
      'Der Pod wartet auf sein Volume.',
    ),
  'volume-made': ({ place, isDisk }) =>
    beat(
      'Ein Volume entsteht',
      isDisk
        ? `Die Cloud hat in ${place} eine Disk angelegt.`
        : `Der Hilfs-Pod des Provisioners hat auf ${place} einen Ordner angelegt.`,
      'Dafür steht jetzt ein PersistentVolume.',
    ),
  'claim-bound': ({ claim }) =>
    beat(
      'Der Claim ist gebunden',
      `Der Claim ${claim} und sein Volume sind aneinander gebunden.`,
      'Was Pods dort schreiben, überlebt sie.',
    ),
  'claim-grown': ({ claim, size }) =>
    beat('Das Volume wächst', `Das Volume von ${claim} ist auf ${size} gewachsen.`, 'Die Daten bleiben.'),
  'claim-lost': ({ claim }) =>
    beat('Der Claim ist verloren', `Der Claim ${claim} hat sein Volume verloren.`, 'Kein neuer Pod kann ihn nutzen.'),
  'claim-ending': ({ claim }) =>
    beat(
      'Der Claim soll gehen',
      `Der Claim ${claim} ist zum Löschen vorgemerkt.`,
      'Er bleibt, solange ein Pod ihn nutzt.',
    ),
  'volume-retained': ({ volume }) =>
    beat(
      'Das Volume ist freigegeben',
      `Das Volume ${volume} ist Released und behält seine Daten.`,
      'Kein Claim bekommt es, bis jemand claimRef entfernt.',
    ),
  'volume-deleted': ({ claim }) =>
    beat('Die Daten sind weg', `Das Volume von ${claim} ist samt Daten gelöscht.`, 'Seine Reclaim-Policy war Delete.'),
  'disk-attached': ({ node }) =>
    beat(
      'Disk angeschlossen',
      `Die Cloud hat eine Disk an ${node} angeschlossen.`,
      'Jetzt kann das Kubelet sie einhängen.',
    ),
  'disk-detached': ({ node }) =>
    beat(
      'Eine Disk ist frei',
      `Die Cloud hat eine Disk von ${node} getrennt.`,
      'Ein anderer Node ihrer Zone kann sie haben.',
    ),
  'disk-held': ({ pod }) =>
    beat(
      'Die Disk ist woanders',
      `${pod} wartet: Ein anderer Node hat seine Disk.`,
      'Ein stummer Node behält sie noch sechs Minuten, nachdem sein Pod weg ist.',
    ),
  'pod-lacks-storage': ({ pod, because }) =>
    beat('Kein Speicher, kein Node', `Der Scheduler kann ${pod} nicht platzieren.`, BECAUSE[because]),
  'pod-nominated': ({ pod, node }) =>
    beat(
      'Es wird Platz gemacht',
      `${pod} passt nirgends, hat aber Vorrang vor Pods auf ${node}.`,
      'Der Scheduler merkt den Node für ihn vor.',
    ),
  'pod-preempted': ({ pod, node, priority }) =>
    beat(
      'Ein Pod muss gehen',
      `Der Scheduler löscht ${pod} (Priorität ${priority}) und schafft Platz auf ${node}.`,
      'Das ist Preemption.',
    ),
  'room-taken': ({ pod, node }) =>
    beat('Jetzt ist Platz', `Auf ${node} ist jetzt Platz.`, `Der Scheduler gibt ihn ${pod}.`),
  'pod-displaced': ({ pod }) =>
    beat('Das Kubelet macht Platz', `Das Kubelet beendet ${pod}.`, 'Ein kritischer Pod braucht den Platz.'),
  'kind-added': ({ kind }) =>
    beat(
      'Ein neuer Typ',
      `Der API-Server kennt jetzt den Typ ${kind}.`,
      'Er prüft jedes solche Objekt gegen das Schema.',
    ),
  'kind-removed': ({ kind }) => beat('Ein Typ ist weg', `Der Typ ${kind} ist weg, mit all seinen Objekten.`),
  'custom-stored': ({ kind, name }) =>
    beat(
      'Gespeichert, mehr nicht',
      `${kind} ${name} erfüllt das Schema und wird gespeichert.`,
      'Darauf reagieren müsste ein Operator.',
    ),
  'api-availability': ({ group, isAvailable }) => {
    const state = isAvailable ? 'verfügbar' : 'nicht verfügbar';
    return beat(
      `API ${state}`,
      `Die API ${group} ist ${state}.`,
      `Hinter ihrem Service ist ${isAvailable ? 'ein' : 'kein'} Pod bereit.`,
    );
  },
};

export const MILESTONE_BEATS = reworded(ONE, (text, more) =>
  more > 0
    ? { ...text, rest: `${text.rest} Ebenso in ${several(more, 'einem weiteren Fall', 'weiteren Fällen')}.` }
    : text,
);

export const MILESTONES = reworded(ONE, ({ lead, rest }) => `${lead} ${rest}`.trim());
