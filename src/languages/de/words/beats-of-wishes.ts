import type { WishFacts } from '../../../words/beat-facts.ts';
import type { BeatText, Words } from '../../../words/language.ts';
import { beat, by, listed, number, several, upper } from './grammar.ts';

export const NOTED = 'Der Wunsch ist notiert';
const ALL_NOTED = 'Die Wünsche sind notiert';
const KEPT = 'Der API-Server prüft den Wunsch, und etcd speichert ihn.';
const ALL_KEPT = 'Der API-Server prüft jeden Wunsch, und etcd speichert ihn.';

export const WISH_BEATS: Words<WishFacts, BeatText> = {
  'copies-wanted': ({ app, copies }) =>
    beat(NOTED, `Du willst ${several(copies, 'eine Kopie', 'Kopien')} von ${app}.`, KEPT),
  'apps-wanted': ({ apps, copies }) =>
    beat(ALL_NOTED, `Du willst ${number(apps)} Apps, insgesamt ${several(copies, 'einen Pod', 'Pods')}.`, ALL_KEPT),
  'pods-wanted': ({ pods, isGated }) =>
    beat(
      NOTED,
      `Du willst ${several(pods.length, `einen Pod: ${pods[0]}`, 'Pods')}.`,
      isGated ? 'Das Scheduling-Gate ist zu: Bis es aufgeht, sucht niemand einen Platz.' : KEPT,
    ),
  'everywhere-wanted': ({ app }) => beat(NOTED, `Du willst auf jedem Node eine Kopie von ${app}.`, KEPT),
  'copies-changed': ({ app, before, now }) =>
    beat(
      `${upper(number(now, 'eine'))} statt ${number(before)}`,
      `Du willst ${several(now, 'eine Kopie', 'Kopien')} von ${app} statt ${number(before)}.`,
      'Bisher ist nur die Zahl in etcd neu.',
    ),
  'version-changed': ({ app, image }) =>
    beat(
      'Neue Version gewünscht',
      `Du willst, dass ${app} mit ${image} läuft.`,
      'Bisher ist nur der Wunsch neu: Die Pods sind die alten.',
    ),
  'services-wanted': ({ services, ip, ready }) => {
    if (services.length > 1)
      return beat(
        `${upper(number(services.length))} Services`,
        `Du willst ${number(services.length)} Services:`,
        'Jeder ist ein Name für die Pods, die gerade dahinterstehen.',
      );
    const behind = `${ready === 0 ? 'Noch steht niemand' : upper(several(ready, 'ein Pod steht', 'Pods stehen'))} dahinter.`;
    return ip === undefined
      ? beat('Ein Name', `${services[0]} ist jetzt ein Name für mehrere Pods.`, behind)
      : beat('Eine Adresse', `Service ${services[0]} bekommt eine Adresse für all seine Pods: ${ip}.`, behind);
  },
  'objects-kept': ({ verb, kinds, names }) => {
    const what = by(names.length, `${kinds[0]} ${names[0]}`, listed(kinds));
    return verb === 'delete'
      ? beat('Gelöscht', `Du löschst ${what}.`, 'Was daraus entstanden ist, wird gleich aufgeräumt.')
      : beat(
          by(names.length, NOTED, ALL_NOTED),
          `Du ${verb === 'create' ? 'erstellst' : 'änderst'} ${what}.`,
          by(names.length, KEPT, ALL_KEPT),
        );
  },
  'pods-deleted': ({ pods, app, owner, isEviction }) =>
    beat(
      by(pods, 'Ein Pod soll gehen', 'Pods sollen gehen'),
      `Du ${isEviction ? 'räumst' : 'löschst'} ${owner === 'Pod' ? several(pods, `den Pod ${app}`, 'Pods') : `${several(pods, 'einen Pod', 'Pods')} von ${app}`}.`,
      owner === 'Node'
        ? 'Das ist nur das Abbild eines statischen Pods: Die Container laufen weiter.'
        : `${by(pods, 'Sein Kubelet beendet', 'Ihre Kubelets beenden')} die Container.`,
    ),
  'node-closed': ({ node, pods }) =>
    beat(
      `${node} ist gesperrt`,
      `Du sperrst ${node} für neue Pods (Cordon).`,
      pods === 0 ? '' : by(pods, 'Der eine dort bleibt.', `Die ${number(pods)} dort bleiben.`),
    ),
  'node-opened': ({ node }) =>
    beat(`${node} nimmt wieder Pods`, `Du gibst ${node} frei:`, 'Der Scheduler darf ihn wieder wählen.'),
  'nothing-changed': () => beat('Nichts ändert sich', 'Nichts ändert sich:', 'Alles ist schon so, wie du es willst.'),
};
