/** A controller manager with one of its controllers open, and a button for each of the others. */
import { componentOf } from '../../../model/machines/address.ts';
import { splitKey } from '../../../model/objects/keys.ts';
import { operatorsIn } from '../../../model/operators.ts';
import { viewOf } from '../../../model/views/components.ts';
import { aboutController } from '../../kit/about-controller.ts';
import { BRAND, INK, mix, SOFT } from '../../kit/colours.ts';
import { controllerOfKind, controllerPart } from '../../kit/controllers.ts';
import { CARD, ground } from '../../kit/drawing/boxes.ts';
import { centred, icon, title } from '../../kit/drawing/row.ts';
import { bottom, clamp, type Rect, rect } from '../../kit/geometry.ts';
import type { Action, Box } from '../../kit/scene.ts';
import { foremost, replicasOf } from '../../kit/status.ts';
import { TEXT } from '../../kit/text.ts';
import { cardBoxes } from './card.ts';
import type { Context } from './context.ts';
import type { ComponentArea } from './layout.ts';
import { small } from './lines.ts';
import { loopBoxes } from './loop.ts';
import { WORDS } from './text.ts';

export type Manager = 'controller-manager' | 'cloud-controller-manager';

const CHIP = 24;
const CHIP_GAP = 4;
const MOST_ROWS = 2;
/** The loop takes this height before the buttons get a second row, and never more than the other. */
const LOOP_HEIGHT = 290;
const MOST_LOOP_HEIGHT = 420;

export function controllersBoxes(context: Context, place: ComponentArea, part: Manager): Box[] {
  const process = foremost(replicasOf(context.state, part));
  const { controllers: builtIn = [], leading } = viewOf(process, part) ?? {};
  // They run in pods of their own, but their loop is the same.
  const operators = new Map(
    (part === 'controller-manager' ? operatorsIn(context.state) : []).map((one) => [operatorId(one.address), one]),
  );
  const controllers = [...[...operators.keys()].map((name) => ({ name })), ...builtIn];
  const names = controllers.map(({ name }) => name);
  const name = chosenController(context, part, names);
  const operator = operators.get(name ?? '');
  const called = name === undefined ? '' : TEXT.controllers.named(aboutController(name).name);
  const heading = operator ? WORDS.loop.operator(operator.view.name) : called;
  return cardBoxes(context, place, {
    part,
    summary: leading ? heading : TEXT.replica.standby,
    note: leading ? [icon('next', SOFT, 12), title(heading, 14, context.roles.acts(part) ? BRAND : INK)] : [],
    inside(room) {
      const own = controllers.find((one) => one.name === name);
      if (process === undefined || own === undefined) return [];
      const rows = clamp(Math.floor((room.height - LOOP_HEIGHT) / (CHIP + CHIP_GAP)), 1, MOST_ROWS);
      const pages = pagesOf(names, room.width, rows);
      const taken = Math.min(rows, Math.max(...pages.map(({ length }) => length))) * (CHIP + CHIP_GAP);
      const ring = { ...room, height: Math.min(MOST_LOOP_HEIGHT, room.height - taken - 4) };
      const chips = chipBoxes(context, part, pages, own.name, { ...room, y: bottom(ring) + 8 });
      return [...loopBoxes(context, part, (operator ?? process).address, own, ring), ...chips];
    },
  });
}

const operatorId = (address: string): string => address.split(':', 2).join(':');

/** Tells the steps apart, so that the reader's choice holds until the story names another controller. */
const stepId = ({ focus }: Context): number => focus.step?.messages[0]?.id ?? 0;

