import type { Lesson } from '../model/lessons/lesson.ts';
import { phrase } from './overlay.ts';

/** An embed can name a stop in its address, so the names that released lessons had still lead to their stops. */
const RENAMED: ReadonlyMap<string, string> = new Map([
  ['Three checks at the door', 'Three checks for every request'],
  ['The wish is kept', 'The desired state is stored'],
  ['Walls are a wish too', 'Isolation has to be declared'],
  ['You, and one door', 'You and the API server'],
  ['A wish, not an order', 'Desired state, not a command'],
  ['Wish for anything', 'Ask for anything'],
  ['Taking a wish back', 'Deleting a pod'],
  ['In by any door', 'In through any node'],
  ['From three copies to six', 'From three replicas to six'],
  ['News travels by itself', 'Changes arrive through watches'],
  ['Nobody calls anybody', 'Components never call each other'],
  ['Whoever was away catches up', 'After an outage'],
  ['The go-between', 'Between cluster and cloud'],
  ['Nobody was looking', 'While the controller is down'],
  ['The only memory', 'The only data store'],
  ['Who may read the memory?', 'Who talks to etcd?'],
  ['A pod with my name on it', 'Pods assigned to this node'],
  ['A pod without a place', 'A pod without a node'],
  ['Who is on the list?', 'Which pods are endpoints?'],
  ['Only those who are ready', 'Endpoints and readiness'],
  ['Pods on paper', 'Pods are created'],
  ['A place for each', 'Pods are scheduled'],
  ['From paper to process', 'From object to process'],
  ['The way in', 'Endpoints and rules'],
  ['Given up', 'Eviction'],
  ['Knocking at the wrong door', 'Ready, but refusing connections'],
  ['An der falschen Tür', 'Ready, but refusing connections'],
  ['La puerta equivocada', 'Ready, but refusing connections'],
  ['A die for each connection', 'A random pick for each connection'],
  ['Wer weg war, holt auf', 'After an outage'],
  ['Nur wer bereit ist', 'Endpoints and readiness'],
  ['Pods auf Papier', 'Pods are created'],
  ['Ein Platz für jeden', 'Pods are scheduled'],
  ['Vom Papier zum Prozess', 'From object to process'],
  ['Der Weg hinein', 'Endpoints and rules'],
  ['Aufgegeben', 'Eviction'],
  ['Quien faltó se pone al día', 'After an outage'],
  ['Solo los que están listos', 'Endpoints and readiness'],
  ['Pods en papel', 'Pods are created'],
  ['Un lugar para cada uno', 'Pods are scheduled'],
  ['Del papel al proceso', 'From object to process'],
  ['La entrada', 'Endpoints and rules'],
  ['Dados por perdidos', 'Eviction'],
]);

/** The index of a stop that is counted from 1, or named in English or in the page's language; -1 if there is none. */
export function indexOfStop({ stops }: Lesson, wanted: string | number): number {
  const given = stops.findIndex(({ name }, i) => name === wanted || i + 1 === Number(wanted));
  const current = phrase(RENAMED.get(`${wanted}`) ?? `${wanted}`);
  return given >= 0 ? given : stops.findIndex(({ name }) => name === current);
}
