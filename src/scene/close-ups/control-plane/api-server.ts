/** The API server as the path of one request: its stages, and level with each what it did to the request. */
import { componentOf, hostOf } from '../../../model/machines/address.ts';
import { viewOf } from '../../../model/views/components.ts';
import type { RequestPath, RequestStage } from '../../../model/views/request-path.ts';
import {
  ACTING_SURFACE,
  BAD,
  BAD_SURFACE,
  BRAND,
  FAINT,
  GOOD,
  LINE as HAIRLINE,
  IDLE_WIRE,
  INK,
  SOFT,
  SUNKEN,
  WIRE,
} from '../../kit/colours.ts';
import { ground, INSET } from '../../kit/drawing/boxes.ts';
import { either, icon, optional, space, title } from '../../kit/drawing/row.ts';
import { bottom, type Rect, rect, right } from '../../kit/geometry.ts';
import type { Box, Mark, Paint } from '../../kit/scene.ts';
import { foremost, replicasOf } from '../../kit/status.ts';
import { TEXT } from '../../kit/text.ts';
import { cardBoxes } from './card.ts';
import type { Context } from './context.ts';
import type { ComponentArea } from './layout.ts';
import { type Line, linesIn, mono, remark, sentence, small, spoken } from './lines.ts';
import { type Finding, findingsOf, findingText, refusalOf, refusingStage, STAGES } from './stages.ts';
import { WORDS } from './text.ts';
import { WATCHES_HEIGHT, watchBoxes } from './watches.ts';

const LINE = 16;
/** Between two stages there is room for an arrow. */
const GAP = 7;
/** The request's row is this much higher than the others, because it shows the object. */
const REQUEST_SHARE = 1.9;

/** From this width on, what a stage found stands in two columns. */
const TWO_COLUMNS = 560;

export function apiServerBoxes(context: Context, place: ComponentArea): Box[] {
  const { state, request } = context;
  const { phase = 'ready' } = viewOf(foremost(replicasOf(state, 'apiserver')), 'apiserver') ?? {};
  const trouble = phase === 'ready' ? undefined : phase === 'etcd lost' ? WORDS.api.etcdLost : WORDS.api.starting;
  const isOneOfMany = replicasOf(state, 'apiserver').length > 1;
  const note = isOneOfMany && request ? hostOf(request.server) : WORDS.api.does;
  return cardBoxes(context, place, {
    part: 'apiserver',
    summary: trouble ?? TEXT.running,
    isBad: trouble !== undefined,
    note: [remark(trouble ?? note, trouble !== undefined)],
    inside: (room) => pathBoxes(context, room),
  });
}

function pathBoxes(context: Context, room: Rect): Box[] {
  const { request } = context;
  const width = room.width >= 480 ? 156 : room.width >= 380 ? 140 : 104;
  const each = (room.height - WATCHES_HEIGHT) / (STAGES.length - 1 + REQUEST_SHARE);
  const topOf = (i: number): number => Math.round(room.y + (i === 0 ? 0 : i - 1 + REQUEST_SHARE) * each);
  const refusing = request ? refusingStage(request) : undefined;
  const last = refusing === undefined ? STAGES.length : STAGES.indexOf(refusing);
  const x = room.x + width + 8;
  const stages = STAGES.flatMap((stage, i): Box[] => {
    const area = rect(room.x, topOf(i), width, topOf(i + 1) - topOf(i) - GAP);
    const look = stage === refusing ? 'refused' : request && i < last ? 'passed' : 'idle';
    const box = stageBox(`stage/${stage}`, area, WORDS.stages[stage], look);
    if (!request || i > last) return [box];
    // Nothing follows a refusal, so its reasons have all the room below.
    const beside = rect(x, area.y, right(room) - x, (stage === refusing ? bottom(room) : topOf(i + 1) - 2) - area.y);
    return [box, findingsBox(request, stage, beside, stage === refusing)];
  });
  const watches = rect(room.x, topOf(STAGES.length), width, WATCHES_HEIGHT);
  const isHeard = request ? request.events.length > 0 : false;
  const idle = rect(x, room.y, right(room) - x, 60);
  return [
    ...stages,
    stageBox('stage/watches', watches, WORDS.watches, isHeard ? 'passed' : 'idle', false),
    ...(refusing === undefined ? watchBoxes(context, { ...watches, x, width: right(room) - x }) : []),
    ...(request === null ? [idleBox(idle)] : []),
  ];
}

const LOOKS: Readonly<Record<'passed' | 'refused' | 'idle', Paint>> = {
  passed: { fill: ACTING_SURFACE, stroke: IDLE_WIRE },
  refused: { fill: BAD_SURFACE, stroke: BAD, strokeWidth: 2 },
  idle: INSET,
};

function stageBox(
  id: string,
  area: Rect,
  { name, does }: { readonly name: string; readonly does: string },
  look: keyof typeof LOOKS,
  hasArrow = true,
): Box {
  const pad = area.width >= 140 ? 8 : 6;
  const width = area.width - 2 * pad + 2;
  const colour = look === 'refused' ? BAD : look === 'idle' ? SOFT : INK;
  const names = sentence(name, width, { colour, isBold: true });
  const all = [...names, ...sentence(does, width, { colour: SOFT })];
  const lines = all.length * 15 <= area.height - 2 ? all : names;
  const high = Math.min(15, area.height / lines.length);
  const top = (area.height - lines.length * high) / 2;
  const d = `M${area.width / 2} ${area.height}v${GAP - 1}m-3-3 3 3 3-3`;
  const arrow: Mark = { type: 'path', d, stroke: look === 'passed' ? BRAND : WIRE, strokeWidth: 1.5 };
  const marks = [
    ground(area, 7, LOOKS[look]),
    ...linesIn(rect(pad, top, width, lines.length * high + 1), lines, high),
    ...(hasArrow && look !== 'refused' ? [arrow] : []),
  ];
  return { id, layer: 'item', ...area, marks, tooltip: does };
}

