/** The API server is the hub. It shows the object of the current request. */
import type { Node, Pod, Service } from '../../../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../../../model/api/object.ts';
import type { MessageView } from '../../../../model/cluster.ts';
import { isSystemKey, splitKey } from '../../../../model/objects/keys.ts';
import { podState } from '../../../../model/pods/pod-status.ts';
import { countEndpoints } from '../../../../model/traffic/requests.ts';
import { readyOf, templateOf } from '../../../kit/apps.ts';
import type { Context } from '../../../kit/cards/context.ts';
import { paragraph, replicaBoxes, replicaStrip } from '../../../kit/cards/part.ts';
import { BAD, BRAND, INK, ON_BRAND, SURFACE } from '../../../kit/colours.ts';
import { DOWN, ground, rule } from '../../../kit/drawing/boxes.ts';
import { wrap } from '../../../kit/drawing/measure.ts';
import {
  centred,
  code,
  either,
  type Item,
  icon,
  optional,
  pod,
  row,
  SMALL,
  stepNumber,
  text,
  title,
} from '../../../kit/drawing/row.ts';
import { bottom, type Rect, rect, right } from '../../../kit/geometry.ts';
import type { Box, Mark } from '../../../kit/scene.ts';
import { foremost, replicasOf } from '../../../kit/status.ts';
import { summaryOf } from '../../../kit/summaries.ts';
import { TEXT } from '../../../kit/text.ts';
import { newestObjects } from './etcd.ts';

export function apiServerBoxes(context: Context, area: Rect): Box[] {
  const { state, roles } = context;
  const replicas = replicasOf(state, 'apiserver');
  const shown = foremost(replicas);
  const isDown = shown?.running !== true;
  const strip = replicas.length > 1 ? replicaStrip(area, replicas.length) : undefined;
  const height = strip === undefined ? area.height : strip.y - area.y + 2;
  const isLarge = area.width >= 200 && height >= 190;
  const hasNote = area.width >= 190 && height >= 150;
  const ink = isDown ? BAD : ON_BRAND;
  const number = roles.numberOf('apiserver');
  const y = isLarge ? 28 : 17;
  const heading = [
    optional(2, icon('apiserver', ink, isLarge ? 22 : 16)),
    title(TEXT.apiServer.title, isLarge ? 19 : area.width >= 150 ? 15 : 13, ink),
    number !== undefined && optional(1, stepNumber(number, ON_BRAND, BRAND, isLarge ? 22 : 18)),
  ];
  const note = text(isDown ? TEXT.notRunning : TEXT.apiServer.does, { colour: ink, size: isLarge ? 13 : SMALL });
  const pad = isLarge ? 12 : 6;
  const top = isLarge ? 74 : hasNote ? 48 : 32;
  const marks = [
    ground(area, isLarge ? 16 : 12, isDown ? DOWN : { fill: BRAND }),
    ...centred(6, area.width - 6, y, heading),
    ...(hasNote || isDown ? centred(4, area.width - 4, y + (isLarge ? 24 : 18), [note]) : []),
    ...(isDown ? [] : objectCard(context, rect(pad, top, area.width - 2 * pad, height - top - pad))),
  ];
  const hub: Box = {
    id: 'apiserver',
    layer: 'card',
    ...area,
    marks,
    term: 'API server',
    opens: 'control-plane',
    label: `${TEXT.apiServer.title}, ${isDown ? TEXT.down : TEXT.running}`,
    selects: shown && { type: 'component', address: shown.address },
    handle: strip && rect(0, 0, area.width, strip.y - area.y),
    isActive: roles.acts('apiserver'),
  };
  return [hub, ...(strip === undefined ? [] : replicaBoxes(TEXT.apiServer.title, replicas, strip))];
}

