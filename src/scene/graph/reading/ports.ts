/** Which of a Service's ports a card names. */
import type { Service, ServicePort } from '../../../model/api/generated/types.ts';
import { dataServerAt } from '../../../model/apps/known-images.ts';
import { chosenNodePorts } from '../../../model/dump/written.ts';

export const MOST_PORTS = 2;

/** Grafana's servers call their main port `http-metrics`. */
const SIDE_PORT = /(?<!^http-)metric|prom|monitor|health|probe|debug|pprof|jmx|gossip|member|epmd|^dist$|raft|peer/;

/** Those that are called come first, then well-known ones. Those for metrics and the like are only counted, unless there is no other. */
export function portsOf({ spec }: Service, called: readonly (number | undefined)[] = [], most = MOST_PORTS): string {
  // An import gives this name to the port of a stand-in that it knows nothing about.
  const ports = (spec.ports ?? []).filter(({ name }) => name !== 'guessed');
  const main = ports.filter(({ name = '', port }) => called.includes(port) || !SIDE_PORT.test(name));
  const rankOf = ({ name, port }: ServicePort): number =>
    [
      called.includes(port),
      port === 80 || port === 443,
      dataServerAt({ port }) !== undefined,
      name === 'http',
      true,
    ].indexOf(true);
  const numbersOf = (some: readonly ServicePort[]): number[] => [...new Set(some.map(({ port }) => port))];
  const ranked = (main.length > 0 ? main : ports).toSorted((a, b) => rankOf(a) - rankOf(b));
  return listed(numbersOf(ranked).slice(0, most), numbersOf(ports).length);
}

const listed = (shown: readonly number[], count: number): string =>
  shown.map((port) => `:${port}`).join(' ') + (count > shown.length ? ` +${count - shown.length}` : '');

/** With the numbers that the manifest names. One that the model has picked would be another in a real cluster. */
export function nodePortText(service: Service, most = MOST_PORTS): string {
  const { ports = [] } = service.spec;
  const chosen = chosenNodePorts(service);
  return chosen.length > 0 ? `NodePort ${listed(chosen.slice(0, most), ports.length)}` : 'NodePort';
}
