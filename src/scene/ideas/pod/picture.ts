/** A pod is one or more containers that share an address and can share files. */
import type { Act } from '../../../model/act.ts';
import type { Pod, Volume } from '../../../model/api/generated/types.ts';
import { BAD, BAD_SURFACE, BRAND, INK, SOFT } from '../../colours.ts';
import { bottom, centre, columns, inset, point, type Rect, rect, right } from '../../geometry.ts';
import type { Action } from '../../scene.ts';
import { attemptOf } from '../kit/acts.ts';
import { button, note, wasTried } from '../kit/controls.ts';
import { GLYPHS } from '../kit/glyphs.ts';
import { box, glyph, line } from '../kit/marks.ts';
import { addOpenedPod, card, containerName, crash, replacement } from '../kit/opened-pod.ts';
import { fewOf } from '../kit/pods.ts';
import type { Picture, Sheet } from '../kit/sheet.ts';
import { fittest, podSubject } from '../kit/subjects.ts';
import { BODY, text } from '../kit/type.ts';
import { addCard } from './cards.ts';
import { type Doing, type Member, membersOf } from './containers.ts';
import { EXAMPLES } from './examples.ts';
import { TEXT } from './text.ts';

export const picture: Picture = { draw, speed: 1, examples: EXAMPLES };

const MOST_CARDS = 3;
const MESSAGE_WORDS = 13;
/** These failures are the pod's, and not those of one container. */
const OF_POD: readonly Doing[] = ['noNode', 'noVolume', 'noNetwork'];

interface Placed extends Member {
  readonly area: Rect;
}

const sizeOf = ({ spec }: Pod): number => spec.containers.length + (spec.initContainers?.length ?? 0);

function draw(sheet: Sheet): void {
  const pod = podSubject(sheet, TEXT.lack, sizeOf);
  if (pod === undefined) return;
  const all = membersOf(sheet, pod);
  const failed = all.find(({ failure }) => failure);
  const busy = failed ?? all.find(({ role, look }) => role === 'init' && look !== 'done');
  const shown = fewOf(all, MOST_CARDS, (one) => one === busy || one.container === pod.spec.containers[0]);
  const shared = fittest(pod.spec.volumes ?? [], (volume) =>
    volume.name.startsWith('kube-api-access-') ? 0 : shown.filter((one) => mounts(one, volume)).length,
  );
  const areas = areasOf(sheet, shown.length);
  const placed = shown.map((member, i) => ({ ...member, area: areas[i] as Rect }));
  addOpenedPod(sheet, pod, sheet.by(rect(6, 4, 948, 474), rect(4, 2, 472, 602)), sheet.by(250, 300));
  addNetwork(sheet, pod, placed);
  for (const member of placed) addCard(sheet, pod, member, member.area);
  if (all.length > shown.length) {
    const style = { width: sheet.by(220, 130), align: 'end', isBold: true } as const;
    sheet.add('more', text(sheet.by(point(930, 34), point(456, 32)), TEXT.more(all.length - shown.length), style));
  }
  // A volume outlasts a crash. A narrow sheet has room for only one of the two.
  const hasVolume = shared !== undefined && (!failed || (!sheet.isNarrow && !OF_POD.includes(failed.doing)));
  if (failed) addFailure(sheet, failed, hasVolume);
  if (hasVolume) addVolume(sheet, pod, shared, placed, failed !== undefined);
  addControls(sheet, pod, placed);
  if (failed) sheet.say(TEXT.failedLead(failed.container.name, TEXT.doing[failed.doing]), TEXT.failedRest(failed.role));
  else if (all.length === 1) sheet.say(TEXT.singleLead, TEXT.singleRest);
  else sheet.say(TEXT.lead(all.length), pod.spec.initContainers ? TEXT.restOrder : TEXT.rest);
}

const mounts = ({ container }: Member, { name }: Volume): boolean =>
  container.volumeMounts?.some((one) => one.name === name) === true;

function areasOf(sheet: Sheet, count: number): Rect[] {
  if (sheet.isNarrow) {
    const top = 142 + (MOST_CARDS - count) * 62;
    return Array.from({ length: count }, (_, i) => rect(46, top + i * 125, 398, 114));
  }
  const width = Math.min(896, count * 440);
  return columns(rect(480 - width / 2, 136, width, 214), count, 26);
}

const wireOf = (look: Member['look']) => ({
  radius: 10,
  ...(look === 'runs' ? { stroke: INK, strokeWidth: 5 } : { stroke: SOFT }),
});

/** The choice that holds the reader's last act, and the pod's uid and address before it. */
const memoryOf = ({ metadata }: Pod): string =>
  `address/${metadata.namespace}/${metadata.generateName ?? metadata.name}`;

function comparedAddress(sheet: Sheet, pod: Pod): string | undefined {
  const [act, uid, ip] = sheet.choice(memoryOf(pod))?.split(' ') ?? [];
  if (!ip) return undefined;
  if (uid !== pod.metadata.uid) return act === 'replace' ? TEXT.oldAddress(ip) : undefined;
  return act === 'crash' && ip === pod.status?.podIP ? TEXT.sameAddress : undefined;
}

