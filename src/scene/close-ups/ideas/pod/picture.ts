import type { Pod, Volume } from '../../../../model/api/generated/types.ts';
import { translatedOutput } from '../../../../words/output.ts';
import { BAD, BAD_SURFACE, BRAND, INK, SOFT } from '../../../kit/colours.ts';
import { bottom, centre, clamp, columns, inset, point, type Rect, rect, right } from '../../../kit/geometry.ts';
import { wasTried } from '../../../kit/sheet/controls.ts';
import { GLYPHS } from '../../../kit/sheet/glyphs.ts';
import { box, glyph, line } from '../../../kit/sheet/marks.ts';
import { addOpenedPod, card, containerName } from '../../../kit/sheet/opened-pod.ts';
import { fewOf } from '../../../kit/sheet/pods.ts';
import { addQuestion } from '../../../kit/sheet/question.ts';
import type { Picture, Sheet } from '../../../kit/sheet/sheet.ts';
import { fittest, podSubject } from '../../../kit/sheet/subjects.ts';
import { BODY, text } from '../../../kit/sheet/type.ts';
import { addCard } from './cards.ts';
import { addCloseUp, footerOf } from './close-up.ts';
import { type Doing, type Member, membersOf } from './containers.ts';
import {
  addAftermath,
  addCardButtons,
  addGap,
  addRepair,
  addReplace,
  addressOf,
  comparedAddress,
  type Placed,
  wasCrashed,
} from './events.ts';
import { EXAMPLES } from './examples.ts';
import { addLocalhost } from './localhost.ts';
import { drawOnNode } from './on-node.ts';
import { TEXT } from './text.ts';

export const picture: Picture = { draw, speed: 2, examples: EXAMPLES };

const MOST_CARDS = 3;
const MESSAGE_WORDS = 13;
/** These failures are the pod's, and not those of one container. */
const OF_POD: readonly Doing[] = ['noNode', 'noVolume', 'noNetwork'];

const sizeOf = ({ spec }: Pod): number => spec.containers.length + (spec.initContainers?.length ?? 0);

function draw(sheet: Sheet): void {
  if (sheet.choice('detail') === 'node') drawOnNode(sheet);
  else drawContainers(sheet);
}

function drawContainers(sheet: Sheet): void {
  const pod = podSubject(sheet, TEXT.lack, sizeOf);
  if (pod === undefined) return;
  const all = membersOf(sheet, pod);
  const failed = all.find(({ failure }) => failure);
  const busy = failed ?? all.find(({ role, look }) => role === 'init' && look !== 'done');
  const shown = fewOf(all, MOST_CARDS, (one) => one === busy || one.container === pod.spec.containers[0]);
  const shared = fittest(pod.spec.volumes ?? [], (volume) =>
    volume.name.startsWith('kube-api-access-') ? 0 : shown.filter((one) => mounts(one, volume)).length,
  );
  // A crash of the reader's is explained by the kubelet, and not by a message.
  const hasCause = failed !== undefined && !(failed.doing === 'crashed' && wasCrashed(sheet, pod));
  const frame = sheet.by(rect(6, 48, 948, 432), rect(4, 42, 472, 562));
  addQuestion(
    sheet,
    TEXT.questions[hasCause ? 'why' : pod.spec.initContainers ? 'order' : all.length === 1 ? 'single' : 'share'],
  );
  if (addGap(sheet, pod, frame)) return;
  describe(sheet, pod, all);
  if (all.length === 1 && (hasCause || shared === undefined)) {
    drawSingle(sheet, pod, all[0] as Member, hasCause);
    return;
  }
  const areas = areasOf(sheet, frame, shown.length);
  const placed = shown.map((member, i) => ({ ...member, area: areas[i] as Rect }));
  addOpenedPod(sheet, pod, frame, sheet.by(240, 300));
  addNetwork(sheet, pod, placed);
  if (all.length > shown.length) {
    const style = { width: sheet.by(220, 130), align: 'end', isBold: true } as const;
    sheet.add('more', text(point(right(frame) - 22, frame.y + 30), TEXT.more(all.length - shown.length), style));
  }
  const folder = hasCause ? undefined : shared;
  if (failed && hasCause) addFailure(sheet, failed, sheet.by(rect(26, 378, 908, 90), rect(16, 521, 448, 78)));
  const files = folder && addVolume(sheet, pod, folder, frame, placed);
  const hasOwnFiles = files !== undefined && shown.length === 2 && !pod.spec.initContainers;
  for (const one of placed) {
    const own = hasOwnFiles
      ? (sheet.ask('writtenFiles', containerName(pod, one.container))?.own?.length ?? 0)
      : undefined;
    addCard(
      sheet,
      pod,
      one,
      one.area,
      shown.length < MOST_CARDS,
      folder && mounts(one, folder) ? files?.length : 0,
      own,
    );
  }
  if (shown.length < MOST_CARDS) addCardButtons(sheet, pod, placed, files && folder, files ?? []);
  if (hasCause) addRepair(sheet, pod);
  else addReplace(sheet, pod, files ?? [], shown.length === MOST_CARDS || wasTried(sheet, 'crash'));
  addAftermath(sheet, pod, placed);
}

