/** The users and add-ons that a figure gets without asking must not change the outcome of what its author has scripted. */
import { controlActions, isPlayable } from '../model/figures/controls.ts';
import type { Figure } from '../model/figures/figure.ts';
import { isIdea } from '../model/view-addresses.ts';
import { addOnsFor } from '../scene/figure/add-ons.ts';
import { sleepMsOf } from './commands.ts';

/** Requests throughout a longer sleep would take most of the work that a figure is allowed. */
const LONGEST_SLEEP_MS = 600_000;
const ASKS_FOR_MAP = /^(layers *:|(view|show) *:(.|\n[ -])*(?<![\w/-])map\b)/m;
const SENDS_REQUESTS = /\b(curl|wget|ab|hey)\b/;
/** Commands whose result depends on the requests that a cluster gets, or on its add-ons. */
const INSPECTS = /\b(logs|top|conntrack|ingress-nginx|ingressclass)\b/i;

/** `figure` is as its author wrote it. Its `users` stay undefined if it is to get the usual ones. */
export function extrasOf(figure: Figure): Pick<Figure, 'install' | 'users'> {
  const { text, files, view, layers, show, users } = figure;
  const all = [text, ...Object.values(files)].join('\n');
  const install = addOnsFor(all);
  if (view === undefined ? /\busers:/.test(text) : isIdea(view)) return { install, users };
  if (layers === undefined || !show.includes('users')) return { install: [], users };
  if (isPlayable(figure) || ASKS_FOR_MAP.test(text) || !couldNotice(figure, all)) return { install, users };
  // A Gateway cannot even be applied without its add-on.
  return { install: install.filter((name) => name === 'gateway-api'), users: users ?? [] };
}

function couldNotice(figure: Figure, all: string): boolean {
  const { prepare, run = [], switches, task, until, counter, captions } = figure;
  const ofSwitches = switches.flatMap((toggle) => toggle.prepare ?? []);
  const actions = [...prepare, ...ofSwitches, ...run, ...controlActions(figure), ...(task?.solution ?? [])];
  if (actions.length === 0 && until === undefined) return false;
  const script = JSON.stringify([actions, until, task?.until, counter, captions.map(({ when }) => when)]);
  return (
    /HorizontalPodAutoscaler|kubectl autoscale/.test(all) ||
    INSPECTS.test(script) ||
    /"output":|"objects":"Ingress"|"namespace":"\*"/.test(script) ||
    SENDS_REQUESTS.test(script.includes('"requests":') ? all : script) ||
    actions.reduce((ms, action) => ms + (sleepMsOf(action) ?? 0), 0) > LONGEST_SLEEP_MS
  );
}