/** One address, with a wire to each container. */
function addNetwork(sheet: Sheet, pod: Pod, placed: readonly Placed[]): void {
  const area = sheet.by(rect(296, 18, 400, 70), rect(46, 56, 398, 68));
  const ip = pod.status?.podIP;
  const { x, y } = centre(area);
  const wayTo = (to: Rect) =>
    sheet.by(
      [point(480, bottom(area)), point(480, 110), point(centre(to).x, 110), point(centre(to).x, to.y)],
      [point(area.x, y), point(22, y), point(22, centre(to).y), point(to.x, centre(to).y)],
    );
  sheet.lines(
    'network',
    placed.map(({ area: to, look }) => ip !== undefined && line(wayTo(to), wireOf(look))),
  );
  const words = ip === undefined ? TEXT.noAddress : pod.spec.hostNetwork ? TEXT.nodeAddress(ip) : TEXT.address(ip);
  const compared = comparedAddress(sheet, pod);
  const remark = compared ?? (placed.length > 1 ? TEXT.localhost : undefined);
  const style = { width: area.width - 70 };
  sheet.add(
    'address',
    [
      card(area, ip !== undefined),
      glyph(point(area.x + 32, y), GLYPHS.globe, 32, INK),
      text(point(x + 24, remark ? y - 13 : y), words, { ...style, size: 23, isBold: true, isName: true }),
      remark !== undefined &&
        text(point(x + 24, y + 15), remark, {
          ...style,
          colour: compared ? BRAND : SOFT,
          isName: compared !== undefined,
        }),
    ],
    { label: words },
  );
}

function addVolume(sheet: Sheet, pod: Pod, volume: Volume, placed: readonly Placed[], isAside: boolean): void {
  const area = sheet.by(isAside ? rect(32, 394, 330, 70) : rect(280, 394, 400, 70), rect(46, 522, 398, 68));
  const users = placed.filter((one) => mounts(one, volume));
  const { x, y } = centre(area);
  const wayFrom = (from: Rect) =>
    sheet.by(
      [point(centre(from).x, bottom(from)), point(centre(from).x, 372), point(x, 372), point(x, area.y)],
      [point(right(from), centre(from).y), point(461, centre(from).y), point(461, y), point(right(area), y)],
    );
  sheet.lines(
    'mounts',
    users.map(({ area: from, look }) => line(wayFrom(from), wireOf(look))),
  );
  const files = sheet.ask('writtenFiles', containerName(pod, (users[0] as Placed).container))?.volumes[volume.name];
  const title = users.length > 1 ? TEXT.shared : TEXT.folder;
  const content =
    files === undefined
      ? volume.name
      : files
          .map((path) => path.slice(1))
          .slice(0, 3)
          .join(', ') || TEXT.empty;
  const style = { width: area.width - 70 };
  sheet.add(
    'volume',
    [
      card(area),
      glyph(point(area.x + 32, y), GLYPHS.folder, 32, INK),
      text(point(x + 24, y - 13), title, { ...style, size: 23, isBold: true }),
      text(point(x + 24, y + 15), content, { ...style, isMono: true, isName: true, colour: SOFT }),
    ],
    { label: `${title}: ${content}` },
  );
}

/** The cause in the words of Kubernetes or of the program. A long message has its cause at its end. */
function addFailure(sheet: Sheet, { container, doing: what, failure }: Member, isAside: boolean): void {
  const area = sheet.by(isAside ? rect(378, 382, 550, 86) : rect(32, 370, 896, 92), rect(16, 514, 448, 80));
  const { reason = '', message = '', exitCode } = failure ?? {};
  const words = message
    .replace(/ (no new claims to deallocate|preemption:).*/, '')
    .replace(/^\d{4}[-/][\d/: TZ.-]+ /, '')
    .split(/\s+/);
  const cause = `${words.length > MESSAGE_WORDS ? '…' : ''}${words.slice(-MESSAGE_WORDS).join(' ')}`;
  const heading = `${OF_POD.includes(what) ? 'Pod' : container.name}: ${reason}${exitCode === undefined ? '' : `, ${TEXT.exitCode(String(exitCode))}`}`;
  const [{ x, y }, { width }] = [centre(area), inset(area, 12)];
  const style = { width, colour: BAD, isName: true };
  sheet.add(
    'failure/cause',
    [
      box(area, { fill: BAD_SURFACE, stroke: BAD }),
      text(point(x, cause ? y - 24 : y), heading, { ...style, size: BODY, isBold: true }),
      text(point(x, y + 12), cause && exitCode !== undefined ? TEXT.lastLine(cause) : cause, {
        ...style,
        lines: 2,
        colour: INK,
      }),
    ],
    { label: `${reason}: ${message}`, tooltip: message },
  );
}

function addControls(sheet: Sheet, pod: Pod, placed: readonly Placed[]): void {
  const act = replacement(pod);
  const remembering = (what: Act, name: string): Action => {
    const attempt = attemptOf(what, name);
    const before = `${name} ${pod.metadata.uid} ${pod.status?.podIP ?? ''}`;
    return { do: 'acts', ...attempt, choices: { ...attempt.choices, [memoryOf(pod)]: before } };
  };
  const y = sheet.by(512, 634);
  const last = placed.findLast(({ look, role }) => look === 'runs' && role === 'app');
  const isFirstTry = act !== undefined && placed.length > 1 && !wasTried(sheet, 'replace');
  if (act !== undefined) {
    const area = button(sheet, 'replace', point(6, y), TEXT.replace, remembering(act, 'replace'), { align: 'start' });
    if (last && isFirstTry)
      note(sheet, 'replace', point(right(area) + 2, y), TEXT.tryReplace, { side: 'right', width: sheet.by(340, 270) });
  }
  // A narrow sheet has room for the note or for the second button.
  if (last === undefined || (sheet.isNarrow && isFirstTry)) return;
  const at = point(sheet.width - 6, y);
  const action = remembering(crash(pod, last.container), 'crash');
  const area = button(sheet, 'crash', at, TEXT.crash, action, { align: 'end', glyph: GLYPHS.zap, width: 280 });
  if (!isFirstTry && !sheet.isNarrow)
    note(sheet, 'crash', point(area.x - 2, y), TEXT.tryCrash, { side: 'left', width: 340 });
}