function drawSingle(sheet: Sheet, pod: Pod, member: Member, hasCause: boolean): void {
  const area = footerOf(sheet);
  if (hasCause) addFailure(sheet, member, area);
  addCloseUp(sheet, pod, member, hasCause);
  addCardButtons(sheet, pod, [{ ...member, area }], undefined, []);
  if (hasCause) addRepair(sheet, pod);
  else addReplace(sheet, pod, [], wasTried(sheet, 'crash'));
  addAftermath(sheet, pod, [{ ...member, area }]);
}

function describe(sheet: Sheet, pod: Pod, all: readonly Member[]): void {
  const failed = all.find(({ failure }) => failure);
  if (failed) sheet.say(TEXT.failedLead(failed.container.name, TEXT.doing[failed.doing]), TEXT.failedRest(failed.role));
  else if (all.length === 1) sheet.say(TEXT.singleLead, TEXT.singleRest);
  else sheet.say(TEXT.lead(all.length), pod.spec.initContainers ? TEXT.restOrder : TEXT.rest);
}

const mounts = ({ container }: Member, { name }: Volume): boolean =>
  container.volumeMounts?.some((one) => one.name === name) === true;

function areasOf(sheet: Sheet, frame: Rect, count: number): Rect[] {
  if (count === 1) return [sheet.by(rect(150, 166, 660, 190), rect(46, 180, 398, 220))];
  if (sheet.isNarrow) {
    const [height, gap] = count < MOST_CARDS ? [146, 56] : [112, 5];
    return Array.from({ length: count }, (_, i) => rect(46, 170 + i * (height + gap), 398, height));
  }
  const width = frame.width - 40;
  const [top, height] = count < MOST_CARDS ? [166, 180] : [166, 200];
  return columns(rect(centre(frame).x - width / 2, top, width, height), count, count < MOST_CARDS ? 208 : 22);
}

const WIRE = { radius: 10, stroke: INK, strokeWidth: 3 };

