/** The parts of the control plane, with their jobs in everyday words. */

import type { Sheet } from '../../kit/sheet/sheet.ts';
import { replicasOf } from '../../kit/status.ts';
import { COMPONENTS, type Component } from '../contents/components.ts';
import { componentPart, type Part } from '../contents/parts.ts';
import { type Trail, wantedBy } from './cards.ts';
import type { Cast } from './cast.ts';
import { PLAIN } from './text.ts';

export function plainParts(sheet: Sheet, cast: Cast, trail: Trail): Part[] {
  const isThere = (name: Component): boolean =>
    // Most clusters have no cloud, and an empty place would look like a fault.
    name !== 'cloud-controller-manager' || replicasOf(sheet.state, name).length > 0 || cast.isAskedFor(name);
  const parts = COMPONENTS.filter((name) => cast.has(name) && isThere(name)).map((name) =>
    plainPart(sheet, cast, trail, name),
  );
  const { program } = trail.cards[0]?.entry ?? {};
  if (program === undefined && !cast.has('kubectl')) return parts;
  const client: Part = {
    id: 'kubectl',
    name: program ?? PLAIN.you,
    mode: 'idle',
    icon: program === undefined ? 'terminal' : 'controller-manager',
    replicas: [],
    options: { label: program === undefined ? PLAIN.you : `${program}, ${PLAIN.outside}` },
  };
  return [client, ...parts];
}

function plainPart(sheet: Sheet, cast: Cast, trail: Trail, id: Component): Part {
  const part = componentPart(sheet, id, []);
  const { length: copies } = replicasOf(sheet.state, id);
  const { length: running } = replicasOf(sheet.state, id).filter((one) => one.running);
  const mode = copies === 0 ? 'absent' : running === 0 ? 'down' : 'idle';
  const whileUp = running < copies ? PLAIN.someRun(running, copies) : jobOf(sheet, cast, trail, id);
  const says = mode === 'idle' ? whileUp : PLAIN[mode];
  return {
    ...part,
    name: id === 'controller-manager' && !cast.isGrowing ? PLAIN.controllers : PLAIN.names[id],
    says,
    mode,
    copies,
    replicas: [],
    options: { ...part.options, label: `${PLAIN.names[id]}, ${says}` },
  };
}

/** The controllers have many jobs, and name their latest. */
function jobOf(sheet: Sheet, cast: Cast, { cards, isOfOutage }: Trail, id: Component): string {
  if (id !== 'controller-manager') return PLAIN.jobs[id];
  const latest = cards.findLast(({ writer }) => writer === id)?.entry;
  if (latest?.what === 'silent' || (latest?.what === 'endpoints' && isOfOutage)) return PLAIN.jobs[latest.what];
  const usual = cast.isGrowing ? PLAIN.jobs[id] : PLAIN.jobs.brief;
  if (latest?.what !== 'created' || cards.some(({ entry }) => entry?.what === 'running')) return usual;
  const wanted = wantedBy(sheet, latest.key);
  const cause = cards[0]?.entry;
  // A rollout, or a file with several apps, has no one number.
  const isOneCount = cause?.what !== 'applied' && (cause?.what !== 'wanted' || cause.count === wanted);
  return wanted === undefined || latest.count > wanted || !isOneCount
    ? usual
    : PLAIN.sees.count(wanted - latest.count, wanted);
}