function chosenController(context: Context, part: Manager, names: readonly string[]): string | undefined {
  const { state, focus, about } = context;
  const { step, selection, choices } = focus;
  const [chosenAt, chosen] = choices?.[part]?.split(' ') ?? [];
  const own = step?.messages.filter(({ from, actor }) => actor !== undefined && componentOf(from) === part) ?? [];
  const { actor, label = '' } = own.findLast(({ sentAt }) => sentAt <= state.now) ?? own[0] ?? {};
  // Several controllers share this service account, and only one of them deletes pods.
  const evicts = actor === 'node-controller' && label.startsWith('DELETE pods');
  const acting = evicts ? 'taint-eviction-controller' : actor;
  const ownerKind = (key: string): string => state.object(key)?.metadata.ownerReferences?.[0]?.kind ?? '';
  const wanted = [
    chosenAt === `${stepId(context)}` ? chosen : undefined,
    selection?.type === 'component' ? selection.actor : undefined,
    ...(focus.points ?? [])
      .filter((name) => name.startsWith('controller/'))
      .map((name) => name.slice('controller/'.length)),
    ...(step?.actors ?? []).filter((one) => componentOf(one) === 'operator').map(operatorId),
    acting,
    chosen,
    ...operatorsIn(state)
      .filter(({ view }) => about.some((key) => splitKey(key).kind === view.parentKind))
      .map(({ address }) => operatorId(address)),
    ...about.map((key) => controllerOfKind(splitKey(key).kind) ?? controllerOfKind(ownerKind(key))),
    'service-controller',
  ];
  const known = wanted.map((one) => one && controllerPart(one).replace('controller/', ''));
  return known.find((one) => one !== undefined && names.includes(one)) ?? names[0];
}

const widthOf = (words: string): number => small(words, { isBold: true }).width + 16;

/** Pages of rows of names. Where there are several pages, each leaves room for the button that turns it. */
function pagesOf(names: readonly string[], width: number, rows: number): string[][][] {
  const pages: string[][][] = [[[]]];
  let x = 0;
  for (const name of names) {
    const page = pages.at(-1) as string[][];
    const wide = widthOf(aboutController(name).name) + CHIP_GAP;
    const room = page.length === rows ? width - widthOf(WORDS.loop.others) : width;
    if (x > 0 && x + wide > room) {
      if (page.length === rows) pages.push([[]]);
      else page.push([]);
      x = 0;
    }
    pages.at(-1)?.at(-1)?.push(name);
    x += wide;
  }
  return pages;
}

function chipBoxes(context: Context, part: Manager, pages: readonly string[][][], open: string, room: Rect): Box[] {
  const page = Number(context.focus.choices?.[`${part}/page`] ?? 0) % pages.length;
  const rows = pages[page] ?? [];
  const chip = (id: string, area: Rect, words: string, label: string, action: Action, isOpen = false): Box => ({
    id,
    layer: 'control',
    ...area,
    label,
    action,
    marks: [
      ground(area, CHIP / 2, isOpen ? { fill: mix(BRAND, 14), stroke: BRAND } : CARD),
      ...centred(4, area.width - 4, CHIP / 2, [small(words, { colour: isOpen ? INK : SOFT, isBold: isOpen })]),
    ],
  });
  const chips = rows.flatMap((names, i) => {
    let x = room.x;
    return names.map((name) => {
      const words = aboutController(name).name;
      const area = rect(x, room.y + i * (CHIP + CHIP_GAP), widthOf(words), CHIP);
      x += area.width + CHIP_GAP;
      const action = { do: 'choose', name: part, value: `${stepId(context)} ${name}` } as const;
      return chip(
        `controller/${name}`,
        area,
        words,
        WORDS.loop.show(TEXT.controllers.named(words)),
        action,
        name === open,
      );
    });
  });
  if (pages.length === 1) return chips;
  const wide = widthOf(WORDS.loop.others);
  const area = rect(room.x + room.width - wide, room.y + ((pages[0]?.length ?? 1) - 1) * (CHIP + CHIP_GAP), wide, CHIP);
  const turn = { do: 'choose', name: `${part}/page`, value: `${page + 1}` } as const;
  return [...chips, chip(`${part}/more`, area, WORDS.loop.others, WORDS.loop.nextPage, turn)];
}
