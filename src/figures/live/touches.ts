/** What the reader of an interactive figure can do in its picture. */

import { CHOSEN_PART } from '../../model/architecture.ts';
import { splitKey } from '../../model/objects/keys.ts';
import type { Act } from '../../model/protocol/act.ts';
import type { ClusterState } from '../../model/state/cluster-state.ts';
import { powerCutsOf } from '../../model/state/power-cuts.ts';
import type { Touch, TouchAct } from '../../scene/figure/film.ts';
import type { Box, Scene } from '../../scene/kit/scene.ts';
import { remove, scale } from '../../scene/kit/sheet/acts.ts';
import { TEXT } from '../text.ts';

export function touchesIn({ boxes }: Scene, state: ClusterState): Touch[] {
  const isChoice = ({ action }: Box): boolean => action?.do === 'choose' && action.name === CHOSEN_PART;
  // In the architecture, the reader only chooses.
  return (boxes.some(isChoice) ? boxes.filter(isChoice) : boxes).flatMap((box) => {
    const act = isChoice(box) ? (box.action as TouchAct) : actOf(box, state);
    if (act === undefined) return [];
    const { id, x, y, width, height } = box;
    const label = act.do === 'delete' ? TEXT.controls.deletePod(splitKey(act.key).name) : (box.label ?? id);
    return { id, label, act, area: [x, y, width, height].map(Math.round) };
  });
}

function actOf({ id, action, pods = [id] }: Box, state: ClusterState): TouchAct | undefined {
  if (action?.do === 'power' || action?.do === 'scale' || action?.do === 'heal') return action;
  if (action !== undefined && id.startsWith('plug/')) {
    const machine = id.slice('plug/'.length);
    return { do: 'power', machine, isOn: state.machine(machine)?.powered === false };
  }
  const [key = '', other] = pods;
  const pod = key.startsWith('Pod/') && other === undefined ? state.object(key) : undefined;
  return pod && !pod.metadata.deletionTimestamp ? { do: 'delete', key } : undefined;
}

export function actsOf(touch: TouchAct, state: ClusterState): Act[] {
  switch (touch.do) {
    case 'choose':
      return [];
    case 'delete':
      return [remove(touch.key)];
    case 'heal':
      return [{ act: 'heal', id: touch.id }];
    case 'power':
      return touch.isOn
        ? powerCutsOf(state, touch.machine).map(({ id }) => ({ act: 'heal', id }))
        : [{ act: 'inject', fault: { kind: 'node-power-off', target: touch.machine } }];
    case 'scale': {
      // Quick presses all come from the same picture, and each of them counts.
      const { spec } = (state.object(touch.key) ?? {}) as { spec?: { replicas?: number } };
      return [scale(touch.key, Math.max(0, (spec?.replicas ?? touch.replicas) + touch.by))];
    }
  }
}
