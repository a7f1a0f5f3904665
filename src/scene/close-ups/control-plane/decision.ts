/** One scheduling decision: each node's filter verdict and total score, and the best nodes' scores by plugin. */
import type { NodeDecision, SchedulingDecision } from '../../../model/views/scheduler.ts';
import { BRAND, FAINT, GOOD, INK, SOFT, WIRE } from '../../kit/colours.ts';
import { rule } from '../../kit/drawing/boxes.ts';
import { either, type Item, icon, optional, row, space, title } from '../../kit/drawing/row.ts';
import { bottom, type Rect, right } from '../../kit/geometry.ts';
import type { Mark } from '../../kit/scene.ts';
import { LINE, type Line, linesIn, mono, type Panel, remark, sentence, small } from './lines.ts';
import { WORDS } from './text.ts';

const SAID = WORDS.scheduler;
const MOST_SPOKEN = 12;

export function decisionPanel(decision: SchedulingDecision | undefined): Panel {
  const { nodes = [], node: winner } = decision ?? {};
  if (nodes.length === 0) {
    const why = decision === undefined ? SAID.noDecision : (decision.message ?? SAID.forgotten);
    return { name: SAID.filter, says: [why], content: (room) => linesIn(room, sentence(why, room.width)) };
  }
  const fitting = nodes.filter(({ filter }) => filter.ok);
  const ranked = fitting.sort(
    (one, other) =>
      Number(other.node === winner) - Number(one.node === winner) || (other.total ?? 0) - (one.total ?? 0),
  );
  const fit = SAID.fit(ranked.length, nodes.length);
  return {
    name: SAID.filter,
    note: [remark(fit), space(12), title(SAID.score, 13)],
    says: [fit, ...[...ranked, ...nodes.filter(({ filter }) => !filter.ok)].slice(0, MOST_SPOKEN).map(nodeText)],
    content(room) {
      const lines = nodeLines(nodes, ranked, winner, room);
      const high = room.height >= lines.length * 24 + 130 ? 24 : LINE;
      const end = room.y + lines.length * high + 8;
      return [...linesIn(room, lines, high), ...scoreTable(ranked, { ...room, y: end, height: bottom(room) - end })];
    },
  };
}

const reasonOf = ({ filter }: NodeDecision): string =>
  filter.ok ? SAID.fits : filter.reasons.map((reason) => reason.replace(/^node\(s\) /, '')).join(', ');

function nodeText(one: NodeDecision): string {
  const scores = Object.entries(one.scores ?? {}).map(([plugin, { weighted }]) => `${plugin} ${weighted}`);
  const detail = one.filter.ok ? scores.join(' + ') : one.filter.plugin;
  return `${one.node}: ${reasonOf(one)}${one.total === undefined ? '' : `, ${one.total}`}${detail && ` (${detail})`}`;
}