/** One address, with a wire to each container. */
function addNetwork(sheet: Sheet, pod: Pod, placed: readonly Placed[]): void {
  const area = sheet.by(rect(280, 60, 400, 66), rect(46, 94, 398, 66));
  const ip = pod.status?.podIP;
  const { x, y } = centre(area);
  const wayTo = (to: Rect) =>
    sheet.by(
      placed.length === 1
        ? [point(x, bottom(area)), point(x, to.y)]
        : [point(x, bottom(area)), point(x, 146), point(centre(to).x, 146), point(centre(to).x, to.y)],
      [point(area.x, y), point(22, y), point(22, centre(to).y), point(to.x, centre(to).y)],
    );
  sheet.lines(
    'network',
    placed.map(({ area: to }) => ip !== undefined && line(wayTo(to), WIRE)),
  );
  const words = addressOf(pod);
  const compared = comparedAddress(sheet, pod);
  // An init container has ended before the others start.
  const together = placed.filter(({ role }) => role !== 'init').length;
  const areBothDown = placed.every(({ look }) => look === 'fails');
  const isLinked = placed.length === 2 && together === 2 && ip !== undefined && !areBothDown;
  if (isLinked) addLocalhost(sheet, pod, placed as [Placed, Placed]);
  const remark = compared ?? (together > 1 && !isLinked ? TEXT.localhost : undefined);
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

/** Returns the names of its files, if the pod itself keeps them. */
function addVolume(
  sheet: Sheet,
  pod: Pod,
  volume: Volume,
  frame: Rect,
  placed: readonly Placed[],
): string[] | undefined {
  const area = sheet.by(rect(centre(frame).x - 330, 392, 660, 76), rect(46, 526, 398, 68));
  const users = placed.filter((one) => mounts(one, volume));
  const { y } = centre(area);
  const wayFrom = (from: Rect) => {
    const x = clamp(centre(from).x, area.x + 20, right(area) - 20);
    return sheet.by(
      [point(x, bottom(from)), point(x, area.y)],
      [point(right(from), centre(from).y), point(461, centre(from).y), point(461, y), point(right(area), y)],
    );
  };
  sheet.lines(
    'mounts',
    users.map(({ area: from }) => line(wayFrom(from), WIRE)),
  );
  const files = sheet
    .ask('writtenFiles', containerName(pod, (users[0] as Placed).container))
    ?.volumes[volume.name]?.map((path) => path.slice(1));
  const title = users.length === 1 ? TEXT.folder : volume.emptyDir ? TEXT.sharedScratch : TEXT.shared;
  const remark =
    files === undefined
      ? volume.name
      : files.length === 0
        ? TEXT.empty
        : wasCrashed(sheet, pod)
          ? TEXT.kept(files.length)
          : TEXT.files(files.length);
  const style = { width: sheet.by(290, 330), align: 'start' } as const;
  const shown = sheet.isNarrow ? [] : (files ?? []).slice(-3);
  sheet.add(
    'volume',
    [
      card(area),
      glyph(point(area.x + 32, y), GLYPHS.folder, 32, INK),
      text(point(area.x + 60, y - 13), title, { ...style, size: 23, isBold: true }),
      text(point(area.x + 60, y + 15), remark, {
        ...style,
        ...(files?.length === 0 && { width: area.width - 70 }),
        isName: true,
        colour: files?.length ? BRAND : SOFT,
      }),
      shown.map((name, i) => [
        glyph(point(area.x + 400 + i * 102, y - 13), GLYPHS.fileText, 36, BRAND),
        text(point(area.x + 400 + i * 102, y + 20), name, { width: 98, isName: true }),
      ]),
    ],
    { label: `${title}: ${files?.join(', ') || remark}` },
  );
  return files;
}

/** The cause in the words of Kubernetes or of the program. A long message has its cause at its end. */
function addFailure(sheet: Sheet, { container, doing: what, failure }: Member, area: Rect): void {
  const { reason = '', message = '', exitCode } = failure ?? {};
  const words = message
    .replace(/ (no new claims to deallocate|preemption:).*/, '')
    .replace(/^\d{4}[-/][\d/: TZ.-]+ /, '')
    .split(/\s+/);
  const cause = `${words.length > MESSAGE_WORDS ? '…' : ''}${words.slice(-MESSAGE_WORDS).join(' ')}`;
  const heading = `${OF_POD.includes(what) ? 'Pod' : container.name}: ${reason}${exitCode === undefined ? '' : `, ${TEXT.exitCode(String(exitCode))}`}`;
  const { x, y } = centre(area);
  const { width } = inset(area, 12);
  const lines = cause.length < 22 && exitCode === undefined ? 1 : area.height > 100 ? 3 : 2;
  const style = { width, colour: BAD, isName: true };
  const written = (words: string) => text(point(x, y + 12), words, { ...style, lines, colour: INK });
  const isLogged = cause !== '' && exitCode !== undefined;
  const said = isLogged ? translatedOutput(cause) : cause;
  const introduced = written(isLogged ? TEXT.lastLine(said) : said);
  sheet.add(
    'failure/cause',
    [
      box(area, { fill: BAD_SURFACE, stroke: BAD }),
      text(point(x, cause ? y - 3 - 11 * lines : y), heading, { ...style, size: BODY, isBold: true }),
      // The introduction gives way before the line is cut.
      introduced.some(({ wholeName }) => wholeName !== undefined) ? written(said) : introduced,
    ],
    { label: `${reason}: ${message}`, tooltip: message },
  );
}
