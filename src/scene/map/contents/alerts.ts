/** What is broken, and would not be seen otherwise. */

import { groupBy } from '../../../model/lists.ts';
import { componentOf } from '../../../model/machines/address.ts';
import type { ActiveFault } from '../../../model/state/faults.ts';
import { brokenText } from '../../../words/first-words.ts';
import { listed } from '../../../words/lists.ts';
import { shortPodName } from '../../kit/sheet/pods.ts';
import type { Sheet } from '../../kit/sheet/sheet.ts';
import { replicasOf } from '../../kit/status.ts';
import { AGENTS_OF_FAULTS } from '../../kit/wires.ts';
import { TEXT } from '../text.ts';
import { COMPONENT_NAMES, COMPONENTS, type Component, outageOf } from './components.ts';

export interface Alert {
  readonly id: string;
  readonly words: string;
  /** For where the words do not fit. It has only the end of a pod's generated name. */
  readonly short?: string;
  /** The id of the fault that its button heals. */
  readonly fault?: string;
}

/** The ids of the boxes that turn red during a fault, if they are drawn. */
function placesOf({ fault: { kind, target } }: ActiveFault): string[] {
  if (typeof target !== 'string') return [];
  if (kind === 'node-power-off') return [`node/${target}`, `plug/${target}`];
  if (kind === 'zone-outage') return [`zone/${target}`];
  const agent = AGENTS_OF_FAULTS[kind];
  if (agent !== undefined) return [`${agent}@${target}`];
  return kind === 'component-crash' ? [target, componentOf(target)] : [];
}

/** `isRed` says whether the box with an id is drawn, and shows that something is wrong with it. */
export function alertsOf({ state, focus }: Sheet, isRed: (id: string) => boolean): Alert[] {
  const earlier = focus.memory?.baseline?.faults ?? [];
  const faults = state.faults
    .filter((one) => one.since > state.now || !placesOf(one).some(isRed))
    .map(({ id, fault }) => {
      const said = (words: string): string => (earlier.includes(id) ? TEXT.ofStops(words) : words);
      const pod = `Pod/${fault.target}`;
      const short = state.object(pod) && said(brokenText({ fault: { ...fault, target: shortPodName(pod) } }));
      return { id: `fault/${id}`, words: said(brokenText({ fault })), short, fault: id };
    });
  const hasOwnAlert = (component: Component): boolean =>
    replicasOf(state, component).every(({ address }) =>
      state.faults.some(
        ({ fault }) => fault.kind === 'component-crash' && (fault.target === address || fault.target === component),
      ),
    );
  const down = COMPONENTS.filter((one) => outageOf(state, one) && !isRed(one) && !hasOwnAlert(one));
  // Without etcd, the others are only its victims.
  down.sort((one, other) => Number(other === 'etcd') - Number(one === 'etcd'));
  const outages = [...groupBy(down, (component) => outageOf(state, component))].map(([why, components]) => ({
    id: `outage/${components[0]}`,
    words: `${listed(components.map((one) => COMPONENT_NAMES[one]))}: ${why}`,
  }));
  return [...outages, ...faults];
}