function objectCard(context: Context, area: Rect): Mark[] {
  const { state, apps } = context;
  const paper: Mark = { type: 'rect', ...area, radius: 8, fill: SURFACE };
  const pad = area.width >= 200 ? 12 : 6;
  const from = area.x + pad;
  const to = right(area) - pad;
  const { key, answer } = inHand(context);
  if (key === undefined)
    return [
      paper,
      ...paragraph(
        area.width < 150 ? TEXT.apiServer.checks : TEXT.apiServer.idle,
        rect(from, area.y + 6, to - from, area.height - 8),
      ),
    ];
  const { kind, namespace, name } = splitKey(key);
  const object = state.object(key);
  const isRefused = answer?.failed === true;
  const status = answer === undefined ? (object ? '' : TEXT.apiServer.gone) : statusText(answer.label);
  const style = { size: SMALL, colour: isRefused ? BAD : undefined, isBold: isRefused };
  const sign = object?.kind === 'Pod' ? pod(apps.styleOf(object as Pod), 18) : icon('object');
  const y = area.y + (area.height >= 110 ? 17 : 13);
  const answered = status && optional(isRefused ? 1 : 3, text(status, style), text(status.split(' ')[0] ?? '', style));
  const fields: Field[] = [
    ['name', name],
    ...(namespace && namespace !== 'default' ? [['namespace', namespace] as const] : []),
    ...(object ? fieldsOf(context, key, object) : []),
  ];
  const top = y + (area.height >= 110 ? 17 : 10);
  const line = area.height >= 110 ? 21 : 17;
  const size = area.width >= 220 ? 13 : SMALL;
  const shown = fields.slice(0, Math.max(0, Math.floor((bottom(area) - top - 3) / line)));
  const labelWidth = Math.max(...shown.map(([label]) => text(label, { size }).width)) + 10;
  const hasLabels = to - from >= 150;
  return [
    paper,
    ...row(
      from,
      to,
      y,
      [optional(2, sign), title(wrap(kind, { size: 13, isBold: true }, to - from, 1)[0] ?? '', 13)],
      [answered],
    ),
    ...(area.height >= 110 ? [rule(from, to, top - 2)] : []),
    ...shown.flatMap(([label, value], i) => {
      const level = top + line / 2 + 1 + i * line;
      const whole = code(value, { size, colour: INK });
      // Of an image, the tag matters most.
      const said: Item = label === 'image' ? either(1, whole, code(value.replace(/^.*:/, '…:'), { size })) : whole;
      if (!hasLabels) return row(from, to, level, [i > 0 && optional(1, text(label, { size })), said]);
      return [...row(from, to, level, [text(label, { size })]), ...row(from + labelWidth, to, level, [said])];
    }),
  ];
}

const REASONS: Readonly<Partial<Record<string, string>>> = { 200: '200 OK', 201: '201 Created' };
const statusText = (label: string): string => REASONS[label] ?? label;

/** The object that the step's latest message is about; without a step, the selected one or the one written last. */
function inHand(context: Context): { key?: string; answer?: MessageView } {
  const { state, focus } = context;
  const { step, selection } = focus;
  const kind = step?.objects[0]?.split('/')[0];
  const sent = step?.messages.filter(({ sentAt }) => sentAt <= state.now) ?? [];
  const about = sent
    .flatMap(({ objects = [] }) => objects)
    .filter((key) => step?.objects.includes(key) && key.startsWith(`${kind}/`));
  const key =
    about.findLast((one) => state.object(one)) ?? about.at(-1) ?? step?.objects.find((one) => state.object(one));
  if (key !== undefined) {
    const isAnswer = ({ traffic, objects, failed, label }: MessageView): boolean =>
      traffic === 'response' && (objects?.includes(key) === true || (failed === true && !label.startsWith('404')));
    const answers = sent.filter(isAnswer);
    return { key, answer: answers.find(({ label }) => label === '201') ?? answers.at(-1) };
  }
  if (selection?.type === 'object' && state.object(selection.key)) return { key: selection.key };
  const newest = state.marks.length === 0 ? undefined : newestObjects(context, 1)[0]?.[0];
  return newest === undefined || isSystemKey(newest) ? {} : { key: newest };
}

/** Field names are the API's, in every language. */
type Field = readonly [name: string, value: string];

/** The fields that say most about an object, the most telling first. */
function fieldsOf({ state }: Context, key: string, object: KubernetesObject): Field[] {
  const image = templateOf(object)?.spec.containers[0]?.image?.replace(/^.*\//, '…/') ?? '';
  const summary = summaryOf(state, object);
  switch (object.kind) {
    case 'Pod':
      return [
        ['node', (object as Pod).spec.nodeName ?? '<none>'],
        ['status', podState(object as Pod).text],
        ['image', image],
      ];
    case 'Service': {
      const { type = 'ClusterIP', clusterIP = '', externalName } = (object as Service).spec ?? {};
      const ready = countEndpoints(state, key).ready;
      return [
        ['address', externalName ?? clusterIP],
        ['type', type],
        ['ready', `${ready}`],
      ];
    }
    case 'Node': {
      const taints = (object as Node).spec?.taints?.map(({ effect }) => effect) ?? [];
      return [
        ['Ready', readyOf(object as Node) ?? 'Unknown'],
        ['taints', [...new Set(taints)].join(', ') || '<none>'],
      ];
    }
  }
  if (summary?.replicas !== undefined)
    return [
      ['replicas', `${summary.replicas}`],
      ['image', image],
      ['ready', `${summary.counts?.actual ?? 0}`],
    ];
  return [...(summary ? [['status', summary.short] as const] : []), ['version', object.metadata.resourceVersion ?? '']];
}
