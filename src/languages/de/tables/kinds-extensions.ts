import type { Tables } from '../../tables.ts';

export const TABLES: Tables = {
  'kinds/extensions': {
    about: {
      definition:
        'Erweitert die API um einen Typ. Seine Objekte werden gegen ein Schema geprüft und gespeichert, bewirken aber nichts, bis ein Operator sie beobachtet.',
      custom:
        'Eine Custom Resource: ein Objekt, dessen Typ von einer CustomResourceDefinition stammt. Ohne Operator ist es nur ein Eintrag.',
      api: 'Übergibt eine API-Gruppe einem Server im Cluster: Der API-Server reicht ihre Anfragen an einen Service weiter.',
    },
    api: 'In der API',
    kind: 'Typ',
    group: 'Gruppe',
    scope: 'Geltung',
    versions: 'Versionen',
    version: (name, isServed, isStored) =>
      `${name}${isStored ? ' (in etcd)' : ''}${isServed ? '' : ' (nicht angeboten)'}`,
    objects: 'Objekte',
    fields: (version) => `Felder von spec in ${version}`,
    field: (type, isRequired, fallback) =>
      `${type}${isRequired ? ', Pflicht' : ''}${fallback === undefined ? '' : `, Standard ${fallback}`}`,
    any: 'beliebig',
    content: 'Inhalt',
    definedBy: 'Definiert von',
    servedBy: 'Zuständig',
    itself: 'der API-Server selbst',
  },
};
