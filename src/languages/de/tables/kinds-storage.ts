import type { Tables } from '../../tables.ts';

export const TABLES: Tables = {
  'kinds/storage': {
    about: {
      claim:
        'Die Anforderung von Speicher, der Pods überlebt. Sie wird an ein PersistentVolume gebunden, und Pods hängen es über ihren Namen ein.',
      volume:
        'Ein Stück Speicher: ein Ordner auf einem Node, eine Freigabe oder eine Disk. Es dient jeweils einem Claim und behält seine Daten, wenn Pods gehen.',
      class:
        'Eine Sorte Disk, die man beim Namen anfordert: wer sie anlegt und was aus ihr wird, wenn niemand sie mehr beansprucht.',
      attachment:
        'Der Auftrag, eine Disk an einen Node anzuschließen, und ob das geschehen ist. Erst danach hängt das Kubelet sie ein.',
    },
    chain: 'Vom Pod zu den Daten',
    usedBy: 'Genutzt von',
    noPod: 'keinem Pod',
    claim: 'Claim',
    volume: 'Volume',
    volumes: 'Volumes',
    noneYet: 'fehlt noch',
    data: 'Daten',
    folderOn: 'ein Ordner auf',
    diskIn: 'eine Disk in',
    anyFolder: 'ein Ordner auf dem jeweiligen Node des Pods',
    otherStorage: 'außerhalb des Clusters',
    attachedTo: 'Hängt an',
    terms: 'Größe und Zugriff',
    asked: 'Angefordert',
    capacity: 'Kapazität',
    access: 'Zugriff',
    class: 'Klasse',
    afterwards: 'Nach dem Claim',
    provisioner: 'Provisioner',
    made: 'Gebunden wird',
    grows: 'Vergrößerbar',
    isDefault: 'Standardklasse',
    attached: 'Angeschlossen',
    modes: {
      ReadWriteOnce: 'ReadWriteOnce: ein Node',
      ReadWriteOncePod: 'ReadWriteOncePod: ein Pod',
      ReadWriteMany: 'ReadWriteMany: viele Nodes',
      ReadOnlyMany: 'ReadOnlyMany: viele Nodes lesen',
    },
    policies: {
      Delete: 'Delete: Daten sind weg',
      Retain: 'Retain: Daten bleiben',
      Recycle: 'Recycle: wird neu angeboten',
    },
    bindings: { Immediate: 'sofort', WaitForFirstConsumer: 'wenn ein Pod es braucht' },
    waitsForPod: 'Er wartet auf seinen ersten Pod, damit das Volume dort entsteht, wo der läuft. Das ist kein Fehler.',
    beingMade: (node) => `Ein Volume für ${node} wird angelegt.`,
    protected: 'Er wurde gelöscht, bleibt aber, solange ein Pod auf einem Node ihn nutzt.',
    released: 'Sein Claim ist weg, aber noch eingetragen. Kein anderer bekommt es, bis spec.claimRef entfernt ist.',
    unbound: 'Ungebundene Volumes',
    ofClass: (name) => (name ? `Klasse ${name}` : 'ohne Klasse'),
    outlives: 'überlebt den Pod',
    goesWithPod: 'geht mit dem Pod',
    staysOnNode: 'bleibt auf dem Node',
  },
};
