/** The hosts outside the cluster that a workload calls, in a line each below its card. */
import { unsetServersOf } from '../../../model/apps/missing-servers.ts';
import { outsideHostsOf } from '../../../model/apps/outside-calls.ts';
import { INK, SOFT } from '../../kit/colours.ts';
import { ground, INSET } from '../../kit/drawing/boxes.ts';
import { icon, row, SMALL, text } from '../../kit/drawing/row.ts';
import { bottom, rect } from '../../kit/geometry.ts';
import type { Box } from '../../kit/scene.ts';
import { sourceText } from './calls.ts';
import type { AppsContext } from './context.ts';
import { type Fragment, LINE_HEIGHT } from './figure.ts';
import { WORDS } from './text.ts';
import type { Unit } from './units.ts';

const MOST_HOSTS = 6;

export const outsideId = (owner: string, host: string): string => `outside/${owner}/${host}`;

export function withOutsideHosts({ store }: AppsContext, { id, object }: Unit, figure: Fragment): Fragment {
  const hosts = outsideHostsOf(store, object);
  const lines = hosts.map((one) => ({
    host: one.host,
    says: one.source.secret ? WORDS.call.hostInSecret(one.host) : one.host,
    label: WORDS.call.outside(sourceText(one)),
  }));
  for (const { name, source } of unsetServersOf(store, object))
    lines.unshift({ host: name, says: WORDS.call.noHost(name), label: WORDS.call.unset(name, source.text) });
  const rest = lines.length > MOST_HOSTS ? lines.splice(MOST_HOSTS - 1) : [];
  if (rest.length > 0)
    lines.push({ host: '', says: WORDS.namespace.more(rest.length), label: rest.map(({ says }) => says).join(', ') });
  const boxes = lines.map(({ host, says, label }, i): Box => {
    const area = rect(0, figure.height + 3 + i * (LINE_HEIGHT + 3), figure.width, LINE_HEIGHT);
    const words = [icon('arrow', SOFT, 12), icon('cloud', SOFT), text(says, { size: SMALL, colour: INK })];
    const marks = [ground(area, 10, INSET), ...row(7, area.width - 6, LINE_HEIGHT / 2, words, [], 3)];
    return { id: outsideId(id, host), layer: 'item', ...area, marks, label, tooltip: label };
  });
  return { ...figure, height: Math.max(figure.height, ...boxes.map(bottom)), boxes: [...figure.boxes, ...boxes] };
}