/** Every node by its name. Where they are too many: the best ones, and the others counted by their reason. */
function nodeLines(
  nodes: readonly NodeDecision[],
  ranked: readonly NodeDecision[],
  winner: string | undefined,
  room: Rect,
): Line[] {
  const most = Math.floor(room.height / LINE);
  const best = Math.max(1, ...ranked.map(({ total = 0 }) => total));
  const column = Math.min(
    room.width * 0.42,
    Math.max(...nodes.slice(0, 50).map(({ node }) => small(node, { isBold: true }).width)),
  );
  const named = (name: string, style: object): Item => {
    const item = small(name, { isName: true, ...style });
    return { ...(item.cut?.(column) ?? item), width: column, cut: undefined };
  };
  const refused = (name: string, one: NodeDecision): Line => ({
    left: [
      icon('cross', FAINT, 11),
      named(name, {}),
      small(reasonOf(one), { colour: SOFT }),
      !one.filter.ok && optional(1, small(`(${one.filter.plugin})`)),
    ],
  });
  const lineOf = (one: NodeDecision): Line => {
    if (!one.filter.ok) return refused(one.node, one);
    const wins = one.node === winner;
    const isTie = wins && ranked[1]?.total === one.total && one.total !== undefined;
    const score =
      one.total === undefined
        ? [optional(1, small(SAID.onlyOne))]
        : [
            bar(one.total / best, room.width * 0.22, wins),
            mono(`${one.total}`, { colour: wins ? BRAND : SOFT, isBold: wins }),
          ];
    return {
      left: [
        icon('check', GOOD, 11),
        named(one.node, { colour: INK, isBold: true }),
        optional(2, small(isTie ? SAID.tie : SAID.fits, { colour: SOFT }), small(SAID.fits, { colour: SOFT })),
      ],
      right: score,
      isLit: wins,
    };
  };
  if (nodes.length <= most)
    return [...nodes].sort((one, other) => one.node.localeCompare(other.node, 'en', { numeric: true })).map(lineOf);
  const byReason = new Map<string, NodeDecision[]>();
  for (const one of nodes)
    if (!one.filter.ok) byReason.get(reasonOf(one))?.push(one) ?? byReason.set(reasonOf(one), [one]);
  const groups = [...byReason.values()].map(([one, ...rest]) =>
    refused(rest.length > 0 ? SAID.nodes(rest.length + 1) : (one as NodeDecision).node, one as NodeDecision),
  );
  const shown = ranked.slice(0, Math.max(1, Math.min(6, most - groups.length - 1)));
  const others = ranked.length - shown.length;
  const rest = { left: [icon('check', GOOD, 11), named(WORDS.more(others), { colour: SOFT })] };
  return [...shown.map(lineOf), ...(others > 0 ? [rest] : []), ...groups];
}

/** Bars start at zero. */
const bar = (share: number, width: number, wins: boolean): Item => ({
  width,
  draw: (x, y) => [
    { type: 'rect', x, y: y - 4, width: width * share, height: 8, radius: 3, fill: wins ? BRAND : WIRE },
  ],
});

/** Plugins that tell the nodes apart come first. */
function scoreTable(ranked: readonly NodeDecision[], room: Rect): Mark[] {
  const cell = room.width >= 380 ? 92 : 78;
  const best = ranked.slice(0, Math.max(1, Math.min(3, Math.floor((room.width - 150) / cell))));
  const scoresOf = (plugin: string): number[] => best.map(({ scores }) => scores?.[plugin]?.weighted ?? 0);
  const spread = (plugin: string): number => Math.max(...scoresOf(plugin)) - Math.min(...scoresOf(plugin));
  const plugins = Object.keys(best[0]?.scores ?? {}).sort((one, other) => spread(other) - spread(one));
  if (plugins.length === 0 || room.height < 2 * LINE + 4) return [];
  const inCell = (item: Item): Item => {
    const cut = item.cut?.(cell - 6) ?? item;
    return { width: cell - 5, draw: (x, y) => cut.draw(x + cell - 5 - cut.width, y) };
  };
  const heading = row(
    room.x,
    right(room),
    room.y + 12,
    [small(SAID.byPlugin, { colour: INK, isBold: true })],
    best.map(({ node }) => inCell(small(node, { isName: true }))),
    5,
  );
  const lines = plugins.map((plugin): Line => {
    const colour = spread(plugin) > 0 ? INK : FAINT;
    const name = either(1, small(plugin, { colour }), small(plugin.replace('NodeResources', '…'), { colour }));
    return { left: [name], right: scoresOf(plugin).map((score) => inCell(mono(`${score}`, { colour }))) };
  });
  const below = { ...room, y: room.y + LINE + 4, height: room.height - LINE - 4 };
  const fitting = Math.floor(below.height / LINE);
  const shown =
    lines.length <= fitting
      ? lines
      : [...lines.slice(0, fitting - 1), { left: [small(WORDS.more(lines.length - fitting + 1))] }];
  return [rule(room.x, right(room), room.y), ...heading, ...linesIn(below, shown)];
}
