/** The open pod. Its frame is the sandbox, which owns the address. */

import type { Pod, Volume } from '../../../model/api/generated/types.ts';
import { splitKey } from '../../../model/objects/keys.ts';
import { podState } from '../../../model/pods/pod-status.ts';
import { listed } from '../../../words/lists.ts';
import { statusOf } from '../../kit/cards/pods.ts';
import { FAINT, INK, mix, SOFT, WARN, WIRE } from '../../kit/colours.ts';
import { ABSENT } from '../../kit/drawing/boxes.ts';
import { code, optional, pod as podItem, row, SMALL, text, title, versionTag } from '../../kit/drawing/row.ts';
import { rect } from '../../kit/geometry.ts';
import { oneLine, TEXT } from '../../kit/node-text.ts';
import { podLabel } from '../../kit/status.ts';
import { containerCard, containersOf, openAtFirst } from './containers.ts';
import type { NodeContext, OpenPod } from './context.ts';
import { type Card, CardWriter, foldOf, note, type Slot } from './sheet.ts';
import { terminationCard } from './termination.ts';

const WORDS = TEXT.pod;
const GLYPH = 32;
const HEADER = 44;

/** `service`: the `namespace/name` of the Service that is open in the packet filter. */
export function podCard(context: NodeContext, open: OpenPod, service: string | undefined, slot: Slot): Card {
  const { key, pod, details } = open;
  const sheet = new CardWriter(slot, 10);
  const timeline = (): void => {
    if (details?.termination) sheet.add(terminationCard(context, details.termination, service, sheet.next()));
  };
  if (pod === undefined) {
    const label = (details ? WORDS.gone : WORDS.absent)(key.replace(/^Pod\/(default\/)?/, ''));
    sheet.take(4);
    sheet.paragraph(label, { size: 14, colour: INK, isBold: true });
    sheet.take(6);
    timeline();
    return sheet.finish({ id: key, layer: 'card', label, handle: rect(0, 0, slot.width, 30) }, ABSENT);
  }
  header(context, sheet, pod, open);
  for (const words of noticesOf(pod)) sheet.paragraph(oneLine(words), { colour: WARN }, 4);
  sheet.take(4);
  timeline();
  const containers = containersOf(pod, details);
  // The timeline takes the containers' room.
  const opened = details?.termination ? [] : openAtFirst(containers);
  for (const [i, container] of containers.entries())
    sheet.add(containerCard(context, container, i, opened.includes(container.spec.name), sheet.next()));
  volumes(context, sheet, pod);
  const { colour } = context.apps.styleOf(pod);
  return sheet.finish(
    {
      id: key,
      layer: 'card',
      label: podLabel(context.state, pod),
      handle: rect(0, 0, slot.width, HEADER + 5),
      selects: { type: 'object', key },
      isActive: context.roles.concerns(key),
    },
    {
      fill: mix(colour, 12),
      stroke: WIRE,
      strokeWidth: 1.5,
      isDashed: details ? details.sandbox?.isReady !== true : !pod.status?.podIP,
    },
  );
}

function header(context: NodeContext, sheet: CardWriter, pod: Pod, { key, details }: OpenPod): void {
  const { namespace, name } = splitKey(key);
  const middle = sheet.take(HEADER);
  const { said, colour } = statusOf(context, pod);
  const { ready, containers } = podState(pod);
  const revision = context.apps.revisionOf(pod);
  const { sandbox } = details ?? {};
  const ip = (sandbox?.isReady && sandbox.ip) || pod.status?.podIP;
  const network = pod.spec.hostNetwork ? [WORDS.hostNetwork] : [WORDS.sandbox, WORDS.sandboxShort];
  const absent = sandbox ? WORDS.sandboxStopped : WORDS.noSandbox;
  const [long = '', short = long] = (details ? sandbox?.isReady : ip) ? network : [absent];
  const from = sheet.left + GLYPH + 8;
  const called = [
    code(name, { isBold: true }),
    namespace !== 'default' && optional(1, note(namespace)),
    revision && optional(2, versionTag(revision.tag, revision.isOld)),
  ];
  const status = [
    text(said, { size: SMALL, colour, isBold: colour !== FAINT }),
    pod.status?.phase && optional(1, note(WORDS.phase(pod.status.phase))),
    containers > 1 && !said.includes('/') && optional(3, note(`· ${WORDS.ready(ready, containers)}`)),
  ];
  sheet.marks.push(
    ...podItem(context.apps.styleOf(pod), GLYPH).draw(sheet.left, middle),
    ...row(from, sheet.right, middle - 9, called, [ip && code(ip, { isBold: true })]),
    ...row(from, sheet.right, middle + 10, status, [optional(2, note(long), note(short))]),
  );
}

/** What holds up or has ended the pod as a whole. */
function noticesOf({ spec, status }: Pod): string[] {
  const scheduled = status?.conditions?.find(({ type }) => type === 'PodScheduled');
  const waits = spec.nodeName === undefined ? [WORDS.unscheduled, scheduled?.message] : [];
  return [...waits, status?.message].filter((words): words is string => Boolean(words));
}

const VOLUMES_SHOWN = 4;

function volumes({ focus }: NodeContext, sheet: CardWriter, { spec }: Pod): void {
  const containers = [...(spec.initContainers ?? []), ...spec.containers];
  const lines = (spec.volumes ?? []).flatMap((volume) => {
    const users = new Map<string, string[]>();
    for (const { name, volumeMounts = [] } of containers)
      for (const { mountPath } of volumeMounts.filter((mount) => mount.name === volume.name))
        users.set(mountPath, [...(users.get(mountPath) ?? []), name]);
    const source = sourceOf(volume);
    if (users.size === 0) return [{ source, path: '', where: WORDS.unmounted }];
    return [...users].map(([path, names]) => ({
      source,
      path,
      where: containers.length > 1 && WORDS.in(listed(names)),
    }));
  });
  if (lines.length === 0) return;
  sheet.line([title(WORDS.volumes, SMALL)]);
  const fold = foldOf(focus, 'volumes', VOLUMES_SHOWN);
  const split = sheet.left + Math.min(190, sheet.width * 0.42);
  for (const { source, path, where } of lines.slice(0, fold.shown)) {
    const y = sheet.take(18);
    const place = path && code(path, { size: SMALL, isName: false });
    sheet.marks.push(
      ...row(sheet.left, split - 8, y, [note(source, SOFT)]),
      ...row(split, sheet.right, y, [place], [where && (sheet.width >= 400 ? note(where) : optional(1, note(where)))]),
    );
  }
  sheet.foldControl(fold, lines.length);
}

function sourceOf(volume: Volume): string {
  const { name, configMap, secret, persistentVolumeClaim, hostPath } = volume;
  if (name.startsWith('kube-api-access-')) return WORDS.token;
  if (configMap) return `ConfigMap ${configMap.name}`;
  if (secret) return `Secret ${secret.secretName}`;
  if (persistentVolumeClaim) return `PVC ${persistentVolumeClaim.claimName}`;
  if (hostPath) return `hostPath ${hostPath.path}`;
  return `${Object.keys(volume).find((field) => field !== 'name') ?? 'emptyDir'} ${name}`;
}
