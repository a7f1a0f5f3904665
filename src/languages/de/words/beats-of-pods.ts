import type { NodeShare, PodFacts } from '../../../words/beat-facts.ts';
import { clipped } from '../../../words/en/beats-of-pods.ts';
import type { BeatText, Words } from '../../../words/language.ts';
import { beat, by, count, listed, number, several, upper } from './grammar.ts';

export const POD_BEATS: Words<PodFacts, BeatText> = {
  'pods-made': ({ maker, pods, had, placed }) =>
    beat(
      `${upper(several(pods, 'ein Pod', 'Pods'))} auf Papier`,
      had > 0
        ? `Ein Controller zählt nach und erstellt ${by(pods, 'den fehlenden Pod', `die ${number(pods)} fehlenden Pods`)}.`
        : `Der ${maker}-Controller liest den Wunsch und erstellt ${several(pods, 'einen Pod', 'Pods')}.`,
      placed > 0
        ? `${upper(several(placed, 'einer hat', 'haben'))} schon einen Platz.`
        : `Noch gibt es ${by(pods, 'ihn', 'sie')} nur auf dem Papier.`,
    ),
  'pods-placed': ({ pods, nodes }) =>
    beat(
      `Ein Platz für ${by(pods, 'den', 'jeden')} Pod`,
      `Der Scheduler gibt ${by(pods, 'dem', 'jedem')} Pod einen Platz:`,
      `${placesOf(nodes, pods)}.`,
    ),
  'pods-unplaced': ({ pods, short }) =>
    beat(
      'Kein Platz',
      `Der Scheduler findet keinen Platz für ${several(pods, 'den Pod', 'Pods')}:`,
      `Kein Node ${short === undefined ? 'passt' : `hat genug ${RESOURCES[short] ?? short} frei`}. Also ${by(pods, 'wartet er', 'warten sie')}.`,
    ),
  'images-fetched': ({ nodes, images, why }) => {
    const what = images.length === 1 ? images[0] : 'die Images';
    if (why === 'again') return beat('Noch ein Versuch', `${kubelet(nodes, 'versucht')} erneut,`, `${what} zu laden.`);
    const title = 'Das Image wird geladen';
    return why === 'new'
      ? beat(title, `${kubelet(nodes, 'findet')} einen neuen Pod`, `und lässt ${what} laden.`)
      : beat(title, 'Noch ein Image ist nötig:', `Das Kubelet lässt ${what} laden.`);
  },
  'containers-started': ({ pods, nodes, isAddressed, wasFetched }) => {
    const start = by(pods, 'der Container startet', 'die Container starten');
    return isAddressed || wasFetched
      ? beat(
          upper(start),
          `${kubelet(nodes, 'findet')} einen neuen Pod.`,
          `${wasFetched ? 'Das Image wird geladen' : `${by(pods, 'Er', 'Jeder')} bekommt eine Adresse`}, und ${start}.`,
        )
      : beat(
          upper(start),
          `${by(nodes.length, 'Das', 'Jedes')} Kubelet lässt containerd ${pods > nodes.length ? 'die' : 'den'} Container starten,`,
          'denn das Image ist da.',
        );
  },
  'pods-ready': ({ pods, app, ready, wanted, updated, services }) => {
    const lists =
      services.length === 0
        ? ''
        : `${listed(services.map((name) => `Service ${name}`))} ${by(services.length, 'listet', 'listen')} jetzt ${by(pods, 'seine Adresse', 'ihre Adressen')}.`;
    if (updated !== undefined)
      return beat(
        `${upper(several(updated, 'ein neuer Pod', 'neue Pods'))} bereit`,
        updated === wanted && updated > pods
          ? `${upper(all(updated))} Pods der neuen Version sind bereit.`
          : upper(
              `${updated > pods ? 'noch ' : ''}${several(pods, 'ein Pod', 'Pods')} der neuen Version ${by(pods, 'ist', 'sind')} bereit.`,
            ),
        lists,
      );
    const isWhole = wanted !== undefined && ready >= wanted;
    const title = upper(`${isWhole && ready > 1 ? `${all(ready)} sind` : several(ready, 'ein Pod', 'Pods')} bereit`);
    if (pods >= ready && (wanted === undefined || isWhole))
      return beat(
        title,
        by(
          pods,
          'Das Kubelet meldet: Der Pod ist bereit.',
          `Die Kubelets melden: ${upper(all(pods))} Pods sind bereit.`,
        ),
        lists,
      );
    return beat(
      title,
      `${upper(several(pods, 'ein weiterer Pod ist', 'weitere Pods sind'))} bereit: ${app} hat jetzt ${isWhole ? all(ready) : `${number(ready, 'einen')}${wanted === undefined ? '' : ` von ${number(wanted)}`}`}.`,
      lists,
    );
  },
  'rules-written': ({ isEverywhere, service, ip, ready }) =>
    beat(
      ready === 0 ? `Kein Weg zu ${service}` : 'Die Adresse funktioniert',
      `Auf ${isEverywhere ? 'jedem Node' : 'den Nodes'} macht kube-proxy aus der Liste Regeln:`,
      `Wer ${ip ?? service} aufruft, ${ready === 0 ? 'wird abgewiesen' : `erreicht ${by(ready, 'diesen Pod', `einen der ${number(ready)}`)}`}.`,
    ),
  'pods-leaving': ({ pods, app, left, oldSet: isOld, isGone, services }) =>
    beat(
      podsDo(pods, 'endet', 'enden'),
      `${upper(isOld ? several(pods, 'ein alter Pod', 'alte Pods') : several(pods, 'ein Pod', 'Pods'))} von ${app} ${by(pods, 'endet', 'enden')}${left === 0 ? '' : `; ${several(left, 'einer bleibt', 'bleiben')}`}.`,
      services.length > 0
        ? by(
            pods,
            'Seine Adresse verlässt die Liste, während sein Container stoppt.',
            'Ihre Adressen verlassen die Liste, während ihre Container stoppen.',
          )
        : isGone
          ? by(pods, 'Sein Container ist gestoppt.', 'Ihre Container sind gestoppt.')
          : '',
    ),
  'pods-unready': ({ pods, node, services }) =>
    beat(
      `${podsDo(pods, 'ist', 'sind')} nicht bereit`,
      `${node === undefined ? podsDo(pods, 'gilt', 'gelten') : by(pods, 'Sein Pod gilt', `Seine ${number(pods)} Pods gelten`)} nicht mehr als bereit.`,
      services.length === 0
        ? ''
        : `Die ${by(pods, 'Adresse verlässt', 'Adressen verlassen')} die Liste, und die Regeln der Nodes folgen.`,
    ),
  'pods-given-up': ({ pods, node, made }) =>
    beat(
      `${podsDo(pods, 'wird', 'werden')} aufgegeben`,
      `${node ?? 'Der Node'} kam nicht zurück: ${by(pods, 'Sein Pod wird', `Seine ${number(pods)} Pods werden`)} aufgegeben.`,
      made === 0 ? '' : `Ein Controller erstellt ${several(made, 'einen neuen', 'neue')}.`,
    ),
  'pods-gone': ({ pods }) =>
    beat(
      by(pods, 'Der alte Pod ist weg', 'Die alten Pods sind weg'),
      `${by(pods, 'Der alte Pod ist', `Die ${number(pods)} alten Pods sind`)} endgültig weg:`,
      'Das Kubelet hat bestätigt, dass nichts übrig ist.',
    ),
  'pods-done': ({ pods, hasFailed, reason }) =>
    beat(
      hasFailed ? 'Ein Pod ist gescheitert' : 'Die Arbeit ist getan',
      `${podsDo(pods, 'ist', 'sind')} ${hasFailed ? `gescheitert${reason === undefined ? '' : ` (${reason})`}` : 'fertig'}.`,
      'Niemand startet die Container neu.',
    ),
  'image-missing': ({ image, pods }) =>
    beat(
      'Das Image fehlt',
      `Das Image ${image} lässt sich nicht laden.`,
      `${podsDo(pods, 'wartet', 'warten')}, und das Kubelet versucht es erneut.`,
    ),
  'probe-failed': ({ app, probe }) =>
    beat(
      `Die ${upper(probe)}-Probe scheitert`,
      `Das Kubelet fragt bei ${app} nach`,
      `und bekommt keine gute Antwort: Die ${upper(probe)}-Probe scheitert.`,
    ),
  'container-crashed': ({ app, exitCode, why, isRestarted }) =>
    beat(
      'Ein Container endet',
      why === 'probe'
        ? `Das Kubelet hat vergeblich gefragt und beendet den Container von ${app}.`
        : `Ein Container von ${app} ${why === 'memory' ? 'braucht zu viel RAM und wird beendet' : `endet mit Exit-Code ${exitCode}`}.`,
      isRestarted
        ? why === 'probe'
          ? 'Ein neuer startet im selben Pod.'
          : 'Das Kubelet startet ihn im selben Pod neu.'
        : '',
    ),
  'containers-restarted': ({ pods }) =>
    beat(
      'Die Container starten neu',
      `${by(pods, 'Der Pod ist', `Die ${number(pods)} Pods sind`)} noch da:`,
      'Das Kubelet startet die Container neu.',
    ),
  'starts-delayed': ({ app, reason }) =>
    reason === 'CrashLoopBackOff'
      ? beat(
          'Immer längere Pausen',
          `Der Container von ${app} endet immer wieder.`,
          `Also wartet das Kubelet vor jedem Start länger (${reason}).`,
        )
      : beat('Der Container startet nicht', `Der Container von ${app} kann nicht starten:`, `${reason}.`),
  'rollout-stuck': ({ app, ready, wanted }) =>
    beat(
      `${app} steckt fest`,
      `Das Deployment von ${app} meldet, dass zu lange nichts voranging.`,
      wanted === undefined ? '' : `Bereit: ${ready} von ${count(wanted, 'Pod')}.`,
    ),
  refused: ({ kind, quota, why }) =>
    quota === undefined
      ? beat('Abgelehnt', `Der API-Server lehnt ein ${kind}-Objekt ab:`, clipped(why))
      : beat(
          'Die Quota ist erschöpft',
          `Der API-Server lehnt weitere ${kind}s ab:`,
          `Mehr erlaubt die Quota ${quota} nicht.`,
        ),
  'rules-renewed': ({ nodes }) =>
    beat('Alle Regeln neu', `kube-proxy auf ${listed(nodes)} ist eben gestartet`, 'und schreibt alle Regeln neu.'),
  'set-made': ({ app, copies }) =>
    beat(
      'Ein ReplicaSet',
      `Der Deployment-Controller schreibt ein ReplicaSet für diese Version von ${app}:`,
      copies === 0 ? 'zunächst ohne Pods.' : `Es soll ${several(copies, 'einen Pod', 'Pods')} haben.`,
    ),
  'set-scaled': ({ app, before, now }) =>
    beat(
      `${now} statt ${before}`,
      `Der Deployment-Controller gibt einem ReplicaSet von ${app} eine neue Zahl:`,
      `${now} statt ${before}.`,
    ),
  'copies-counted': ({ app, available, wanted }) =>
    beat(
      `${available} von ${wanted}`,
      `Der Deployment-Controller zählt die Pods von ${app}:`,
      `${available} von ${wanted} verfügbar.`,
    ),
  'addresses-given': ({ addresses }) =>
    beat(
      `Eine Adresse für ${by(addresses.length, 'den', 'jeden')} Pod`,
      `Das Pod-Netz gibt ${by(addresses.length, 'dem', 'jedem')} Pod eine Adresse:`,
      `${listed(addresses)}.`,
    ),
  'endpoints-listed': ({ services, ready }) =>
    beat(
      `${ready === 0 ? 'Niemand' : upper(number(ready))} auf der Liste`,
      `Der EndpointSlice-Controller notiert, wer hinter ${listed(services)} steht:`,
      ready === 0 ? 'niemand, der bereit ist.' : `${several(ready, 'ein Pod', 'Pods')}.`,
    ),
  again: ({ pods, isReplacing }) =>
    pods > 0
      ? beat(
          'Einer nach dem anderen',
          by(pods, 'Der letzte folgt genauso:', `Die anderen ${number(pods)} folgen genauso, nacheinander:`),
          isReplacing ? 'Für jeden neuen Pod endet ein alter.' : 'Ein Pod wird erstellt, platziert und gestartet.',
        )
      : beat('Und so weiter', 'So geht es weiter:', 'ein Start, ein Ende und jedes Mal eine längere Pause.'),
  'only-retries': () =>
    beat(
      'Es kommt nichts Neues',
      'Ab hier passiert nichts Neues:',
      'Was gescheitert ist, wird erneut versucht, immer seltener.',
    ),
};

const RESOURCES: Readonly<Record<string, string>> = { cpu: 'CPU', memory: 'RAM' };

const all = (n: number): string => (n === 2 ? 'beide' : by(n, 'einen', `alle ${number(n)}`));

const podsDo = (pods: number, one: string, more: string): string =>
  upper(several(pods, `ein Pod ${one}`, `Pods ${more}`));

const kubelet = (nodes: readonly string[], verb: string): string =>
  `Auf ${several(nodes.length, `${nodes[0]}`, 'Nodes')} ${verb} das Kubelet`;

function placesOf(nodes: readonly NodeShare[], pods: number): string {
  const [first] = nodes;
  if (first === undefined) return '';
  if (nodes.length === 1) return by(pods, first.node, `alle auf ${first.node}`);
  const spread = `auf ${number(nodes.length)} Nodes`;
  if (nodes.every((share) => share.pods === first.pods)) return `je ${number(first.pods)} ${spread}`;
  return nodes.length > 3 ? spread : listed(nodes.map((share) => `${number(share.pods)} auf ${share.node}`));
}