function findingsBox(request: RequestPath, stage: RequestStage, area: Rect, isRefused: boolean): Box {
  const findings = isRefused ? refusalOf(request, stage) : findingsOf(request, stage);
  const isSplit = !isRefused && area.width >= TWO_COLUMNS && findings.length > 2;
  const width = isSplit ? area.width / 2 - 16 : area.width - 16;
  const head = stage === 'request' ? requestLines(request) : [];
  const lines = [...head, ...findings.flatMap((finding) => linesOf(finding, width, isRefused))];
  const high = isRefused ? LINE + 1 : LINE;
  const shown = Math.min(Math.ceil(lines.length / (isSplit ? 2 : 1)), Math.floor((area.height - 2) / high));
  const column = (x: number, own: readonly Line[]): Mark[] => linesIn(rect(x, top, width, shown * high), own, high);
  const size = isRefused ? { ...area, height: Math.min(area.height, shown * high + 14) } : area;
  const top = stage === 'request' ? Math.min(6, (size.height - shown * high) / 2) : (size.height - shown * high) / 2;
  const paint = isRefused
    ? { fill: BAD_SURFACE, stroke: BAD }
    : { fill: SUNKEN, stroke: stage === 'request' ? HAIRLINE : undefined };
  const sent = stage === 'request' ? [`${request.method} ${request.path}`] : [];
  return {
    id: `findings/${stage}`,
    layer: 'item',
    ...size,
    marks: [
      ground(size, 6, paint),
      ...(isSplit
        ? [...column(8, lines.slice(0, shown)), ...column(width + 24, lines.slice(shown))]
        : column(8, lines)),
    ],
    ...spoken(WORDS.stages[stage].name, [...sent, ...findings.slice(0, 24).map(findingText)]),
    selects: stage === 'request' ? { type: 'message', id: request.id } : undefined,
  };
}

function requestLines({ record, method, path, client }: RequestPath): Line[] {
  const { asked, sent, write, kind = '' } = record ?? {};
  const name = asked?.name || sent?.metadata.name || write?.value?.metadata.name || '';
  const namespace = asked?.namespace && asked.namespace !== 'default' ? `${asked.namespace}/` : '';
  const object = [title(kind, 13), mono(namespace + name, { isBold: true, isName: true })];
  const tail = `${method} …/${path
    .split('/')
    .slice(asked?.name ? (asked.subresource ? -3 : -2) : -1)
    .join('/')}`;
  const call = either(1, mono(`${method} ${path}`, { colour: SOFT }), mono(tail, { colour: SOFT }));
  return [
    ...(record ? [{ left: object, right: [remark(WORDS.api.from(componentOf(client)))] }] : []),
    { left: [call], continues: true },
  ];
}

const SIGNS = { plus: BRAND, check: GOOD, cross: BAD } as const;

function linesOf(finding: Finding, width: number, isRefused: boolean): Line[] {
  const sign = finding.sign && icon(finding.sign, SIGNS[finding.sign], 11);
  if ('code' in finding) {
    const code = finding.code.trimStart();
    const indent = code !== finding.code && space(9);
    const rest = isRefused ? breakCode(code, width - 14) : [code];
    return rest.map((part, i) => ({ left: [sign, indent, mono(part, { isName: false })], continues: i > 0 }));
  }
  if ('words' in finding) {
    const isHead = finding.sign === 'cross';
    const style = { colour: isHead ? BAD : finding.isFaint ? FAINT : isRefused ? INK : SOFT, isBold: isHead };
    const words = isRefused ? finding.words.replace(/\S{30}(?=\S)/g, '$& ') : finding.words;
    return sentence(words, width - (sign ? 16 : 0), style, isRefused ? 20 : 2).map(({ left }, i) => ({
      left: [sign && (i === 0 ? sign : space(11)), ...left],
      continues: true,
    }));
  }
  const { field, by } = finding;
  const said = (segments: number) =>
    mono(`${field.path.slice(-segments).join('.')}: ${field.value ?? WORDS.said.removed}`);
  return [{ left: [sign, either(2, said(Infinity), said(2), said(1))], right: [by && optional(1, small(by))] }];
}

/** A field's path or a rule is never cut in a refusal. It goes on in the next line, after a dot or a comma. */
function breakCode(code: string, width: number): string[] {
  const lines = [''];
  for (const piece of code.match(/[^., ]*[., ]?/g) ?? []) {
    const longer = lines.at(-1) + piece;
    if (lines.at(-1) === '' || mono(longer).width <= width) lines[lines.length - 1] = longer;
    else lines.push(piece);
  }
  return lines;
}

const idleBox = (area: Rect): Box => ({
  id: 'findings/none',
  layer: 'item',
  ...area,
  marks: linesIn(rect(8, 4, area.width - 16, area.height - 4), sentence(WORDS.api.idle, area.width - 16)),
});
