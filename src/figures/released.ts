/**
 * The first releases gave add-ons only to pictures and to figures with `users`, and the usual users only to pictures. A
 * text does not say when it was written. So a figure that may be that old goes without them wherever they could change
 * the outcome of what its author has scripted.
 */
import { scalarsIn } from '../model/api/unvalidated.ts';
import { allSteps, awaitedBy, sendsUsers, sleepMsOf } from '../model/figures/actions.ts';
import { isPlayable } from '../model/figures/controls.ts';
import type { Figure } from '../model/figures/figure.ts';
import { hasKind, kubectlCalls, type Parsed, wordsOf } from '../model/figures/parsed.ts';
import type { Condition } from '../model/steps/conditions.ts';
import { isIdea } from '../model/view-addresses.ts';

/** Requests throughout a longer sleep would take most of the work that a figure is allowed. */
const LONGEST_SLEEP_MS = 600_000;
const SENDS_REQUESTS = /\b(curl|wget|ab|hey)\b/;
/** The result of a command with such a word depends on the requests that a cluster gets, or on its add-ons. */
const INSPECTS = /\b(logs|top|conntrack|ingress-nginx|ingressclass)\b/i;

interface Source {
  readonly manifests: Parsed;
  readonly actions: Parsed;
  /** It has `layers`, or names the map in `view` or `show`, which the first releases refuse. */
  readonly asksForMap: boolean;
}

/** The fields that take the place of today's defaults. Those that the author has written stay. */
export function extrasOfOlderFigure(figure: Figure, source: Source): Partial<Pick<Figure, 'install' | 'users'>> {
  const { view, layers, show, keys, users = [], contents } = figure;
  const hasOwnUsers = keys.includes('users') || allSteps(figure).some(sendsUsers);
  if (view === undefined ? hasOwnUsers : isIdea(view)) return {};
  if (layers === undefined || !show.includes('users')) return { install: [] };
  if (isPlayable(figure) || source.asksForMap || !couldNotice(figure, source)) return {};
  // A Gateway cannot even be applied without its add-on.
  return { install: contents.addOns.filter((name) => name === 'gateway-api'), users };
}

function couldNotice(figure: Figure, { manifests, actions }: Source): boolean {
  const steps = allSteps(figure);
  if (steps.length === 0 && figure.until === undefined) return false;
  const conditions = [...awaitedBy(figure), ...(figure.counter ? [figure.counter] : [])];
  const scripted = [...wordsOf(actions), ...scalarsIn([actions.documents, conditions]).map(String)];
  const countsRequests = conditions.some(({ requests }) => requests !== undefined);
  const senders = countsRequests ? [...scripted, ...scalarsIn(manifests.documents).map(String)] : scripted;
  return (
    [manifests, actions].some((one) => hasKind(one, 'HorizontalPodAutoscaler')) ||
    kubectlCalls(actions, 'autoscale').length > 0 ||
    scripted.some((word) => INSPECTS.test(word)) ||
    conditions.some(seesAddOns) ||
    senders.some((word) => SENDS_REQUESTS.test(word)) ||
    steps.reduce((ms, step) => ms + (sleepMsOf(step) ?? 0), 0) > LONGEST_SLEEP_MS
  );
}

const seesAddOns = ({ output, objects, namespace }: Condition): boolean =>
  output !== undefined || objects === 'Ingress' || namespace === '*';
