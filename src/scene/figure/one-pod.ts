/** The parts of a figure that are about one pod: the pod itself, its probes and its containers. */
import type { Container, ContainerStatus, Pod, Probe } from '../../model/api/generated/types.ts';
import { keyIn } from '../../model/objects/keys.ts';
import { podState } from '../../model/pods/pod-status.ts';
import { PROBE_HISTORY, type ProbeHistory, type ProbeType } from '../../model/protocol/node-details.ts';
import { BAD, GOOD, INK, SOFT, TRACK } from '../kit/colours.ts';
import { centre, point, type Rect, rect, right } from '../kit/geometry.ts';
import { oneLine, TEXT } from '../kit/node-text.ts';
import { GLYPHS } from '../kit/sheet/glyphs.ts';
import { heart } from '../kit/sheet/hearts.ts';
import { type Drawing, disc, glyph } from '../kit/sheet/marks.ts';
import { statusOf } from '../kit/sheet/opened-pod.ts';
import { tile, tileOf } from '../kit/sheet/pods.ts';
import { cross, tick } from '../kit/sheet/shapes.ts';
import { podLabel } from '../kit/status.ts';
import { ABSENT, INSET, LINE, line, lines, plainCard, title, words } from './card.ts';
import type { Card, FigureContext } from './context.ts';
import { absentCard } from './objects.ts';
import { WORDS } from './text.ts';

const TILE = 60;

export function lonePodCard(context: FigureContext, pod: Pod | undefined, id: string): Card {
  if (pod === undefined) return absentCard(context, id, 'Pod');
  const { sheet } = context;
  const { text, look, restarts } = podState(pod);
  const status = text === 'Running' ? WORDS.podStatus(text, look === 'running') : text;
  const colour = look === 'crash-loop' || look === 'failed' ? BAD : look === 'running' ? SOFT : INK;
  const details = context.fieldsOf(pod);
  const draw = (area: Rect): void => {
    const all = [
      title(['Pod'], pod.metadata.name),
      line(status, { colour }),
      line(WORDS.restarts(restarts)),
      ...details.map((one) => line(one, { colour: INK })),
    ];
    const drawing = [
      tile(point(area.x + TILE / 2, centre(area).y), TILE, tileOf(sheet, pod)),
      lines(rect(area.x + TILE + INSET, area.y, area.width - TILE - INSET, area.height), all),
    ];
    sheet.add(id, drawing, { area, label: podLabel(sheet.state, pod) });
  };
  return { id, object: pod, heightAt: () => 8 + LINE * (3 + details.length), draw };
}

const TYPES: readonly ProbeType[] = ['startup', 'liveness', 'readiness'];

export function probeCards(context: FigureContext, pod: Pod | undefined): Card[] {
  const { questions } = context.sheet;
  const { namespace, name: own } = pod?.metadata ?? {};
  const node = pod?.spec.nodeName;
  const details =
    node === undefined ? undefined : questions.ask({ ask: 'podDetails', pod: `${namespace}/${own}`, node });
  const cards = (pod?.spec.containers ?? []).flatMap((container) =>
    TYPES.flatMap((type) => {
      const spec = container[`${type}Probe`];
      const history = details?.containers[container.name]?.probes[type];
      return spec === undefined ? [] : probeCard(context, `probe/${container.name}/${type}`, type, spec, history);
    }),
  );
  const none = { name: WORDS.noProbes, label: WORDS.noProbes, paint: ABSENT };
  return cards.length > 0 ? cards : [plainCard(context, 'probes', none)];
}

function targetOf({ httpGet, tcpSocket, grpc, exec }: Probe): string {
  if (httpGet) return `GET ${httpGet.path ?? '/'}`;
  if (tcpSocket) return `TCP :${tcpSocket.port}`;
  return grpc ? `gRPC :${grpc.port}` : oneLine(exec?.command?.join(' ') ?? '');
}

function probeCard({ sheet }: FigureContext, id: string, type: ProbeType, spec: Probe, history?: ProbeHistory): Card {
  const results = history?.results ?? [];
  const inARow = results.length - 1 - results.lastIndexOf(true);
  const status = /statuscode: (\d+)/.exec(history?.output ?? '')?.[1];
  const passed = results.length === 0 ? WORDS.noResults : results.includes(true) ? WORDS.passed : '';
  const failed = inARow === 0 ? '' : WORDS.failed(inARow, status);
  const name = TEXT.probe.names[type];
  const draw = (area: Rect): void => {
    const { x, width } = area;
    const { y } = centre(area);
    const indent = 108;
    const atEnd = { width: width - indent, colour: SOFT, align: 'end', isMono: true } as const;
    const drawing = [
      title([], name)(point(x, y - 30), indent - 4),
      words(point(right(area), y - 30), targetOf(spec), atEnd),
      hearts(results, x, right(area), y),
      line(failed || passed, { colour: failed ? BAD : SOFT })(point(x, y + 30), width),
    ];
    sheet.add(id, drawing, { area, label: `${name} probe: ${failed || passed}` });
  };
  return { id, heightAt: () => 86, draw };
}

/** The last results, oldest first. */
function hearts(results: readonly boolean[], from: number, to: number, y: number): Drawing {
  const pitch = (to - from) / PROBE_HISTORY;
  return Array.from({ length: PROBE_HISTORY }, (_, i) => {
    const at = point(from + (i + 0.5) * pitch, y);
    const result = results[i];
    return result === undefined ? disc(at, 4, { fill: TRACK }) : heart(at, result, Math.min(0.85, pitch / 36));
  });
}

export function containerCards(context: FigureContext, pod: Pod | undefined): Card[] {
  if (pod === undefined) return [absentCard(context, 'containers', 'Pod')];
  const card = (container: Container, role?: string): Card => {
    const own = statusOf(pod, container);
    const { says, isBad } = stateOf(own);
    const { running, terminated } = own?.state ?? {};
    return plainCard(context, `${keyIn(pod)}/${container.name}`, {
      sign: (at) => (isBad ? cross(at) : terminated ? tick(at) : glyph(at, GLYPHS.box, 27, running ? GOOD : SOFT)),
      kinds: [role?.replace(/^./, (first) => first.toUpperCase()) ?? WORDS.container],
      name: container.name,
      notes: own?.restartCount ? [`${says} · ${WORDS.restarts(own.restartCount)}`, says] : [says],
      paint: running ? { stroke: INK, strokeWidth: 2.5 } : isBad || terminated ? undefined : ABSENT,
      label: `${container.name}${role === undefined ? '' : ` (${role})`}: ${says}`,
      isBad,
    });
  };
  const { initContainers = [], containers } = pod.spec;
  return [
    ...initContainers.map((one) => card(one, one.restartPolicy === 'Always' ? WORDS.sidecar : WORDS.init)),
    ...containers.map((one) => card(one)),
  ];
}

function stateOf(status: ContainerStatus | undefined): { says: string; isBad?: boolean } {
  const { running, waiting, terminated } = status?.state ?? {};
  if (running) return { says: 'Running' };
  if (terminated) return { says: terminated.reason ?? 'Terminated', isBad: terminated.exitCode !== 0 };
  const isUsual = [undefined, 'PodInitializing', 'ContainerCreating'].includes(waiting?.reason);
  return isUsual ? { says: WORDS.waiting } : { says: `${waiting?.reason}`, isBad: true };
}
