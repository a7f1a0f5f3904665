/** The switch on a component, with which the reader of a lesson stops it and starts it again. */

import type { Fault } from '../../../model/cluster.ts';
import { componentOf, hostOf } from '../../../model/machines/address.ts';
import type { Act } from '../../../model/protocol/act.ts';
import { BAD, INK, SURFACE } from '../../kit/colours.ts';
import { centre, type Rect, rect, right } from '../../kit/geometry.ts';
import { doing } from '../../kit/sheet/acts.ts';
import { disc, icon } from '../../kit/sheet/marks.ts';
import type { Sheet } from '../../kit/sheet/sheet.ts';
import { SWITCH } from '../measures.ts';
import { TEXT } from '../text.ts';

const PREFIX = 'switch/';

const ON_NODES: Readonly<Partial<Record<string, Fault['kind']>>> = {
  kubelet: 'kubelet-stop',
  containerd: 'runtime-stop',
  'kube-proxy': 'kube-proxy-stop',
};

export interface Switched {
  /** The id of the component's box. */
  readonly id: string;
  readonly name: string;
  readonly address: string;
}

/** Puts a switch at the right end of a component's name plate, if it is offered, and returns what is left of the plate. */
export function addSwitch(sheet: Sheet, { id, name, address }: Switched, plate: Rect): Rect {
  if (!sheet.isAskedFor(PREFIX + id)) return plate;
  const stop = faultFor(address);
  const active = sheet.state.faults.filter(({ fault }) => fault.kind === stop.kind && fault.target === stop.target);
  const isOn = active.length === 0;
  const acts: Act[] = isOn ? [{ act: 'inject', fault: stop }] : active.map((one) => ({ act: 'heal', id: one.id }));
  const label = isOn ? TEXT.plane.switchOff(name) : TEXT.plane.switchOn(name);
  const area = rect(right(plate) - SWITCH, centre(plate).y - SWITCH / 2, SWITCH, SWITCH);
  const drawing = [
    disc(centre(area), 13, isOn ? { fill: INK } : { fill: SURFACE, stroke: BAD, strokeWidth: 2 }),
    icon(centre(area), 'power', 18, isOn ? SURFACE : BAD),
  ];
  sheet.add(PREFIX + id, drawing, { area, layer: 'control', label, tooltip: label, action: doing(acts) });
  return { ...plate, width: plate.width - SWITCH + 6 };
}

function faultFor(address: string): Fault {
  const kind = ON_NODES[componentOf(address)];
  return kind ? { kind, target: hostOf(address) } : { kind: 'component-crash', target: address, stay: true };
}
